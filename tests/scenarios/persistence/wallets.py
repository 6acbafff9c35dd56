"""A wallet whose commands can be slow or refused."""

import asyncio
from dataclasses import dataclass

from node import Ask, DomainError, PersistentActor, message, on


class NoFundsError(DomainError, name="outcome.no-funds"):
    pass


@message("outcome.change", idempotency_key="key")
class Change(Ask[int]):
    """An overdraft is declined in the way that `how` names."""

    cents: int
    key: str | None = None
    how: str = "refuse"


@message("outcome.busy")
class Busy:
    seconds: float


@message("outcome.poison", idempotency_key="key")
class Poison(Ask[None]):
    key: str


@message("outcome.remind")
class Remind(Ask[None]):
    pass


@message("outcome.changed")
class Changed:
    cents: int


@dataclass
class Funds:
    cents: int = 0


class Wallet(PersistentActor[Funds]):
    def __init__(self, _name, world):
        self.state, self.world = Funds(), world

    def apply(self, event: Changed):
        self.state.cents += event.cents

    @on(Busy)
    async def busy(self, msg):
        await asyncio.sleep(msg.seconds)

    @on(Remind)
    def remind(self, _msg):
        self.reminders.once("report", 1, Poison("report"))

    @on(Poison)
    async def poison(self, _msg):
        if self.world.is_fixed:
            self.persist(Changed(1))
            return
        self.world.end_here()
        await asyncio.sleep(3600)

    @on(Change)
    def change(self, msg):
        self.world.handled.append(msg)
        if self.state.cents + msg.cents >= 0:
            self.persist(Changed(msg.cents))
            return self.state.cents
        if msg.how == "persist, raise":
            self.persist(Changed(msg.cents))
        if msg.how == "fail":
            return self.context.fail(NoFundsError())
        if msg.how == "wrong reply":
            return "declined"
        raise NoFundsError if msg.how == "refuse" else ValueError("declined")
