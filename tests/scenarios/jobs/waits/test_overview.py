"""What the overview of `node.jobs` tells a reader to expect after a crash."""

import asyncio
import contextlib

from node import current_key
from tests.scenarios.jobs.waits.rig import desks


def test_one_job_through_two_crashes():
    async def charge():
        keys.append(current_key())
        await asyncio.sleep(1)

    async def script(desk, run):
        attempts.append(run.attempt)
        await run.step("quote", calls.append, "quote")
        await run.step("charge", charge)
        await run.wait("packed", lambda: desk.state)
        await run.step("mail", calls.append, "mail")

    attempts, calls, keys = [], [], []
    with desks(script) as rig:
        rig.begin()
        rig.world.run_until(lambda: keys)
        rig.restart("crash")
        rig.world.run_for(s=10)
        rig.restart("crash")
        rig.leave_memory()
        rig.call(rig.of().lines())
        assert attempts == [1, 2]
        rig.call(rig.of().add("packed"))
        rig.result()
        assert (attempts, calls, keys) == ([1, 2, 1], ["quote", "mail"], [keys[0]] * 2)


def test_what_the_next_attempt_repeats():
    async def work(name, delay_s=0):
        calls.append(name)
        await asyncio.sleep(delay_s)
        if name == "failed":
            raise OSError

    async def script(desk, run):
        async def outer():
            await run.commit(desk.add.message("inside"))
            await run.step("inner", work, "inner")
            await work("running", 1)

        await run.commit(desk.add.message("outside"))
        with contextlib.suppress(OSError):
            await run.step("failed", work, "failed")
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(1):
                await run.step("timed out", work, "timed out", 2)
        await run.step("outer", outer)
        return desk.state

    calls = []
    with desks(script) as rig:
        rig.begin()
        rig.world.run_until(lambda: "running" in calls)
        calls.clear()
        rig.restart("crash")
        assert rig.result() == ["outside", "inside", "outside"]
        assert calls == ["running"]


def test_a_stored_step_does_not_give_back_its_own_attempt():
    async def script(desk, run):
        await run.step("first", int)
        await run.step("second", asyncio.sleep, 2)

    with desks(script) as rig:
        rig.begin("limited")
        rig.world.run_for(s=1)
        rig.restart("crash")
        assert "HostLostError" in str(rig.end().error)


def test_stored_steps_give_back_attempts_but_the_third_crash_postpones():
    async def script(desk, run):
        attempts.append(run.attempt)
        for item in range(30):
            await run.step(str(item), asyncio.sleep, 1)

    attempts = []
    with desks(script) as rig:
        rig.begin()
        for _ in range(3):
            rig.world.run_for(s=5)
            rig.restart("crash")
        rig.world.run_for(s=110)
        assert attempts == [1, 2, 2]
        rig.result()
        assert attempts == [1, 2, 2, 2]
