"""Method calls from clients and between members, for an upgrade in which members are killed.

It uses only the API of release 0.4. Run as a program, this module is a client.
"""

import asyncio
import json
import sys
import uuid

from node import Client, Entity, Singleton, command
from tests.compat import app

CALLERS, IDS = 12, 6


class Total(Singleton[int], name="killed-total"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


class Tally(Entity[int], name="killed-tally", shard_count=IDS):
    @command
    async def add(self, inner_key: str) -> tuple[int, int]:
        total = await self.context.singleton(Total).add.options(key=inner_key)()
        self.state += 1
        return self.state, total


def setup(system):
    system.host(Total)
    system.host(Tally)


async def add_until(drain, caller, tallies):
    subject = str(caller % IDS)
    for _ in range(app.ASKS_MAX):
        if drain.is_set():
            return
        own, total = await tallies[subject].add(uuid.uuid4().hex)
        app.log("added", caller=caller, subject=subject, own=own, total=total)


async def run_client(settings):
    async with Client(**settings, connect_timeout_s=60, ask_timeout_s=120) as client:
        callers = [(add_until, each, client.entities(Tally)) for each in range(CALLERS)]
        await app.generate_load(client.connected(), callers)


if __name__ == "__main__":
    asyncio.run(run_client(json.loads(sys.argv[1])))
