"""Timeouts and cancellations mean the same for a step that waits in the run queue."""

import asyncio
import contextlib

import anyio
import pytest

from tests.scenarios.overload.kit import SEEN, burn
from tests.scenarios.overload.test_background import (
    BODIES,
    DUE_S,
    arrange,
    cluster,
    later,
    until_due,
)

COUNT = 40


async def two_replies_come_in_time():
    async with asyncio.timeout(DUE_S + 1):
        await asyncio.gather(later(), later())
    SEEN["right"] += 1


async def spin():
    for _ in range(100):
        burn(0.002)
        await asyncio.sleep(0)


async def a_busy_task_times_out():
    await until_due()
    try:
        await asyncio.wait_for(spin(), 0.02)
    except TimeoutError:
        SEEN["right"] += 1


async def busy_tasks_time_out():
    await until_due()
    try:
        async with asyncio.timeout(0.02):
            await asyncio.gather(spin(), spin(), spin())
    except TimeoutError:
        SEEN["right"] += 1


async def a_timeout_outlasts_the_queue():
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(DUE_S + 1):
            await asyncio.gather(later(), later(), asyncio.sleep(1000))
    SEEN["right"] += 1


async def anyio_starts_a_cancelled_task():
    async def child():
        SEEN["right"] += 1
        await anyio.sleep(1000)

    await later()
    async with anyio.create_task_group() as group:
        group.start_soon(child)
        group.cancel_scope.cancel()


async def anyio_keeps_a_received_item():
    async def child():
        item = await receiver.receive()
        SEEN["right"] += item

    sender, receiver = anyio.create_memory_object_stream()
    with sender, receiver:
        async with anyio.create_task_group() as group:
            group.start_soon(child)
            await later()
            sender.send_nowait(1)
            group.cancel_scope.cancel()


@pytest.mark.parametrize(
    "body",
    [
        two_replies_come_in_time,
        a_busy_task_times_out,
        busy_tasks_time_out,
        a_timeout_outlasts_the_queue,
        anyio_starts_a_cancelled_task,
        anyio_keeps_a_received_item,
    ],
)
def test_in_a_burst_of_jobs(body, monkeypatch):
    monkeypatch.setitem(BODIES, "body", body)
    with cluster() as world:
        arrange(world, "body", COUNT)
        world.run_for(s=DUE_S + 12)
        assert SEEN["right"] == COUNT
        assert world.failures == []
