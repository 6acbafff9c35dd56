"""Measure whether a journal stops growing once its actors keep only their latest events.

The events are written in ten equal parts. After each, the run does at once what members and
autovacuum do about once a minute, so that the result does not depend on the machine's speed.
"""

from __future__ import annotations

import asyncio
import sqlite3
from contextlib import closing
from dataclasses import dataclass

from bench.harness.databases import Store
from bench.reporting.report import Metric, Row
from node import ActorSystem, Ask, DurableActor, PersistentActor, message, on
from node.journal.urls import journal_from_url
from node.persistence.commits.cleaning import ROWS_MAX

ACTORS = 100
PARTS = 10
ASK_S = 120.0
GROWTH_MAX = 1.1


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The number of events, or of states, that each kind of actor writes."""

    events: int


@message("bench.size.add")
class Add(Ask[None]):
    """Write once."""


@message("bench.size.added")
class Added:
    """The event of a write."""

    amount: int


@dataclass
class Total:
    """The state of both kinds of actor."""

    count: int = 0


class Retaining(PersistentActor[Total]):
    """Keeps its last 100 to 150 events."""

    snapshot_every = 50
    retain_events = 100

    def __init__(self) -> None:
        self.state = Total()

    def apply(self, event: Added) -> None:
        self.state.count += event.amount

    @on(Add)
    def add(self, msg: Add) -> None:
        self.persist(Added(1))


class Durable(DurableActor[Total]):
    """Keeps its last state."""

    def __init__(self) -> None:
        self.state = Total()

    @on(Add)
    def add(self, msg: Add) -> None:
        self.state.count += 1


def run(store: Store, plan: Plan) -> list[Row]:
    """Run the plan on one store."""
    rows = []
    for name, actor in (("retention", Retaining), ("durable", Durable)):
        sizes = asyncio.run(_sizes(store, actor, plan.events // PARTS // ACTORS))
        note = f"the greatest size in the second half of {plan.events:,} writes against the first"
        growth = Metric(f"{name}_growth", "×", note, GROWTH_MAX)
        rows.append(growth.row([max(sizes[PARTS // 2 :]) / max(sizes[: PARTS // 2])], 1))
        size = Metric(f"{name}_size", "MiB", "the greatest, with indexes and free space")
        rows.append(size.row([max(sizes) / 2**20], 1))
    return rows


async def _sizes(store: Store, actor: type[Retaining | Durable], count: int) -> list[int]:
    url, sizes = store.new_url(), []
    journal = journal_from_url(url)
    async with ActorSystem(journal=url) as system:
        refs = [system.spawn(actor, persistence_id=f"size/{number}") for number in range(ACTORS)]
        for _ in range(PARTS):
            for _ in range(count):
                await asyncio.gather(*(ref.ask(Add(), ASK_S) for ref in refs))
            while await journal.compact(ROWS_MAX) >= ROWS_MAX:
                pass
            sizes.append(await asyncio.to_thread(_measure, store, url))
    await journal.close()
    return sizes


def _measure(store: Store, url: str) -> int:
    if store.server is None:
        with closing(sqlite3.connect(url.removeprefix("sqlite://"))) as database:
            query = "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size"
            return int(database.execute(query).fetchone()[0])
    name = url.rpartition("/")[2].partition("?")[0]
    query = "SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables"
    return int(store.server.ask(f"\\connect {name}\nVACUUM; {query}")[-1])
