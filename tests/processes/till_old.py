"""The release before `till_new`. Its reminder and its job wait until a step is allowed."""

import asyncio
from dataclasses import dataclass

from node import Entity, Run, command, job, query


@dataclass
class State:
    cents: int = 0
    allowed: int = 0


class Till(Entity[State], name="renamed-till", shard_count=6):
    @command
    def deposit(self, cents: int) -> int:
        self.state.cents += cents
        return self.state.cents

    @query
    def get(self) -> State:
        return self.state

    @command
    def allow(self, step: int) -> None:
        self.state.allowed = step

    @command
    def plan(self, step: int, other: str) -> None:
        self.reminders.every("tick", 0.5, self.tick.message(step, other))
        self.move.start(f"move/{step}", step, other)

    @command
    def tick(self, step: int, other: str) -> None:
        if self.state.allowed == step:
            self.reminders.cancel("tick")
            self.outbox.send(self.context.entities(Till)[other], Till.deposit.message(10))

    @job(drain_s=0)
    async def move(self, run: Run, step: int, other: str) -> None:
        while self.state.allowed < step:
            await asyncio.sleep(0.2)
        await self.context.entities(Till)[other].deposit.options(key=run.key)(100)
