"""Wallets with a table, whose command and job block the event loop."""

import asyncio
import time

from node import Entity, Run, command, job


class Purse(Entity[int], name="slow-wallet", shard_count=2):
    def block(self) -> None:
        until = self.context.now() + 0.15
        while self.context.now() < until:
            time.sleep(0.01)

    @command
    def order(self) -> None:
        self.block()
        self.state += 1
        self.pay.start(str(self.state))

    @job
    async def pay(self, run: Run) -> None:
        self.block()
        await run.sleep("settlement", 0.1)


async def load(system):
    await system.cluster.up(timeout_s=300)
    for _ in range(150):
        await system.entities(Purse)["ann"].order()
        await asyncio.sleep(2)


def setup(system):
    system.host(Purse)
    system.cluster.projections.table(name="wallets", source=Purse)
    system.loading = asyncio.create_task(load(system))
