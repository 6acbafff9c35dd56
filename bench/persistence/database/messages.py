"""The account with message classes. It also runs on the latest release."""

from __future__ import annotations

import asyncio
import os

from bench.harness.facts import exit_with_parent
from bench.persistence.database.workloads import SHARDS, Calls, new_key
from bench.persistence.timing import TIMEOUT_S
from node import ActorSystem, Ask, Client, DurableActor, message, on


@message("bench.database.deposit", idempotency_key="key")
class Deposit(Ask[int]):
    cents: int
    key: str


@message("bench.database.balance", read_only=True)
class GetBalance(Ask[int]):
    pass


class Account(DurableActor[int]):
    @on(Deposit)
    def deposit(self, deposit: Deposit) -> int:
        self.state += deposit.cents
        return self.state

    @on(GetBalance)
    def balance(self, _query: GetBalance) -> int:
        return self.state


def setup(system: ActorSystem) -> None:
    system.cluster.sharding.start(type_name="account", actor=Account, shard_count=SHARDS)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def calls_of(client: Client) -> Calls:
    accounts = client.entities("account")
    return {
        "write": lambda number: accounts[str(number)].ask(Deposit(1, new_key()), TIMEOUT_S),
        "read": lambda number: accounts[str(number)].ask(GetBalance(), TIMEOUT_S),
    }
