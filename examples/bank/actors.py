"""A bank that neither loses nor creates money, whichever member is killed.

    tenure dev bank.actors    # in the directory that contains bank/
    tenure ask account/alice open '{"cents": 500}'
    tenure ask account/bob open '{"cents": 0}'
    tenure ask transfer/1 send '{"source": "alice", "target": "bob", "cents": 200}'
    tenure ask transfer/1 outcome
    sqlite3 balances.db 'SELECT * FROM balances'

`BALANCES_URL` names the database of the read model, which may be PostgreSQL.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import Any

from node import (
    ActorSystem,
    Changed,
    DomainError,
    Entity,
    JobEnded,
    Page,
    Run,
    Singleton,
    command,
    job,
    on,
    query,
)

FEE_CENTS = 1


class RefusedError(DomainError, name="banking.refused"):
    """A request that changes nothing. It ends a job, where any other error repeats it."""

    why: str


@dataclass
class Balance:
    """The state of an account."""

    is_open: bool = False
    cents: int = 0


class Account(Entity[Balance], name="account", shard_count=30):
    """One customer's money."""

    stand_in = True  # if its machine is lost, another member replies during the failover

    @command
    def open(self, cents: int) -> None:
        """Refuse a second opening, so that a repeat creates no money."""
        if self.state.is_open or cents < 0:
            raise RefusedError("the account exists, or the deposit is negative")
        self.state = Balance(True, cents)

    @command
    def post(self, cents: int) -> None:
        """Add `cents`, or take them if negative. Refuse an overdraft."""
        if not self.state.is_open:
            raise RefusedError(f"there is no account {self.context.entity_id}")
        if self.state.cents + cents < 0:
            raise RefusedError(f"the balance is only {self.state.cents} cents")
        self.state.cents += cents

    @command
    def fee(self) -> None:
        """Take the nightly fee, as far as the balance covers it."""
        self.state.cents = max(0, self.state.cents - FEE_CENTS)

    @query
    def balance(self) -> int:
        """Unlike the read model, this is never behind."""
        return self.state.cents


@dataclass
class Progress:
    """The state of a transfer."""

    outcome: str = "unknown"


class Transfer(Entity[Progress], name="transfer", shard_count=30):
    """A saga. After a crash its job starts again, and each stored step gets its first outcome."""

    @command
    def send(self, source: str, target: str, cents: int) -> None:
        """The reply means that the transfer will end. Its id is used once, so a repeat is safe."""
        if cents <= 0:
            raise RefusedError("the amount must be positive")
        if self.state.outcome == "unknown":
            self.state.outcome = "pending"
            self.move.start("move", source, target, cents)

    @job(attempts=None)
    async def move(self, run: Run, source: str, target: str, cents: int) -> None:
        """Debit and credit, or debit and refund."""
        accounts = self.context.entities(Account)
        await run.step("debit", accounts[source].post, -cents)
        try:
            await run.step("credit", accounts[target].post, cents)
        except RefusedError:
            await run.step("refund", accounts[source].post, cents)
            raise

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        """Store the outcome and its notification in one commit."""
        self.state.outcome = ended.outcome
        text = f"transfer {self.context.entity_id}: {ended.outcome}"
        mailer = self.context.singleton(Mailer)
        self.outbox.send(mailer, mailer.notify.message(ended.request.source, text))

    @query
    def outcome(self) -> str:
        """Return "unknown", "pending", "done" or "failed"."""
        return self.state.outcome


class Mailer(Singleton[None], name="mailer"):
    """Sends each notification at least once: a crash before its commit repeats it."""

    @command(internal=True)
    def notify(self, customer: str, text: str) -> None:
        """Stand in for a mail service."""
        print(f"to {customer}: {text}", flush=True)


class Nightly(Singleton[None], name="nightly"):
    """Charges every account at 02:00 in Berlin."""

    @command(internal=True, cron="0 2 * * *", zone="Europe/Berlin")
    def due(self) -> None:
        """Each night has a job of its own."""
        self.charge.start(f"fees/{self.reminders.due_at:%F}")

    @job(attempts=None)
    async def charge(self, run: Run) -> None:
        """A key makes each fee count once, and unlike steps, for any number of accounts.

        `run.key` is safe here because a restore takes the accounts back together with this job.
        An outside payment service would need a key that names the account and the night.
        """
        accounts = self.context.entities(Account)
        async for account in accounts.ids():
            await accounts[account].fee.options(key=run.key)()


async def create_balances(database: Any) -> None:
    """Create the empty read model."""
    await database.execute("DROP TABLE IF EXISTS balances")
    await database.execute("CREATE TABLE balances (account text PRIMARY KEY, cents bigint)")


async def update_balances(page: Page[Changed[Balance]], database: Any) -> None:
    """Follow the accounts, including those that are erased."""
    erased = [(each.entity_id,) for each in page.erasures]
    await database.executemany("DELETE FROM balances WHERE account = $1", erased)
    await database.executemany(
        "INSERT INTO balances VALUES ($1, $2) ON CONFLICT (account) DO UPDATE SET cents = $2",
        [(entry.entity_id, entry.event.state.cents) for entry in page],
    )


def setup(system: ActorSystem) -> None:
    """Offer to host every part of the bank."""
    system.host(Account)
    system.host(Transfer)
    system.host(Mailer)
    system.host(Nightly)
    system.cluster.projections.start(
        name="balances",
        source=Account,
        handler=update_balances,
        reset=create_balances,
        store=os.environ.get("BALANCES_URL", "sqlite:balances.db"),
    )
