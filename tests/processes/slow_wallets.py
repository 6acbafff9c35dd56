"""Wallets with a table, whose command and job block the event loop."""

import asyncio

from node import Entity, Run, command, job
from tests.support.c_calls import wait_in_c


class Purse(Entity[int], name="slow-wallet", shard_count=2):
    def block(self) -> None:
        wait_in_c(0.15)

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
