"""A resumption in the run queue finds every timeout around it, with little work."""

import asyncio
import contextlib
import functools
import random

import pytest

from bench.paths.awaits import Crawler
from node.actors import resumptions
from node.actors.gating import task_timeouts
from node.testkit import World
from tests.scenarios.overload.costs import calls

pytestmark = pytest.mark.asyncio_versions


def cost_of_an_await(depth):
    """Return the calls for one more await of each of several jobs, less those of its own stack."""
    jobs, count = 2, 20

    async def crawl(crawlers, count):
        for each in crawlers:
            await each.later("in_one_timeout", count, depth)
        return [await each.work.result("crawl") for each in crawlers]

    with World(1, "a", setup=lambda system: system.host(Crawler)) as world:
        entities = world.until_all_up().system().entities(Crawler)
        crawlers = [entities[str(each)] for each in range(jobs)]
        assert world.run(crawl(crawlers, 1)) == [1] * jobs
        few, many = (calls(world, crawl(crawlers, each)) for each in (count, 2 * count))
    return (many - few) / (jobs * count) - 2 * depth  # each call starts, and is resumed


def test_a_queued_await_makes_few_calls_at_any_depth(monkeypatch):
    monkeypatch.setattr(resumptions, "ITERATION_S", 0.0)  # virtual time would never use it up
    shallow, deep = cost_of_an_await(0), cost_of_an_await(30)
    assert deep <= shallow + 2 <= 165


async def plain(inner, _timeouts):
    await inner()


async def timed(inner, timeouts):
    async with asyncio.timeout(60) as timeout:
        timeouts.append(timeout)
        await inner()


async def in_exit_stack(inner, timeouts):
    async with contextlib.AsyncExitStack() as stack:
        timeouts.append(await stack.enter_async_context(asyncio.timeout(60)))
        await inner()


async def in_manager(inner, timeouts):
    @contextlib.asynccontextmanager
    async def limited():
        async with asyncio.timeout(60) as timeout:
            yield timeout

    async with limited() as timeout:
        timeouts.append(timeout)
        await inner()


async def in_generator(inner, timeouts):
    async def items():
        async with asyncio.timeout(60) as timeout:
            timeouts.append(timeout)
            await inner()
        yield

    async for _ in items():
        pass


@contextlib.asynccontextmanager
async def suspended(layers):
    """Yield a coroutine that waits within these calls, innermost first, and its timeouts."""
    timeouts, release = [], asyncio.Event()
    call = release.wait
    for layer in layers:
        call = functools.partial(layer, call, timeouts)
    task = asyncio.create_task(call())
    await asyncio.sleep(0)
    try:
        yield task.get_coro(), timeouts
    finally:
        release.set()
        await task


async def test_every_timeout_on_a_drawn_stack_is_paused_and_restarted():
    rng = random.Random(1)
    for _ in range(100):
        layers = rng.choices([plain, timed, in_exit_stack, in_manager, in_generator], k=6)
        async with suspended(layers) as (coroutine, timeouts):
            restarts = task_timeouts.pause(coroutine, asyncio.get_running_loop())
            assert [each.when() for each in timeouts] == [None] * (6 - layers.count(plain))
            for restart in restarts:
                restart()
            assert all(each.when() is not None for each in timeouts)


async def with_bound_exit(inner, timeouts):
    timeout = asyncio.timeout(60)
    leave = timeout.__aexit__
    timeouts.append(await timeout.__aenter__())
    try:
        await inner()
    finally:
        await leave(None, None, None)


async def in_closing_exit_stack(inner, timeouts):
    async with contextlib.AsyncExitStack() as outer:
        stack = await outer.enter_async_context(contextlib.AsyncExitStack())
        timeouts.append(await stack.enter_async_context(asyncio.timeout(60)))
        stack.push_async_callback(inner)


@pytest.mark.parametrize("layer", [with_bound_exit, in_closing_exit_stack])
async def test_a_timeout_is_paused_in_code_without_a_with_block(layer):
    async with suspended([layer]) as (coroutine, (timeout,)):
        (restart,) = task_timeouts.pause(coroutine, asyncio.get_running_loop())
        assert timeout.when() is None
        restart()
