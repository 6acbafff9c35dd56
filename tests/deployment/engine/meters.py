"""Stored entities that every member keeps calling. Each reply is printed with its time."""

import asyncio
import contextlib
import os
import time

from node import Entity, Singleton, TenureError, command, query

METERS = 4
INTERVAL_S = 0.1
NAME = os.environ.get("TENURE_NAME")
_tasks = set()


class Meter(Entity[int], name="meter", shard_count=3):
    """The ids cover all three shards, so each member hosts a meter."""

    @command
    def add(self) -> str:
        self.state += 1
        return NAME


class Oldest(Singleton[None], name="oldest"):
    """It runs beside the entities' coordinator."""

    @query
    def host(self) -> str:
        return NAME


async def keep_calling(system, number):
    while True:
        await asyncio.sleep(INTERVAL_S)
        if not system.ready()[0]:
            continue
        with contextlib.suppress(TenureError):  # the test sees it as a longer wait
            host = await system.entities(Meter)[f"m{number}"].add()
            os.write(1, f"reply {time.monotonic():.6f} {NAME} {number} {host}.\n".encode())


def setup(system):
    system.host(Meter)
    system.host(Oldest)
    _tasks.update(asyncio.create_task(keep_calling(system, number)) for number in range(METERS))
