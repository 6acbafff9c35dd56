"""The account with stand-ins, for three members at the level of `docs/production.md`."""

from __future__ import annotations

import asyncio
import os

from bench.harness.facts import exit_with_parent
from bench.harness.session import say
from bench.persistence.database.methods import Account
from bench.persistence.database.workloads import PRODUCTION_MEMBERS, SHARDS, Calls
from node import ActorSystem, Client

_tasks: list[asyncio.Task[None]] = []  # The event loop holds tasks only weakly.


class CoveredAccount(Account, name="bench-covered-account", shard_count=SHARDS):
    stand_in = True


def setup(system: ActorSystem) -> None:
    system.host(CoveredAccount)
    _tasks.append(asyncio.create_task(_report_up(system)))
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


async def _report_up(system: ActorSystem) -> None:
    await system.cluster.up(PRODUCTION_MEMBERS)
    say(up=True)


def calls_of(client: Client) -> Calls:
    accounts = client.entities(CoveredAccount)
    return {
        "write": lambda number: accounts[str(number)].deposit(1),
        "read": lambda number: accounts[str(number)].balance(),
    }
