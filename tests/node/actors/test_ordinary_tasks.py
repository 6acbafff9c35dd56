"""Leaders that use tasks in ordinary ways are not restarted, also in a suspension and a move."""

import asyncio
import contextlib
from collections import Counter

import anyio
import pytest

from node import Actor, Settings
from node.testkit import World

pytestmark = pytest.mark.asyncio_versions


async def fail(after_s=0.1):
    await asyncio.sleep(after_s)
    raise ValueError


class Leader(Actor):
    """`begin` runs in its start, and `later` in a handler."""

    def __init__(self, acts):
        self.acts = acts

    async def pre_start(self):
        self.acts[type(self).__name__, "started"] += 1
        await self.begin()
        self.context.timers.once("later", 3, "later")

    async def receive(self, message):
        await self.later()
        self.acts[type(self).__name__, "handled"] += 1

    async def begin(self):
        pass

    async def later(self):
        pass

    async def loop(self):
        while True:
            await asyncio.sleep(0.5)

    async def fail(self, after_s=0.1):
        await fail(after_s)


class Loops(Leader):
    async def begin(self):
        self.task = self.context.create_task(self.loop(), supervised=True)


class Resubscribes(Loops):
    async def later(self):
        self.task.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await self.task
        await self.begin()


class Pauses(Loops):
    async def later(self):
        self.task.cancel()


class SwallowsItsCancellation(Pauses):
    async def loop(self):
        with contextlib.suppress(asyncio.CancelledError):
            await super().loop()


class CancelsAtOnce(Leader):
    async def begin(self):
        self.context.create_task(self.loop(), supervised=True).cancel()


class WarmsUp(Leader):
    async def begin(self):
        self.context.create_task(asyncio.sleep(1))
        self.task = asyncio.create_task(self.later())


class OneOffFromAHandler(Leader):
    async def later(self):
        assert await self.context.create_task(asyncio.sleep(1, 7), supervised=True) == 7
        self.context.create_task(asyncio.sleep(1), supervised=True)


class OneOffFromItsLoopDuringTheStart(Loops):
    async def begin(self):
        await super().begin()
        await asyncio.sleep(1)

    async def loop(self):
        await self.context.create_task(asyncio.sleep(0.1), supervised=True)
        prefetch = asyncio.create_task(self.fail())
        await asyncio.sleep(2)
        with contextlib.suppress(ValueError):
            await prefetch
        await super().loop()


class OneOffFromACallbackDuringTheStart(Leader):
    async def begin(self):
        asyncio.get_running_loop().call_later(0.1, self.on_event)
        await asyncio.sleep(1)

    def on_event(self):
        self.context.create_task(asyncio.sleep(0.1), supervised=True)


class NotificationFails(Leader):
    async def later(self):
        self.context.create_task(fail())


class OptsOut(Leader):
    async def begin(self):
        self.context.create_task(fail(), supervised=False)


class GathersErrors(Leader):
    async def begin(self):
        calls = self.fail(), self.context.create_task(fail()), self.hang_up(), asyncio.sleep(2)
        await asyncio.gather(*calls, return_exceptions=True)

    async def hang_up(self):
        reply = asyncio.get_running_loop().create_future()
        asyncio.get_running_loop().call_later(0.1, reply.cancel)
        await reply


class AwaitsLater(Leader):
    async def begin(self):
        task = self.context.create_task(fail())
        await asyncio.sleep(1)
        with contextlib.suppress(ValueError):
            await task


class UsesGroupsAndTimeouts(Leader):
    async def begin(self):
        with contextlib.suppress(ExceptionGroup):
            async with asyncio.TaskGroup() as group:
                group.create_task(self.fail())
                group.create_task(self.loop())
        with contextlib.suppress(ExceptionGroup):
            async with anyio.create_task_group() as group:
                group.start_soon(self.fail)
                group.start_soon(self.loop)
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(self.loop(), 0.2)
        with contextlib.suppress(ValueError):
            await asyncio.wait_for(self.fail(), 5)


class TakesTheFirstReply(Leader):
    async def begin(self):
        with contextlib.suppress(ValueError):  # `gather` drops the second failure
            await asyncio.gather(self.fail(), self.fail(2))


class TimesOutInItsLoop(Loops):
    async def loop(self):
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(0.5):
                    await asyncio.sleep(9)


class StopsByAFlag(Loops):
    is_stopping = False

    async def loop(self):
        while not self.is_stopping:
            await asyncio.sleep(0.5)

    async def post_stop(self, reason):
        self.is_stopping = True
        await self.task
        self.acts["joined"] += 1


class CleansUp(Loops):
    async def loop(self):
        try:
            await super().loop()
        finally:
            await asyncio.sleep(0.3)
            await asyncio.sleep(0.3)
            self.acts["cleaned"] += 1


def descendants(cls):
    return [each for child in cls.__subclasses__() for each in (child, *descendants(child))]


@pytest.mark.core
def test_each_leader_starts_once_on_each_host_and_its_cleanup_runs_whole():
    acts, leaders = Counter(), descendants(Leader)

    def setup(system):
        for each in leaders:
            system.cluster.singleton.start(type_name=each.__name__, actor=each, args=(acts,))

    def counts(what):
        return {each.__name__: acts[each.__name__, what] for each in leaders}

    with World(1, "a b c", settings=Settings(store="sqlite:store.db"), setup=setup) as world:
        world.until_all_up().run_until(lambda: all(counts("handled").values()))
        host = next(name for name in "abc" if world.system(name).leases.state()[0]["held_by_us"])
        world.pause(host, s=3.5)
        world.run_for(s=10)
        world.leave(host)
        world.run_for(s=15)
        twice = dict.fromkeys(counts("started"), 2)
        assert (counts("started"), counts("handled")) == (twice, twice)
        assert (acts["joined"], acts["cleaned"]) == (1, 1)
        failures = Counter((each.path.rpartition("/")[2], each.outcome) for each in world.failures)
        assert failures == {("NotificationFails", "resume"): 2, ("OptsOut", "resume"): 2}
