"""The application of the runbook's drills. Files in the folder `DRILL` switch its faults on."""

import os
from datetime import timedelta
from pathlib import Path

from node import Entity, Run, command, current_key, job, query

BONUS = 1_000_000


def path(name):
    return Path(os.environ["DRILL"], name)


def pay(key: str, cents: int) -> None:
    """The payment service charges each key once. During an outage its replies are lost."""
    with path("payments").open("a") as ledger:
        ledger.write(f"{key} {cents}\n")
    if path("outage").exists():
        raise ConnectionError


class Wallet(Entity[int], name="drill-wallet", shard_count=4, history=timedelta(days=1)):
    @command
    def open(self, cents: int) -> None:
        self.state = cents + (BONUS if path("bug").exists() else 0)

    @command
    def deposit(self, cents: int) -> None:
        self.state += cents * (100 if path("bug").exists() else 1)

    @command
    def withdraw(self, cents: int) -> None:
        self.state -= cents

    @query
    def cents(self) -> int:
        return self.state


class Order(Entity[str], name="drill-order", shard_count=4):
    @command
    def place(self) -> None:
        self.state = "open"
        self.reminders.once("expire", 0.01, self.end.message("expired"))
        self.watch.start("watch")

    @command
    def approve(self, cents: int) -> None:
        if self.state != "expired":
            self.state = "approved"
            self.reminders.cancel("expire")
            self.charge.start("charge", str(current_key()), cents)

    @command
    def reject(self, cents: int) -> None:
        self.refund.start("refund", cents)

    @command
    def end(self, status: str) -> None:
        self.state = status

    @query
    def status(self) -> str:
        return self.state

    @job
    async def watch(self, run: Run) -> None:
        if not await run.wait("approval", lambda: self.state != "open", 0.01):
            await run.step("end", run.commit, self.end.message("expired"))

    @job(attempts=1)
    def charge(self, run: Run, key: str, cents: int) -> None:
        pay(key, cents)

    @job(attempts=1)
    def refund(self, run: Run, cents: int) -> None:
        if path("outage").exists():
            raise ConnectionError
        pay(run.key, -cents)


def remove_bonus(state: int, entity_id: str) -> int:
    if entity_id == "idle" and path("typo").exists():
        raise ValueError(entity_id)
    return state - BONUS
