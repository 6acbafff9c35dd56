"""The application of `bench job-check`: orders that wait for a payment after three steps."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta

from node import Entity, Run, command, job, query


@dataclass
class Cart:
    cents: int = 0
    is_paid: bool = False


@dataclass
class Hold:
    seat: str
    cents: int


def hold(cents: int) -> Hold:
    return Hold("12A", cents)


class Order(Entity[Cart], name="bench-order"):
    @command
    def fill(self, cents: int) -> None:
        self.state.cents = cents

    @command
    def place(self, cents: int) -> None:
        self.state.cents = cents
        self.checkout.start("checkout", cents)

    @query
    def total(self) -> int:
        return self.state.cents

    @job
    async def checkout(self, run: Run, cents: int) -> None:
        held = await run.step("hold", hold, cents)
        await run.step("quote", str, held.cents)
        await run.step("mail", len, held.seat)
        await run.wait("paid", lambda: self.state.is_paid, timedelta(days=3))
        await run.step("ship", len, held.seat)
