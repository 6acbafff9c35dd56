"""The tables of the SQLite lease store, and the statements that read and write them."""

import sqlite3
import time
from collections.abc import Iterable
from dataclasses import replace

from lease.errors import WriteConflict
from lease.host_clock import boot_time_s
from lease.record import LeaseRecord
from lease.sqlite_file import write_ahead

FORMAT = 1
_NAMES_MAX = 500
_TOKEN_MAX = 2**63 - 1

_SCHEMA = """
CREATE TABLE IF NOT EXISTS tenure_leases (
    name TEXT PRIMARY KEY NOT NULL,
    holder TEXT NOT NULL,
    token INTEGER NOT NULL,
    ttl_s REAL NOT NULL,
    write_id TEXT NOT NULL,
    version INTEGER NOT NULL,
    clock TEXT NOT NULL,
    written_at REAL NOT NULL,
    acquired_at_wall_s REAL
);
CREATE TABLE IF NOT EXISTS tenure_lease_sequence (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    format INTEGER NOT NULL,
    last INTEGER NOT NULL
);
"""
_SELECT = """
SELECT name, holder, token, ttl_s, write_id, version, clock, written_at, acquired_at_wall_s
FROM tenure_leases WHERE name = ?
"""
_REPLACE = "INSERT OR REPLACE INTO tenure_leases VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"


def _text(raw: bytes) -> str:
    return raw.decode("utf-8", "backslashreplace")


def prepare(connection: sqlite3.Connection) -> None:
    """Create the tables if they are missing, and check their format."""
    # Invalid UTF-8 is a damaged field, not a failure.
    connection.text_factory = _text
    write_ahead(connection)
    found = connection.execute(
        "SELECT count(*) FROM sqlite_master"
        " WHERE name IN ('tenure_leases', 'tenure_lease_sequence')"
    ).fetchone()
    if found != (2,):
        connection.execute("PRAGMA synchronous = FULL")
        connection.executescript(f"BEGIN IMMEDIATE; {_SCHEMA} COMMIT;")
    check_format(connection)


def check_format(connection: sqlite3.Connection) -> None:
    """Raise `sqlite3.NotSupportedError` if the file has the tables of another format."""
    if not connection.execute("PRAGMA table_info(tenure_lease_sequence)").fetchall():
        return
    stored = connection.execute("SELECT format FROM tenure_lease_sequence").fetchone()
    if stored is not None and stored[0] != FORMAT:
        raise sqlite3.NotSupportedError(
            f"the file has format {stored[0]}, but this release supports format {FORMAT}"
        )


def _next_in_sequence(connection: sqlite3.Connection) -> int:
    """Greater than every version and token this file ever gave out, for any name.

    The sequence never lags behind the wall clock in milliseconds. It therefore keeps growing after
    the file was deleted, restored from a backup or lost its log, unless the clock was set back or
    there were more than a thousand writes per second on average.
    """
    row = connection.execute("SELECT last FROM tenure_lease_sequence").fetchone()
    last = row[0] if row is not None else None
    if not isinstance(last, int):
        used = connection.execute(
            "SELECT max(max(token, version)) FROM tenure_leases"
            " WHERE typeof(token) = 'integer' AND typeof(version) = 'integer'"
        ).fetchone()[0]
        last = max(0, used or 0)
    if not 0 <= last < _TOKEN_MAX:
        raise sqlite3.DataError(f"the token sequence is out of range at {last}")
    last = max(last, time.time_ns() // 1_000_000)
    connection.execute(
        "INSERT OR REPLACE INTO tenure_lease_sequence VALUES (1, ?, ?)", (FORMAT, last + 1)
    )
    return last + 1


def select(connection: sqlite3.Connection, name: str) -> LeaseRecord | None:
    """Return the record of `name`, if any."""
    row = connection.execute(_SELECT, (name,)).fetchone()
    if row is None:
        return None
    _, holder, token, ttl_s, write_id, version, clock, written_at, since = row
    # SQLite does not enforce column types, so each value may be anything.
    return LeaseRecord(
        name=name,
        holder=holder if isinstance(holder, str) else f"damaged {holder!r}",
        token=token if isinstance(token, int) else 0,
        ttl_s=ttl_s if isinstance(ttl_s, float) else float("nan"),
        write_id=str(write_id),
        version=str(version),
        clock=clock if isinstance(clock, str) else "",
        written_at=written_at if isinstance(written_at, float) else float("nan"),
        acquired_at_wall_s=since if isinstance(since, float) else None,
    )


def versions_of(connection: sqlite3.Connection, names: Iterable[str]) -> dict[str, str | None]:
    """Return the version of each name, or None where there is no record."""
    found: dict[str, str | None] = dict.fromkeys(names)
    left = list(found)
    while left:
        some, left = left[:_NAMES_MAX], left[_NAMES_MAX:]
        places = ",".join("?" * len(some))
        rows = connection.execute(
            f"SELECT name, version FROM tenure_leases WHERE name IN ({places})", some
        )
        found.update((name, str(version)) for name, version in rows)
    return found


def write(
    connection: sqlite3.Connection, record: LeaseRecord, if_version: str | None, clock: str
) -> LeaseRecord:
    """Compare and swap inside the caller's transaction. Raises `WriteConflict`."""
    current = select(connection, record.name)
    if (None if current is None else current.version) != if_version:
        raise WriteConflict(current)
    sequence = _next_in_sequence(connection)
    since = None if current is None else current.acquired_at_wall_s
    stored = replace(
        record,
        token=sequence if record.token is None else record.token,
        version=str(sequence),
        clock=clock,
        written_at=boot_time_s(),
        acquired_at_wall_s=time.time() if record.token is None else since,
    )
    row = (stored.name, stored.holder, stored.token, stored.ttl_s, stored.write_id, sequence)
    connection.execute(_REPLACE, (*row, clock, stored.written_at, stored.acquired_at_wall_s))
    return stored
