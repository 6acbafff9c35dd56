"""Orders with a map, a history and a table. Some wait for an approval."""

from __future__ import annotations

import asyncio
import os
from dataclasses import dataclass
from datetime import timedelta

from bench.harness.facts import exit_with_parent
from node import ActorSystem, DurableMap, Entity, Run, command, job, query

TYPE_NAME = "bench-old-order"
SHARDS = 64
TABLE = "orders"


@dataclass
class Basket:
    cents: int = 0
    is_approved: bool = False


class Order(Entity[Basket], name=TYPE_NAME, shard_count=SHARDS, history=timedelta(days=30)):
    notes = DurableMap[int, str]()

    @command
    def place(self, needs_approval: bool) -> None:
        self.state.cents = 100
        self.notes[1] = "placed"
        if needs_approval:
            self.settle.start("settle")

    @command
    def add(self, cents: int) -> int:
        self.state.cents += cents
        return self.state.cents

    @query
    def cents(self) -> int:
        return self.state.cents

    @job
    async def settle(self, run: Run) -> None:
        await run.wait("approval", lambda: self.state.is_approved)


def setup(system: ActorSystem) -> None:
    system.host(Order, table=TABLE)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())
