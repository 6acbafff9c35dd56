"""`till_old` with renamed methods and parameters. One process cannot import both."""

import asyncio
from dataclasses import dataclass

from node import Entity, Run, command, job, query


@dataclass
class State:
    cents: int = 0
    allowed: int = 0


class Till(Entity[State], name="renamed-till", shard_count=6):
    @command(name="deposit", former={"cents": "amount"})
    def pay_in(self, amount: int, note: str = "") -> int:
        self.state.cents += amount
        return self.state.cents

    @query(name="get")
    def read(self) -> State:
        return self.state

    @command
    def allow(self, step: int) -> None:
        self.state.allowed = step

    @command
    def plan(self, step: int, other: str) -> None:
        self.reminders.every("tick", 0.5, self.poll.message(step, other))
        self.transfer.start(f"move/{step}", step, other)

    @command(name="tick", former={"other": "target"})
    def poll(self, step: int, target: str) -> None:
        if self.state.allowed == step:
            self.reminders.cancel("tick")
            self.outbox.send(self.context.entities(Till)[target], Till.pay_in.message(10))

    @job(drain_s=0, name="move", former={"other": "target"})
    async def transfer(self, run: Run, step: int, target: str) -> None:
        while self.state.allowed < step:
            await asyncio.sleep(0.2)
        await self.context.entities(Till)[target].pay_in.options(key=run.key)(100)
