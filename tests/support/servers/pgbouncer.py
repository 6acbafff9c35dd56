"""A real PgBouncer in transaction mode, in front of a test server."""

from __future__ import annotations

import os
import shutil
import socket
import subprocess
import time
from typing import Self

from bench.harness.ports import free_port
from tests.support.servers.postgresql import PASSWORD, USER, Postgresql

READY_S = 60.0

# Round robin gives consecutive transactions different sessions, and the reset wipes each session.
_CONFIGURATION = """
[databases]
app = host=127.0.0.1 port={server_port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = scram-sha-256
auth_file = {users}
pool_mode = transaction
default_pool_size = 4
server_round_robin = 1
server_reset_query_always = 1
server_login_retry = 1
"""


def find_program() -> str | None:
    """Return the path of PgBouncer. Debian installs it outside an ordinary user's PATH."""
    return shutil.which("pgbouncer") or shutil.which("pgbouncer", path="/usr/sbin")


class PgBouncer:
    """Pools the database `app` of a server that was started with `tcp`. Use it as a context."""

    def __init__(self, server: Postgresql, password: str = PASSWORD) -> None:
        self._password = password
        self._server = server
        self.port = free_port()

    def __enter__(self) -> Self:
        program = find_program()
        if program is None:
            raise RuntimeError("PgBouncer is missing: run `tests/support/install.sh pgbouncer`")
        users, file, log = (
            self._server.folder / f"pgbouncer.{suffix}" for suffix in ("users", "ini", "log")
        )
        users.write_text(f'"app" "{self._password}"\n')
        file.write_text(
            _CONFIGURATION.format(server_port=self._server.port, port=self.port, users=users)
        )
        as_user = ["-u", USER] if os.geteuid() == 0 else []
        with log.open("wb") as output:
            self._process = subprocess.Popen(
                [program, *as_user, file], stdin=subprocess.DEVNULL, stdout=output, stderr=output
            )
        deadline = time.monotonic() + READY_S
        while not self._listens():
            if self._process.poll() is not None or time.monotonic() > deadline:
                self.__exit__()
                raise RuntimeError(f"PgBouncer did not start: {log.read_text()[-1000:]}")
            time.sleep(0.02)
        return self

    def __exit__(self, *_: object) -> None:
        self._process.kill()
        self._process.wait()

    def restart(self) -> None:
        """Kill the pooler, which closes all its connections, and start it again."""
        self.__exit__()
        self.__enter__()

    def _listens(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0
