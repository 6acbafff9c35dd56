"""Jobs that note each call of a step in a file, in their member's working directory."""

import asyncio
from pathlib import Path

from node import Entity, Limit, Run, Singleton, command, job

CALLS = Path("calls")
STEPS = 12  # together they outlast `drain_s`, but each leaves a stalled machine several seconds
RENDERS = Limit("renders", running=1000)


def note(name: str) -> None:
    with CALLS.open("a") as calls:
        calls.write(f"{name}\n")


async def draw(name: str) -> None:
    note(name)
    await asyncio.sleep(0.5)


class Film(Entity[None], name="renders-film", shard_count=12):
    @command
    def begin(self) -> None:
        self.render.start("render")

    @job(attempts=1)
    async def render(self, run: Run) -> None:
        for number in range(STEPS):
            await run.limited(RENDERS).step(str(number), draw, f"{self.context.entity_id}/{number}")


class Studio(Singleton[None], name="renders-studio"):
    """The production page expects a singleton."""


def setup(system):
    system.host(Film)
    system.host(Studio)
