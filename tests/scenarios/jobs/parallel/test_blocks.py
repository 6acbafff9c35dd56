"""`run.parallel` acts like a task group for the steps of plain tasks."""

import asyncio
import contextlib

import anyio
import pytest

from node import ActorFailedError, DomainError, Entity, Run, command, job
from node.testkit import World
from tests.scenarios.jobs.parallel.outcomes import call, outcome_of, refusals
from tests.support.branches import caught

pytestmark = pytest.mark.asyncio_versions


def test_workers_as_completed_and_a_race_make_each_call_once(caplog):
    async def script(shop, run):
        async def work():
            for _ in range(100):
                await call(shop, run, await queue.get())
                queue.task_done()

        queue = asyncio.Queue()
        for name in "abc":
            queue.put_nowait(name)
        async with run.parallel():
            workers = [asyncio.create_task(work()) for _ in range(2)]
            await queue.join()
            steps = caught(call(shop, run, "d", failures=1)), call(shop, run, "e", 2)
            found = [repr(await each) for each in asyncio.as_completed(steps)]
            racers = [*map(asyncio.create_task, [call(shop, run, "f", 9), call(shop, run, "g")])]
            [winner], [loser] = await asyncio.wait(racers, return_when=asyncio.FIRST_COMPLETED)
            for each in loser, *workers:
                each.cancel()
        await call(shop, run, "mail", failures=1)
        return [*found, winner.result()]

    found, calls = outcome_of(script, caplog)
    assert found == ["ConnectionError('d')", "'e'", "g"]
    assert calls == dict.fromkeys("abcdefg", 1) | {"mail": 2}


@pytest.mark.parametrize("failures", [0, 1])
def test_the_exit_waits_for_successive_steps_and_raises_their_failure(failures, caplog):
    async def script(shop, run):
        async def three():
            await call(shop, run, "first")
            await run.step("add", run.commit, shop.actor.add.message())
            return await call(shop, run, "last", failures=failures)

        async with run.parallel():
            task = asyncio.create_task(three())
        return task.result()

    assert outcome_of(script, caplog) == ("last", {"first": 1, "last": 1 + failures})


def test_the_exit_does_not_wait_for_a_task_without_a_step(caplog):
    async def script(shop, run):
        async with run.parallel():
            tasks = [*map(asyncio.create_task, [asyncio.sleep(1e6), run.sleep("long", 1e6)])]
        return [each.cancel() for each in tasks]

    assert outcome_of(script, caplog) == ([True, True], {})


def test_a_step_that_begins_after_the_exit_is_refused(caplog):
    async def script(shop, run):
        async def late():
            await asyncio.sleep(1)
            await call(shop, run, "late")

        async with run.parallel():
            task = asyncio.create_task(late())
        await task

    assert outcome_of(script, caplog) == ("refused", {})
    assert "Put `await task` inside that block" in refusals(caplog)[0]


def test_an_outer_block_takes_over_the_tasks_of_an_inner_one(caplog):
    async def script(shop, run):
        async def late():
            await asyncio.sleep(1)
            return await call(shop, run, "late")

        async def inner():
            async with run.parallel():
                task = asyncio.create_task(late())
                await asyncio.gather(call(shop, run, "early", 0.1))
            return await task

        async with run.parallel():
            return await asyncio.create_task(inner())

    assert outcome_of(script, caplog) == ("late", {"early": 1, "late": 1})


async def in_a_plain_task(run, step):
    async def inner():
        async with run.parallel():
            await asyncio.gather(step)

    await asyncio.create_task(inner())


async def after_its_task(run, step):
    task = asyncio.create_task(step)
    async with run.parallel():
        await task


async def never_entered(run, step):
    run.parallel()
    await asyncio.gather(step)


@pytest.mark.parametrize("misplaced", [in_a_plain_task, after_its_task, never_entered])
def test_a_misplaced_block_admits_no_step(misplaced, caplog):
    found = outcome_of(lambda shop, run: misplaced(run, call(shop, run, "mail")), caplog)
    assert found == ("refused", {})


@pytest.mark.parametrize("is_closed", [True, False], ids=["closed", "abandoned"])
def test_a_generator_that_is_left_early_ends_its_block(is_closed, caplog):
    async def script(shop, run):
        async def results():
            async with run.parallel():
                steps = call(shop, run, "quick"), call(shop, run, "slow", 60)
                for each in asyncio.as_completed(steps):
                    yield await each

        generator = results()
        await anext(generator)
        await (generator.aclose() if is_closed else asyncio.create_task(generator.aclose()))
        await call(shop, run, "own")
        assert shop.now < shop.began_at["slow"] + 5
        await asyncio.gather(call(shop, run, "plain"))

    assert outcome_of(script, caplog) == ("refused", {"quick": 1, "slow": 1, "own": 1})


@pytest.mark.parametrize("cause", ["body", "step", "group", "timeout", "anyio", "refusal"])
def test_a_failure_is_raised_once_the_steps_and_their_clean_up_have_ended(cause, caplog):
    def refuse():
        raise DomainError("sold out")

    async def script(shop, run):
        async def slow():
            try:
                await call(shop, run, "slow", 60)
            finally:
                ended.append(await (asyncio.sleep(0, "undo") if is_level else undo()))

        async def queued():
            await asyncio.sleep(2.5)
            await call(shop, run, "queued")

        async def fail():
            await asyncio.sleep(1)
            if cause == "group":
                async with asyncio.TaskGroup() as group:
                    group.create_task(call(shop, run, "bad", failures=1))
            await (run.step("book", refuse) if cause == "refusal" else call(shop, run, "bad", 1, 1))

        def undo():
            return call(shop, run, "undo")

        ended, is_level = [], cause == "anyio"  # anyio's retries would stop a simulated clock
        try:
            async with contextlib.AsyncExitStack() as stack:
                if cause == "timeout":
                    await stack.enter_async_context(asyncio.timeout(2))
                elif cause == "anyio":
                    stack.enter_context(anyio.fail_after(2))
                await stack.enter_async_context(run.parallel())
                tasks = [*map(asyncio.create_task, [slow(), queued()])]
                if cause in ("step", "group", "refusal"):
                    tasks.append(asyncio.create_task(fail()))
                await asyncio.wait(tasks, timeout=2 if cause == "body" else None)
                raise KeyError
        except Exception as error:  # noqa: BLE001 - its class is the result
            return [type(error).__name__, *ended, asyncio.current_task().cancelling()]

    found, calls = outcome_of(script, caplog, attempts=1)
    raised = {
        "body": "KeyError",
        "step": "ConnectionError",
        "group": "ExceptionGroup",
        "refusal": "DomainError",
    }
    assert found == [raised.get(cause, "TimeoutError"), "undo", 0]
    assert "queued" not in calls


def test_a_caught_timeout_and_refusal_are_replayed(caplog):
    def refuse():
        raise DomainError("sold out")

    async def script(shop, run):
        seen = []
        try:
            async with asyncio.timeout(2), run.parallel():
                await asyncio.gather(call(shop, run, "slow", 30))
        except TimeoutError:
            seen.append("timeout")
        try:
            async with run.parallel():
                await asyncio.gather(run.step("book", refuse), run.sleep("pause", 1))
        except DomainError:
            seen.append("refusal")
        await call(shop, run, "mail", failures=1)
        return [*seen, asyncio.current_task().cancelling()]

    assert outcome_of(script, caplog) == (["timeout", "refusal", 0], {"slow": 1, "mail": 2})


def test_return_exceptions_does_not_hide_a_steps_failure(caplog):
    async def script(shop, run):
        async with run.parallel():
            steps = call(shop, run, "bad", 0.1, 1), call(shop, run, "mail")
            return await asyncio.gather(*steps, return_exceptions=True)

    assert outcome_of(script, caplog) == (["bad", "mail"], {"bad": 2, "mail": 2})


@pytest.mark.parametrize("failures", [0, 1])
def test_a_task_may_signal_with_another_exception(failures, caplog):
    async def script(shop, run):
        async def tool():
            await caught(call(shop, run, "look", 0.1, failures))
            raise PermissionError

        async with run.parallel():
            found = await asyncio.gather(tool(), call(shop, run, "mail"), return_exceptions=True)
        return repr(found)

    assert outcome_of(script, caplog) == ("[PermissionError(), 'mail']", {"look": 1, "mail": 1})


@pytest.mark.dev_extra
@pytest.mark.core
def test_a_pydantic_ai_agent_runs_its_tools_at_once(caplog):
    from pydantic_ai import Agent, ApprovalRequired, DeferredToolRequests
    from pydantic_ai.messages import ModelResponse, ToolCallPart
    from pydantic_ai.models.function import FunctionModel

    async def model(messages, _):
        return ModelResponse([ToolCallPart("look_up", {"n": n}, str(n)) for n in (1, 2, 3)])

    async def script(shop, run):
        async def look_up(n: int) -> int:
            await call(shop, run, str(n), n, failures=n == 2)
            if n == 1:
                raise ApprovalRequired
            return n

        outputs = [str, DeferredToolRequests]
        agent = Agent(FunctionModel(model), tools=[look_up], output_type=outputs)
        async with run.parallel():
            result = await agent.run("go")
        return [each.tool_call_id for each in result.output.approvals]

    assert outcome_of(script, caplog) == (["1"], {"1": 1, "2": 2, "3": 2})


def test_a_block_is_entered_once_and_with_async_with(caplog):
    async def script(shop, run):
        block = run.parallel()
        async with block:
            pass
        with pytest.raises(RuntimeError, match=r"only once; call run.parallel\(\)"):
            await block.__aenter__()
        with (
            pytest.raises(TypeError, match=r"write `async with run.parallel\(\):`"),
            run.parallel(),
        ):
            pass
        with pytest.raises(TypeError, match=r"write `async with run.parallel\(\):`"):
            await run.parallel()

    assert outcome_of(script, caplog, attempts=1) == (None, {})


class Scan(Entity[None], name="parallel-scan"):
    @command
    def begin(self) -> None:
        self.read.start("read")

    @job(attempts=1)
    def read(self, run: Run) -> None:
        with run.parallel():
            pass


def test_a_blocking_job_has_no_block():
    with World(1, "a", setup=[Scan]) as world:
        scan = world.until_all_up().client("web").entities(Scan)["x"]
        world.run(scan.begin(), node="web")
        with pytest.raises(ActorFailedError, match=r"cannot run steps in parallel.*async def"):
            world.run(scan.read.result("read"), node="web")
