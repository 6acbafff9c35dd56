"""A process that holds the lease `job`, and then does what its first argument names.

It prints one line when it is ready: the pid of a process that it has started, or else its own.
"""

import asyncio
import ctypes
import os
import sys
import threading
import time
from pathlib import Path

from node import Actor, Workers, embed
from node.settings.loader import load_settings

LIFE_S = 300.0  # a failed test leaves no process for longer
WORKERS = Workers(1)


class Leader(Actor):
    def __init__(self, directory):
        self.file = directory / "leaders"

    def pre_start(self):
        with self.file.open("a") as file:
            file.write(f"{os.getpid()}\n")


def setup(system):
    """Host a singleton that appends its pid to the file `leaders`, beside the lease store."""
    directory = Path(system.settings.lease.removeprefix("sqlite://")).parent
    system.cluster.singleton.start(type_name="leader", actor=Leader, args=(directory,))


def ready(pid=None):
    os.write(1, f"{pid or os.getpid()}\n".encode())


async def hold(system):
    ready()


async def close_descriptors(system):
    os.closerange(3, 4096)
    ready()
    threading.Event().wait(LIFE_S)  # the event loop has lost its descriptors too


async def end_main_thread(system):
    def go_on():
        with open("/proc/self/stat") as stat:
            while stat.read().rpartition(")")[2].split()[0] != "Z":
                time.sleep(0.01)
                stat.seek(0)
        ready()
        threading.Event().wait(LIFE_S)

    threading.Thread(target=go_on).start()
    ctypes.CDLL(None).pthread_exit(None)


async def fork(system):
    if not (child := os.fork()):
        threading.Event().wait(LIFE_S)
        os._exit(0)
    ready(child)


async def use_worker(system):
    ready(await WORKERS.run(os.getppid))  # its keeper


use_earlier_worker = use_worker


async def hold_many(system):
    await system.lease("elsewhere", store=f"{system.settings.lease}.other").acquire()
    await asyncio.gather(*(system.lease(f"job/{n}").acquire() for n in range(130)))
    ready()


async def main(then):
    if then == "use_earlier_worker":
        await WORKERS.run(os.getpid)
    async with embed(load_settings({}, os.environ)) as system:
        if system.settings.port is not None:
            await system.cluster.up()
        lease = system.lease("job")
        async with asyncio.timeout(LIFE_S):
            while not await lease.acquire():
                await asyncio.sleep(0.05)
        await globals()[then](system)
        await asyncio.sleep(LIFE_S)


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1]))
