"""Ways in which workflow systems are known to mix up the runs of a job. None happens here."""

import asyncio

import pytest

from node import Settings
from node.testkit import World
from tests.scenarios.jobs.drains.shop import Shop
from tests.scenarios.jobs.waits.rig import Rig, desks
from tests.support.branches import caught


@pytest.mark.parametrize("ending", ["failure", "cancel", "delete"])
def test_a_job_under_a_reused_key_gets_no_step_of_the_earlier_one(ending):
    async def script(desk, run):
        lines = await run.step("read", lambda: list(desk.state))
        if ending == "failure" and not lines:
            raise ConnectionError  # a failed job keeps its steps
        await run.sleep("rest", 5)
        return lines

    with desks(script) as rig:
        rig.begin("limited")
        rig.world.run_for(s=1)
        if ending != "failure":
            rig.call(rig.of().cancel("limited") if ending == "cancel" else rig.of().delete())
        rig.call(rig.of().add("new"))
        rig.begin("limited")
        rig.world.run_for(s=0.5)
        rig.restart("crash")
        assert rig.call(rig.of().limited.result("limited")) == ["new"]


@pytest.mark.parametrize("signal_at_s", [1, 29.5])
def test_two_members_that_recover_one_job_act_on_one_outcome_of_its_wait(signal_at_s):
    async def script(desk, run):
        hosts.append(world.here().name)
        lines = await run.wait("signal", lambda: len(desk.state), 30)
        await run.step("act", acts.append, lines)
        return lines

    hosts, acts, rig = [], [], Rig((), script)
    rig.idle_s = 600
    with World(1, "a b", setup=rig.setup, settings=Settings(protection="none")) as world:
        rig.world, rig.client = world, world.until_all_up().client("web")
        world.run_for(s=3)
        rig.begin()
        world.run_until(lambda: hosts)
        world.partition("a | b web" if hosts == ["a"] else "b | a web")
        world.run_for(s=signal_at_s)
        rig.call(rig.of().add("yes"))
        world.run_for(s=30)
        world.heal_all()
        rig.end()
    assert {*hosts} == {"a", "b"}
    assert {*acts} == {each.result for each in rig.ends} == {acts[0]}


def test_the_late_end_of_a_timed_out_attempt_does_not_replace_that_of_the_next():
    async def body(shop, run, actor, key):
        if run.attempt == 1:
            try:
                await asyncio.sleep(100)
            except asyncio.CancelledError:
                await asyncio.sleep(0.9)
                raise ConnectionError from None

    with Shop(body, timeout_s=3, backoff_s=0.01) as shop:
        shop.begin("x")
        shop.run_for(s=15)
        assert shop.run(shop.chief.work.result("x"), node="web") is None
        assert (shop.ends["x"].outcome, len(shop.attempts)) == ("done", 2)


def test_a_job_that_ends_at_its_timeout_has_one_outcome():
    async def body(shop, run, actor, key):
        await run.step("work", shop.service, key, 3 + int(key) / 1000)

    keys = [*map(str, range(-12, 6))]
    with Shop(body, timeout_s=3, attempts=1) as shop:
        shop.journal_faults("a").delay_s = 0.001
        for key in keys:
            shop.begin(key, on=key)
        shop.run_for(s=15)
        results = {key: shop.workers[key].work.result(key) for key in keys}
        done = {key for key in keys if shop.run(caught(results[key]), node="web") is None}
        assert done == {key for key in keys if shop.ends[key].outcome == "done"}
        assert 0 < len(done) < len(keys) == shop.calls.total()


def test_a_job_that_cancels_a_step_does_not_lose_its_own_cancellation():
    async def script(desk, run):
        runs.append(run)
        async with asyncio.TaskGroup() as group:
            step = group.create_task(run.step("long", asyncio.sleep, 100))
            await run.wait("stop", lambda: len(desk.state))
            step.cancel()
        await run.step("next", asyncio.sleep, 5)

    async def both():
        await asyncio.gather(rig.of().add("stop"), rig.of().cancel())

    runs = []
    with desks(script) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        rig.call(both())
        rig.world.run_for(s=15)
        assert ([each.outcome for each in rig.ends], len(runs)) == (["cancelled"], 1)


def test_a_retry_gets_gathered_steps_in_the_order_of_their_ends():
    async def script(desk, run):
        async def one(name, takes_s):
            order.append(await run.step(name, asyncio.sleep, takes_s, name))

        order = []
        await run.gather(one("a", 3), one("b", 1), one("c", 2))
        await run.step("mail", divmod, 1, run.attempt - 1)
        return "".join(order), run.attempt

    with desks(script) as rig:
        rig.begin()
        assert [*rig.result()] == ["bca", 2]
