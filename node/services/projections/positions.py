"""Where a projection keeps its position: in its handler's database, or in its own stream."""

import contextlib
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Protocol

from lease.connections.postgresql_routing import on_primary
from lease.connections.redaction import redact_error
from lease.connections.url_typos import check_separators
from lease.urls import shown, sqlite_path, store_kind
from node.control.environment.interface import Environment
from node.services.projections.errors import ProjectionError
from node.services.projections.handlers import Callback, call
from node.services.projections.marks import Mark, Marks, MarkTable

_CREATE = """CREATE TABLE IF NOT EXISTS {} (
    cluster text NOT NULL,
    name text NOT NULL,
    origin text NOT NULL,
    position bigint NOT NULL,
    PRIMARY KEY (cluster, name)
)"""
_ROW = "cluster = $1 AND name = $2"


@dataclass
class Progress:
    """A stored position. `origin` names the type and the journal in which it has a meaning."""

    origin: str = ""  # empty until the projection has begun
    position: int = 0


class Positions(Protocol):
    """The stored progress of one projection. After an error, its value is unknown."""

    async def load(self) -> Progress:
        """Return it."""

    async def replace(
        self,
        old: Progress,
        new: Progress,
        callback: Callback | None,
        arguments: list[Any],
        marks: Marks | None = None,
    ) -> bool:
        """Call `callback` and then store `new` and, in a database, `marks`.

        Return False if another instance has replaced `old`.
        """

    async def forget(self) -> None:
        """Delete it after a `load`, so that the projection begins again."""

    async def close(self) -> None:
        """Release the connection."""


class Database(Protocol):
    """One connection to a store. `table` is the quoted name of the table of positions."""

    table: str

    async def create_schema(self, connection: Any) -> None:
        """Create the schema of `table` if it is missing."""

    def transaction(self) -> contextlib.AbstractAsyncContextManager[Any]:
        """Yield an object like `asyncpg.Connection`, and commit unless the block raises."""

    async def call(self, callback: Callback, arguments: list[Any], connection: Any) -> None:
        """Call the application's function in the transaction of `connection`."""

    async def close(self) -> None:
        """Release the connection."""


def is_postgresql(url: str) -> bool:
    """Return whether a store's URL names PostgreSQL."""
    return store_kind(url.partition(":")[0]) == "postgresql"


def open_database(
    url: str, environment: Environment, timeout_s: float, table: str = ""
) -> Database:
    """Return the store at `url`, without connecting. Raises `ValueError` without a password.

    `table` is the name of the SQL table, if the projection keeps one.
    """
    from node.services.projections.sqlite import SqliteFileDatabase, StandInDatabase

    try:
        check_separators(url)
        scheme, _, rest = url.partition(":")
        is_file = scheme == "sqlite" and rest.strip("/") not in ("", ":memory:")
        if not (is_file or is_postgresql(url)):
            raise ValueError(
                f"invalid store={shown(url)}: expected sqlite:relative/file, "
                "sqlite:///absolute/file or postgresql://host/database"
            )
        if (stand_in := environment.stand_in_database) is not None:
            return StandInDatabase(lambda: stand_in(url), url)
        if is_file:
            return SqliteFileDatabase(sqlite_path(url), is_table=bool(table))
        from node.services.projections.postgresql import PostgresqlDatabase

        return PostgresqlDatabase(url, timeout_s, table)
    except ValueError as error:
        redact_error(error, url)
        raise


class DatabasePositions:
    """A row that changes in the handler's transaction. Its comparison is the fence."""

    def __init__(
        self, database: Database, cluster: str, name: str, *, has_marks: bool = False
    ) -> None:
        self._marks = MarkTable(database.table, cluster, name) if has_marks else None
        self._database = database
        self._key = cluster, name
        self._select = on_primary(f"SELECT origin, position FROM {database.table} WHERE {_ROW}")

    async def load(self) -> Progress:
        """See `Positions`. Creating the table needs a privilege, so it is not tried first."""
        try:
            return await self._load()
        except Exception as error:
            # SQLite has no code for this but the generic SQLITE_ERROR.
            is_missing = getattr(error, "sqlstate", "") == "42P01" or "no such table" in str(error)
            if not is_missing:
                raise
        async with self._database.transaction() as connection:
            await self._database.create_schema(connection)
            await connection.execute(_CREATE.format(self._database.table))
            if self._marks is not None:
                await self._marks.create(connection)
        return await self._load()

    async def _load(self) -> Progress:
        async with self._database.transaction() as connection:
            if self._marks is not None:
                await self._marks.read(connection, [b""])  # raises if their table is missing
            return Progress(*await connection.fetchrow(self._select, *self._key) or ())

    def transaction(self) -> contextlib.AbstractAsyncContextManager[Any]:
        """See `Database`."""
        return self._database.transaction()

    async def marks(self, ids: Sequence[bytes]) -> dict[bytes, Mark]:
        """Return the marks that these entities have."""
        assert self._marks is not None
        async with self._database.transaction() as connection:
            return await self._marks.read(connection, ids)

    async def mark_keys(self, after: bytes, end: bytes) -> list[bytes]:
        """See `MarkTable.keys`."""
        assert self._marks is not None
        async with self._database.transaction() as connection:
            return await self._marks.keys(connection, after, end)

    async def replace(
        self,
        old: Progress,
        new: Progress,
        callback: Callback | None,
        arguments: list[Any],
        marks: Marks | None = None,
    ) -> bool:
        """See `Positions`. The row is written first, so that a second instance waits for it."""
        table, values = self._database.table, [*self._key, new.origin, new.position]
        write = f"INSERT INTO {table} VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING"
        if old.origin:
            values.append(old.position)
            write = (
                f"UPDATE {table} SET position = $4 WHERE {_ROW} AND origin = $3 AND position = $5"
            )
        async with self._database.transaction() as connection:
            if not await connection.fetchval(f"{write} RETURNING 1", *values):
                return False
            if callback is not None:
                await self._database.call(callback, arguments, connection)
                # PostgreSQL turns a commit into a silent rollback after an error that was caught.
                if Progress(*await connection.fetchrow(self._select, *self._key) or ()) != new:
                    raise ProjectionError(
                        "the handler rolled back its transaction, or changed tenure_projections"
                    )
            if self._marks is not None and not old.origin:
                await self._marks.clear(connection)
            if self._marks is not None and marks:
                await self._marks.write(connection, marks)
        return True

    async def forget(self) -> None:
        async with self._database.transaction() as connection:
            await connection.execute(f"DELETE FROM {self._database.table} WHERE {_ROW}", *self._key)

    async def close(self) -> None:
        await self._database.close()


class StatePositions:
    """The state of the projection's actor, which is committed after the handler has returned."""

    def __init__(self, actor: Any) -> None:
        self._actor = actor

    async def load(self) -> Progress:
        state: Progress = self._actor.state
        return state

    async def replace(
        self,
        old: Progress,
        new: Progress,
        callback: Callback | None,
        arguments: list[Any],
        marks: Marks | None = None,
    ) -> bool:
        """See `Positions`. The journal fences the commit, and the caller must not suspend."""
        if callback is not None:
            await call(callback, arguments)
        self._actor.state = new
        return True

    async def forget(self) -> None:
        self._actor.state = Progress()

    async def close(self) -> None:
        pass
