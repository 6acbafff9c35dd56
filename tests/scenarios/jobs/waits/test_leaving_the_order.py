"""A replay does not wait in vain for its stored order, or lose an outcome while it waits."""

import asyncio
import contextlib
import random

import pytest

from tests.scenarios.jobs.waits.races import runs_of, winners
from tests.scenarios.jobs.waits.rig import desks


@pytest.mark.slow
def test_a_fan_out_in_another_order_keeps_its_concurrency():
    async def script(desk, run):
        async def fetch(item):
            async with slots:
                await run.step(
                    f"optional {item}", asyncio.sleep, random.Random(item).uniform(0.5, 1.5)
                )

        slots = asyncio.Semaphore(10)
        await run.gather(*map(fetch, rng.sample(range(300), 300)))

    rng = random.Random(1)
    with desks(script) as rig:
        rig.begin()
        rig.world.run_for(s=22)
        rig.restart("crash")
        rig.world.run_until(lambda: rig.ends, within_s=20)
        assert rig.result() is None


async def until_stopped(delay_s):
    with contextlib.suppress(TimeoutError):
        await asyncio.wait_for(asyncio.Event().wait(), delay_s)


@pytest.mark.parametrize("failing", ["read", "write"])
@pytest.mark.parametrize(
    ("pause", "every_s"),
    [(asyncio.sleep, 30), (asyncio.sleep, 1), (until_stopped, 30)],
)
def test_a_heartbeat_delays_no_retry_from_a_cursor(pause, every_s, failing):
    async def heartbeat():
        for _ in range(100):
            await pause(every_s)

    async def script(desk, run):
        beating = asyncio.create_task(heartbeat())
        try:
            for page in range(len(desk.state), 3):
                for name in ("read", "write"):
                    works = (name, page, run.attempt) != (failing, 1, 1)
                    await run.step(f"optional {name} {page}", divmod, 1, works)
                await run.step(f"optional note {page}", run.commit, desk.add.message("page"))
                await asyncio.sleep(0.1)
        finally:
            beating.cancel()
        return run.attempt

    with desks(script) as rig:
        rig.begin()
        rig.world.run_until(lambda: rig.ends, within_s=2)
        assert rig.result() == 2


def test_a_retry_keeps_a_winner_that_had_slept_first():
    async def script(desk, run):
        async def hedge():
            await asyncio.sleep(2)
            await run.step("hedge", int)

        async with run.parallel():
            seen.append(await winners(first=run.step("first", asyncio.sleep, 3), hedge=hedge()))
        await asyncio.sleep(2)
        return 1 // (run.attempt - 1)

    seen = []
    with desks(script) as rig:
        rig.begin()
        assert (rig.result(), seen) == (1, [["hedge"]] * 2)


@contextlib.asynccontextmanager
async def anyio_timeout(delay_s):
    with pytest.importorskip("anyio").fail_after(delay_s):
        yield


@pytest.mark.asyncio_versions
@pytest.mark.parametrize("timeout", [anyio_timeout, asyncio.timeout])
@pytest.mark.parametrize(("last_s", "end"), [(0, []), (50, ["expired"])])
def test_an_overdue_deadline_takes_back_neither_a_result_nor_a_failure(timeout, last_s, end):
    async def part(desk, run):
        seen = []
        await run.gather(run.step("price", int), run.step("stock", int))
        try:
            async with timeout(time_left_s[-1]):
                seen.append(await run.step("book", str, "booked"))
                with contextlib.suppress(ZeroDivisionError):
                    await run.step("upgrade", divmod, 1, 0)
                seen.append(await run.step("pay", str, "paid"))
                if last_s:
                    await asyncio.sleep(last_s)
        except TimeoutError:
            seen.append("expired")
        return seen

    time_left_s = [10]
    assert runs_of(part, between=lambda: time_left_s.append(-190)) == [["booked", "paid", *end]] * 3


@pytest.mark.asyncio_versions
@pytest.mark.parametrize(("last_s", "end"), [(0, []), (50, ["expired"])])
def test_two_overdue_timeouts_take_back_no_step(last_s, end):
    async def part(desk, run):
        seen = []
        await run.gather(run.step("price", int), run.step("stock", int))
        try:
            async with asyncio.timeout(time_left_s[-1]):
                for name in ("book", "pay"):
                    async with asyncio.timeout(time_left_s[-1] - 1):
                        seen.append(await run.step(name, str, name))
                if last_s:
                    await asyncio.sleep(last_s)
        except TimeoutError:
            seen.append("expired")
        return seen

    time_left_s = [10]
    assert runs_of(part, between=lambda: time_left_s.append(-190)) == [["book", "pay", *end]] * 3


def test_a_delay_from_a_step_keeps_the_steps_of_other_tasks():
    async def part(desk, run):
        left_s = await run.step("time left", lambda: time_left_s[-1])
        first = await asyncio.wait_for(run.step("book", str, "a"), left_s)
        async with asyncio.timeout(left_s):
            return [first, *await run.gather(*(run.step(name, str, name) for name in "bc"))]

    time_left_s = [10]
    assert runs_of(part, between=lambda: time_left_s.append(-190)) == [["a", "b", "c"]] * 3
