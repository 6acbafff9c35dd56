# mypy: disable-error-code="import-untyped"
"""The account as a table. Usage: `python -m bench.persistence.database.sql URL sql|transaction`.

A write updates the row and stores its reply under an idempotency key. With `sql` that is one
prepared statement. With `transaction` it takes five round trips, as it does with an ORM.
A state is one JSONB value. A map has a row per entry, so writes to one map share no row lock.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Awaitable
from dataclasses import asdict

import asyncpg
import uvloop

from bench.persistence.database.orders import MAP_ITEMS, STATE_ITEMS, new_order, next_place
from bench.persistence.database.workloads import ACCOUNTS, Calls, new_key, serve

CONNECTIONS = {"sql": 64, "transaction": 16}
TABLES = f"""
CREATE TABLE accounts (id int PRIMARY KEY, cents bigint);
CREATE TABLE orders (id int PRIMARY KEY, body jsonb);
CREATE TABLE items (id int, place int, body jsonb, PRIMARY KEY (id, place));
CREATE TABLE receipts (id int, key text, reply bigint, PRIMARY KEY (id, key));
INSERT INTO accounts SELECT n, 0 FROM generate_series(0, {ACCOUNTS - 1}) n"""
READ = "SELECT cents FROM accounts WHERE id = $1"
# A repeated key violates the primary key, which also undoes the update.
WRITE = """WITH updated AS (UPDATE accounts SET cents = cents + 1 WHERE id = $1 RETURNING cents)
    INSERT INTO receipts SELECT $1, $2, cents FROM updated RETURNING reply"""
LOCK = f"{READ} FOR UPDATE"
USE_KEY = "INSERT INTO receipts VALUES ($1, $2, $3) ON CONFLICT DO NOTHING RETURNING 1"
UPDATE = "UPDATE accounts SET cents = $2 WHERE id = $1"

FILL_STATE = "INSERT INTO orders VALUES ($1, $2)"
WRITE_STATE = """WITH updated AS (
        UPDATE orders SET body = jsonb_set(body, $3, to_jsonb((body #> $3)::int + 1))
        WHERE id = $1 RETURNING (body #> $3)::int AS shipped)
    INSERT INTO receipts SELECT $1, $2, shipped FROM updated RETURNING reply"""
STATE_TOTAL = """SELECT sum((item -> 'shipped')::int)
    FROM orders, jsonb_array_elements(body -> 'items') item WHERE id = $1"""
FILL_MAP = """INSERT INTO items SELECT $1, ordinality - 1, value
    FROM jsonb_array_elements($2::jsonb -> 'items') WITH ORDINALITY"""
WRITE_MAP = """WITH updated AS (
        UPDATE items SET body = jsonb_set(body, '{shipped}', to_jsonb((body -> 'shipped')::int + 1))
        WHERE id = $1 AND place = $3 RETURNING (body -> 'shipped')::int AS shipped)
    INSERT INTO receipts SELECT $1, $2, shipped FROM updated RETURNING reply"""
MAP_TOTAL = "SELECT sum((body -> 'shipped')::int) FROM items WHERE id = $1"


async def _keep_session(_connection: object) -> None:
    """The pool's own reset would cost a round trip per request."""


def _jsonb_calls(pool: asyncpg.Pool) -> Calls:
    def order(number: int, items: int) -> str:
        return json.dumps(asdict(new_order(number, items)))

    def path() -> list[str]:
        return ["items", str(next_place(STATE_ITEMS)), "shipped"]

    return {
        "fill_state": lambda number: pool.fetchval(FILL_STATE, number, order(number, STATE_ITEMS)),
        "state": lambda number: pool.fetchval(WRITE_STATE, number, new_key(), path()),
        "state_total": lambda number: pool.fetchval(STATE_TOTAL, number),
        "fill_map": lambda number: pool.fetchval(FILL_MAP, number, order(number, MAP_ITEMS)),
        "map": lambda number: pool.fetchval(WRITE_MAP, number, new_key(), next_place(MAP_ITEMS)),
        "map_total": lambda number: pool.fetchval(MAP_TOTAL, number),
    }


async def main(url: str, side: str) -> None:
    sizes = {"min_size": CONNECTIONS[side], "max_size": CONNECTIONS[side]}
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
        calls: Calls = {"write": write, "read": lambda number: pool.fetchval(READ, number)}
        await serve({**calls, **_jsonb_calls(pool)})


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
