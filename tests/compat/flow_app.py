"""An application for release 0.1 that counts what it is sent, and sends as much back."""

import asyncio

from node import Actor, ActorRef, Ask, message, on

COUNT = 2_500  # more than one window


@message("compat.flow.item")
class Item:
    number: int


@message("compat.flow.count")
class Count(Ask[int]):
    """The reply is the number of items that arrived in order."""


@message("compat.flow.produce")
class Produce(Ask[None]):
    to: ActorRef[Item]


class Counter(Actor):
    def __init__(self, _entity_id=None):
        self.count = 0

    @on(Item)
    def item(self, msg):
        self.count += msg.number == self.count

    @on(Count)
    def total(self, msg):
        return self.count

    @on(Produce)
    async def produce(self, msg):
        await produce(msg.to)


async def produce(ref):
    async with asyncio.timeout(100):
        for number in range(COUNT):
            await ref.send(Item(number))


def setup(system):
    system.spawn(Counter, name="plain")
    system.cluster.singleton.start(type_name="one", actor=Counter)
    system.cluster.sharding.start(type_name="many", actor=Counter, shard_count=4)
