"""An SQLite database as a projection's store: a real file, or the stand-in of a `World`."""

import asyncio
import contextlib
import functools
import os
import re
import sqlite3
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Sequence
from typing import Any
from weakref import WeakValueDictionary

from lease.connections.postgresql_routing import PRIMARY_CLAUSE
from lease.connections.store_thread import StoreThread
from lease.sqlite_file import (
    UPSERT_VERSION_MIN,
    SqliteFile,
    check_sqlite_version,
    checked_place,
    write_ahead,
)
from node.services.projections.errors import ProjectionError
from node.services.projections.handlers import Callback, call, is_async

BUSY_TIMEOUT_S = 5.0
GAP_S = 0.002  # before a transaction; other writers poll the file's lock every millisecond
BUSY_POLL_S = 0.01  # of a stand-in

_NUMBERED = re.compile(r"""'[^']*'|"[^"]*"|--.*|/\*[\s\S]*?\*/|(\$\d)""")
_turns = WeakValueDictionary[tuple[object, str], asyncio.Lock]()  # by event loop and file


class SqliteConnection:
    """What an async handler gets. It has these methods of `asyncpg.Connection`, and takes `$1` as
    well as `?`, so that one handler can serve both stores."""

    def __init__(self, run: Callable[[Callable[[sqlite3.Connection], Any]], Awaitable[Any]]):
        self._run = run
        self._calls: list[Any] = []  # those that were not awaited yet

    def execute(self, query: str, *arguments: object) -> Awaitable[None]:
        """Run one statement."""
        return self._query(query, arguments, lambda rows: None)

    def executemany(self, query: str, rows: Iterable[Sequence[object]]) -> Awaitable[None]:
        """Run one statement for each row of arguments."""
        bound = [_bound(query, row) for row in rows]
        return self._tracked(lambda connection: connection.executemany(query, bound).close())

    def fetch(self, query: str, *arguments: object) -> Awaitable[list[sqlite3.Row]]:
        """Return the rows of a query."""
        return self._query(query, arguments, list)

    def fetchrow(self, query: str, *arguments: object) -> Awaitable[sqlite3.Row | None]:
        """Return the first row of a query, or None."""
        return self._query(query, arguments, lambda rows: rows[0] if rows else None)

    def fetchval(self, query: str, *arguments: object) -> Awaitable[Any]:
        """Return the first value of a query, or None."""
        return self._query(query, arguments, lambda rows: rows[0][0] if rows else None)

    def _query[T](
        self, query: str, arguments: Sequence[object], pick: Callable[[list[Any]], T]
    ) -> Awaitable[T]:
        query = query.removeprefix(PRIMARY_CLAUSE)  # SQLite has no FOR UPDATE

        def work(connection: sqlite3.Connection) -> T:
            cursor = connection.cursor()
            cursor.row_factory = sqlite3.Row
            return pick(cursor.execute(query, _bound(query, arguments)).fetchall())

        return self._tracked(work)

    def _tracked[T](self, work: Callable[[sqlite3.Connection], T]) -> Awaitable[T]:
        async def run() -> T:
            self._calls.remove(coroutine)
            result: T = await self._run(work)
            return result

        self._calls.append(coroutine := run())
        return coroutine

    def _check_awaited(self) -> None:
        for forgotten in self._calls:
            forgotten.close()
        if self._calls:
            raise ProjectionError(
                "an async handler did not await a call of its database, so that call did nothing: "
                "write `await database.execute(…)`, or declare the handler with plain `def`"
            )


@functools.lru_cache(maxsize=256)
def _is_numbered(query: str) -> bool:
    return any(_NUMBERED.findall(query))


def _bound(query: str, arguments: Sequence[object]) -> Any:
    if not _is_numbered(query):
        return arguments
    return {str(number): value for number, value in enumerate(arguments, 1)}


class SqliteDatabase:
    """Implements `Database`. `connect` returns the connection for the next transaction."""

    table = "tenure_projections"

    def __init__(self, connect: Callable[[], sqlite3.Connection], name: str) -> None:
        self._connect = connect
        self._name = name
        self._connection: sqlite3.Connection | None = None  # during a transaction
        self._cleanup = contextlib.ExitStack()

    @contextlib.asynccontextmanager
    async def transaction(self) -> AsyncIterator[SqliteConnection]:
        """Take turns with the process's other projections in the database of this name.

        Together they would starve a journal in that file, and in a `World` they share a connection.
        """
        is_open = True

        async def run[T](work: Callable[[sqlite3.Connection], T]) -> T:
            if not is_open:
                raise ProjectionError("the database cannot be used after its handler has ended")
            return await self._run(lambda: work(self._current()))

        async with _turns.setdefault((asyncio.get_running_loop(), self._name), asyncio.Lock()):
            try:
                await self._enter()
                yield SqliteConnection(run)
                await self._run(self._commit)
            finally:
                is_open = False
                self._start(self._end)  # not awaited, so that a cancellation cannot skip it

    async def create_schema(self, connection: Any) -> None:
        """See `Database`. SQLite has none."""

    async def call(self, callback: Callback, arguments: list[Any], connection: Any) -> None:
        """See `Database`. A plain function gets the `sqlite3.Connection`, on the store's thread."""
        try:
            if is_async(callback):
                await call(callback, [*arguments, connection])
                connection._check_awaited()
            else:
                await connection._run(functools.partial(_call_plain, callback, arguments))
        except sqlite3.DatabaseError as error:
            if getattr(error, "sqlite_errorcode", None) != sqlite3.SQLITE_AUTH:
                raise
            raise ProjectionError(
                "the handler tried to end its transaction, which also stores the position: do not "
                "use commit(), rollback(), executescript() or `with database`"
            ) from error

    async def close(self) -> None:
        pass

    def _start(self, work: Callable[[], None]) -> None:
        work()

    async def _run[T](self, work: Callable[[], T]) -> T:
        await asyncio.sleep(0)
        return work()

    async def _enter(self) -> None:
        await self._run(self._begin)

    def _begin(self) -> None:
        connection = self._connection = self._connect()
        connection.execute("BEGIN IMMEDIATE")
        connection.set_authorizer(_keep_transaction)

    def _current(self) -> sqlite3.Connection:
        if self._connection is None or not self._connection.in_transaction:
            raise ProjectionError("SQLite rolled the transaction back after an earlier error")
        return self._connection

    def _commit(self) -> None:
        connection = self._current()
        connection.set_authorizer(None)
        connection.execute("COMMIT")

    def _end(self) -> None:
        connection, self._connection = self._connection, None
        with self._cleanup, contextlib.suppress(sqlite3.Error):
            if connection is not None:
                connection.set_authorizer(None)
                connection.rollback()


class StandInDatabase(SqliteDatabase):
    """The store of a `World`. It waits for the lock of another process in virtual time."""

    async def _enter(self) -> None:
        for _ in range(round(BUSY_TIMEOUT_S / BUSY_POLL_S)):
            try:
                return await super()._enter()
            except sqlite3.OperationalError as error:
                if getattr(error, "sqlite_errorcode", None) != sqlite3.SQLITE_BUSY:
                    raise
            await asyncio.sleep(BUSY_POLL_S)
        return await super()._enter()


class SqliteFileDatabase(SqliteDatabase):
    """A file, used on a thread of its own. Raises `ValueError` if it cannot be created."""

    def __init__(self, path: str, *, is_table: bool = False) -> None:
        check_sqlite_version(UPSERT_VERSION_MIN, "projection's store")
        place = checked_place(path, "projection's store")
        super().__init__(self._locked, os.path.realpath(place))
        prepare = _prepare_for_table if is_table else _prepare
        self._file = SqliteFile(place, prepare, timeout_s=BUSY_TIMEOUT_S)
        self._thread = StoreThread("tenure-projection", OSError)

    async def _enter(self) -> None:
        await asyncio.sleep(GAP_S)
        await super()._enter()

    async def close(self) -> None:
        await asyncio.shield(self._thread.finish(self._file.close))

    def _locked(self) -> sqlite3.Connection:
        connection = self._file.connection()
        self._cleanup.enter_context(self._file.writing())  # the file may also be the journal's
        return connection

    def _start(self, work: Callable[[], None]) -> None:
        # `close` has rolled back already, or no thread could start and nothing has begun.
        with contextlib.suppress(RuntimeError, OSError):
            self._thread.submit(work)

    async def _run[T](self, work: Callable[[], T]) -> T:
        return await asyncio.wrap_future(self._thread.submit(work))


def _prepare(connection: sqlite3.Connection) -> None:
    write_ahead(connection)
    connection.execute("PRAGMA synchronous = FULL")
    connection.execute("PRAGMA schema_version").fetchall()  # which creates the log's files


def _prepare_for_table(connection: sqlite3.Connection) -> None:
    """A table's writes must not reach the application's rows. Some builds enforce keys unasked."""
    _prepare(connection)
    connection.execute("PRAGMA foreign_keys = OFF")


def _keep_transaction(action: int, *_: str | None) -> int:
    return sqlite3.SQLITE_DENY if action == sqlite3.SQLITE_TRANSACTION else sqlite3.SQLITE_OK


def _call_plain(callback: Callback, arguments: list[Any], connection: sqlite3.Connection) -> None:
    result = callback(*arguments, connection)
    if asyncio.iscoroutine(result):
        result.close()
        raise ProjectionError(f"{callback!r} returned a coroutine: declare it with `async def`")
