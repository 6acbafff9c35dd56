"""Wallets with a waiting job and two schedules. `SCHEDULE` is the key of the yearly one."""

import asyncio
import os
from pathlib import Path

from node import Actor, Entity, Run, command, job

COUNT = 6


class Wallet(Entity[bool], name="compat-scheduled", shard_count=4):
    def pre_start(self):
        self.reminders.every(os.environ["SCHEDULE"], 365 * 86_400, self.bill.message())

    @command
    def open(self) -> None:
        self.settle.start("settle")

    @command
    def tick(self) -> None:
        self.reminders.every("tick", 0.3, self.bill.message())
        self.reminders.cron("chime", "* * * * * *", self.chime.message(), zone="Europe/Berlin")

    @command(internal=True)
    def chime(self) -> None:
        with Path(os.environ["BILLED"]).with_name("chimes").open("a") as chimes:
            print(self.reminders.due_at.isoformat(), file=chimes)

    @command(internal=True)
    def bill(self) -> None:
        Path(os.environ["BILLED"]).touch()

    @job
    async def settle(self, run: Run) -> None:
        await run.wait("approval", lambda: self.state)


class Starter(Actor):
    def __init__(self, wallets):
        self.wallets = wallets

    async def pre_start(self):
        for number in range(COUNT):
            await self.wallets[str(number)].open()
        await self.wallets["0"].tick()
        await asyncio.to_thread(Path(os.environ["OPENED"]).touch)


def setup(system):
    wallets = system.host(Wallet, idle_s=1)
    if os.environ["OPENED"]:
        system.cluster.singleton.start(type_name="starter", actor=Starter, args=(wallets,))
