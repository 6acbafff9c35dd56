"""The application in the containers, and a client that calls it until SIGTERM.

The client prints one line of JSON for each call, and finally the total of each actor.
"""

import asyncio
import json
import os
import signal
import sys
from datetime import timedelta

from node import Client, Entity, Singleton, command, query

ACCOUNTS = 8
INTERVAL_S = 0.2
CALLS_MAX = 10_000
LOAD = ["python", "-c", "import asyncio, shop; asyncio.run(shop.load())"]


class Account(Entity[int], name="account", history=timedelta(days=7)):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state

    @query
    def total(self) -> int:
        return self.state


class Takings(Singleton[int], name="takings"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state

    @query
    def total(self) -> int:
        return self.state

    @query
    def host(self) -> str:
        return os.environ["TENURE_NAME"]


def report(kind, name, value):
    sys.stdout.write(f"{json.dumps({'kind': kind, 'actor': name, 'value': value})}\n")


async def call(name, actor, stopped):
    for _ in range(CALLS_MAX):
        try:
            report("reply", name, await actor.add())
        except Exception as error:  # noqa: BLE001 - the test judges it
            report("error", name, repr(error))
        if stopped.is_set():
            break
        await asyncio.sleep(INTERVAL_S)
    report("total", name, await actor.total())


async def load():
    stopped = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopped.set)
    async with Client.from_environment(connect_timeout_s=60) as client:
        actors = {f"account/{n}": client.entities(Account)[str(n)] for n in range(ACCOUNTS)}
        actors["takings"] = client.singleton(Takings)
        await asyncio.gather(*(call(name, actor, stopped) for name, actor in actors.items()))
