"""One leader reads a Redis stream of stock movements, and calls one entity per product.

REDIS_URL=redis://localhost tenure dev stream    # needs the package `redis`
redis-cli XADD movements '*' product tea change 5
tenure ask stream.stock/tea count

Each entry counts once and in its product's order, through crashes and outages of any length. A
crash repeats a batch, so each entity stores the id of its last entry with that entry's effect. For
several streams, or Kafka's partitions, store one position for each.

- A refused or malformed entry is set aside. List those with `rejected`, and remove them with
  `dismiss`, because a full map stops the consumer. To retry one, add it to the stream again.
- Any other failure, such as a bug in `move`, holds up the stream until its cause is gone.
- Trim only what has been read: if `position` returns (1700, 3), run `XTRIM movements MINID 1700-3`.
  MAXLEN can drop unread entries, which the consumer does not notice.
- Ids must only grow. Run Redis with `appendonly yes` and `appendfsync always`, because one that
  loses its newest entries also forgets their ids.
"""

import asyncio
import os
from collections import defaultdict
from collections.abc import AsyncIterator
from dataclasses import dataclass
from typing import Any

from redis.asyncio import Redis

from node import ActorSystem, DomainError, DurableMap, Entity, Singleton, command, query

STREAM = "movements"
Position = tuple[int, int]  # an entry's id as numbers, because "5-10" sorts before "5-9"
Fields = dict[bytes, bytes]


@dataclass
class Level:
    count: int = 0
    position: Position = (0, 0)  # of the last entry that was counted or refused


class Stock(Entity[Level], name="stream.stock"):
    """Ignores an entry that it has seen. Unlike an idempotency key, its position never expires."""

    @command(internal=True)
    def move(self, position: Position, change: int) -> None:
        if position > self.state.position:
            self.state.position = position
            self.state.count += change
            if self.state.count < 0:
                raise DomainError("out of stock")

    @command(internal=True)
    def refuse(self, position: Position, reason: str) -> None:
        """Make a refusal final. Otherwise a repeat could count an entry that is set aside."""
        if position > self.state.position:
            self.state.position = position
            consumer = self.context.singleton(Consumer)
            self.outbox.send(consumer, consumer.set_aside.message(position, reason))

    @query
    def count(self) -> int:
        return self.state.count


def parse(fields: Fields) -> tuple[str, int]:
    """Raise `KeyError` or `ValueError` for an entry that no call could carry."""
    product, change = fields[b"product"].decode(), int(fields[b"change"])
    if not 1 <= len(product) <= 256 or abs(change) > 1_000_000:
        raise ValueError("out of range")
    return product, change


class Consumer(Singleton[Position], name="stream.consumer"):
    """Its state is the position up to which every entry is counted or set aside."""

    aside = DurableMap[Position, str]()

    def __init__(self, redis: Redis) -> None:
        self.state = (0, 0)
        self.redis = redis

    def pre_start(self) -> None:
        # After any failure, such as an outage of Redis, it restarts from the stored position.
        self.context.create_task(self.consume(self.state), supervised=True)

    async def consume(self, position: Position) -> None:
        consumer = self.context.singleton(Consumer)  # a task changes the state through commands
        while True:
            by_product = defaultdict(list)
            if not (batch := await self.read(position)):
                continue
            for position, fields in batch:
                try:
                    product, change = parse(fields)
                except KeyError, ValueError:
                    await consumer.set_aside(position, f"malformed: {fields!r:.500}")
                else:
                    by_product[product].append((position, change))
            async with asyncio.TaskGroup() as tasks:
                for product, entries in by_product.items():
                    tasks.create_task(self.deliver(product, entries))
            await consumer.advance(position)

    async def read(self, after: Position) -> list[tuple[Position, Fields]]:
        streams: Any = await self.redis.xread({STREAM: "{}-{}".format(*after)}, 100, block=2000)
        batch = []
        for entry_id, fields in streams.get(STREAM.encode(), []):
            milliseconds, sequence = entry_id.split(b"-")
            batch.append(((int(milliseconds), int(sequence)), fields))
        return batch

    async def deliver(self, product: str, entries: list[tuple[Position, int]]) -> None:
        """Await each call before the next: an entry that was overtaken would be ignored."""
        stock = self.context.entities(Stock)[product]
        for position, change in entries:
            try:
                await stock.move(position, change)
            except DomainError as error:  # any other error must not skip the entry
                await stock.refuse(position, f"refused: {product} {change} ({error})")

    @command(internal=True)
    def advance(self, position: Position) -> None:
        self.state = max(self.state, position)

    @command(internal=True)
    def set_aside(self, position: Position, reason: str) -> None:
        self.aside[position] = reason

    @command
    def dismiss(self, position: Position) -> None:
        self.aside.pop(position, None)

    @query
    def rejected(self, start: Position = (0, 0)) -> list[tuple[Position, str]]:
        return self.aside.range(start, limit=100)

    @query
    def position(self) -> Position:
        return self.state


async def setup(system: ActorSystem) -> AsyncIterator[None]:
    url = os.environ["REDIS_URL"]  # without legacy responses, its `protocol` does not matter
    async with Redis.from_url(url, socket_timeout=10, legacy_responses=False) as redis:
        system.host(Stock)
        system.host(Consumer, redis)
        yield
