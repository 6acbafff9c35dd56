"""An entity whose calls have a chosen cost."""

from __future__ import annotations

import asyncio
import os
import time
from datetime import UTC, datetime

from bench.harness.facts import exit_with_parent
from node import ActorSystem, Entity, Run, command, job, query

_systems: list[ActorSystem] = []


def _work(cost_s: float) -> None:
    """Hold the event loop without a core, so that members do not compete for one."""
    time.sleep(cost_s)
    _systems[0].runtime.count("bench work")


class Basket(Entity[int], name="bench-basket", shard_count=60):
    @command
    def add(self, cost_s: float) -> None:
        if cost_s:
            _work(cost_s)
        self.state += 1

    @command
    async def fetch(self, wait_s: float) -> None:
        await asyncio.sleep(wait_s)

    @command
    async def buy(self, items: list[str], cost_s: float) -> None:
        stock = self.context.entities(Basket)
        await asyncio.gather(*(stock[item].add(cost_s) for item in items))

    @command
    def at(self, when: float, kind: str, cost_s: float) -> None:
        """Set a reminder that does the work itself, or starts a job."""
        call = (self.bill if kind == "jobs" else self.add).message(cost_s)
        self.reminders.at(kind, datetime.fromtimestamp(when, UTC), call)

    @command
    def bill(self, cost_s: float) -> None:
        self.render.start("bill", cost_s)

    @job
    async def render(self, run: Run, cost_s: float) -> None:
        await asyncio.sleep(0.05)
        _work(cost_s)

    @command
    async def fetch_until(self, when: float, cost_s: float) -> None:
        """Wait for a service that hangs, and then work on its reply."""
        await asyncio.sleep(when - time.time())
        self.add.inline(cost_s)

    @query
    def total(self) -> int:
        return self.state


def setup(system: ActorSystem) -> None:
    _systems.append(system)
    system.host(Basket)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())
