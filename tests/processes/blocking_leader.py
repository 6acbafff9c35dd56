"""A leader that records each act, and stops awaiting once a file has its pid in its name.

Run as a program, it embeds its member.
"""

import asyncio
import os
import time
from pathlib import Path
from typing import NamedTuple

from node import Actor, embed

INTERVAL_S = 0.01
LIFE_S = 300  # a failed test leaves no process acting for longer


class Act(NamedTuple):
    token: int
    pid: int
    is_blocking: int


def acts(directory):
    """All instances append to one file, so its order is that of their acts."""
    file = directory / "acts"
    lines = file.read_text().split("\n")[:-1] if file.exists() else []
    return [Act(*map(int, line.split())) for line in lines]


class Leader(Actor):
    def __init__(self, directory):
        self.directory = directory

    def pre_start(self):
        self.context.create_task(self.work(), supervised=True)

    async def work(self):
        token, pid = self.context.authority.token or 0, os.getpid()
        end_at = time.monotonic() + LIFE_S
        while time.monotonic() < end_at:
            is_blocking = (self.directory / f"block-{pid}").exists()
            with (self.directory / "acts").open("a") as file:
                file.write(f"{token} {pid} {is_blocking:d}\n")
            if is_blocking:
                time.sleep(INTERVAL_S)  # noqa: ASYNC251 - the fault under test
            else:
                await asyncio.sleep(INTERVAL_S)


class Daemon(Leader):
    def __init__(self, entity_id, directory):
        super().__init__(directory)


def daemon(system):
    directory = Path(os.environ["DIRECTORY"])
    system.cluster.sharding.start_daemons(
        type_name="pump", actor=Daemon, args=(directory,), count=1
    )


def setup(system):
    directory = Path(os.environ["DIRECTORY"])
    system.cluster.singleton.start(type_name="leader", actor=Leader, args=(directory,))


async def serve():
    async with embed(setup=setup):
        await asyncio.sleep(LIFE_S)


if __name__ == "__main__":
    asyncio.run(serve())
