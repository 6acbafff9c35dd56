# mypy: disable-error-code="import-untyped"
"""The account as a table. Usage: `python -m bench.persistence.database.sql URL sql|transaction`.

A write updates the row and stores its reply under an idempotency key. With `sql` that is one
prepared statement. With `transaction` it takes five round trips, as it does with an ORM.
"""

from __future__ import annotations

import sys
from collections.abc import Awaitable

import asyncpg
import uvloop

from bench.persistence.database.workloads import ACCOUNTS, new_key, serve

CONNECTIONS = 16
TABLES = f"""
CREATE TABLE accounts (id int PRIMARY KEY, cents bigint);
CREATE TABLE receipts (id int, key text, reply bigint, PRIMARY KEY (id, key));
INSERT INTO accounts SELECT n, 0 FROM generate_series(0, {ACCOUNTS - 1}) n"""
READ = "SELECT cents FROM accounts WHERE id = $1"
# A repeated key violates the primary key, which also undoes the update.
WRITE = """WITH updated AS (UPDATE accounts SET cents = cents + 1 WHERE id = $1 RETURNING cents)
    INSERT INTO receipts SELECT $1, $2, cents FROM updated RETURNING reply"""
LOCK = f"{READ} FOR UPDATE"
USE_KEY = "INSERT INTO receipts VALUES ($1, $2, $3) ON CONFLICT DO NOTHING RETURNING 1"
UPDATE = "UPDATE accounts SET cents = $2 WHERE id = $1"


async def _keep_session(_connection: object) -> None:
    """The pool's own reset would cost a round trip per request."""


async def main(url: str, side: str) -> None:
    sizes = {"min_size": CONNECTIONS, "max_size": CONNECTIONS}
    async with asyncpg.create_pool(url, reset=_keep_session, **sizes) as pool:
        await pool.execute(TABLES)

        def statement(number: int) -> Awaitable[int]:
            reply: Awaitable[int] = pool.fetchval(WRITE, number, new_key())
            return reply

        async def transaction(number: int) -> int:
            async with pool.acquire() as database, database.transaction():
                cents: int = await database.fetchval(LOCK, number) + 1
                if await database.fetchval(USE_KEY, number, new_key(), cents):
                    await database.execute(UPDATE, number, cents)
            return cents

        write = transaction if side == "transaction" else statement
        await serve({"write": write, "read": lambda number: pool.fetchval(READ, number)})


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
