"""A failed replay is excused while the journal says that its job waits, and only then."""

import asyncio
from datetime import timedelta

import pytest

from node import Limit, Run, job
from tests.scenarios.jobs.waits.offices import Office
from tests.scenarios.jobs.waits.rig import DAY, desks


class Daily(Office):
    @job(attempts=3, backoff_s=[DAY])
    async def daily(self, run: Run):
        return await self.rig.script(self, run)


async def approval(desk, run):
    return await run.wait("approval", lambda: "yes" in desk.state)


async def raises(desk, run):
    raise AttributeError


def transfer(calls):
    calls.append("transfer")
    raise ConnectionError


@pytest.mark.parametrize("is_step", [False, True])
@pytest.mark.parametrize(("name", "attempts"), [("limited", 1), ("work", 3)])
def test_a_job_that_skips_an_overdue_sleep_uses_its_attempts(name, attempts, is_step):
    async def script(desk, run):
        if rig.world.now < due:
            await run.sleep("due", 20)
        return await run.step("transfer", transfer, calls) if is_step else transfer(calls)

    calls = []
    with desks(script) as rig:
        due = rig.world.now + 20
        rig.begin(name)
        assert (rig.end().outcome, len(calls)) == ("failed", attempts)


def test_a_parked_job_ends_after_its_skipped_sleep_without_another_call(caplog):
    async def script(desk, run):
        if not desk.state:
            await run.sleep("poll", 100)
        await run.step("transfer", transfer, calls)

    calls = []
    with desks(script) as rig:
        rig.begin("limited")
        for text in "ab":
            rig.leave_memory()
            rig.call(rig.of().add(text))
        rig.world.skip(s=170)
        (ended,) = rig.ends
        assert ("ConnectionError" in str(ended.error), len(calls)) == (True, 1)
        assert ("would repeat a step" in caplog.text, "cannot read" in caplog.text) == (True, False)


def test_a_wait_that_the_job_has_left_for_another_excuses_nothing():
    async def script(desk, run):
        if rig.world.now < due:
            await run.sleep("due", 30)
        transfer(calls)

    calls = []
    with desks(approval) as rig:
        rig.begin("limited")
        rig.leave_memory()
        rig.script, due = script, rig.world.now + 30
        rig.call(rig.of().add("replay"))
        assert (rig.end().outcome, len(calls)) == ("failed", 1)


def test_a_postponed_wait_excuses_beyond_its_first_deadline():
    async def script(desk, run):
        began = await run.step("time", desk.context.wall_time)
        await run.sleep("due", until=lambda: began + timedelta(seconds=100 if desk.state else 10))
        return "done"

    with desks(script) as rig:
        rig.begin("limited")
        for rig.script in (script, raises):
            rig.call(rig.of().add("later"))
            rig.world.skip(s=20)
        assert rig.world.failures
        rig.script = script
        assert rig.result() == "done"


def test_a_failure_that_led_to_a_wait_is_kept_when_the_excuse_is_over():
    async def script(desk, run):
        with pytest.raises(ConnectionError):
            await run.step("card", transfer, calls)
        await run.sleep("invoice", 10)

    calls = []
    with desks(script, cls=Daily) as rig:
        rig.begin()
        rig.leave_memory()
        rig.script = raises
        assert rig.end().outcome == "failed"
        rig.script = script
        rig.call(rig.of().resume("work"))
        assert (rig.result(2), len(calls)) == (None, 1)


@pytest.mark.slow
def test_a_job_that_waits_for_a_permit_keeps_all_attempts_through_a_faulty_release():
    async def script(desk, run):
        if desk.context.entity_id == "holder":
            return await run.limited(limit).step("hold", asyncio.sleep, 900)
        if is_faulty:
            raise AttributeError
        return await run.limited(limit).step("transfer", transfer, calls)

    calls, is_faulty, limit = [], False, Limit("transfers", running=1)
    with desks(script) as rig:
        rig.call(rig.of("holder").begin())
        rig.world.run_for(s=1)
        rig.begin()
        rig.world.skip(s=20)
        is_faulty = True
        rig.world.skip(s=780)
        assert (len(rig.world.failures) > 3, rig.ends) == (True, [])
        is_faulty = False
        rig.world.skip(s=200)
        assert (len(rig.ends), len(calls)) == (2, 3)


@pytest.mark.slow
def test_seven_days_of_failing_replays_fail_a_job_that_can_be_resumed():
    with desks(approval, cls=Daily) as rig:
        rig.begin("daily")
        rig.leave_memory()
        rig.script = raises
        rig.call(rig.of().add("replay"))
        rig.world.skip(s=6.9 * DAY)
        rig.restart()
        assert not rig.ends
        rig.world.skip(s=1.2 * DAY)
        assert [each.outcome for each in rig.ends] == ["failed"]
        rig.script = approval
        rig.call(rig.of().resume("daily"))
        rig.call(rig.of().add("yes"))
        assert rig.result(2) is True


@pytest.mark.slow
def test_deploys_do_not_prolong_the_excuse_of_a_parked_job(monkeypatch):
    monkeypatch.setattr("node.jobs.replay.excuses.EXCUSED_MAX_S", 300)
    with desks(approval) as rig:
        rig.begin("limited")
        rig.leave_memory()
        rig.script = lambda _, run: run.step("new", transfer, [])
        rig.call(rig.of().add("replay"))
        rig.world.skip(s=200)
        rig.restart()
        assert not rig.ends
        rig.world.skip(s=170)
        assert [each.outcome for each in rig.ends] == ["failed"]


def test_a_job_that_has_failed_beside_its_wait_is_not_excused_later():
    async def script(desk, run):
        async with asyncio.TaskGroup() as group:
            if not calls:
                group.create_task(approval(desk, run))
                await run.step("prepare", asyncio.sleep, 1)
            transfer(calls)

    calls = []
    with desks(script) as rig:
        rig.begin()
        assert (rig.end().outcome, len(calls)) == ("failed", 3)


def test_a_job_that_skips_a_step_whose_permit_is_granted_uses_its_attempts():
    async def script(desk, run):
        if desk.context.entity_id == "holder":
            return await run.limited(limit).step("hold", asyncio.sleep, 10)
        if rig.world.now < due:
            await run.limited(limit).step("notify", int)
        return transfer(calls)

    calls, limit = [], Limit("transfers", running=1)
    with desks(script) as rig:
        due = rig.world.now + 5
        rig.call(rig.of("holder").begin())
        rig.world.run_for(s=1)
        rig.begin()
        assert (rig.end(2).outcome, len(calls)) == ("failed", 3)
