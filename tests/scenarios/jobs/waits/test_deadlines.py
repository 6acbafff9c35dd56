"""`until=`, and the other ways to give a wait its deadline."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from tests.scenarios.jobs.waits.rig import desks

HOUR = timedelta(hours=1)
both_waits = pytest.mark.parametrize(
    "wait",
    [
        lambda run, until: run.sleep("loan", until=until),
        lambda run, until: run.wait("loan", bool, until=until),
    ],
    ids=["sleep", "wait"],
)


def hours_of(wait, *, hours=5, after_s=3600, replays=False):
    """Return when a wait ends, and the warnings about it. A command notes `hours` meanwhile."""

    async def script(desk, run):
        began = await run.step("time", desk.context.wall_time)
        await wait(desk, run, lambda: began + desk.notes.get("hours", 5) * HOUR)
        return round((desk.context.wall_time() - began) / HOUR, 2)

    with desks(script) as rig:
        rig.begin()
        rig.world.skip(s=after_s)
        rig.call(rig.of().note("hours", hours))
        if replays:
            rig.leave_memory()
            rig.call(rig.of().add("replay"))
        rig.world.skip(s=9 * HOUR)
        return rig.result(), rig.warned("until=")


@both_waits
def test_a_time_is_stored_once(wait):
    assert hours_of(lambda desk, run, _: wait(run, desk.context.wall_time() + 5 * HOUR)) == (5, 0)


@both_waits
@pytest.mark.parametrize("hours", [2, 8])
@pytest.mark.parametrize("after_s", [1, 3600], ids=["in memory", "passivated"])
def test_a_function_follows_the_state(wait, hours, after_s):
    assert hours_of(lambda _, run, due: wait(run, due), hours=hours, after_s=after_s) == (hours, 0)


def test_a_function_may_have_no_deadline_yet():
    def wait(desk, run, due):
        return run.sleep("loan", until=lambda: due() if desk.notes else None)

    assert hours_of(wait, hours=7, after_s=6 * HOUR) == (7, 0)


def test_a_time_in_place_of_the_delay_still_moves_and_is_reported():
    assert hours_of(lambda _, run, due: run.sleep("loan", due()), hours=8) == (8, 1)


@pytest.mark.parametrize(("hours", "warnings"), [(2, 1), (5, 0), (8, 1)])
def test_a_delay_counts_from_the_start_and_a_change_is_reported(hours, warnings):
    async def wait(desk, run, due):
        sleep = run.sleep("loan", desk.notes.get("hours", 5) * HOUR)
        await run.step("mail", asyncio.sleep, 3)
        await sleep

    assert hours_of(wait, hours=hours, replays=True) == (hours, warnings)


def test_a_timeout_that_a_deploy_adds_counts_from_the_start():
    def wait(desk, run, due):
        return run.wait("loan", bool, 3 * HOUR if desk.notes else None)

    assert hours_of(wait, replays=True) == (3, 0)


def test_a_time_that_a_deploy_adds_is_stored_once():
    def wait(desk, run, due):
        until = desk.context.wall_time() + 3 * HOUR if desk.notes else None
        return run.wait("loan", bool, until=until)

    assert hours_of(wait, replays=True) == (4, 0)


def test_time_left_that_was_computed_early_keeps_the_first_deadline():
    async def wait(desk, run, due):
        left = due() - desk.context.wall_time()
        await run.step("mail", asyncio.sleep, 3)
        await run.sleep("loan", left)

    assert hours_of(wait) == (5, 0)


def test_invalid_deadlines_are_refused():
    async def script(desk, run):
        time = datetime(2030, 1, 1, tzinfo=UTC)
        for until in (5, time.replace(tzinfo=None), asyncio.sleep, lambda: 5):
            with pytest.raises(ValueError, match="until="):
                await run.sleep("loan", until=until)
        with pytest.raises(TypeError, match="timeout_s or until"):
            await run.wait("loan", bool, 5, until=time)
        with pytest.raises(ValueError, match="delay_s=None"):
            await run.sleep("loan")
        return "refused"

    with desks(script) as rig:
        rig.begin()
        assert rig.result() == "refused"
