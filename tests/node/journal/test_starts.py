"""Members that start on an empty, truncated or wrong SQLite file."""

import asyncio
import contextlib
import fcntl
import os
import shutil
import sqlite3

import pytest

from node import ActorSystem
from node.journal import sqlite_opening
from node.journal.conformance import claim, replay, write
from node.journal.errors import JournalDamagedError
from tests.node.journal.copies import opened, run_copy
from tests.node.journal.starts import StartContract, ask_spawned, member, warnings
from tests.node.persistence.accounts import Account, Deposit
from tests.support.waiting import until


@pytest.fixture
def path(tmp_path):
    return tmp_path / "journal.db"


@pytest.fixture
def first(path):
    return f"sqlite://{path}"


@pytest.fixture
def second(tmp_path):
    return f"sqlite://{tmp_path}/second.db"


class TestSqlite(StartContract):
    pass


def replace_with(path, script):
    """An empty script leaves a file of no bytes."""
    path.write_bytes(b"")
    with contextlib.closing(sqlite3.connect(path)) as database:
        database.executescript(script)


# The second is what `cp` gets of a young journal whose commits are all in its log.
EMPTY = ["", "PRAGMA journal_mode = WAL"]


@pytest.mark.parametrize("script", [*EMPTY, "CREATE TABLE orders (id)"])
async def test_existing_file_without_a_journal_is_used_with_a_warning(first, path, caplog, script):
    replace_with(path, script)
    assert await ask_spawned(first, Deposit(1)) == 1
    (warning,) = warnings(caplog)
    assert "in an existing file" in warning
    assert (await ask_spawned(first, Deposit(1)), warnings(caplog)) == (2, [])


@pytest.mark.slow
@pytest.mark.parametrize("script", EMPTY)
async def test_emptied_file_is_refused_and_unchanged(first, path, tmp_path, script):
    await ask_spawned(first, Deposit(1), state_dir=str(tmp_path))
    replace_with(path, script)
    before = path.read_bytes()
    async with member(first, state_dir=str(tmp_path)) as system:
        await until(lambda: "is an empty file" in system.ready()[1])
        assert (system.ready()[0], path.read_bytes()) == (False, before)
        assert "adopt --replaces" in system.ready()[1]


@pytest.mark.parametrize("text", [b"", b"\xff", b"[" * 9999, b'{"id": 1, "location": null}'])
async def test_damaged_record_in_the_state_directory_is_replaced(first, tmp_path, text):
    await ask_spawned(first, Deposit(1), state_dir=str(tmp_path))
    (record,) = tmp_path.glob("journal-*.json")
    intact = record.read_bytes()
    record.write_bytes(text)
    async with ActorSystem(journal=first, state_dir=str(tmp_path)) as system:
        system.spawn(Account, persistence_id="account/1")
        await until(lambda: record.read_bytes() == intact)


@pytest.mark.parametrize("size", [1, 16, 99, 100, 4095, 4096, 8192, -4096, -1])
async def test_truncated_file_is_refused_and_unchanged(first, path, size):
    await ask_spawned(first, Deposit(1))
    truncated = path.read_bytes()[:size]
    path.write_bytes(truncated)
    with pytest.raises((JournalDamagedError, ValueError), match=r"corrupt|not an SQLite"):
        async with opened(first) as journal:
            await journal.identity()
    assert path.read_bytes() == truncated


async def test_log_without_its_file_is_reported_and_kept(first, second, path, tmp_path, caplog):
    async with opened(second) as journal:
        head = await write(journal, await claim(journal), b"only in the log")
        shutil.copy(tmp_path / "second.db", tmp_path / "moved.db")
        shutil.copy(tmp_path / "second.db-wal", f"{path}-wal")
    assert await ask_spawned(first, Deposit(1)) == 1
    (warning,) = warnings(caplog)
    assert "its log remains" in warning
    (kept,) = tmp_path.glob("journal.db-wal.orphaned-*")
    kept.rename(tmp_path / "moved.db-wal")
    async with opened(f"sqlite://{tmp_path}/moved.db") as journal:
        assert await replay(journal, head) == [b"only in the log"]


@pytest.mark.slow
async def test_members_that_create_a_journal_together_do_not_warn(tmp_path, caplog, monkeypatch):
    monkeypatch.setattr(sqlite_opening, "TURN_WAIT_S", 600.0)

    async def identity(url):
        async with opened(url) as journal:
            return await journal.identity()

    for number in range(20):
        url = f"sqlite://{tmp_path}/{number}.db"
        assert len(set(await asyncio.gather(*(identity(url) for _ in range(4))))) == 1
    assert warnings(caplog) == []


async def test_directory_that_another_program_has_locked_is_usable(first, tmp_path, monkeypatch):
    monkeypatch.setattr(sqlite_opening, "TURN_WAIT_S", 0.01)
    descriptor = os.open(tmp_path, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        assert await ask_spawned(first, Deposit(1)) == 1
    finally:
        os.close(descriptor)


@pytest.mark.parametrize("flags", [[], ["--keep-source"]])
def test_command_retires_its_source_unless_told_otherwise(first, second, capsys, flags):
    asyncio.run(ask_spawned(first, Deposit(1)))
    code, result, error = run_copy(capsys, first, second, *flags)
    assert (code, result["source_retired"]) == (0, not flags), error
    code, _, error = run_copy(capsys, first, f"{second}2", *flags)
    assert (code, "earlier copy" in error) == (0, not flags), error
