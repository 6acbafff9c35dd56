"""More accounts than the member may keep, so each call loads one entity and passivates another."""

from __future__ import annotations

import asyncio
import os
from collections import Counter, deque
from weakref import WeakSet

from bench.harness.facts import exit_with_parent
from bench.persistence.database.workloads import ACCOUNTS, SHARDS, Calls
from bench.persistence.timing import require
from node import ActorSystem, Client, Entity, command, query

IN_MEMORY = 128  # more than the callers, because a busy entity is not passivated

_called: WeakSet[ColdAccount] = WeakSet()


class ColdAccount(Entity[int], name="bench-cold-account", shard_count=SHARDS):
    @command
    def deposit(self, cents: int) -> int:
        _require_first_call(self)
        self.state += cents
        return self.state

    @query
    def balance(self) -> int:
        _require_first_call(self)
        return self.state


def _require_first_call(account: ColdAccount) -> None:
    if account in _called:
        raise RuntimeError("a cold call has reached an entity in memory: lower IN_MEMORY")
    _called.add(account)


def setup(system: ActorSystem) -> None:
    system.host(ColdAccount, entities_max=IN_MEMORY)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def calls_of(client: Client) -> Calls:
    """Each call takes the account that has rested longest, and checks the balance in the reply."""
    accounts = client.entities(ColdAccount)
    rested = deque(map(str, range(ACCOUNTS)))
    deposits = Counter[str]()

    async def call(*, is_write: bool) -> int:
        name = rested.popleft()
        account = accounts[name]
        balance = await (account.deposit(1) if is_write else account.balance())
        deposits[name] += is_write
        require(f"the balance of account {name}", balance, deposits[name])
        rested.append(name)
        return balance

    return {
        "cold_write": lambda _: call(is_write=True),
        "cold_read": lambda _: call(is_write=False),
    }
