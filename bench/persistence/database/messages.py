"""The account with message classes. It also runs on the latest release."""

from __future__ import annotations

import asyncio
import os

from bench.harness.facts import exit_with_parent
from bench.persistence.database.workloads import SHARDS, TELLS, Calls, new_key
from bench.persistence.timing import TIMEOUT_S, require
from node import Actor, ActorSystem, Ask, Client, DurableActor, message, on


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


@message("bench.database.tick")
class Tick:
    pass


@message("bench.database.take_ticks")
class TakeTicks(Ask[int]):
    pass


class Ticks(Actor):
    """Stores nothing."""

    def __init__(self, _entity_id: str) -> None:
        self.count = 0

    @on(Tick)
    def tick(self, _tick: Tick) -> None:
        self.count += 1

    @on(TakeTicks)
    def take(self, _request: TakeTicks) -> int:
        count, self.count = self.count, 0
        return count


def setup(system: ActorSystem) -> None:
    system.cluster.sharding.start(type_name="account", actor=Account, shard_count=SHARDS)
    system.cluster.sharding.start(type_name="ticks", actor=Ticks, shard_count=SHARDS)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def calls_of(client: Client) -> Calls:
    accounts = client.entities("account")
    ticks = client.entities("ticks")["0"]

    async def tell(_number: int) -> int:
        for _ in range(TELLS):
            ticks.tell(Tick())
        require("the tells", await ticks.ask(TakeTicks(), TIMEOUT_S), TELLS)
        return TELLS

    return {
        "tell": tell,
        "ask": lambda _number: ticks.ask(TakeTicks(), TIMEOUT_S),
        "write": lambda number: accounts[str(number)].ask(Deposit(1, new_key()), TIMEOUT_S),
        "read": lambda number: accounts[str(number)].ask(GetBalance(), TIMEOUT_S),
    }
