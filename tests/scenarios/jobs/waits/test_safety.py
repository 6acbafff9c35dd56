"""Crashes and faulty releases do not fail a job that only waits, and its conditions wake it."""

import asyncio
import contextvars

import pytest

from node import JobEnded, command
from tests.scenarios.jobs.waits.rig import Desk, desks
from tests.support.marks import slow_after_first
from tests.support.work_commands import Operator


async def approval(desk, run):
    return await run.wait("approval", lambda: "yes" in desk.state)


async def in_anyio(desk, run):
    async with pytest.importorskip("anyio").create_task_group() as group:
        group.start_soon(approval, desk, run)
    return True


async def in_a_timeout(desk, run):
    return await asyncio.wait_for(approval(desk, run), 10_000)


def test_a_running_step_keeps_its_job_in_memory():
    async def convert():
        loop = asyncio.get_running_loop()
        futures.append(loop.create_future())
        loop.call_later(30, futures[-1].set_result, "converted", context=contextvars.Context())
        return await asyncio.wait_for(futures[-1], None)

    async def script(desk, run):
        return await run.gather(run.step("convert", convert), run.sleep("review", 60))

    futures = []
    with desks(script) as rig:
        rig.begin()
        assert (rig.result(), len(futures)) == (["converted", None], 1)


async def raises(desk, run):
    raise AttributeError


async def hangs(desk, run):
    await asyncio.sleep(100)


async def has_a_bad_condition(desk, run):
    await run.wait("approval", lambda: desk.misspelt)


async def has_a_bad_step(desk, run):
    await run.step("new", lambda: desk.misspelt)


@pytest.mark.parametrize("script", slow_after_first([approval, in_anyio]))
@pytest.mark.parametrize(
    "faulty", slow_after_first([raises, hangs, has_a_bad_condition, has_a_bad_step])
)
def test_a_release_that_is_rolled_back_fails_no_waiting_job(
    script, faulty, tmp_path, monkeypatch, capsys
):
    with desks(script) as rig:
        rig.begin("limited")
        rig.world.run_for(s=7)
        rig.script = faulty
        rig.restart()
        rig.call(rig.of().add("not yet"))
        rig.world.run_for(s=30)
        assert not rig.ends
        rig.script = script
        rig.restart()
        rig.call(rig.of().add("yes"))
        if faulty is has_a_bad_step:  # that step may have had an effect
            rig.world.run_for(s=70)
            operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
            operator.run("work", "retry", "waits-desk", "--status", "parked", "--all", "--force")
        assert rig.result() is True


def result_after_rollback(script, faulty):
    with desks(script) as rig:
        rig.begin("limited")
        rig.leave_memory()
        for rig.script, signal in ((faulty, "not yet"), (script, "yes")):
            rig.restart()
            rig.call(rig.of().add(signal))
            rig.world.run_for(s=10)
        return rig.result()


def test_a_faulty_branch_fails_no_job_whose_other_branch_is_back_at_its_wait():
    def beside(branch):
        return lambda desk, run: asyncio.gather(branch(desk, run), run.sleep("notice", 60))

    assert result_after_rollback(beside(approval), beside(raises)) == [True, None]


def test_a_faulty_release_does_not_repeat_a_step_whose_failure_led_to_the_wait():
    async def script(desk, run):
        try:
            await run.step("card", lambda: 1 // len(desk.state))
        except ZeroDivisionError:
            return await approval(desk, run) and "paid by invoice"
        return "paid by card"

    assert result_after_rollback(script, raises) == "paid by invoice"


@pytest.mark.parametrize("has_child", [False, True])
def test_a_wait_that_a_deploy_has_removed_does_not_keep_a_job_from_failing(has_child):
    async def fail_later(desk, run):
        await run.sleep("work", 20)
        raise ConnectionError

    async def await_child(desk, run):
        await run.step("start", desk.other().begin, "child")
        await run.result("child", desk.other().child, "child")

    with desks(approval, child=fail_later) as rig:
        rig.begin("limited")
        rig.leave_memory()
        rig.script = await_child if has_child else fail_later
        rig.call(rig.of().add("replay"))
        assert rig.end().outcome == "failed"


def test_a_job_that_fails_after_its_wait_uses_its_attempts():
    async def script(desk, run):
        if not desk.state:
            await approval(desk, run)
        raise ConnectionError

    with desks(script) as rig:
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of().add("yes"))
        assert rig.end().outcome == "failed"


@pytest.mark.slow
@pytest.mark.parametrize("script", [in_anyio, in_a_timeout])
def test_crashes_use_no_attempt_of_a_waiting_job_that_cannot_rest(script):
    with desks(script) as rig:
        rig.begin("limited")
        for pause_s in (5, 5, *[80] * 5):
            rig.world.skip(s=pause_s)
            rig.restart("crash")
        rig.call(rig.of().add("yes"))
        assert rig.result() is True


@pytest.mark.slow
@pytest.mark.parametrize(("how", "crashes"), [("step", 3), ("sleep", 3), ("timeout", 4)])
def test_a_job_that_ends_its_members_beside_a_wait_is_stopped(how, crashes):
    async def poison(run):
        if how == "timeout":
            await asyncio.wait([asyncio.Future()], timeout=10)
        else:
            await (asyncio.sleep(80) if how == "sleep" else run.step("slow", poison_step))
        fatal.append(how)
        await asyncio.Future()

    async def poison_step():
        await asyncio.sleep(80)
        fatal.append(how)
        await asyncio.Future()

    async def script(desk, run):
        await run.gather(approval(desk, run), poison(run))

    fatal = []
    with desks(script) as rig:
        rig.begin()
        for _ in range(crashes):
            rig.world.run_until(lambda: fatal, within_s=200)
            fatal.clear()
            rig.restart("crash")
        assert rig.end().outcome == "failed"


def test_a_crash_in_a_step_after_an_idle_time_uses_an_attempt():
    async def script(desk, run):
        await asyncio.wait([asyncio.create_task(approval(desk, run))], timeout=10)
        await run.step("escalate", escalate)

    async def escalate():
        calls.append(rig.world.now)
        await asyncio.sleep(2)

    calls = []
    with desks(script) as rig:
        rig.begin("limited")
        rig.world.run_until(lambda: calls, within_s=20)
        rig.restart("crash")
        assert (rig.end().outcome, len(calls)) == ("failed", 1)


class Sender(Desk):
    @command
    def send(self) -> None:
        self.outbox.send(self.other(), self.other().slow.message())
        self.child.start("child")
        self.work.start("work")

    @command
    async def slow(self) -> None:
        await asyncio.sleep(2)


@pytest.mark.parametrize(
    ("is_busy", "takes_s"),
    [
        (lambda desk: desk.jobs.is_active("child"), 20),
        (lambda desk: desk.jobs.pending("child"), 20),
        (lambda desk: desk.outbox.pending(), 2),
    ],
)
@pytest.mark.parametrize("has_handler", [True, False])
def test_a_condition_on_stored_work_wakes_at_once(is_busy, takes_s, has_handler, monkeypatch):
    async def child(desk, run):
        await run.sleep("work", 20)
        return "scan", 1

    async def script(desk, run):
        await run.wait("idle", lambda: not is_busy(desk))
        woken.append(rig.world.now)

    woken = []
    if not has_handler:
        monkeypatch.delitem(Sender._tenure_handlers, JobEnded)
    with desks(script, child=child, cls=Sender) as rig:
        began = rig.world.now
        rig.call(rig.of().send())
        rig.world.run_until(lambda: woken, within_s=takes_s + 2)
        assert woken[0] - began >= takes_s


@pytest.mark.parametrize(
    ("condition", "warnings"),
    [
        (lambda desk, entry: lambda: entry > 1, 1),
        (lambda desk, entry: lambda entry=entry: entry > 1, 1),
        (lambda desk, entry: lambda: desk.notes["file"] > entry, 0),
    ],
)
def test_a_condition_on_a_copy_of_an_entry_is_reported(condition, warnings):
    async def script(desk, run):
        await run.wait("scan", condition(desk, desk.notes["file"]), 1)

    with desks(script) as rig:
        rig.call(rig.of().note("file", 1))
        rig.begin()
        assert (rig.result(), rig.warned("copy of a map")) == (None, warnings)
