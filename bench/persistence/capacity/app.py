"""The members of `bench capacity`: orders, orders with a table, and jobs of one limited step."""

from __future__ import annotations

import asyncio
import os
import time

from bench.harness.facts import exit_with_parent
from bench.persistence.database.orders import Order, new_order
from bench.persistence.timing import TIMEOUT_S
from node import ActorSystem, Entity, Limit, Run, command, job

TYPE_NAME = "bench-sale"
TABLE = "sales"
SMALL_ITEMS = 2  # tenure stores them in about 200 B
RUNNING = 64


class Sale(Entity[Order], name=TYPE_NAME):
    @command
    def ship(self, number: int, items: int) -> int:
        if len(self.state.items) != items:
            self.state = new_order(number, items)
        self.state.items[0].shipped += 1
        return self.state.items[0].shipped


class Rebuilder(Entity[None], name="bench-rebuilder"):
    """Controls the table's projection, which a client may not."""

    def __init__(self, _entity_id: str, system: ActorSystem) -> None:
        self._table = system.cluster.projections.get(f"table.{TABLE}")

    @command
    async def rebuild_s(self) -> float:
        await self._table.caught_up(timeout_s=TIMEOUT_S)
        began_at = time.perf_counter()
        await self._table.rebuild()
        await self._table.caught_up(timeout_s=TIMEOUT_S)
        return time.perf_counter() - began_at


class Worker(Entity[None], name="bench-step-worker"):
    def __init__(self, _entity_id: str, limit: Limit) -> None:
        self._limit = limit

    @command
    def begin(self, key: str, is_limited: bool) -> None:
        self.work.start(key, is_limited)

    @job
    async def work(self, run: Run, is_limited: bool) -> None:
        steps = run.limited(self._limit) if is_limited else run
        await steps.step("work", _yield)


async def _yield() -> None:
    await asyncio.sleep(0)


def sales(system: ActorSystem) -> None:
    system.host(Sale)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def table(system: ActorSystem) -> None:
    system.host(Sale, table=TABLE)
    system.host(Rebuilder, system)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def limit(system: ActorSystem) -> None:
    system.host(Worker, Limit("bench-steps", running=RUNNING))
    exit_with_parent(asyncio.get_running_loop(), os.getppid())
