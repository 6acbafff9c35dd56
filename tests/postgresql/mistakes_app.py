"""An application with three mistakes, whose member notices a hung handler within seconds."""

import asyncio

from node import Entity, Singleton, command, query
from node.operations.reports import report
from node.persistence.instance import slow_handlers


class Card(Entity[int], name="card"):
    @command
    def add(self, points: int) -> int:
        self.state += points
        return self.state

    @command
    def give(self, to: str, points: int) -> None:
        self.state -= points
        self.context.entities(Card)[to].add(points)

    @command
    async def move(self) -> None:
        """Hang between two calls, until the card "signal" has points when a run begins."""
        cards = self.context.entities(Card)
        may_end = await cards["signal"].points()
        await cards["from"].add(-30)
        if not may_end:
            await asyncio.Event().wait()
        await cards["to"].add(30)

    @query
    def points(self) -> int:
        return self.state


class Ingest(Singleton[int], name="ingest"):
    def pre_start(self) -> None:
        self.context.create_task(self.consume(), supervised=True)

    async def consume(self) -> None:
        await asyncio.sleep(0.2)
        self.state += 1
        await asyncio.Event().wait()

    @query
    def position(self) -> int:
        return self.state


def setup(system):
    report.SLOW_HANDLER_S = 0.2
    slow_handlers.LIMIT_S = 3.0
    system.host(Card)
    system.host(Ingest)
