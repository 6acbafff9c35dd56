"""Timeouts and cancellations mean the same for a step that waits in the run queue."""

import asyncio
import contextlib

import anyio
import pytest

from node import Entity, Run, Settings, command, job
from node.testkit import World
from tests.scenarios.overload.bursts import (
    BODIES,
    DUE_S,
    arrange,
    cluster,
    later,
    until_due,
)
from tests.scenarios.overload.kit import SEEN, bulk, burn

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


async def its_own_timeout_does_too():
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(DUE_S + 1):
            await later()
            await asyncio.sleep(1000)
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
        its_own_timeout_does_too,
        anyio_starts_a_cancelled_task,
        anyio_keeps_a_received_item,
    ],
)
@pytest.mark.slow
@pytest.mark.core
def test_in_a_burst_of_jobs(body, monkeypatch):
    monkeypatch.setitem(BODIES, "body", body)
    with cluster() as world:
        arrange(world, "body", COUNT)
        world.run_for(s=DUE_S + 12)
        assert SEEN["right"] == COUNT
        assert world.failures == []


class Grinder(Entity[int], name="grinder", shard_count=12):
    @command
    def begin(self) -> None:
        self.grind.start("job")

    @command
    def stop(self) -> None:
        self.jobs.cancel("job")

    @job
    async def grind(self, run: Run) -> None:
        try:
            await asyncio.sleep(2)
            await asyncio.gather(self.turn(), self.turn())
        except asyncio.CancelledError:
            SEEN["cancelled"] += 1
            raise

    async def turn(self):
        for _ in range(100):
            SEEN["steps without authority"] += not self.context.authority.held
            burn(0.05)
            await asyncio.sleep(0)


def test_queued_steps_do_not_run_without_authority():
    SEEN.clear()
    with World(seed=1, nodes=3, setup=Grinder, settings=Settings(protection="downing")) as world:
        grinders = world.until_all_up().system().entities(Grinder)
        world.run(bulk(lambda n: grinders[str(n)].stop(), 12))
        world.run_for(s=25)  # until the shards are balanced
        world.run(bulk(lambda n: grinders[str(n)].begin(), 12))
        world.run_for(s=3)
        assert not SEEN["cancelled"]
        world.partition("a b | c")
        world.run_until(lambda: SEEN["cancelled"], within_s=20)
        assert SEEN["steps without authority"] == 0


def test_the_cancellation_of_a_job_does_not_wait_for_its_turn():
    SEEN.clear()
    with World(seed=1, nodes=1, setup=Grinder) as world:
        grinders = world.until_all_up().system().entities(Grinder)
        world.run(bulk(lambda n: grinders[str(n)].begin(), 100))
        world.run_for(s=3)
        world.run(bulk(lambda n: grinders[str(25 * n)].stop(), 4))
        world.run_until(lambda: SEEN["cancelled"] == 4, within_s=1)


class Sleepers(Entity[None], name="sleepers"):
    @command
    async def wake(self, gap_s: float) -> list[int]:
        async def sleeper(number):
            await asyncio.sleep(1 + number * gap_s)
            order.append(number)
            burn(0.02)

        order = []
        await asyncio.gather(*map(sleeper, range(COUNT)))
        return order


@pytest.mark.parametrize("gap_s", [0.001, 0.005, 0.015])
def test_the_tasks_of_a_busy_actor_run_in_the_order_in_which_they_woke(gap_s):
    async def wake_all():
        return await asyncio.gather(*(sleepers[name].wake(gap_s) for name in "xyz"))

    with World(seed=1, nodes=1, setup=Sleepers) as world:
        sleepers = world.until_all_up().system().entities(Sleepers)
        assert world.run(wake_all()) == [list(range(COUNT))] * 3
