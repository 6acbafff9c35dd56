"""A new step in a task that its job does not join is refused, and no other step is."""

import asyncio
import contextlib
import gc
import inspect

import pytest

from node import AskTimeoutError, Entity, Limit, Run, command, job
from node.testkit import World
from tests.scenarios.jobs.drains.shop import Shop
from tests.scenarios.jobs.parallel.outcomes import call, outcome_of, refusals
from tests.support import task_starts

pytestmark = pytest.mark.asyncio_versions


def test_the_refusal_has_the_line_and_the_remedies_and_reaches_a_waiting_caller(caplog):
    async def body(shop, run, actor, key):
        lines.append(inspect.currentframe().f_lineno + 1)
        await asyncio.gather(call(shop, run, "mail"))

    lines = []
    with Shop(body) as shop:
        shop.begin("x")
        with pytest.raises(AskTimeoutError, match="is parked") as raised:
            shop.run(shop.chief.work.result("x", timeout_s=20), node="web")
        assert (shop.calls, shop.ends) == ({}, {})
    [refusal] = refusals(caplog)
    for text in refusal, str(raised.value):
        assert f"'mail' was not run, because its task, started at {__file__}:{lines[0]}," in text
        for remedy in "run.gather(...)", "asyncio.TaskGroup()", "async with run.parallel():":
            assert remedy in text


def test_the_refusal_names_the_jobs_call_of_a_library_that_starts_the_task(caplog):
    library = {"__name__": "library", "asyncio": asyncio}
    exec("async def ask(step): await asyncio.gather(later(step))", library)
    exec("async def later(step): await asyncio.gather(step)", library)

    async def script(shop, run):
        lines.append(inspect.currentframe().f_lineno + 1)
        await library["ask"](call(shop, run, "tool"))

    lines = []
    assert outcome_of(script, caplog) == ("refused", {})
    assert f"{__file__}:{lines[0]}," in refusals(caplog)[0]


def test_a_job_cannot_catch_its_refusal(caplog):
    async def script(shop, run):
        with contextlib.suppress(BaseException):
            await asyncio.gather(call(shop, run, "mail"), return_exceptions=True)
        await call(shop, run, "next")

    assert outcome_of(script, caplog) == ("refused", {})


def test_a_limited_step_is_refused_before_it_waits_for_its_permit(caplog):
    async def script(shop, run):
        limited = run.limited(Limit("joins-refused", running=1))
        await asyncio.gather(limited.step("mail", shop.service, "mail", 1))

    assert outcome_of(script, caplog) == ("refused", {})


def test_a_refused_job_keeps_its_steps_and_runs_again_only_after_a_deploy(caplog):
    async def body(shop, run, actor, key):
        async def both():
            await shop.service("outer", 1)
            gather = run.gather if shop.here().name == "b" else asyncio.gather
            await gather(call(shop, run, "a"), call(shop, run, "b"))

        await call(shop, run, "first")
        await run.step("both", both)

    with Shop(body, attempts=1) as shop:
        shop.begin("x")
        shop.skip(s=600)
        assert (shop.calls, len(refusals(caplog))) == ({"first": 1, "outer": 1}, 1)
        shop.add_member()
        shop.leave("a")
        shop.finish(1)
        assert shop.calls == {"first": 1, "outer": 2, "a": 1, "b": 1}


def test_a_stored_step_needs_no_join(caplog):
    async def script(shop, run):
        gather = run.gather if len(shop.attempts) == 1 else asyncio.gather
        found = await gather(call(shop, run, "a"), call(shop, run, "b"))
        await call(shop, run, "bad", failures=1)
        return found

    assert outcome_of(script, caplog) == (["a", "b"], {"a": 1, "b": 1, "bad": 2})


def test_commands_and_waits_need_no_join(caplog):
    async def script(shop, run):
        actor = shop.actor
        return await asyncio.gather(
            run.step("commit", run.commit, actor.add.message()),
            run.step("command", actor.context.entities(shop.entity)["1"].add),
            run.wait("added", lambda: actor.state),
            run.sleep("pause", 1),
        )

    assert outcome_of(script, caplog) == ([1, 1, 1, None], {})


def test_waits_race_in_plain_tasks_and_a_step_has_tasks_of_its_own(caplog):
    async def script(shop, run):
        waits = run.sleep("expiry", 600), run.sleep("paid", 5)
        tasks = [*map(asyncio.create_task, waits)]
        _, [loser] = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        loser.cancel()
        await run.step("both", lambda: asyncio.gather(shop.service("a", 1), shop.service("b", 1)))
        return await asyncio.wait_for(call(shop, run, "ship"), 5)

    assert outcome_of(script, caplog) == ("ship", {"a": 1, "b": 1, "ship": 1})


def test_a_race_in_a_task_group_keeps_its_winner_in_a_retry(caplog):
    async def script(shop, run):
        async with asyncio.TaskGroup() as group:
            racers = call(shop, run, "slow", 9), call(shop, run, "quick")
            tasks = [*map(group.create_task, racers)]
            [winner], [loser] = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            loser.cancel()
        await call(shop, run, "mail", failures=1)
        return winner.result()

    assert outcome_of(script, caplog) == ("quick", {"slow": 1, "quick": 1, "mail": 2})


def test_run_gather_repeats_only_the_failed_step_of_each_attempt(caplog):
    async def script(shop, run):
        def send(number):
            fails = number == len(shop.attempts)
            return run.step(str(number), shop.service, number, 0.05 if fails else 1, fails)

        await run.gather(*map(send, range(10)))

    assert outcome_of(script, caplog) == (None, dict.fromkeys(range(10), 1) | {1: 2})


def test_a_task_group_that_outlives_the_job_joins_nothing(caplog):
    async def script(shop, run):
        async def host():
            async with asyncio.TaskGroup() as group:
                entered.set_result(group)
                await asyncio.sleep(60)

        entered = asyncio.Future()
        with shop.actor.context.detached():
            shop.hosting = asyncio.create_task(host())
        await (await entered).create_task(call(shop, run, "mail"))

    assert outcome_of(script, caplog) == ("refused", {})


def test_tasks_that_gather_each_other_are_refused(caplog):
    async def script(shop, run):
        async def gather(other):
            await run.gather(tasks[other], call(shop, run, f"beside {other}"))

        tasks = [asyncio.create_task(gather(other)) for other in (1, 0)]
        await asyncio.wait(tasks, timeout=10)
        tasks.clear()

    assert outcome_of(script, caplog) == ("refused", {})


def test_the_clean_up_of_a_cancelled_job_may_run_steps_in_any_task(caplog):
    async def body(shop, run, actor, key):
        try:
            await asyncio.sleep(60)
        finally:
            await task_starts.in_asyncio_gather(run, lambda: call(shop, run, "undo", 0.1))

    with Shop(body) as shop:
        shop.begin("x")
        shop.run(shop.chief.cancel("x"), node="web")
        shop.run_for(s=2)
        assert (shop.ends["x"].outcome, shop.calls) == ("cancelled", {"undo": 1})
        assert not refusals(caplog)


class Lock(Entity[None], name="joins-lock"):
    @command
    def begin(self) -> None:
        self.hold.start("hold")

    @job
    async def hold(self, run: Run) -> None:
        await run.step("take", str)
        try:
            async with run.parallel():
                await asyncio.gather(run.step("work", asyncio.sleep, 30))
        finally:
            await run.step("release", asyncio.sleep, 1)  # so closing the job raises RuntimeError


def test_a_job_that_is_destroyed_with_its_loop_waits_for_no_step(monkeypatch):
    gc.collect()
    ignored = []
    monkeypatch.setattr("sys.unraisablehook", lambda found: ignored.append(repr(found.exc_value)))
    with World(1, "a", setup=[Lock]) as world:
        world.run(world.until_all_up().client("web").entities(Lock)["x"].begin(), node="web")
        world.run_for(s=1)
    del world
    gc.collect()
    assert ignored == []
