"""The ways to put a timeout around steps, and a service whose calls are slow or fail as told."""

import asyncio
from collections import Counter

import anyio

LIMIT_S = 2


class Service:
    """`slow` and `failing` have, by name, how many calls outlast any timeout, or raise."""

    def __init__(self, slow=(), failing=()):
        self.slow = Counter(slow)
        self.failing = Counter(failing)
        self.calls = []

    async def call(self, name):
        self.calls.append(name)
        count = self.calls.count(name)
        await asyncio.sleep(60 if count <= self.slow[name] else 0.5)
        if count <= self.failing[name]:
            raise ConnectionError(name)
        return name

    def step(self, run, name):
        return run.step(name, self.call, name)


async def timeout(service, run, name):
    async with asyncio.timeout(LIMIT_S):
        return await service.step(run, name)


async def wait_for(service, run, name):
    return await asyncio.wait_for(service.step(run, name), LIMIT_S)


async def fail_after(service, run, name):
    with anyio.fail_after(LIMIT_S):
        return await service.step(run, name)


async def around_gather(service, run, name):
    async with asyncio.timeout(LIMIT_S):
        await run.gather(run.step(f"{name} quick", int), service.step(run, name))


async def around_group(service, run, name):
    async with asyncio.timeout(LIMIT_S), asyncio.TaskGroup() as group:
        group.create_task(run.step(f"{name} quick", int))
        group.create_task(service.step(run, name))


async def around_outer_step(service, run, name):
    async def outer():
        await run.step("quick", int)
        await service.step(run, name)

    async with asyncio.timeout(LIMIT_S):
        await run.step(f"{name} outer", outer)


async def between_steps(service, run, name):
    async with asyncio.timeout(LIMIT_S):
        await run.step(f"{name} before", int)
        await service.call(name)
        await run.step(f"{name} after", int)


FORMS = [
    timeout,
    wait_for,
    fail_after,
    around_gather,
    around_group,
    around_outer_step,
    between_steps,
]
