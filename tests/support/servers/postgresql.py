"""A real PostgreSQL server on a private socket.

The programs come from the distribution's `postgresql` package. The server refuses to run as root,
so under root it runs as the package's user.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Self
from urllib.parse import quote

from bench.harness.ports import free_port
from tests.support.waiting import block_until

USER = "postgres"
PASSWORD = "s3cret/p@ss:w?rd#%+ &"
"""The password of the role `app`, with every character that a URL has to escape."""
PROGRAM_S = 200
"""The limit on one server program. initdb has taken over a minute on an overloaded machine."""

_HOST_RULES = """
local all all trust
local replication all trust
hostssl all certified 127.0.0.1/32 cert
host all all {network} scram-sha-256
"""


class Postgresql:
    """One server with an empty database, in a folder of its own. Use it as a context.

    With `tcp` it also listens on loopback, with optional TLS. The role `app` logs in there with
    `PASSWORD` and owns the database `app`; the role `certified` logs in with a certificate.
    With `standby_of` it is a streaming replica of that server. `durable` turns fsync on.
    In a private network namespace, `address` replaces loopback, and the port is 5432.
    """

    def __init__(
        self,
        *,
        tcp: bool = False,
        durable: bool = False,
        standby_of: Postgresql | None = None,
        address: str | None = None,
    ) -> None:
        self._tcp = tcp
        self._durable = durable
        self._primary = standby_of
        self._address = address or "127.0.0.1"
        self._network = "samenet" if address else "127.0.0.1/32"
        self.port = free_port() if tcp and not address else 5432
        self._programs = _programs()
        # Not under pytest's temporary folder, which the postgres user cannot access.
        self._folder = tempfile.TemporaryDirectory(prefix="tenure-postgresql-")
        self._socket = Path(self._folder.name)
        self._data = self._socket / "data"

    def __enter__(self) -> Self:
        if os.geteuid() == 0:
            shutil.chown(self._socket, USER)
        if self._primary is not None:
            source = ("-h", str(self._primary.folder), "-p", str(self._primary.port))
            self._run("pg_basebackup", *source, "-R", "-N", "-c", "fast", "-D", str(self._data))
        else:
            self._run("initdb", "--auth=trust", "--no-sync", "-D", str(self._data))
        if self._tcp:
            (self._data / "pg_hba.conf").write_text(_HOST_RULES.format(network=self._network))
            self._make_certificate("server", "localhost")
            self._make_certificate("client", "certified")
        self.start()
        if self._tcp and self._primary is None:
            self.ask(
                "CREATE ROLE app LOGIN PASSWORD :'password'; CREATE DATABASE app OWNER app;"
                "CREATE ROLE certified LOGIN IN ROLE app;",
                password=PASSWORD,
            )
        return self

    @property
    def folder(self) -> Path:
        """Holds the socket, and `server.crt`, `client.crt` and `client.key` with `tcp`."""
        return self._socket

    @property
    def pid(self) -> int:
        """The parent of all the server's processes."""
        return int((self._data / "postmaster.pid").read_text().split()[0])

    def url(self, query: str = "", *, user: str = "app", port: int | None = None) -> str:
        """The URL of the database `app`. Pass `port` to go through a pooler or proxy."""
        address = f"{user}:{quote(PASSWORD, safe='')}@{self._address}:{port or self.port}"
        return f"postgresql://{address}/app" + (f"?{query}" if query else "")

    def start(self) -> None:
        """Start the server and wait until it accepts connections."""
        settings = {
            "listen_addresses": self._address if self._tcp else "",
            "port": self.port,
            "unix_socket_directories": self._socket,
            "fsync": "on" if self._durable else "off",
        }
        if self._tcp:
            settings["ssl"] = "on"
            settings["ssl_cert_file"] = self._socket / "server.crt"
            settings["ssl_key_file"] = self._socket / "server.key"
            settings["ssl_ca_file"] = self._socket / "client.crt"
        options = " ".join(f"-c {name}={value}" for name, value in settings.items())
        log = str(self._data / "log")
        self._run("pg_ctl", "-D", str(self._data), "-w", "-l", log, "-o", options, "start")

    def crash(self) -> None:
        """Stop the server without a checkpoint, so that the next start runs crash recovery."""
        self._run("pg_ctl", "-D", str(self._data), "-w", "-m", "immediate", "stop")

    def restart(self) -> None:
        """Crash the server and start it again."""
        self.crash()
        self.start()

    def require_standby(self) -> None:
        """Make commits wait for a standby, and wait until one is synchronous."""
        self.ask("ALTER SYSTEM SET synchronous_standby_names = '*'; SELECT pg_reload_conf()")
        states = "SELECT sync_state FROM pg_stat_replication"
        block_until(lambda: "sync" in self.ask(states), "a synchronous standby")

    def dump(self, schema: str) -> str:
        """Return what pg_dump writes for a schema of the database `app`."""
        address = ("-h", str(self._socket), "-p", str(self.port))
        return self._run("pg_dump", *address, "-n", schema, "app")

    def shell(self, script: str, **variables: object) -> str:
        """Run a script as the server's user, with `PGDATA` and the server's address set."""
        variables |= {"PGDATA": self._data, "PGHOST": self._socket, "PGPORT": self.port}
        variables["PATH"] = f"{self._programs}{os.pathsep}{os.defpath}"
        settings = [f"{name}={value}" for name, value in variables.items()]
        return self._run("/usr/bin/env", *settings, "bash", "-ec", script)

    def _make_certificate(self, stem: str, name: str) -> None:
        key = self._socket / f"{stem}.key"
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
             "-nodes", "-days", "2", "-subj", f"/CN={name}",
             "-addext", f"subjectAltName=DNS:{name}",
             "-keyout", str(key), "-out", str(key.with_suffix(".crt"))],
            check=True, capture_output=True, timeout=60,
        )  # fmt: skip
        key.chmod(0o600)
        if os.geteuid() == 0:
            shutil.chown(key, USER)

    def __exit__(self, *_: object) -> None:
        if (self._data / "postmaster.pid").exists():
            self.crash()
        self._folder.cleanup()

    @property
    def host(self) -> str:
        """The directory of the server's socket, which clients take as the host."""
        return str(self._socket)

    def ask(self, sql: str, **variables: object) -> list[str]:
        """Run `sql` with psql and return the output lines, without headers."""
        arguments = [f"--set={name}={value}" for name, value in variables.items()]
        done = self._run(
            "psql", "-h", str(self._socket), "-d", "postgres", "-X", "-q", "-A", "-t",
            "-p", str(self.port), "--set=ON_ERROR_STOP=1", *arguments, text=sql,
        )  # fmt: skip
        return done.splitlines()

    def _run(self, program: str, *arguments: str, text: str = "") -> str:
        as_user = ["runuser", "-u", USER, "--"] if os.geteuid() == 0 else []
        clean = {name: value for name, value in os.environ.items() if not name.startswith("PG")}
        done = subprocess.run(
            [*as_user, str(self._programs / program), *arguments], input=text, capture_output=True,
            text=True, timeout=PROGRAM_S, cwd="/", env=clean | {"PGCTLTIMEOUT": str(PROGRAM_S)},
        )  # fmt: skip
        if done.returncode != 0:
            raise RuntimeError(f"{program} failed: {done.stderr[-1000:]}")
        return done.stdout


def find_programs() -> Path | None:
    """Return the directory of the server programs. Debian keeps them off PATH."""
    if chosen := os.environ.get("POSTGRESQL_BIN"):
        return Path(chosen).resolve()
    found = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
    initdb = found[-1] if found else shutil.which("initdb")
    return None if initdb is None else Path(initdb).resolve().parent


def _programs() -> Path:
    found = find_programs()
    if found is None:
        raise RuntimeError("PostgreSQL is not installed: run `tests/support/install.sh postgresql`")
    return found
