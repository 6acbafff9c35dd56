"""The ways in which a gated actor can await a task."""

import asyncio
import contextlib
import contextvars
import functools

import anyio

from node import AuthorityLost
from tests.node.actors.gating.doers import DoLater


async def plain(work):
    await work()


async def task(work):
    await asyncio.create_task(work(), name="named")


async def task_in_new_context(work):
    await asyncio.create_task(gather(work), context=contextvars.Context())


async def gather(work):
    await asyncio.gather(work(), asyncio.sleep(0.05))


async def gather_exceptions(work):
    await asyncio.gather(work(), return_exceptions=True)


async def task_group(work):
    async with asyncio.TaskGroup() as group:
        group.create_task(work())


async def task_group_body(work):
    async with asyncio.TaskGroup() as group:
        group.create_task(work())
        await asyncio.sleep(9.0)


async def wait_for(work):
    await asyncio.wait_for(work(), 100.0)


async def timeout(work):
    async with asyncio.timeout(100.0):
        await task(work)


async def wait(work):
    await asyncio.wait([asyncio.create_task(work())])


async def as_completed(work):
    for next_done in asyncio.as_completed([asyncio.sleep(0.01), work()]):
        await next_done
        await asyncio.sleep(0.7)


async def shield(work):
    await asyncio.shield(work())


async def second_of_two(work):
    first, second = asyncio.create_task(asyncio.sleep(9.0)), asyncio.create_task(work())
    await first
    await second


async def list_of_tasks(work):
    tasks = [asyncio.create_task(asyncio.sleep(9.0)), asyncio.create_task(wait(work))]
    for each in tasks:
        await each


async def grandchildren(work):
    await wait(lambda: task_group(lambda: shield(lambda: wait_for(work))))


async def anyio_group(work):
    async with anyio.create_task_group() as group:
        group.start_soon(work)


async def anyio_group_body(work):
    with anyio.fail_after(100.0):
        async with anyio.create_task_group() as group:
            group.start_soon(wait, work)
            await anyio.sleep(9.0)


async def async_generator(work):
    async def results():
        yield await wait(work)

    async for _ in results():
        pass


@contextlib.asynccontextmanager
async def heartbeat(work):
    task = asyncio.create_task(work())
    try:
        yield
    finally:
        task.cancel()


class Heartbeat:
    def __init__(self, work):
        self.work = work

    async def __aenter__(self):
        self.task = asyncio.create_task(self.work())

    async def __aexit__(self, *_):
        self.task.cancel()


async def generator_manager(work):
    async with heartbeat(work):
        await asyncio.sleep(9.0)


async def class_manager(work):
    async with Heartbeat(work):
        await asyncio.sleep(9.0)


async def exit_stack(work):
    async with contextlib.AsyncExitStack() as stack:
        await stack.enter_async_context(heartbeat(work))
        await asyncio.sleep(9.0)


async def prefetch(work):
    async def results():
        following = asyncio.create_task(work())
        yield
        yield await following

    async for _ in results():
        await asyncio.sleep(9.0)


def installed_in(folder):
    names = {"__name__": "library", "asyncio": asyncio}
    source = "async def run(work): await asyncio.wait([asyncio.create_task(work())])"
    exec(compile(source, f"{folder}/library.py", "exec"), names)
    return names["run"]


def in_checkout(work):
    return installed_in("src")(work)


def in_site_packages(work):
    return installed_in("site-packages")(work)


WAYS = [
    plain, task, task_in_new_context, gather, gather_exceptions, task_group, task_group_body,
    wait_for, timeout, wait, as_completed, shield, second_of_two, list_of_tasks, grandchildren,
    anyio_group, anyio_group_body, async_generator, generator_manager, class_manager, exit_stack,
    prefetch, in_checkout, in_site_packages,
]  # fmt: skip


def worker(log, steps=50):
    """Work whose cleanup awaits, in a task of its own as well."""

    async def work():
        try:
            for _ in range(steps):
                await asyncio.sleep(0.1)
                log.append("step")
        except AuthorityLost:
            with anyio.CancelScope(shield=True):  # as cleanup inside an anyio task group must be
                await asyncio.sleep(0.02)
                await asyncio.wait_for(asyncio.sleep(0.02), 1.0)
            log.append("cleaned")
            raise

    return work


def begin(stage, act, run_s=0.35):
    """Start a handler and let it run for a while."""
    stage.ref.tell(DoLater(act))
    stage.run_for(run_s)
    stage.take()


def retried(method):
    """Like the decorators of retry and tracing libraries, whose task frames hide the actor."""

    @functools.wraps(method)
    async def wrapper(*args):
        return await method(*args)

    return wrapper
