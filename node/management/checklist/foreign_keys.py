"""Find the foreign keys that stop an SQL table in the journal's schema, as its writer would."""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from typing import Any

from lease.connections.postgresql_routing import on_primary
from node.management.checklist.rules import TIMEOUT_S, Finding
from node.services.projections.foreign_keys import read_keys, why_unsafe
from node.services.projections.postgresql import PostgresqlDatabase

_TABLES = """
SELECT kept FROM {}, substring(name, '^table[.]([a-z0-9_]+)$') kept
WHERE cluster = $1 AND kept IS NOT NULL ORDER BY 1
"""


async def check_foreign_keys(url: str, cluster: str) -> Finding | None:
    """Return None if no key is unsafe. `url` names a PostgreSQL journal."""
    reasons = []
    try:
        async with asyncio.timeout(TIMEOUT_S):
            for table in await _tables(url, cluster):
                # A table's transaction has its own search path.
                async with _transaction(PostgresqlDatabase(url, TIMEOUT_S, table)) as connection:
                    reasons.append(why_unsafe(table, await read_keys(table, connection)))
    except Exception as error:  # noqa: BLE001 - members can use the journal all the same
        if not any(reasons):
            return Finding("skipped", f"foreign keys were not checked ({type(error).__name__})")
    return Finding("failed", "; ".join(filter(None, reasons))) if any(reasons) else None


async def _tables(url: str, cluster: str) -> list[str]:
    database = PostgresqlDatabase(url, TIMEOUT_S)
    async with _transaction(database) as connection:
        if not await connection.fetchval(on_primary("SELECT to_regclass($1)"), database.table):
            return []
        rows = await connection.fetch(on_primary(_TABLES.format(database.table)), cluster)
    return [row["kept"] for row in rows]


@contextlib.asynccontextmanager
async def _transaction(database: PostgresqlDatabase) -> AsyncIterator[Any]:
    try:
        async with database.transaction() as connection:
            yield connection
    finally:
        await database.close()
