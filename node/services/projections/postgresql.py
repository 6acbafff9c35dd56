"""A PostgreSQL database as a projection's store."""

import contextlib
import math
from collections.abc import AsyncIterator
from typing import Any

from lease.connections.postgresql_client import PostgresqlClient
from lease.connections.postgresql_dsn import parse_dsn
from lease.connections.postgresql_routing import on_primary
from lease.connections.postgresql_schema import Schema
from node.services.projections.errors import ProjectionError
from node.services.projections.handlers import Callback, call

_NO_PROCEDURES = Schema(component="projections", version=1, tables="", procedures={})
_TAKE_TURN = "SELECT pg_advisory_xact_lock(hashtext('tenure_projections'))"
# A commit evaluates such a cursor and fails. It would store the position of an unfinished page.
_FORBID_COMMIT = (
    "DECLARE tenure_page CURSOR WITH HOLD FOR SELECT ('the handler tried to commit its "
    "transaction, which also stores the position' || left(random()::text, 0))::int"
)
# Release 0.5 created a table in the role's own schema. It stays there, where its users query it,
# unless that schema belongs to another cluster.
_PUBLIC_FIRST = """SELECT set_config(
        'search_path', concat_ws(', ', 'public', nullif(current_setting('search_path'), '')), true)
    WHERE to_regclass('public."{0}_map"') IS NOT NULL OR to_regclass('"{0}_map"') IS NULL
        OR to_regclass('tenure_projections')
            IS DISTINCT FROM to_regclass('public.tenure_projections')"""


class PostgresqlDatabase:
    """Implements `Database`. Raises `ValueError` for an invalid URL, or without asyncpg."""

    def __init__(self, url: str, timeout_s: float, table: str = "") -> None:
        dsn = parse_dsn(url)
        self._schema = f'"{dsn.schema}"'
        self.table = f"{self._schema}.tenure_projections"
        self._client = PostgresqlClient(
            dsn,
            _NO_PROCEDURES,
            lambda reason: ProjectionError(f"the store {dsn.identity} is unavailable: {reason}"),
        )
        # The server ends the transaction of a paused or lost host, whose lock stops its successor.
        # The settings are local to the transaction, because a pooler shares sessions.
        limit_ms = math.ceil(timeout_s * 1000)
        self._settings = (
            f"SET LOCAL idle_in_transaction_session_timeout = {limit_ms}; "
            f"SET LOCAL statement_timeout = {limit_ms}"
        )
        # An earlier snapshot would hide a foreign key for which a table's page has waited.
        self._isolation = "read_committed" if table else None
        if dsn.schema != "public":
            self._settings += f"; SET LOCAL search_path = {self._schema}, public"
        elif table:  # an application's handler keeps the role's path, which its SQL relies on
            self._settings += f"; {_PUBLIC_FIRST.format(table)}"

    @contextlib.asynccontextmanager
    async def transaction(self) -> AsyncIterator[Any]:
        connection = await self._client.connection()
        try:
            transaction = connection.transaction(isolation=self._isolation)
            await transaction.start()
            await connection.execute(self._settings)
            yield connection
            await transaction.commit()
        except BaseException:
            connection.terminate()  # which rolls back, without waiting for a silent server
            raise

    async def create_schema(self, connection: Any) -> None:
        """See `Database`. Concurrent `CREATE … IF NOT EXISTS` can fail, so they take turns."""
        await connection.execute(on_primary(_TAKE_TURN))
        is_missing = on_primary(f"SELECT to_regnamespace('{self._schema}') IS NULL")
        if await connection.fetchval(is_missing):
            await connection.execute(f"CREATE SCHEMA IF NOT EXISTS {self._schema}")

    async def call(self, callback: Callback, arguments: list[Any], connection: Any) -> None:
        await connection.execute(_FORBID_COMMIT)
        await call(callback, [*arguments, connection])
        if connection.is_in_transaction():  # or else the caller reports the rollback
            await connection.execute("CLOSE tenure_page")

    async def close(self) -> None:
        await self._client.close()
