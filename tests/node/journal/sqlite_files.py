"""Open an SQLite journal's file directly, or write to it from another process."""

import sqlite3
from contextlib import closing

import pytest
import pytest_asyncio

from node.journal.sqlite import SqliteJournal

WRITER = """
import asyncio, sys
from node.journal.sqlite import SqliteJournal
from node.journal.store import Commit, Kind, Name

async def main():
    journal = SqliteJournal(sys.argv[1])
    (head,) = await journal.claim([Name("shop", "cart", b"1")])
    for n in range(head.seq, head.seq + 100_000):
        await journal.append([Commit(head.id, head.epoch, n, n, [(Kind("k", b""), b"%d" % n)])])
        print(n + 1, flush=True)

asyncio.run(main())
"""


@pytest.fixture
def database(tmp_path):
    with closing(sqlite3.connect(tmp_path / "journal.db", isolation_level=None)) as connection:
        yield connection


@pytest_asyncio.fixture
async def connect(tmp_path):
    opened = []

    def connect_one(**options):
        opened.append(SqliteJournal(tmp_path / "journal.db", **options))
        return opened[-1]

    yield connect_one
    for journal in opened:
        await journal.close()


def count(database, table):
    return database.execute(f"SELECT count(*) FROM tenure_journal_{table}").fetchone()[0]
