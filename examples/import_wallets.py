"""Turn each row of a PostgreSQL table into an entity of `wallets.py`. See docs/stored-data.md.

The table `old_wallets` has the columns `id`, `owner`, `cents` and `imported`. The script finds it
through PGHOST, PGUSER, PGPASSWORD and PGDATABASE, and the members through `cluster.toml`.
It stops at the first error, and can be run again.
"""

import asyncio

import asyncpg  # type: ignore[import-untyped]

from examples.wallets import Wallet
from node import Client

CALLS_MAX = 500  # in flight at once; lower it to leave more capacity for other callers
# Short queries, because one long cursor would slow down a journal in the same database.
NEXT_ROWS = "SELECT * FROM old_wallets WHERE id >= $1 AND NOT imported ORDER BY id LIMIT $2"


async def import_rows(client: Client, database: asyncpg.Connection) -> None:
    wallets = client.entities(Wallet)
    total = await database.fetchval("SELECT count(*) FROM old_wallets WHERE NOT imported")
    last_id = await database.fetchval("SELECT id FROM old_wallets ORDER BY id LIMIT 1")
    if not total:
        print("nothing to do: every row of old_wallets is already marked as imported")
    done, created = 0, 0
    while rows := await database.fetch(NEXT_ROWS, last_id, CALLS_MAX):
        calls = [wallets[str(row["id"])].adopt(row["owner"], row["cents"]) for row in rows]
        created += sum(await asyncio.gather(*calls))
        ids = [row["id"] for row in rows]
        await database.execute("UPDATE old_wallets SET imported = true WHERE id = ANY($1)", ids)
        last_id = ids[-1]
        done += len(rows)
        print(f"{done} of {total} rows: {created} created, {done - created} existed", flush=True)


async def main() -> None:
    database = await asyncpg.connect()
    try:
        async with Client.from_environment("cluster.toml", ask_timeout_s=60) as client:
            await import_rows(client, database)
    finally:
        await database.close()


if __name__ == "__main__":
    asyncio.run(main())
