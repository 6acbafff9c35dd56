"""Try whether a member could write an SQLite file, without creating or changing it."""

import asyncio
import contextlib
import os
import sqlite3
import tempfile
import urllib.parse
from collections.abc import Callable
from pathlib import Path

from lease.sqlite_file import checked_place
from lease.urls import sqlite_path
from node.journal.sqlite_mark import check_mark
from node.journal.sqlite_opening import Opening, size_of
from node.management.checklist.rules import TIMEOUT_S, Finding

LOCK_TIMEOUT_S = 5.0

CheckFile = Callable[[Path, sqlite3.Connection], None]


async def try_file(url: str, what: str, check: CheckFile) -> Finding:
    """`what` names the store, and `check` raises if a member could not use the file's contents."""
    async with asyncio.timeout(TIMEOUT_S):
        return await asyncio.to_thread(_write_beside, sqlite_path(url), what, check)


def _write_beside(path: str, what: str, check: CheckFile) -> Finding:
    """Permissions do not show a full disk, so this writes a file that has no name."""
    file = Path(os.path.realpath(checked_place(path, what)))
    with tempfile.TemporaryFile(dir=file.parent, buffering=0) as scratch:
        scratch.write(bytes(4096))
        os.fsync(scratch.fileno())
    if not size_of(file):  # SQLite would delete a log beside an empty file
        if size_of(f"{file}-wal"):
            text = "is missing or empty, but its -wal file remains: put it back, or delete both"
            return Finding("failed", text)
        return Finding("ok", "has no data yet, and can be created")
    with _opened(file) as connection:
        connection.executescript("BEGIN IMMEDIATE; ROLLBACK")
        check(file, connection)
    return Finding("ok", "can be written")


def check_whole(file: Path, connection: sqlite3.Connection) -> None:
    """Raise `JournalDamagedError` if a journal's file is truncated, or went back."""
    Opening(file, f"sqlite://{file}", expected="").check_contents(connection)
    check_mark(file, f"sqlite://{file}", connection)


def has_leases(url: str) -> bool:
    """Return whether reading a lease would create nothing. It blocks."""
    file = Path(sqlite_path(url))
    if not size_of(file):
        return False
    with _opened(file) as connection:
        return bool(connection.execute("PRAGMA table_info(tenure_leases)").fetchall())


def _opened(file: Path) -> contextlib.closing[sqlite3.Connection]:
    """A connection with mode=ro would leave -wal and -shm files behind."""
    uri = f"file:{urllib.parse.quote(os.fsencode(file))}?mode=rw"
    return contextlib.closing(
        sqlite3.connect(uri, timeout=LOCK_TIMEOUT_S, isolation_level=None, uri=True)
    )
