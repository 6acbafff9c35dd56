"""A real pgpool-II that sends as many reads as it can to a standby."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import socket
import subprocess
import tempfile
from pathlib import Path
from typing import Self

from bench.harness.ports import free_port
from tests.support.servers.postgresql import USER, Postgresql
from tests.support.waiting import block_until


def find_program() -> str | None:
    """Return the path of pgpool-II. Debian installs it outside an ordinary user's PATH."""
    return shutil.which("pgpool") or shutil.which("pgpool", path="/usr/sbin")


class Pgpool:
    """Reaches both servers through their Unix sockets. Use it as a context."""

    def __init__(self, primary: Postgresql, standby: Postgresql, **settings: str) -> None:
        self.port = free_port()
        self._folder = Path(tempfile.mkdtemp(dir=primary.folder))
        self._settings = {
            "backend_clustering_mode": "streaming_replication",
            "listen_addresses": "127.0.0.1",
            "port": self.port,
            "pcp_listen_addresses": "",
            "socket_dir": self._folder,
            "unix_socket_directories": self._folder,  # its name from release 4.4
            "pcp_socket_dir": self._folder,
            "logdir": self._folder,
            "pid_file_name": self._folder / "pid",
            "pool_passwd": "",
            "sr_check_user": USER,
            "sr_check_period": 0,
            "num_init_children": 24,
            "enable_shared_relcache": "off",
            "failover_on_backend_shutdown": "on",  # as in every release before 4.3
            "load_balance_mode": "on",
            # Without these, a write, a volatile function or any comment would select the primary.
            "disable_load_balance_on_write": "off",
            "write_function_list": "nextval",
            "allow_sql_comments": "on",
            **settings,
        }
        for number, server in enumerate((primary, standby)):
            self._settings[f"backend_hostname{number}"] = server.host
            self._settings[f"backend_port{number}"] = server.port
            self._settings[f"backend_weight{number}"] = int(server is standby)

    def __enter__(self) -> Self:
        program = find_program()
        if program is None:
            raise RuntimeError("pgpool-II is missing: run `tests/support/install.sh pgpool`")
        file, users, log = (self._folder / name for name in ("pgpool.conf", "pcp.conf", "log"))
        file.write_text("".join(f"{name} = '{value}'\n" for name, value in self._settings.items()))
        users.touch()
        with log.open("wb") as output:
            self._process = subprocess.Popen(
                [program, "-n", "-f", file, "-F", users],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                process_group=0,
            )
        block_until(lambda: self._listens() or self._process.poll() is not None, "pgpool-II")
        if self._process.poll() is not None:
            raise RuntimeError(f"pgpool-II did not start: {log.read_text()[-1000:]}")
        return self

    def __exit__(self, *_: object) -> None:
        self._process.send_signal(signal.SIGINT)  # SIGKILL would leave its shared memory behind
        with contextlib.suppress(subprocess.TimeoutExpired):
            self._process.wait(30)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self._process.pid, signal.SIGKILL)
        self._process.wait()

    def _listens(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0
