"""A projection: the revenue per customer, computed from the events of the scheduler.

    tenure --processes 3 --lease sqlite:leases.db --app scheduler.projection
    sqlite3 revenue.db 'SELECT * FROM revenue'

The position is stored in the same transaction as the totals, so every event counts once, whichever
member is killed. docs/projections.md explains the rest.
"""

from __future__ import annotations

import sqlite3

from node import ActorSystem, Page, Projection

from . import Charged, Scheduler
from . import setup as set_up_scheduler

STORE = "sqlite:revenue.db"
ADD = "INSERT INTO revenue VALUES (?, ?) ON CONFLICT DO UPDATE SET cents = cents + excluded.cents"


def create(database: sqlite3.Connection) -> None:
    """Begin without revenue, at the first start and at each rebuild."""
    database.execute("DROP TABLE IF EXISTS revenue")
    database.execute("CREATE TABLE revenue (customer TEXT PRIMARY KEY, cents INTEGER NOT NULL)")


def add(page: Page[object], database: sqlite3.Connection) -> None:
    """Add the charges among the events."""
    for entry in page:
        if isinstance(entry.event, Charged):
            database.execute(ADD, (entry.event.customer, entry.event.cents))


def start(system: ActorSystem) -> Projection:
    """Offer to run the projection."""
    return system.cluster.projections.start(
        name="revenue", source=Scheduler, handler=add, reset=create, store=STORE
    )


def setup(system: ActorSystem) -> None:
    """Start the example and the projection."""
    set_up_scheduler(system)
    start(system)
