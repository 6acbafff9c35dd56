"""Handlers that total the deposits of `accounts.Account`, for every kind of store."""

import asyncio
import contextlib

ADD = (
    "INSERT INTO totals VALUES ($1, $2) "
    "ON CONFLICT (id) DO UPDATE SET cents = totals.cents + excluded.cents"
)
CREATE = "CREATE TABLE totals (id text PRIMARY KEY, cents bigint NOT NULL)"


async def reset(database):
    await database.execute("DROP TABLE IF EXISTS totals")
    await database.execute(CREATE)


async def add(page, database):
    await database.executemany(
        "DELETE FROM totals WHERE id = $1", [(each.entity_id,) for each in page.erasures]
    )
    await database.executemany(ADD, [(each.entity_id, each.event.amount) for each in page])


def add_plainly(page, database):
    rows = [(each.entity_id, each.event.amount) for each in page]
    database.executemany(ADD.replace("$1, $2", "?, ?"), rows)


class Flawed:
    """Adds a page, and then runs the next of its `flaws`, each of which must undo that."""

    def __init__(self, *flaws):
        self.flaws, self.was_interrupted = list(flaws), False

    async def __call__(self, page, database):
        await add(page, database)
        if self.flaws:
            try:
                await self.flaws.pop(0)(database)
            except asyncio.CancelledError:
                self.was_interrupted = True
                raise


async def raises(database):
    raise ValueError("on purpose")


async def hangs(database):
    await asyncio.sleep(3600)


async def commits(database):
    await database.execute("COMMIT")


async def rolls_back(database):
    await database.execute("ROLLBACK")


async def hides_an_error(database):
    """On PostgreSQL any error aborts the transaction. SQLite needs to be asked for that."""
    is_sqlite = not hasattr(database, "copy_to_table")
    with contextlib.suppress(Exception):
        await database.execute(f"INSERT {'OR ROLLBACK' * is_sqlite} INTO totals VALUES ('x', NULL)")
