"""Pay orders in a journal: `… JOURNAL VERSION KEY:CENTS ...`."""

import asyncio
import dataclasses
import datetime
import sys

import pydantic

from node import ActorSystem, Ask, DomainError, PersistentActor, TenureError, message, on

IS_RENAMED = sys.argv[2:3] == ["renamed"]


class Card(pydantic.BaseModel):
    until: datetime.time = datetime.time(12)
    tags: list[str] = []


@dataclasses.dataclass
class Total:
    cents: int = 0


@message("shared.pay", idempotency_key="key")
class Pay(Ask[Total]):
    key: str
    if IS_RENAMED:
        amount: int
        __former_fields__ = {"cents": "amount"}
    else:
        cents: int


@message("shared.paid")
class Paid:
    cents: int
    currency: str = "EUR"
    card: Card = dataclasses.field(default_factory=Card)


class FlaggedError(DomainError, name="shared.flagged"):
    cents: int


class Till(PersistentActor[Total]):
    def __init__(self):
        self.state = Total()

    def apply(self, event):
        assert event == Paid(event.cents)
        self.state.cents += event.cents

    @on(Pay)
    def pay(self, command):
        _, cents = dataclasses.astuple(command)
        self.persist(Paid(cents))
        self.reminders.once("later", 3600, Paid(cents))
        if cents > 100:
            self.context.fail(FlaggedError(cents))
        return self.state


async def main(journal, _version, *orders):
    async with ActorSystem(journal=journal) as system:
        till = system.spawn(Till, persistence_id="till")
        for key, cents in (order.split(":") for order in orders):
            try:
                print((await till.ask(Pay(key, int(cents)), 60)).cents)  # noqa: T201
            except TenureError as error:
                print(getattr(error, "type_name", type(error).__name__))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
