"""Services that embed a member with the default `on_end`, and would outlive it."""

import asyncio
import contextlib
import os
import signal
import sys
import threading
from pathlib import Path

from node import Actor, Settings, embed

NEVER_S = 600


class Lingering(Actor):
    async def post_stop(self, reason):
        await asyncio.sleep(NEVER_S)


def note_start():
    with Path("started").open("a") as file:
        file.write(f"{os.getpid()}\n")


def is_first_process():
    return len(Path("started").read_text().split()) == 1


@contextlib.asynccontextmanager
async def member():
    async with embed(Settings(port=0, found=True)) as system:
        await system.cluster.up()
        note_start()
        yield system


async def down(system):
    await system.cluster.down(system.cluster.self_id.address)


async def asgi(_scope, receive, send):
    """Only the first process's member is downed."""
    await receive()
    async with member() as system:
        await send({"type": "lifespan.startup.complete"})
        if is_first_process():
            await down(system)
        await receive()
    await send({"type": "lifespan.shutdown.complete"})


async def serve(*, cancels_the_shutdown=False):
    async with member() as system:
        if cancels_the_shutdown:
            system.spawn(Lingering)
            await asyncio.sleep(0)
        await down(system)
        if cancels_the_shutdown:
            for task in asyncio.all_tasks() - {asyncio.current_task()}:
                task.cancel()
        await asyncio.sleep(NEVER_S)


def main(how):
    if how == "thread":
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(42))
        threading.Thread(target=asyncio.run, args=(serve(),), daemon=True).start()
        threading.Event().wait(NEVER_S)
    elif how == "ignores":
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
    asyncio.run(serve(cancels_the_shutdown=how == "cancels"))


if __name__ == "__main__":
    main(sys.argv[1])
