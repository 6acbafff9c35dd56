"""Run one statement in a transaction of the application, without importing its library."""

import contextlib
import inspect
import itertools
import re
import sys
from collections.abc import Awaitable, Callable, Iterator
from typing import Any, Protocol

from node.errors import SettingsError
from node.storage.sql.tables import Dialect

_LIBRARIES = {  # each with an attribute that its pools and engines lack
    "sqlalchemy": "begin_nested",
    "asyncpg": "is_in_transaction",
    "psycopg": "autocommit",
    "django": "get_autocommit",
    "sqlite3": "in_transaction",
}
_MISSING_STATES = ("42P01", "3F000")  # undefined table and schema

type Statement = Callable[[Dialect], str]
"""Returns SQL with `%s` for each value."""


class _Blocking(Protocol):
    def rollback(self) -> None: ...


class _DjangoProxy(Protocol):
    def __getattr__(self, item: str, /) -> Any: ...


class _Awaiting(Protocol):
    def rollback(self) -> Awaitable[None]: ...


class _Asyncpg(Protocol):
    def is_in_transaction(self) -> bool: ...


class _Sqlite(Protocol):
    def executescript(self, script: str, /) -> object: ...


type BlockingTransaction = _Blocking | _DjangoProxy
type AsyncTransaction = _Awaiting | _Asyncpg | _Sqlite


def execute(transaction: Any, statement: Statement, *values: object) -> Any:
    """Run a statement on a blocking connection, and return its first value, if it has one."""
    library = _library_of(transaction)
    if _is_async(transaction):
        raise TypeError(
            f"{type(transaction).__name__} is asynchronous: pass it to a `Client`, and await that"
        )
    with _explaining_missing_tables():
        if library == "sqlalchemy":
            is_session = hasattr(transaction, "flush")
            connection = transaction.connection() if is_session else transaction
            return _through_sqlalchemy(connection, statement, values)
        if library == "sqlite3":
            _require(_begins_in_sqlite(transaction))
            cursor = transaction.cursor()
            cursor.row_factory = None
            sql = statement("sqlite").replace("%s", "?")
        elif library == "django":
            sql = statement(_dialect(transaction.vendor))
            _require(not transaction.get_autocommit())
            cursor = transaction.cursor()
        else:
            cursor = _psycopg_cursor(transaction)
            sql = statement("postgresql")
        with contextlib.closing(cursor):
            cursor.execute(sql, values)
            return _first(cursor.fetchall()) if cursor.description else None


async def execute_async(transaction: Any, statement: Statement, *values: object) -> Any:
    """Like `execute`, on an asynchronous connection or on one of `sqlite3`, which has no other."""
    library = _library_of(transaction)
    if library == "sqlite3":
        return execute(transaction, statement, *values)
    if not _is_async(transaction):
        raise TypeError(
            f"{type(transaction).__name__} would block the event loop: pass it to a "
            f"`BlockingClient`, in a thread"
        )
    with _explaining_missing_tables():
        if library == "sqlalchemy":
            is_session = hasattr(transaction, "flush")
            connection = await transaction.connection() if is_session else transaction
            return await connection.run_sync(_through_sqlalchemy, statement, values)
        if library == "asyncpg":
            _require(transaction.is_in_transaction())
            return await transaction.fetchval(_numbered(statement("postgresql")), *values)
        async with _psycopg_cursor(transaction) as cursor:
            await cursor.execute(statement("postgresql"), values)
            return _first(await cursor.fetchall()) if cursor.description else None


def connection_of(block: Any, entered: Any) -> Any:
    """Return the connection of a transaction's `with` block. Django's `atomic` yields none."""
    if entered is None and "django" in _packages_of(block):
        return sys.modules["django.db"].connections[block.using or "default"]
    return entered


def _packages_of(value: object) -> set[str]:
    return {cls.__module__.partition(".")[0] for cls in type(value).__mro__}


def _library_of(transaction: Any) -> str:
    for library in _packages_of(transaction) & _LIBRARIES.keys():
        if hasattr(transaction, _LIBRARIES[library]):
            return library
    raise TypeError(
        f"invalid transaction of type {type(transaction).__name__}: expected the session or "
        f"connection that writes your rows, from SQLAlchemy, asyncpg, psycopg, sqlite3 or "
        f"`django.db`, and not its pool or engine"
    )


def _is_async(transaction: Any) -> bool:
    return inspect.iscoroutinefunction(transaction.close)


def _through_sqlalchemy(connection: Any, statement: Statement, values: tuple[object, ...]) -> Any:
    dialect = connection.dialect
    sql = statement(_dialect(dialect.name))
    if dialect.name == "sqlite":
        if not connection.in_transaction():  # as a statement would; an event may then send BEGIN
            connection.begin()
        _require(_begins_in_sqlite(connection.connection.driver_connection))
        sql = sql.replace("%s", "?")
    else:
        _require(not dialect.detect_autocommit_setting(connection.connection.dbapi_connection))
        sql = _numbered(sql) if dialect.paramstyle == "numeric_dollar" else sql
    result = connection.exec_driver_sql(sql, values)
    return _first(result.all()) if result.returns_rows else None


def _psycopg_cursor(connection: Any) -> Any:
    _require(not connection.autocommit or connection.info.transaction_status != 0)
    # The connection's own cursors may have other placeholders, or other rows.
    psycopg = sys.modules["psycopg"]
    is_raw = issubclass(connection.cursor_factory, (psycopg.RawCursor, psycopg.AsyncRawCursor))
    plain = psycopg.AsyncCursor if _is_async(connection) else psycopg.Cursor
    factory = plain if is_raw else connection.cursor_factory
    return factory(connection, row_factory=psycopg.rows.tuple_row)


def _begins_in_sqlite(connection: Any) -> bool:
    """Return whether a transaction is open, or `sqlite3` opens one before it writes."""
    is_autocommit = getattr(connection, "autocommit", None) is True  # aiosqlite lacks it
    return connection.in_transaction or not (is_autocommit or connection.isolation_level is None)


def _dialect(database: Any) -> Dialect:
    if database not in ("postgresql", "sqlite"):
        raise TypeError(f"this connection is to {database}: only PostgreSQL and SQLite can be used")
    return "sqlite" if database == "sqlite" else "postgresql"


def _require(is_in_transaction: bool) -> None:
    if not is_in_transaction:
        raise TypeError(
            "this connection is in autocommit mode, so a rollback would undo nothing: use it "
            "inside its `atomic()`, `begin()` or `transaction()`"
        )


def _numbered(sql: str) -> str:
    numbers = itertools.count(1)
    return re.sub("%s", lambda _: f"${next(numbers)}", sql)


def _first(rows: list[Any]) -> Any:
    return rows[0][0] if rows else None


@contextlib.contextmanager
def _explaining_missing_tables() -> Iterator[None]:
    try:
        yield
    except Exception as error:
        cause = error.__cause__ or error  # SQLAlchemy and Django wrap the driver's error
        is_missing = getattr(cause, "sqlstate", None) in _MISSING_STATES
        if not (is_missing or str(cause).startswith("no such table")):
            raise
        raise SettingsError(
            f"this database lacks the cluster's tables ({str(cause).splitlines()[0]}). A member "
            f"creates them once it runs `system.host(SqlOutbox, DATABASE_URL)`: check that, its "
            f"URL and this process's cluster_name"
        ) from error
