"""Commands between entities, directly and through the outbox."""

import asyncio

from node import (
    DomainError,
    Entity,
    Undeliverable,
    command,
    on,
    query,
)
from tests.compare import outside
from tests.compare.catalog import program


class Card(Entity[list[int]], name="compare.card", shard_count=3):
    @command
    async def credit(self, points: int) -> None:
        await outside.call(f"audit {points}")
        if points > 100:
            raise DomainError("too many points")
        self.state.append(points)

    @command
    def give(self, to: str, points: int) -> None:
        self.state.append(-points)
        other = self.context.entities(Card)[to]
        self.outbox.send(other, other.credit.message(points))
        outside.mark("give")

    @on(Undeliverable)
    def returned(self, refused: Undeliverable) -> None:
        self.state.append(refused.message.points)

    @command
    async def buy(self, seller: str, points: int) -> None:
        await self.context.entities(Card)[seller].credit(points)
        await outside.call("ship")
        self.state.append(-points)

    @query
    def bookings(self) -> list[int]:
        return self.state


async def until_booked(card, count):
    for _ in range(200):
        if len(bookings := await card.bookings()) >= count:
            break
        await asyncio.sleep(0.5)
    return bookings


@program(Card, during="audit 2")
async def outbox_in_order(client):
    """Outbox messages take effect once and in order. The event hits their recipient."""
    cards = client.entities(Card)
    for points in (1, 2, 3):
        await cards["ann"].give("bob", points)
    return await until_booked(cards["bob"], 3)


@program(Card, after="give")
async def refused_outbox_message(client):
    """A refusal returns to the sender, and later messages continue. The event hits the sender."""
    cards = client.entities(Card)
    await cards["ann"].give("bob", 500)
    await cards["ann"].give("bob", 5)
    return await until_booked(cards["ann"], 3), await until_booked(cards["bob"], 1)


@program(Card, during="ship")
async def command_that_calls_another(client):
    """A command that runs again, or is sent again with its key, pays once."""
    cards = client.entities(Card)
    for _ in range(2):
        await cards["ann"].buy.options(key="order-7")("bob", 5)
    return await cards["ann"].bookings(), await cards["bob"].bookings()
