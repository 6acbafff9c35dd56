"""One stage: end the previous stage's job, leave one of its own, and wait for a cron run."""

import asyncio
import json
import sys
from dataclasses import dataclass
from typing import Literal

from node import ActorSystem, Entity, Run, command, job


@dataclass
class Reply:
    reason: Literal["stop"]
    tokens: int


asked, noted, ticks = [], [], []


def ask(stage):
    asked.append(stage)
    return Reply("refusal", stage)


class Chat(Entity[int], name="compat-values", shard_count=1):
    @command
    def begin(self, stage: int) -> None:
        self.state = stage
        self.reminders.cron("tick", "* * * * * *", self.tick.message())
        self.answer.start(str(stage), stage)

    @command
    def tick(self) -> None:
        ticks.append(self.state)

    @job
    async def answer(self, run: Run, stage: int) -> str:
        reply = await run.step("ask", lambda: ask(stage))
        await run.step("note", run.commit, self.note.message(stage))
        await run.wait("next stage", lambda: self.state > stage, 3600)
        return f"{reply.reason} {reply.tokens}"

    @command
    def note(self, stage: int) -> None:
        noted.append(stage)


async def main(journal, stage):
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(100):
        chat = system.host(Chat)["ann"]
        await chat.begin(stage)
        earlier = await chat.answer.result(str(stage - 1)) if stage > 1 else None
        while stage not in noted or stage not in ticks:
            await asyncio.sleep(0.02)
    print(json.dumps([earlier, asked]))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], int(sys.argv[2])))
