"""A projection: the revenue per customer, computed from the events of `examples.scheduler`.

    python -m examples.projection [JOURNAL_URL [DATABASE_FILE]]

Each run continues where the last one ended. The position is stored in the same transaction as the
totals, so every event counts once, even if the process is killed or two copies run at once. To
follow the journal, call `catch_up` periodically. To rebuild the totals, delete the database file.
"""

from __future__ import annotations

import asyncio
import sqlite3
import sys
from contextlib import closing

from examples.scheduler import Charged
from node import ActorSystem
from node.journal.urls import journal_from_url
from node.persistence.reader import EventPage

SCHEMA = """
CREATE TABLE IF NOT EXISTS revenue (customer TEXT PRIMARY KEY, cents INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS progress (type TEXT PRIMARY KEY, position INTEGER NOT NULL);
INSERT OR IGNORE INTO progress VALUES ('scheduler', 0);
"""


async def catch_up(system: ActorSystem, database: sqlite3.Connection, limit: int = 1000) -> None:
    """Add all new events to the totals. SQLite blocks the loop, so give this its own process."""
    database.executescript(SCHEMA)
    while True:
        (after,) = database.execute("SELECT position FROM progress").fetchone()
        page = await system.journal.read("scheduler", after, limit=limit)
        if not page.entries:
            return
        store(database, after, page)


def store(database: sqlite3.Connection, after: int, page: EventPage) -> None:
    """Add the page that follows `after` to the totals, and store its position, atomically."""
    with database:
        advance = "UPDATE progress SET position = ? WHERE position = ?"
        if not database.execute(advance, (page.position, after)).rowcount:
            return  # another copy has stored this page
        for entry in page.entries:
            if isinstance(entry.event, Charged):
                database.execute(
                    "INSERT INTO revenue VALUES (?, ?) "
                    "ON CONFLICT (customer) DO UPDATE SET cents = cents + excluded.cents",
                    (entry.event.customer, entry.event.cents),
                )


async def main(journal: str = "sqlite:journal.db", path: str = "revenue.db") -> None:
    """Update and print the totals. A reader needs the journal, but does not join the cluster."""
    source = journal_from_url(journal, read_only=True)  # a wrong URL fails and creates nothing
    with closing(sqlite3.connect(path)) as database:
        async with ActorSystem(journal=source) as system:
            await catch_up(system, database)
        await source.close()
        for customer, cents in database.execute("SELECT * FROM revenue ORDER BY customer"):
            print(customer, cents)


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
