"""`python -m tests.processes.agents.joined_tasks [uvloop] [eager]` runs steps in other tasks.

It fails unless exactly the steps of plain tasks are refused, and none of those within a block.
"""

import asyncio
import logging.handlers
import os
import sys

import anyio
import uvloop

from node import ActorSystem, Entity, Run, command, job
from node.journal.memory import MemoryJournal
from tests.support.task_starts import JOINED, PLAIN, in_an_anyio_group
from tests.support.waiting import until


async def around_threads(run, step):
    async def both():
        await run.step("asyncio", asyncio.to_thread, int)
        await run.step("anyio", anyio.to_thread.run_sync, int)
        await step()

    await in_an_anyio_group(run, both)


async def from_a_thread(run, step):
    await anyio.to_thread.run_sync(anyio.from_thread.run, step)


WAYS = {each.__name__: each for each in [*JOINED, around_threads, *PLAIN, from_a_thread]}
REFUSED = {each.__name__ for each in [*PLAIN, from_a_thread]}


class Starter(Entity[None], name="agents.starter"):
    def __init__(self, name, called):
        self.name = name
        self.called = called

    @command
    def begin(self) -> None:
        self.work.start(self.name)

    @job(attempts=1)
    async def work(self, run: Run) -> None:
        def step():
            return run.step("call", self.called.append, self.name)

        way = WAYS[self.name.removesuffix(" in a block")]
        if self.name in WAYS:
            await way(run, step)
        else:
            async with run.parallel():
                await way(run, step)


async def check(*, is_eager, **settings):
    def refused():
        return system.counters().get("journal: work parked", 0)

    if is_eager:
        asyncio.get_running_loop().set_task_factory(asyncio.eager_task_factory)
    names, called = [*WAYS, *(f"{each} in a block" for each in WAYS)], []
    log = logging.handlers.BufferingHandler(10_000)
    logging.getLogger("node").addHandler(log)
    try:
        async with ActorSystem(port=0, found=True, journal=MemoryJournal(), **settings) as system:
            starters = system.host(Starter, called)
            await asyncio.gather(*(starters[each].begin() for each in names))
            await until(lambda: len(called) + refused() >= len(names), "all steps")
            assert sorted(called) == sorted({*names} - REFUSED), {*names} ^ {*called} ^ REFUSED
            await asyncio.gather(*(starters[each].work.result(each) for each in called))
    finally:
        logging.getLogger("node").removeHandler(log)
    assert not [each.msg for each in log.buffer if each.module == "interpreter_check"]


if __name__ == "__main__":
    checking = check(is_eager="eager" in sys.argv, protection="downing", cluster_name="agents")
    (uvloop if "uvloop" in sys.argv else asyncio).run(checking)
    os._exit(0)  # The agents' last uploads would only take time.
