"""The tables in an SQLite file, or in the stand-in of a `World`.

SQLite has one writer at a time, so the order of insertion is that of the commits. The file belongs
to the application: its journal mode stays, and an idle reader takes no write lock.
"""

import asyncio
import contextlib
import itertools
import json
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from lease.connections.store_thread import StoreThread
from lease.sqlite_file import check_sqlite_version, checked_place, inode_of
from node.journal.sqlite_opening import size_of
from node.journal.store import KEY_BYTES_MAX
from node.storage.sql.tables import (
    CALL_BYTES_MAX,
    PAGE_BYTES,
    PAGE_CALLS,
    PAGE_STEPS,
    STEP_KEPT_S,
    Backlog,
    Call,
    DatabaseError,
    Exchange,
    StepRow,
    schema_of,
    table_name,
)

VERSION_MIN = (3, 38)  # for RETURNING and json_each
BUSY_TIMEOUT_S = 5.0
BUSY_POLL_S = 0.01  # of a stand-in

_NOW = "(julianday('now') - 2440587.5) * 86400"
_FIELDS = "number, id, recipient, name, shape, data"
_LISTED = "(SELECT value FROM json_each(?))"
# The checks keep a row that another program has inserted from stopping the reader.
_TABLES = f"""
CREATE TABLE IF NOT EXISTS "{{0}}_outbox" (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    id TEXT NOT NULL DEFAULT (lower(hex(randomblob(16)))) CHECK (typeof(id) = 'text'),
    recipient TEXT NOT NULL
        CHECK (recipient GLOB '/sharding/?*/?*' OR recipient GLOB '/singleton/?*'),
    name TEXT NOT NULL CHECK (typeof(name) = 'text' AND typeof(recipient) = 'text'
        AND length(CAST(name AS BLOB)) <= {KEY_BYTES_MAX} AND NOT instr(CAST(name AS BLOB), x'00')),
    shape BLOB NOT NULL CHECK (typeof(shape) = 'blob'),
    data BLOB NOT NULL CHECK (typeof(data) = 'blob'),
    at REAL NOT NULL DEFAULT ({_NOW}),
    is_held INTEGER NOT NULL DEFAULT 0,
    CHECK (length(CAST(recipient || name AS BLOB)) + length(shape) + length(data)
        <= {CALL_BYTES_MAX})
);
CREATE INDEX IF NOT EXISTS "{{0}}_outbox_new" ON "{{0}}_outbox" (number) WHERE NOT is_held;
CREATE INDEX IF NOT EXISTS "{{0}}_outbox_held" ON "{{0}}_outbox" (recipient, number) WHERE is_held;
CREATE TABLE IF NOT EXISTS "{{0}}_outbox_reader" (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    mark TEXT NOT NULL,
    pages INTEGER NOT NULL DEFAULT 0
);
CREATE TABLE IF NOT EXISTS "{{0}}_steps" (
    key TEXT PRIMARY KEY,
    type_name TEXT NOT NULL,
    entity_id BLOB NOT NULL,
    outcome BLOB NOT NULL,
    due REAL NOT NULL,
    is_gone INTEGER NOT NULL DEFAULT 0
);
CREATE INDEX IF NOT EXISTS "{{0}}_steps_due" ON "{{0}}_steps" (is_gone, due)"""


def _create_tables(connection: sqlite3.Connection, cluster: str) -> None:
    """Create what is missing, in the connection's transaction."""
    for statement in _TABLES.format(schema_of(cluster)).split(";"):
        connection.execute(statement)


class _Tables:
    """Implements `Tables`, except for how a function gets its connection."""

    def __init__(self, cluster: str) -> None:
        check_sqlite_version(VERSION_MIN, "SQL outbox")
        self._cluster = cluster
        self._outbox = self.name_of("outbox")
        self._reader = self.name_of("outbox_reader")
        self._steps = self.name_of("steps")

    async def _run[T](self, work: Callable[[sqlite3.Connection], T]) -> T:
        raise NotImplementedError

    def name_of(self, table: str) -> str:
        return table_name("sqlite", self._cluster, table)

    async def create(self) -> None:
        def create(connection: sqlite3.Connection) -> None:
            if not self._exists(connection):
                with _writing(connection):
                    _create_tables(connection, self._cluster)

        await self._run(create)

    async def exchange(self, request: Exchange) -> list[Call] | None:
        return await self._run(lambda connection: self._exchange(connection, request))

    def _exchange(self, connection: sqlite3.Connection, request: Exchange) -> list[Call] | None:
        if self._is_idle(connection, request):
            return []
        with _writing(connection):
            _create_tables(connection, self._cluster)
            # `pages` makes this commit sync the file, and with it the commits of the page's calls.
            if not connection.execute(
                f"INSERT INTO {self._reader} (one, mark) VALUES (1, ?2) ON CONFLICT (one) "
                f"DO UPDATE SET mark = ?2, pages = pages + 1 WHERE mark IN (?1, ?2)",
                (request.earlier_mark, request.mark),
            ).rowcount:
                return None
            connection.execute(
                f"DELETE FROM {self._outbox} WHERE number IN {_LISTED} AND id IN {_LISTED}",
                (json.dumps(request.taken_numbers), json.dumps(request.taken_ids)),
            )
            connection.execute(
                f"UPDATE {self._outbox} SET is_held = 1 WHERE number IN {_LISTED}",
                (json.dumps(request.to_hold),),
            )
            return self._page(connection, request)

    def _is_idle(self, connection: sqlite3.Connection, request: Exchange) -> bool:
        if request.taken_numbers or request.to_hold or request.resumed:
            return False
        query = (
            f"SELECT 1 FROM {self._reader} WHERE mark = ? "
            f"AND NOT EXISTS (SELECT 1 FROM {self._outbox} WHERE NOT is_held)"
        )
        return self._exists(connection) and bool(
            connection.execute(query, (request.mark,)).fetchall()
        )

    def _exists(self, connection: sqlite3.Connection) -> bool:
        query = "SELECT count(*) FROM sqlite_schema WHERE name COLLATE NOCASE IN (?, ?, ?)"
        names = [each.strip('"') for each in (self._outbox, self._reader, self._steps)]
        return connection.execute(query, names).fetchall() == [(len(names),)]

    def _page(self, connection: sqlite3.Connection, request: Exchange) -> list[Call]:
        held_for = f"FROM {self._outbox} h WHERE h.is_held AND h.recipient"
        held = connection.execute(
            f"SELECT {_FIELDS}, 1, 0 FROM {self._outbox} WHERE number IN ("
            f"SELECT first.number FROM json_each(?) path, {self._outbox} first WHERE first.number "
            f"IN (SELECT h.number {held_for} = path.value ORDER BY h.number LIMIT ?)) "
            f"ORDER BY number",
            (json.dumps(request.resumed), request.share),
        )
        new = connection.execute(
            f"SELECT {_FIELDS}, 0, EXISTS (SELECT 1 {held_for} = n.recipient) "
            f"FROM {self._outbox} n WHERE NOT is_held ORDER BY number LIMIT {PAGE_CALLS}"
        )
        page: list[Call] = []
        size = 0
        with contextlib.closing(held), contextlib.closing(new):
            pairs = itertools.zip_longest(held, new)
            for row in filter(None, itertools.chain.from_iterable(pairs)):
                page.append(call := Call(*row))
                size += len((call.recipient + call.name).encode()) + len(call.shape + call.data)
                if size >= PAGE_BYTES:
                    break
        return sorted(page)

    async def held_recipients(self) -> list[str]:
        query = f"SELECT DISTINCT recipient FROM {self._outbox} WHERE is_held"
        return await self._run(lambda connection: [path for (path,) in connection.execute(query)])

    async def expire_steps(
        self, now: float, alive: Sequence[str], gone: Sequence[str]
    ) -> list[StepRow]:
        def expire(connection: sqlite3.Connection) -> list[StepRow]:
            due = f"FROM {self._steps} WHERE is_gone = ? AND due <= ? ORDER BY due LIMIT ?"
            with _writing(connection):
                for is_gone, keys in enumerate((alive, gone)):
                    connection.execute(
                        f"UPDATE {self._steps} SET due = ?, is_gone = ? WHERE key IN {_LISTED}",
                        (now + STEP_KEPT_S, is_gone, json.dumps(keys)),
                    )
                connection.execute(
                    f"DELETE FROM {self._steps} WHERE key IN (SELECT key {due})",
                    (True, now, 10 * PAGE_STEPS),
                )
                query = f"SELECT key, type_name, entity_id {due}"
                return [StepRow(*row) for row in connection.execute(query, (0, now, PAGE_STEPS))]

        return await self._run(expire)

    async def backlog(self) -> Backlog | None:
        def read(connection: sqlite3.Connection) -> Backlog | None:
            if not self._exists(connection):
                return None
            rows = connection.execute(
                f"SELECT (SELECT count(*) FROM {self._outbox}), max({_NOW} - at, 0.0), name "
                f"FROM {self._outbox} ORDER BY number LIMIT 1"
            ).fetchall()
            return Backlog(*rows[0]) if rows else Backlog()

        return await self._run(read)

    async def samples(self) -> list[Call]:
        query = (
            f"SELECT {_FIELDS} FROM {self._outbox} WHERE number IN "
            f"(SELECT min(number) FROM {self._outbox} GROUP BY name, shape LIMIT {PAGE_CALLS})"
        )
        return await self._run(lambda connection: [Call(*row) for row in connection.execute(query)])


class SqliteTables(_Tables):
    """Implements `Tables` on a file. Raises ValueError if the path cannot be used."""

    def __init__(self, path: str, cluster: str) -> None:
        super().__init__(cluster)
        self._path: Path = checked_place(path, "SQL database")
        self._thread = StoreThread("tenure-sql", DatabaseError)
        self._connection: sqlite3.Connection | None = None
        self._inode: tuple[int, int] | None = None

    async def backlog(self) -> Backlog | None:
        """See `Tables.backlog`."""
        # SQLite would delete a log that it finds beside an empty file, which may be a journal's.
        return await super().backlog() if size_of(self._path) else None

    async def _run[T](self, work: Callable[[sqlite3.Connection], T]) -> T:
        try:
            return await asyncio.wrap_future(self._thread.submit(lambda: work(self._current())))
        except (sqlite3.Error, OSError) as error:
            raise DatabaseError(f"{self._path}: {error}") from error

    def _current(self) -> sqlite3.Connection:
        """Return a connection to the file that is at the path now, as the application has."""
        if self._connection is None or inode_of(self._path) != self._inode:
            self._disconnect()
            self._connection = sqlite3.connect(
                self._path, timeout=BUSY_TIMEOUT_S, isolation_level=None
            )
            self._inode = inode_of(self._path)
            self._connection.execute("PRAGMA synchronous = FULL")
        return self._connection

    def _disconnect(self) -> None:
        if self._connection is not None:
            self._connection.close()
            self._connection = None

    async def close(self) -> None:
        """See `Tables.close`."""
        await self._thread.finish(self._disconnect)


class StandInTables(_Tables):
    """Implements `Tables` in a `World`. The process's other code shares the connection."""

    def __init__(self, connect: Callable[[], sqlite3.Connection], cluster: str) -> None:
        super().__init__(cluster)
        self._connect = connect

    async def _run[T](self, work: Callable[[sqlite3.Connection], T]) -> T:
        for _ in range(round(BUSY_TIMEOUT_S / BUSY_POLL_S)):
            await asyncio.sleep(0)
            try:
                if not (connection := self._connect()).in_transaction:
                    return work(connection)
            except sqlite3.Error as error:
                if error.sqlite_errorcode != sqlite3.SQLITE_BUSY:
                    raise DatabaseError(str(error)) from error
            await asyncio.sleep(BUSY_POLL_S)
        raise DatabaseError("database is locked")

    def has_new_calls(self) -> bool:
        """Return whether a poll might find a call."""
        query = f"SELECT 1 FROM {self._outbox} WHERE NOT is_held LIMIT 1"
        try:
            return bool(self._connect().execute(query).fetchall())
        except sqlite3.Error:  # another process writes
            return True

    async def close(self) -> None:
        """The world closes its connections."""


@contextlib.contextmanager
def _writing(connection: sqlite3.Connection) -> Iterator[None]:
    connection.execute("BEGIN IMMEDIATE")
    with connection:
        yield
