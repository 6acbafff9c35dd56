"""Real members with the example that imports a table, for its test and its benchmark."""

from __future__ import annotations

import os
import re
import secrets
import signal
from unittest import mock

from bench.harness.ports import free_port
from bench.harness.processes import Member, Members
from node.network.transport.cluster_key import generate_file
from tests.docs.pages import block, page
from tests.docs.terminal import paste
from tests.support.servers.postgresql import PASSWORD, Postgresql

PAGE = "docs/stored-data.md"
APP = page("examples/wallets.py")
SCRIPT = page("examples/import_wallets.py").replace("from examples.wallets ", "from app ")
EXPORTED = (
    '{"id": "w1", "map": {"opening": 100}, "error": null, '
    '"state": {"cents": 100, "owner": "Ada"}}\n'
)
_SECRETS = r"cluster\.key|http\.token|db\.password"


class ImportSite:
    """A new database with `rows` old wallets, of which wallet `wN` has N * 100 cents."""

    def __init__(self, group: Members, server: Postgresql, rows: int) -> None:
        self.directory = group.directory
        self.members: list[Member] = []
        self._group = group
        self._server = server
        self._database = f"import_{secrets.token_hex(4)}"
        server.ask(f"CREATE DATABASE {self._database} OWNER app;")
        self.sql(
            "CREATE TABLE old_wallets (id text PRIMARY KEY, owner text, cents bigint);"
            "INSERT INTO old_wallets "
            f"SELECT 'w' || n, 'Ada', n * 100 FROM generate_series(1, {rows}) n;"
            "ANALYZE old_wallets"
        )
        generate_file(self.directory / "cluster.key")
        for name, secret in (("http.token", secrets.token_hex(32)), ("db.password", PASSWORD)):
            (self.directory / name).touch(0o600)
            (self.directory / name).write_text(secret)
        (self.directory / "import_wallets.py").write_text(SCRIPT)

    def sql(self, text: str) -> list[str]:
        return self._server.ask(f"\\connect {self._database}\nSET ROLE app;{text};")

    def deploy(self, source: str, count: int) -> None:
        """Replace all members with `count` others, which have the production page's settings."""
        for member in self.members:
            member.signal(signal.SIGTERM)
        for member in self.members:
            self._group.wait_end(member)
        (self.directory / "app.py").write_text(source)
        url = f"postgresql://app@127.0.0.1:{self._server.port}/{self._database}"
        settings = f'store = "{url}?schema=tenure&password_file=db.password"\n'
        shown = block("docs/production.md", "settings")
        settings += re.sub(r"(?m)^(store|port|data_port|http) =.*\n", "", shown)
        settings = re.sub(_SECRETS, lambda name: str(self.directory / name[0]), settings)
        config = self.directory / "cluster.toml"
        config.write_text(settings)
        with mock.patch.dict(os.environ, PYTHONPATH=str(self.directory)):
            self.members = [self._start() for _ in range(count)]
        self._group.wait_all_up(self.members)
        config.write_text(f'{settings}http = "{self.members[0].http}"\n')

    def _start(self) -> Member:
        name = f"m{len(self._group.members)}"
        flags = ["--config", str(self.directory / "cluster.toml"), "--host", "127.0.0.1"]
        return self._group.start(
            name, port=free_port(), seeds=None, app=None, http=True, arguments=flags
        )

    def run(self, script: str) -> str:
        """Return the standard output of shell commands, which must succeed."""
        login = (
            f"export PGHOST=127.0.0.1 PGPORT={self._server.port} PGUSER=app "
            f'PGDATABASE={self._database} PGPASSWORD="$(cat db.password)"\n'
        )
        return paste(login + script, self.directory)

    def follow(self, marker: str) -> str:
        """Run one of the page's blocks."""
        return self.run(block(PAGE, marker))
