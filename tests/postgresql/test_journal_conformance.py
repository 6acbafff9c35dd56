"""The journal contract on PostgreSQL, directly and through PgBouncer in transaction mode."""

import pytest

from node.journal.conformance import JournalContract
from node.journal.urls import journal_from_url
from tests.node.journal.test_conformance import DAMAGE

pytestmark = pytest.mark.postgresql


class TestDirect(JournalContract):
    @pytest.fixture(autouse=True)
    def _database(self, url, sql):
        self.url, self.sql = url, sql

    async def connect(self, *, read_only=False):
        return journal_from_url(self.url, read_only=read_only)

    async def damage(self, row, head, which):
        literal = f"'\\x{which.hex()}'" if isinstance(which, bytes) else which
        self.sql(DAMAGE[row].format("'!'", head.id, literal))


class TestPooled(TestDirect):
    @pytest.fixture(autouse=True)
    def _database(self, pooled_url, sql):
        self.url, self.sql = pooled_url, sql
