"""Check, at the moment of each effect, that the commit which caused it is durable.

The final journal cannot show this: an early effect does no harm unless its commit is then lost.
"""

import asyncio
from collections import Counter, defaultdict
from collections.abc import Callable, Coroutine
from typing import Any, cast

from node.journal.store import Journal, Loaded, Name, Span
from node.services.projections.messages import Page
from node.storage.formats import records
from node.system.actor_system import ActorSystem
from node.testkit.campaigns.persistence_checker import Verdict
from node.testkit.campaigns.persistence_transfer_checker import Stored
from node.testkit.campaigns.persistence_transfers import PURSE, Effect, Posting

PROJECTION, STORE = "statements", "sqlite:statements.db"
PAGE_S = 0.5  # so that faults find the projection inside a transaction


def read_now[T](reading: Coroutine[Any, Any, T]) -> T:
    """Read the journal outside virtual time: without faults, its calls never wait."""
    try:
        while True:
            reading.send(None)
    except StopIteration as done:
        return cast(T, done.value)


class Witness:
    """Compares the effects of purses, and a projection of them, with a journal without faults.

    `on_effect` gets each effect and the purse that caused it.
    """

    def __init__(
        self, journal: Journal, cluster: str, on_effect: Callable[[Effect, str], None]
    ) -> None:
        self._journal = journal
        self._cluster = cluster
        self._on_effect = on_effect
        self._premature: list[str] = []
        self._durable: dict[str, set[tuple[str, str]]] = defaultdict(set)  # by purse
        self._read_to = Counter[str]()

    def stream_of(self, purse: str) -> Name:
        """Return the name of a purse's stream."""
        return Name(self._cluster, PURSE, purse.encode())

    def saw(self, effect: Effect, purse: str, transfer: str, step: str) -> None:
        """Record an effect that requires this step of a purse to be durable."""
        if (transfer, step) not in self._durable[purse]:
            self._read_on(purse)
        if (transfer, step) not in self._durable[purse]:
            self._premature.append(f"{effect} before purse {purse} stored {step!r} of {transfer}")
        self._on_effect(effect, purse)

    def _read_on(self, purse: str) -> None:
        head = read_now(self._journal.head(self.stream_of(purse)))
        while head is not None and self._read_to[purse] < head.seq:
            span = Span(head, self._read_to[purse], reminders=False)
            (page,) = read_now(self._journal.load([span]))
            assert isinstance(page, Loaded)
            self._read_to[purse] = page.seq
            for kind, data in page.events:
                event: Any = records.reader_of(kind)[1](records.unpack(data))
                self._durable[purse].add((event.transfer, event.step))

    def start_projection(self, system: ActorSystem) -> None:
        """Offer to run a projection that copies the purses' steps into a table."""
        system.cluster.projections.start(
            name=PROJECTION, source=PURSE, store=STORE, handler=self._project, reset=_reset
        )

    async def _project(self, page: Page[Posting], database: Any) -> None:
        position = await database.fetchval("SELECT position FROM tenure_projections")
        readers = read_now(self._journal.readers(self._cluster, PURSE))
        if readers.get(PROJECTION, position) >= position:
            self._premature.append(f"retention may pass position {position} before it is stored")
        rows = [(each.entity_id, each.event.transfer, each.event.step) for each in page]
        await database.executemany("INSERT INTO steps VALUES ($1, $2, $3)", rows)
        await asyncio.sleep(PAGE_S)

    def check(
        self, verdict: Verdict, stored: Stored, projected: list[Any], *, is_drained: bool
    ) -> None:
        """Add the anomalies to `verdict`. `projected` are the rows of the projection's table."""
        for example in self._premature:
            verdict.add("premature", example)
        expected = Counter((each.purse, each.transfer, each.step) for each in stored.steps)
        found = Counter(projected)
        for row in found - expected:
            verdict.add("misprojected", f"an extra {row}")
        for row in expected - found if is_drained else ():
            verdict.add("misprojected", f"a missing {row}")


async def _reset(database: Any) -> None:
    await database.execute("CREATE TABLE steps (purse text, transfer text, step text)")
