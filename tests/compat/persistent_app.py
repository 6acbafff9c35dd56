"""The rolling-upgrade application with persistent actors.

`setup` adds a persistent singleton and a persistent sharded type to those of `app`. Run as a
program, this module is a client that puts the same load on the cluster.
"""

from __future__ import annotations

import asyncio
import json
import sys
import uuid
from dataclasses import dataclass

from node import Ask, Client, DomainError, PersistentActor, message, on
from tests.compat import app

ACCOUNT_IDS = app.ENTITY_IDS[:3]
SUBJECTS = ["treasury", *(f"account/{each}" for each in ACCOUNT_IDS)]
ROUND_INTERVAL_S = 0.1
SETTLE_AFTER_S = 0.5  # long enough for some reminders to be pending in each hand-over


class OverdrawnError(DomainError, name="compat.overdrawn"):
    cents: int


@message("compat.deposit", idempotency_key="key")
class Deposit(Ask[int]):
    """The reply is the number of this deposit, so a second effect shows as a gap."""

    key: str
    cents: int
    currency: str = "EUR"


@message("compat.settle")
class Settle:
    key: str


@message("compat.deposited")
class Deposited:
    key: str
    currency: str = "EUR"


@message("compat.settled")
class Settled:
    key: str


@dataclass
class Book:
    deposits: int = 0


class Account(PersistentActor[Book]):
    snapshot_every = 7

    def __init__(self, _entity_id=None):
        self.state = Book()

    def apply(self, event: Deposited | Settled):
        self.state.deposits += isinstance(event, Deposited)

    @on(Deposit)
    def deposit(self, command):
        if command.cents < 0:
            raise OverdrawnError(command.cents)
        self.persist(Deposited(command.key))
        self.reminders.once(command.key, SETTLE_AFTER_S, Settle(command.key))
        return self.state.deposits

    @on(Settle)
    def settle(self, reminder):
        self.persist(Settled(reminder.key))


async def deposit_until(drain, subject, ref):
    """All callers use the same numbered keys, so each version reads the other's receipts."""
    for number in range(app.ASKS_MAX):
        if drain.is_set():
            return
        try:
            for key in (uuid.uuid4().hex, f"shared-{number}"):
                reply = await ref.ask(Deposit(key, 1), timeout_s=app.ASK_TIMEOUT_S)
                app.log("deposited", subject=subject, key=key, number=reply)
            await ref.ask(Deposit(uuid.uuid4().hex, -1), timeout_s=app.ASK_TIMEOUT_S)
        except Exception as error:  # noqa: BLE001 - the test reports it
            if not (isinstance(error, OverdrawnError) and error.cents == -1):
                app.log("failed", subject=subject, error=repr(error))
        else:
            app.log("failed", subject=subject, error="an overdraft was accepted")
        await asyncio.sleep(ROUND_INTERVAL_S)


def callers(treasury, accounts):
    refs = [treasury, *(accounts[each] for each in ACCOUNT_IDS)]
    return [(deposit_until, subject, ref) for subject, ref in zip(SUBJECTS, refs, strict=True)]


def setup(system, more_callers=()):
    treasury = system.cluster.singleton.start(type_name="treasury", actor=Account)
    accounts = system.cluster.sharding.start(type_name="account", actor=Account, shard_count=6)
    app.setup(system, [*callers(treasury, accounts), *more_callers])


async def run_client(settings, more_callers=lambda _client: ()):
    app.log_sources_at_exit()
    async with Client(**settings, connect_timeout_s=60) as client:
        refs = app.subjects(client.singleton("shop"), client.entities)
        load = [(app.ask_until, subject, refs[subject]) for subject in app.CLIENT_SUBJECTS]
        load += callers(client.singleton("treasury"), client.entities("account"))
        load += more_callers(client)
        await app.generate_load(client.connected(), load)


if __name__ == "__main__":
    asyncio.run(run_client(json.loads(sys.argv[1])))
