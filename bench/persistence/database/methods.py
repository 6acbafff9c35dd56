"""The account with methods, as the guides write it."""

from __future__ import annotations

import asyncio
import os

from bench.harness.facts import exit_with_parent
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


def setup(system: ActorSystem) -> None:
    system.host(Account)
    system.host(WatchedAccount)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def calls_of(client: Client) -> Calls:
    accounts = client.entities(Account)
    watched = client.entities(WatchedAccount)
    return {
        "write": lambda number: accounts[str(number)].deposit(1),
        "read": lambda number: accounts[str(number)].balance(),
        "memory": lambda number: watched[str(number)].last_balance(),
    }
