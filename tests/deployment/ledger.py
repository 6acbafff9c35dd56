"""The application of the deployment tests. Every ready member asks counters and records the result.

The asks have no idempotency key, so no retry can hide a lost message. Each member appends to
/records/NAME one line when it sends an ask, and one with the outcome.
"""

import asyncio
import itertools
import json
import os
import socket
from dataclasses import dataclass

from node import Actor, Ask, PersistentActor, message, on

ACCOUNTS = 8
INTERVAL_S = 0.05
TIMEOUT_S = 20.0
tasks = set()


@message("ledger.add")
class Add(Ask[int]):
    pass


@message("ledger.added")
class Added:
    pass


@dataclass
class Total:
    count: int = 0


class Account(PersistentActor[Total]):
    def __init__(self, account_id: str = "") -> None:
        self.state = Total()

    def apply(self, event: Added) -> None:
        self.state.count += 1

    @on(Add)
    def add(self, command: Add) -> int:
        self.persist(Added())
        return self.state.count


class Echo(Actor):
    def __init__(self, entity_id: str) -> None:
        pass

    @on(Add)
    def add(self, command: Add) -> int:
        return 0


def spawn(work):
    tasks.add(task := asyncio.create_task(work))
    task.add_done_callback(tasks.discard)


def is_paused():
    return os.path.exists("/records/.pause")


async def load(system, refs):
    records = os.open(f"/records/{socket.gethostname()}", os.O_WRONLY | os.O_APPEND | os.O_CREAT)

    async def ask(name):
        os.write(records, b"sent\n")
        try:
            outcome = await refs[name].ask(Add(), timeout_s=TIMEOUT_S)
        except Exception as error:  # noqa: BLE001 - the test judges it
            outcome = repr(error)
        os.write(records, f"{json.dumps([name, outcome])}\n".encode())

    for name in itertools.cycle(refs):
        await asyncio.sleep(INTERVAL_S)
        if system.ready()[0] and not is_paused():
            spawn(ask(name))
            spawn(ask("treasury"))


async def setup(system):
    cluster = system.cluster
    treasury = cluster.singleton.start(type_name="treasury", actor=Account)
    accounts = cluster.sharding.start(type_name="account", actor=Account, shard_count=16)
    echoes = cluster.sharding.start(type_name="echo", actor=Echo, shard_count=16)
    refs = {"treasury": treasury}
    for number in range(ACCOUNTS):
        refs[f"account/{number}"] = accounts[str(number)]
        refs[f"echo/{number}"] = echoes[str(number)]
    spawn(load(system, refs))
