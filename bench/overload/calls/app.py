"""An entity whose calls have a chosen cost."""

from __future__ import annotations

import asyncio
import os
import time

from bench.harness.facts import exit_with_parent
from node import ActorSystem, Entity, command, query


class Basket(Entity[int], name="bench-basket", shard_count=60):
    @command
    def add(self, cost_s: float) -> None:
        """Hold the event loop without a core, so that members do not compete for one."""
        if cost_s:
            time.sleep(cost_s)
        self.state += 1

    @command
    async def fetch(self, wait_s: float) -> None:
        await asyncio.sleep(wait_s)

    @query
    def total(self) -> int:
        return self.state


def setup(system: ActorSystem) -> None:
    system.host(Basket)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())
