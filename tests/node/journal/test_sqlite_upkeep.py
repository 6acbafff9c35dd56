"""Retention, long erasures, restores and upgrades of an SQLite journal."""

import filecmp
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from node.journal import errors, sqlite_deleting
from node.journal.conformance import (
    DONE,
    NAME,
    TYPE,
    claim,
    compact,
    read_all,
    replay,
    values,
    write,
)
from node.journal.store import Span
from tests import compat
from tests.node.journal.sqlite_files import connect as connect
from tests.node.journal.sqlite_files import count
from tests.node.journal.sqlite_files import database as database
from tests.node.journal.support import sizes_under_retention


@pytest.mark.parametrize("supersedes", [False, True])
async def test_size_is_flat_under_retention(connect, database, supersedes):
    def measure():
        return count(database, "events"), database.execute("PRAGMA page_count").fetchone()[0]

    sizes = await sizes_under_retention(connect(), measure, supersedes=supersedes)
    assert {events for events, _ in sizes} == {20 if supersedes else 21}
    assert sizes[-1][1] <= sizes[1][1] + 2


async def test_interrupted_erasure_shows_nothing_and_is_completed(connect, database, monkeypatch):
    monkeypatch.setattr(sqlite_deleting, "STEP_ROWS", 10)
    journal = connect()
    head = await write(journal, await claim(journal), *[b"x"] * 35, values={b"k": b""})
    database.execute(
        """CREATE TRIGGER fail BEFORE DELETE ON tenure_journal_events WHEN old.seq = 15
        BEGIN SELECT abs(-9223372036854775808); END"""
    )
    with pytest.raises(errors.JournalUnavailableError, match="overflow"):
        await journal.erase(head)
    assert count(database, "events WHERE stream > 0") == 25
    new = await write(journal, await claim(journal), b"new")
    assert (await replay(journal, new), await values(journal, new)) == ([b"new"], {})
    assert [entry.data for entry in await read_all(journal)] == [b"new"]
    database.execute("DROP TRIGGER fail")
    await compact(journal, 10)
    assert (count(database, "events WHERE stream > 0"), count(database, "marks")) == (1, 0)
    assert await journal.erase(await write(journal, new, *[b"x"] * 35)) is DONE
    assert count(database, "events WHERE stream > 0") == 0


async def test_restore_into_the_open_file_fails_a_reader_of_the_lost_part(connect, database):
    journal = connect()
    head = await write(journal, await claim(journal), b"kept")
    with closing(sqlite3.connect(":memory:")) as backup:
        database.backup(backup)
        await write(journal, head, b"lost")
        _, position = await connect(read_only=True).read(*TYPE)
        backup.backup(database)
    await write(journal, await claim(journal, NAME._replace(entity_id=b"2")), b"a", b"b")
    with pytest.raises(errors.JournalWentBackError) as raised:
        await journal.read(*TYPE, position)
    assert [entry.data for entry in await read_all(journal, raised.value.position)] == [b"a", b"b"]


async def test_old_claims_leave_the_log(connect, database):
    journal = connect()
    for _ in range(5):
        await claim(journal)
    database.execute("UPDATE tenure_journal_claims SET epoch = epoch - 3600e6")
    await claim(journal)
    assert count(database, "claims") == 5  # it does not grow under members that never compact
    await compact(journal)
    assert count(database, "claims") == 1


async def test_read_only_connection_follows_the_upgrade_of_its_file(connect, tmp_path):
    recorded = Path(compat.__file__).with_name("v0.2") / "journal.sqlite"
    path = Path(shutil.copy(recorded, tmp_path / "journal.db"))
    reader = connect(read_only=True)
    head = max(await reader.streams(), key=lambda each: each.seq - each.erased)
    (loaded,) = await reader.load([Span(head)])
    assert len((await reader.read(*head.name[:2])).entries) == len(loaded.events) > 0
    assert (await values(reader, head), await reader.readers(*TYPE)) == ({}, {})
    assert filecmp.cmp(path, recorded, shallow=False)
    writer = connect()
    await write(writer, await claim(writer, head.name), values={b"k": b"new"})
    assert await values(reader, head) == {b"k": b"new"}
