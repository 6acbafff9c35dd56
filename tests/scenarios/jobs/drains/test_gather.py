"""`run.gather` lets all its branches end before it raises."""

import asyncio
import contextlib

import pytest

from node import ActorFailedError, DomainError, Entity, Limit, Run, command, job
from node.testkit import World
from tests.scenarios.jobs.drains.shop import Shop

pytestmark = pytest.mark.asyncio_versions


def call(shop, run, name, takes_s, failures=0):
    """A step that returns its name, except that its first calls fail."""

    async def function():
        await shop.service(name, takes_s, shop.calls[name] < failures)
        return name

    return run.step(name, function)


def error_of(shop):
    shop.begin("x")
    shop.run_until(lambda: shop.ends, within_s=60)
    return shop.ends["x"].error


def test_results_have_the_order_of_the_arguments():
    async def body(shop, run, actor, key):
        slow = call(shop, run, "slow", 2)
        task = asyncio.create_task(call(shop, run, "task", 1))
        query = actor.context.singleton(shop.single).is_active(key)
        found = await run.gather(slow, run.gather(task, query), run.gather(), slow)
        assert found == ["slow", ["task", True], [], "slow"]

    with Shop(body, attempts=1) as shop:
        assert error_of(shop) is None
        assert abs(shop.began_at["slow"] - shop.began_at["task"]) < 0.5


@pytest.mark.parametrize("place", ["method", "step", "gather"])
def test_clean_up_follows_all_steps_and_a_retry_repeats_only_the_failed_one(place, caplog):
    async def body(shop, run, actor, key):
        files = ["a", "b"]

        async def count():
            await shop.service("count", 3)
            return len(files)

        async def both():
            try:
                return await run.gather(call(shop, run, "bad", 0.1, 1), run.step("count", count))
            finally:
                files.clear()

        if place == "gather":
            found, _ = await run.gather(both(), call(shop, run, "side", 5))
        else:
            found = await (run.step("outer", both) if place == "step" else both())
        assert list(found) == ["bad", 2]

    with Shop(body, drain_s=1) as shop:
        assert error_of(shop) is None
        assert shop.repeated == ["bad"]
        assert "Worker.work has" not in caplog.text


def test_a_step_that_keeps_failing_uses_the_jobs_attempts():
    async def body(shop, run, actor, key):
        await run.gather(call(shop, run, "mail", 2), call(shop, run, "bad", 1, 99))

    with Shop(body, attempts=3) as shop:
        assert error_of(shop).type_name == "ConnectionError"
        assert shop.calls == {"mail": 1, "bad": 3}


@pytest.mark.parametrize("is_in_step", [False, True])
def test_one_retry_repeats_all_failed_steps_although_a_branch_went_on(is_in_step):
    async def body(shop, run, actor, key):
        async def go_on():
            await call(shop, run, "first", 1)
            await call(shop, run, "second", 1)

        async def wrapped(names):
            try:
                await run.gather(*(call(shop, run, each, 0.1, 1) for each in names))
            except ConnectionError as error:
                raise RuntimeError from error

        def everything():
            return run.gather(wrapped("ab"), wrapped("cd"), go_on())

        await (run.step("outer", everything) if is_in_step else everything())

    with Shop(body) as shop:
        assert error_of(shop) is None
        assert (sorted(shop.repeated), len(shop.attempts)) == (list("abcd"), 2)


def test_a_retry_and_a_replay_catch_the_same_failure():
    caught = []

    async def body(shop, run, actor, key):
        try:
            await run.gather(call(shop, run, "late", 1, 1), call(shop, run, "early", 0.1, 1))
        except ConnectionError as error:
            caught.append(str(error))
            await call(shop, run, "fallback", 0.1)
        await call(shop, run, "bad", 0.1, 1)
        await run.sleep("pause", 10)

    with Shop(body) as shop:
        shop.add_member()
        shop.begin("x")
        shop.run_for(s=5)
        shop.leave("a")
        shop.run_until(lambda: shop.ends)
        assert (caught, shop.repeated) == (["late"] * 3, ["bad"])


def test_a_refusal_ends_the_job_after_the_other_steps():
    def refuse():
        raise DomainError("no")

    async def body(shop, run, actor, key):
        await run.gather(call(shop, run, "slow", 3), run.step("refuse", refuse))

    with Shop(body) as shop:
        assert isinstance(error_of(shop), DomainError)
        assert shop.now > shop.began_at["slow"] + 2.9
        assert len(shop.attempts) == 1


@pytest.mark.parametrize("failures", [0, 1])
def test_waits_rest_and_continue_on_the_next_host(failures):
    async def body(shop, run, actor, key):
        waits = run.gather(run.sleep("pause", 10), run.wait("added", lambda: actor.state))
        assert await run.gather(call(shop, run, "mail", 0.1, failures), waits) == [
            "mail",
            [None, 1],
        ]

    with Shop(body, timeout_s=2) as shop:
        shop.add_member()
        shop.begin("x")
        shop.run_for(s=3)
        shop.leave("a", within_s=2)  # a job that did not rest would get its drain_s
        shop.run(shop.chief.add(), node="web")
        shop.run_for(s=1)
        assert shop.calls == {"mail": 1}
        shop.finish(1)
        assert shop.calls == {"mail": 1 + failures}


def test_a_drain_stops_the_branches_between_their_steps():
    async def body(shop, run, actor, key):
        async def branch(name, takes_s):
            for number in range(4):
                await call(shop, run, f"{name}/{number}", takes_s)

        await run.gather(branch("a", 1.1), branch("b", 1.7))

    with Shop(body, drain_s=2) as shop:
        shop.add_member()
        shop.begin("x")
        shop.leave("a")
        shop.finish(1)
        assert (shop.hosts("x"), len(shop.calls), shop.repeated) == ("ab", 8, [])


@pytest.mark.parametrize("has_inner_steps", [False, True])
def test_a_failed_limited_step_lets_the_queued_ones_run(has_inner_steps):
    limit = Limit("gathered", running=1)

    async def body(shop, run, actor, key):
        async def send(name):
            if has_inner_steps:
                await run.step("prepare", str)
            await shop.service(name, 1, not shop.calls)

        await run.gather(*(run.limited(limit).step(each, send, each) for each in "abc"))

    with Shop(body) as shop:
        assert error_of(shop) is None
        assert sorted(shop.calls.values()) == [1, 1, 2]
        first, second, third = sorted(shop.began_at.values())
        assert min(second - first, third - second) >= 1


@pytest.mark.parametrize(
    "cause",
    ["cancel", "timeout_s", "leave", "timeout", pytest.param("anyio", marks=pytest.mark.dev_extra)],
)
def test_a_cancellation_waits_for_the_branches(cause):
    ended = []

    async def work(name, closes_s):
        try:
            await asyncio.sleep(60)
        finally:
            with contextlib.suppress(asyncio.CancelledError):  # anyio cancels every await
                await asyncio.sleep(closes_s)
            ended.append(name)

    async def body(shop, run, actor, key):
        steps = run.step("a", work, "a", 0.1), run.gather(run.step("b", work, "b", 0.3))
        async with contextlib.AsyncExitStack() as stack:
            stack.push(lambda kind, *_: ended.append(kind))
            if cause == "timeout":
                await stack.enter_async_context(asyncio.timeout(1))
            elif cause == "anyio":
                import anyio

                stack.enter_context(anyio.fail_after(1))
            await run.gather(*steps, call(shop, run, "bad", 0.1, 1))

    with Shop(body, attempts=1, drain_s=0, timeout_s=1 if cause == "timeout_s" else None) as shop:
        shop.begin("x")
        shop.run_for(s=0.5)
        if cause == "cancel":
            shop.run(shop.chief.cancel("x"), node="web")
        elif cause == "leave":
            shop.begin_leave()
        shop.run_until(lambda: len(ended) == 3)
        raised = TimeoutError if cause in ("timeout", "anyio") else asyncio.CancelledError
        assert ended == ["a", "b", raised]


@pytest.mark.parametrize(
    ("failures", "raised"), [(0, asyncio.CancelledError), (1, ConnectionError)]
)
def test_a_cancelled_branch_stops_no_other_and_hides_no_failure(failures, raised):
    async def body(shop, run, actor, key):
        task = asyncio.create_task(asyncio.sleep(60))
        task.cancel()
        with pytest.raises(raised):
            await run.gather(task, call(shop, run, "mail", 2, failures))
        assert shop.now > shop.began_at["mail"] + 1.9

    with Shop(body, attempts=1) as shop:
        assert error_of(shop) is None


def test_an_invalid_branch_starts_no_other():
    async def body(shop, run, actor, key):
        for invalid in [], (each for each in ()), shop.service, None:
            with pytest.raises(TypeError, match=r"invalid branch.*run.gather\(\*steps\)"):
                run.gather(call(shop, run, "mail", 0), invalid)
        await asyncio.sleep(1)

    with Shop(body, attempts=1) as shop:
        assert error_of(shop) is None
        assert not shop.calls


class Scan(Entity[None], name="gathered-scan"):
    @command
    def begin(self) -> None:
        self.read.start("read")

    @job(attempts=1)
    def read(self, run: Run) -> None:
        run.gather(asyncio.sleep(1))


def test_a_blocking_job_cannot_gather():
    with World(1, "a", setup=[Scan]) as world:
        scan = world.until_all_up().client("web").entities(Scan)["x"]
        world.run(scan.begin(), node="web")
        with pytest.raises(ActorFailedError, match=r"cannot gather steps.*async def"):
            world.run(scan.read.result("read"), node="web")


class Deal(Entity[int], name="gathered-deal"):
    @command
    def begin(self) -> None:
        self.close.start("close")

    @command
    def add(self) -> int:
        self.state += 1
        return self.state

    @job
    async def close(self, run: Run) -> int:
        async def branch(name):
            await run.step(f"add/{name}", run.commit, self.add.message())
            return await run.wait(name, lambda: self.state > 2 and self.state)

        inner = run.step("outer", lambda: run.gather(branch("b"), run.sleep("pause", 60)))
        first, (second, _) = await run.gather(branch("a"), inner)
        return first + second


@pytest.mark.parametrize("interrupt", [False, True])
def test_a_job_whose_branches_wait_leaves_memory(interrupt):
    with World(1, "a", setup=[Deal], interrupt=interrupt) as world:
        system = world.until_all_up().system("a")
        deal = system.entities(Deal)["x"]
        world.run(deal.begin())
        world.skip(s=3600)
        assert system.journal_state()["actors"] == 0
        assert world.run(deal.add()) == 3
        assert world.run(deal.close.result("close")) == 6
