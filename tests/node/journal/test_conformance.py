"""The journal contract on the memory and SQLite journals."""

import contextlib
import sqlite3

import pytest

from node.journal.conformance import JournalContract
from node.journal.memory import MemoryJournal
from node.journal.sqlite import SqliteJournal
from node.journal.store import Journal
from tests.node.journal.support import DAMAGE


@pytest.mark.parametrize(
    "lacking",
    [
        *("values", "receipt_keys", "set_reader", "readers", "read_remaining", "backlog"),
        *("discard", "prune", "compact"),
    ],
)
def test_a_journal_that_lacks_a_method_cannot_be_constructed(lacking):
    public = [name for name in vars(Journal) if not name.startswith("_")]
    methods = {name: getattr(MemoryJournal, name) for name in public}
    type("Whole", (Journal,), methods)()
    del methods[lacking]
    with pytest.raises(TypeError, match=lacking):
        type("Partial", (Journal,), methods)()


class TestMemoryJournal(JournalContract):
    shared = None

    async def connect(self, *, read_only=False):
        self.shared = self.shared or MemoryJournal()
        return self.shared.connect(read_only=read_only)

    async def damage(self, row, head, which):
        getattr(self.shared, f"damage_{row}")(head.name, *([] if which is None else [which]))

    async def backup(self):
        saved = self.shared.backup()

        async def restore():
            self.shared.restore(saved)

        return restore


class TestSqliteJournal(JournalContract):
    rounds = 5

    async def connect(self, *, read_only=False):
        return SqliteJournal(self.folder / "journal.db", read_only=read_only)

    async def damage(self, row, head, which):
        literal = f"x'{which.hex()}'" if isinstance(which, bytes) else which
        with contextlib.closing(sqlite3.connect(self.folder / "journal.db")) as db, db:
            assert db.execute(DAMAGE[row].format("x'21'", head.id, literal)).rowcount == 1

    async def backup(self):
        self.copy("journal.db", "backup.db")

        async def restore():
            await self.journal.close()
            self.copy("backup.db", "journal.db")
            (self.folder / "journal.db.confirmed").unlink()
            self.journal = await self.another()

        return restore

    def copy(self, *names):
        source, target = (sqlite3.connect(self.folder / name) for name in names)
        with contextlib.closing(source), contextlib.closing(target):
            source.backup(target)
