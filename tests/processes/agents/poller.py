"""A singleton whose task writes its process id to the file `acts`."""

import asyncio
import os
from pathlib import Path

from node import Singleton

TASKS = set()


def act():
    with Path("acts").open("a") as acts:
        acts.write(f"{os.getpid()}\n")


async def poll(actor):
    for _ in range(10_000):
        act()
        await asyncio.sleep(0.02)


class Poller(Singleton[None], name="agents.poller"):
    def pre_start(self):
        TASKS.add(asyncio.create_task(poll(self)))
