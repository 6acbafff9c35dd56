"""What waits cost. One takes as many function calls however many others its job has."""

import asyncio
import cProfile

import pytest

from node import Limit
from tests.scenarios.jobs.waits.rig import desks


def mails():
    return Limit("mails", per_second=2)


async def limited(run, number, slots):
    await run.limited(mails()).step(f"mail {number}", asyncio.sleep, 0.1)


async def asleep(run, number, slots):
    await run.sleep(f"pause {number}", number / 2)


async def under_a_semaphore(run, number, slots):
    async with slots:
        await run.sleep(f"pause {number}", 0.5)


def calls_for_ten_waits(wait, count):
    async def script(desk, run):
        async def one(number):
            await wait(run, number, slots)
            ended.append(number)

        slots = asyncio.Semaphore(1)
        await run.gather(*map(one, range(count)))

    ended = []
    mails()
    with desks(script, idle_s=120) as rig:
        rig.begin()
        rig.world.run_until(lambda: len(ended) >= 6)
        with cProfile.Profile() as profile:
            rig.world.run_until(lambda: len(ended) >= 16)
    return sum(each.callcount for each in profile.getstats())


@pytest.mark.slow
@pytest.mark.parametrize("wait", [limited, asleep, under_a_semaphore])
def test_a_wait_costs_the_same_among_many(wait):
    assert calls_for_ten_waits(wait, 200) <= 1.1 * calls_for_ten_waits(wait, 20)


@pytest.mark.slow
def test_a_command_replays_a_resting_job_and_a_query_does_not():
    runs = []

    async def script(desk, run):
        runs.append(run)
        await run.wait("note", lambda: "go" in desk.state)

    with desks(script) as rig:
        rig.call(rig.of().begin())
        rig.leave_memory()
        assert rig.call(rig.of().lines()) == []
        assert len(runs) == 1
        rig.call(rig.of().add("not yet"))
        assert len(runs) == 2
