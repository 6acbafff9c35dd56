"""The side that is compared with the peers: sharded entities whose handlers suspend.

`receive` and `drive` are applications for `python -m node --app`. The benchmark starts the members
with a cluster key and a store. Only the receiver hosts entities, so every message is remote.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from itertools import cycle
from typing import Any

from bench.harness.driver import Driver, Figures, Ledger
from bench.harness.messaging_app import ANSWER_TIMEOUT_S, AskTotals, Blob, Count, OurSide
from bench.harness.session import report_failure, say, serve
from node import Actor, ActorRef, ActorSystem, on

TYPE_NAME = "bench-entities"
SPREAD = "_spread"  # the suffix of a workload whose asks go to `ENTITIES` entities in turn
ENTITIES = 64

_tasks: list[asyncio.Task[None]] = []  # The event loop holds tasks only weakly.


class Entity(Actor):
    """Counts in the ledger that all entities share."""

    def __init__(self, entity_id: str, ledger: Ledger) -> None:
        self.ledger = ledger

    @on(Blob)
    async def blob(self, msg: Blob) -> None:
        await asyncio.sleep(0)  # as for I/O, but without adding its duration
        self.ledger.told(msg.number, msg.data)

    @on(Count)
    async def count(self, msg: Count) -> int:
        await asyncio.sleep(0)
        return self.ledger.asked()

    @on(AskTotals)
    def totals(self, msg: AskTotals) -> list[int]:
        return self.ledger.totals()


class SpreadSide(OurSide):
    """A `Side` that asks several entities in turn."""

    def __init__(self, refs: Sequence[ActorRef[Any]]) -> None:
        super().__init__(refs[0])
        self._refs = cycle(refs)

    async def ask(self) -> int:
        return await next(self._refs).ask(self._count, timeout_s=ANSWER_TIMEOUT_S)


def receive(system: ActorSystem) -> None:
    """Host the entities and report the member's address."""
    system.cluster.sharding.start(type_name=TYPE_NAME, actor=Entity, args=(Ledger(),))
    say(address=system.cluster.self_id.address)


def drive(system: ActorSystem) -> None:
    """Start the driving member, which serves workloads until stdin closes."""
    _tasks.append(asyncio.get_running_loop().create_task(_drive(system)))
    _tasks[-1].add_done_callback(report_failure)


async def _drive(system: ActorSystem) -> None:
    entities = system.cluster.sharding.start_proxy(type_name=TYPE_NAME)
    refs = [entities[str(number)] for number in range(ENTITIES)]
    await asyncio.gather(*[ref.ask(AskTotals(), timeout_s=ANSWER_TIMEOUT_S) for ref in refs])
    one, spread = Driver(OurSide(refs[0])), Driver(SpreadSide(refs))
    view = await system.cluster.up(2)
    [data_port] = [member.data_port for member in view.members if member.id != view.self_id]

    async def perform(row: str, for_s: float) -> Figures:
        return await (spread if row.endswith(SPREAD) else one).run(row.removesuffix(SPREAD), for_s)

    await serve(perform, data_port=data_port)
    await system.leave()
