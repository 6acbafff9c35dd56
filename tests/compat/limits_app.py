"""Jobs whose step is limited. Steps judge their overlap by file locks."""

import asyncio
import contextlib
import fcntl
import os
import time
from pathlib import Path

from node import Entity, Limit, Run, command, job
from tests.compat.internals import internal

ledger = internal("node.services.limits.ledger")

RUNNING = 3
POOL = Limit("pool", running=RUNNING)


async def use_resource(name):
    """Log which lock was free. The kernel releases the locks of a killed process."""
    folder, taken = Path(os.environ["DIRECTORY"]), "exceeded"
    with contextlib.ExitStack() as files:
        for number in range(RUNNING):
            lock = files.enter_context((folder / f"{number}.lock").open("w"))
            with contextlib.suppress(BlockingIOError):
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                taken = number
                break
        with (folder / "calls").open("a") as log:
            log.write(f"{name} {taken}\n")
        await asyncio.sleep(0.3)
    return name


class Render(Entity[None], name="limited-render", shard_count=6):
    stand_in = bool(os.environ.get("STAND_IN"))

    @command
    def begin(self) -> None:
        self.work.start("work")

    @job(stand_in=True)
    async def work(self, run: Run) -> str:
        name = self.context.entity_id
        key = name.rpartition("@")[2] if "@" in name else ""
        return await run.limited(POOL, key=key).step("use", use_resource, name)


def setup(system):
    if os.environ.get("INTERRUPT"):  # as `World(interrupt=True)` does
        from node.testkit.interruptions import Interruptions

        system.runtime.interrupter = Interruptions(1, time.monotonic)
    if delay_s := os.environ.get("ERASE_AFTER_S"):
        ledger.ERASE_AFTER_S = float(delay_s)
    system.host(Render)
