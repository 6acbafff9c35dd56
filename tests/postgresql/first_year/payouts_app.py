"""The first release of a payouts service. The test edits this text to make the later ones.

A night lasts five seconds. The folder `BANK` stands for the credentials of an outside service.
"""

import importlib
import json
import os
from dataclasses import dataclass, field
from datetime import timedelta
from pathlib import Path

from node import DomainError, Entity, JobEnded, Run, command, current_key, job, on, query

FEE = 3


def pay(key: str, shop: str, purpose: str, cents: int) -> None:
    """The bank pays each key once. During an outage its replies are lost."""
    bank = Path(os.environ["BANK"])
    with (bank / "requests").open("a") as requests:
        requests.write(json.dumps([key, shop, purpose, cents]) + "\n")
    if (bank / "outage").exists():
        raise ConnectionError


class Wallet(Entity[int], name="year-wallet", shard_count=6, history=timedelta(days=7)):
    @command
    def deposit(self, cents: int) -> None:
        self.state += cents  # a sale

    @command
    def withdraw(self, cents: int) -> None:
        self.state -= cents

    @command
    def spend(self, cents: int) -> None:
        if cents > self.state:
            raise DomainError("not enough money")
        self.state -= cents

    @command
    def book(self, cents: int, sender: str) -> None:
        self.state += cents
        shop = self.context.entities(Shop)[sender]
        self.outbox.send(shop, shop.booked.message())

    @query
    def cents(self) -> int:
        return self.state


@dataclass
class Account:
    nights: list[int] = field(default_factory=list)
    approved: list[str] = field(default_factory=list)
    # The audit waits until no payment or booking is under way.
    under_way: int = 0


class Shop(Entity[Account], name="year-shop", shard_count=6):
    def pre_start(self) -> None:
        self.reminders.cron("nightly", "*/5 * * * * *", self.close_day.message())

    @command(internal=True)
    def close_day(self) -> None:
        self._bill(int(self.reminders.due_at.timestamp()))

    @command
    def bill(self, night: int) -> None:
        self._bill(night)

    @command
    def refund(self, night: int) -> None:
        self.state.nights.remove(night)
        self._book(self.context.entity_id, FEE)

    @command
    def pay_out(self, purpose: str, cents: int) -> None:
        self._pay(str(current_key()), purpose, cents)

    @command
    def transfer(self, to: str, cents: int) -> None:
        self._book(self.context.entity_id, -cents)
        self._book(to, cents)

    @command
    def offer(self, purpose: str, cents: int, valid_s: float) -> None:
        self.await_approval.start(purpose, purpose, cents, valid_s)

    @command
    def approve(self, purpose: str) -> None:
        self.state.approved.append(purpose)
        self.state.under_way += 1

    @command
    def booked(self) -> None:
        self.state.under_way -= 1

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.state.under_way -= 1

    @query
    def summary(self) -> tuple[list[int], int]:
        return self.state.nights, self.state.under_way

    @job(attempts=None)
    async def payment(self, run: Run, key: str, purpose: str, cents: int) -> None:
        await self._debit_and_pay(run, key, purpose, cents)

    @job(attempts=None)
    async def await_approval(self, run: Run, purpose: str, cents: int, valid_s: float) -> None:
        if await run.wait("approval", lambda: purpose in self.state.approved, valid_s):
            await self._debit_and_pay(run, f"{self.context.entity_id}/{purpose}", purpose, cents)

    async def _debit_and_pay(self, run, key, purpose, cents):
        name = self.context.entity_id
        await run.step("debit", self.context.entities(Wallet)[name].withdraw, cents)
        await run.step("pay", pay, key, name, purpose, cents)

    def _bill(self, night):
        self.state.nights.append(night)
        self._pay(f"{self.context.entity_id}/{night}", f"night {night}", FEE)

    def _pay(self, key, purpose, cents):
        self.state.under_way += 1
        self.payment.start(str(current_key()), key, purpose, cents)

    def _book(self, name, cents):
        self.state.under_way += 1
        wallet = self.context.entities(Wallet)[name]
        self.outbox.send(wallet, wallet.book.message(cents, self.context.entity_id))


def setup(system):
    system.host(Wallet, table="balances")
    system.host(Shop)
    importlib.import_module("vouchers_app").setup(system)
