"""Feeds and their subscribers."""

import asyncio

from node import (
    Entity,
    Feed,
    Run,
    command,
    job,
)
from tests.compare import outside
from tests.compare.catalog import program


class Room(Entity[None], name="compare.room", shard_count=3):
    lines = Feed[str](keep=100)

    @command
    def say(self, line: str) -> None:
        outside.mark("say")
        self.lines.publish(line)

    @command
    def ask_bot(self) -> None:
        self.answer.start("answer")

    @job
    async def answer(self, run: Run) -> None:
        outside.note_attempt(run)
        for part in range(3):
            line = await run.step(f"model/{part}", outside.call, f"model {part}")
            await run.step(f"say/{part}", run.commit, self.say.message(line))


async def talk(room):
    for line in "abcde":
        await room.say(line)
        await asyncio.sleep(1)


async def read(room, count, **position):
    async with room.subscribe(Room.lines, **position) as lines:
        return [tuple(await anext(lines)) for _ in range(count)], lines.cursor


@program(Room, after="say")
async def live_feed(client):
    """A subscriber gets each item once and in order, and a second continues from its cursor."""
    room = client.entities(Room)["ann"]
    (first, cursor), _ = await asyncio.gather(read(room, 3), talk(room))
    rest, _ = await read(room, 2, after=cursor)
    return first, rest


@program(Room, during="model 1")
async def job_that_publishes(client):
    """A job streams its answer to a subscriber."""
    room = client.entities(Room)["ann"]
    await room.ask_bot()
    lines, _ = await read(room, 3)
    return lines
