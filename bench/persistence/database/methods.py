"""The account with methods, as the guides write it. It also runs on the latest release."""

from __future__ import annotations

import asyncio
import os
from dataclasses import dataclass, field

from bench.harness.facts import exit_with_parent
from bench.persistence.database.counting import host_probe
from bench.persistence.database.workloads import SHARDS, Calls
from node import ActorSystem, Client, Entity, command, query


class Account(Entity[int], name="bench-account", shard_count=SHARDS):
    @command
    def deposit(self, cents: int) -> int:
        self.state += cents
        return self.state

    @query
    def balance(self) -> int:
        return self.state


class WatchedAccount(Account, name="bench-watched-account", shard_count=SHARDS):
    """A type of its own, because its writes also keep a copy of the confirmed state."""

    @query(from_memory=True)
    def last_balance(self) -> int:
        return self.state


class IdleAccount(Account, name="bench-idle-account", shard_count=SHARDS):
    @command
    def rest(self) -> int:
        self.context.passivate()
        return self.state


@dataclass
class Line:
    product: str
    count: int
    cents: int


@dataclass
class Basket:
    lines: list[Line] = field(
        default_factory=lambda: [Line(f"item-{n}", 1, 250) for n in range(10)]
    )


class Cart(Entity[Basket], name="bench-cart", shard_count=SHARDS):
    @command
    def add(self, place: int, count: int) -> int:
        self.state.lines[place].count += count
        return self.state.lines[place].count


def setup(system: ActorSystem) -> None:
    system.host(Account)
    system.host(WatchedAccount)
    system.host(IdleAccount)
    system.host(Cart)
    host_probe(system)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def calls_of(client: Client) -> Calls:
    accounts = client.entities(Account)
    watched = client.entities(WatchedAccount)
    idle = client.entities(IdleAccount)
    carts = client.entities(Cart)
    return {
        "write": lambda number: accounts[str(number)].deposit(1),
        "read": lambda number: accounts[str(number)].balance(),
        "memory": lambda number: watched[str(number)].last_balance(),
        "records": lambda number: carts[str(number)].add(3, 1),
        "cold": lambda number: idle[str(number)].deposit(1),
        "passivate": lambda number: idle[str(number)].rest(),
    }
