"""The journal contract on PostgreSQL, directly and through PgBouncer in transaction mode."""

import subprocess

import pytest

from node.journal.conformance import JournalContract
from node.journal.urls import journal_from_url
from tests.node.journal.support import DAMAGE
from tests.support.servers.postgresql import find_programs

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


class TestDirect(JournalContract):
    @pytest.fixture(autouse=True)
    def _database(self, url, sql):
        self.url, self.sql = url, sql

    async def connect(self, *, read_only=False):
        return journal_from_url(self.url, read_only=read_only)

    async def damage(self, row, head, which):
        literal = f"'\\x{which.hex()}'" if isinstance(which, bytes) else which
        self.sql(DAMAGE[row].format("'!'", head.id, literal))

    @pytest.fixture(autouse=True)
    def _server(self, server, schema):
        self.login = ["-h", server.host, "-p", str(server.port), "-U", "app", "-d", "app"]
        self.schema = schema

    async def backup(self):
        def run(program, *arguments):
            command = [find_programs() / program, *self.login, *arguments]
            subprocess.run(command, cwd=self.folder, check=True, timeout=120)

        async def restore():
            run("pg_restore", "--clean", "--single-transaction", "dump")

        run("pg_dump", "--format=custom", f"--schema={self.schema}", "--file=dump")
        return restore


class TestPooled(TestDirect):
    @pytest.fixture(autouse=True)
    def _database(self, pooled_url, sql):
        self.url, self.sql = pooled_url, sql
