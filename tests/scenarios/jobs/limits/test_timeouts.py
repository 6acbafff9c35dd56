"""A timeout that ends a step's wait for its permit is stored, like that of any wait."""

import asyncio
from collections import Counter

import anyio
import pytest

from tests.scenarios.jobs.limits.scene import Scene, named
from tests.support.branches import caught
from tests.support.marks import slow_after_first


async def timeout(step, delay_s=4):
    async with asyncio.timeout(delay_s):
        await step


async def wait_for(step):
    await asyncio.wait_for(step, 4)


async def fail_after(step):
    with anyio.fail_after(4):
        await step


async def around_a_group(step):
    async with asyncio.timeout(4), asyncio.TaskGroup() as group:
        group.create_task(step)


def with_fallback(bounded):
    async def body(scene, run, task):
        await run.step("first", str)
        try:
            await bounded(scene.step(run, f"{task.name} primary"))
        except TimeoutError:
            await run.step("fallback", scene.service, f"{task.name} fallback")
        await run.step("log", scene.service, f"{task.name} log", 3)

    return body


@pytest.mark.parametrize("is_moved", [False, True], ids=["retry", "move"])
@pytest.mark.parametrize(
    "bounded", slow_after_first([timeout, wait_for, fail_after, around_a_group])
)
def test_a_replay_does_not_call_the_provider_that_was_given_up(bounded, is_moved):
    with Scene(with_fallback(bounded), running=1) as scene:
        scene.failures["x log"] = 0 if is_moved else 1
        scene.change("pause")
        scene.send("begin", "x")
        scene.until(lambda: "x log" in scene.names)
        scene.change("resume")
        if is_moved:
            scene.world.deploy(scene.setup)
        scene.finish(1)
        assert scene.names == ["x fallback", "x log", "x log"]


def test_a_permit_that_arrives_with_the_timeout_leads_to_one_provider():
    async def body(scene, run, task):
        async def call(patience):
            patience.reschedule(None)
            await scene.service(f"primary {task.name}")

        await asyncio.sleep(int(task.name) / 3)
        try:
            async with asyncio.timeout(int(task.name) / 400) as patience:
                await run.limited(scene.limit).step("call", call, patience)
        except TimeoutError:
            await run.step("fallback", scene.service, f"fallback {task.name}")
        await run.step("log", str)
        if run.attempt == 1:
            raise ConnectionError

    names = named("", 30)[1:]
    with Scene(body, running=30) as scene:
        scene.world.journal_faults("a").reply_delay_s = 0.01
        scene.send("begin", *names)
        scene.finish(len(names))
        assert sorted(each.split()[1] for each in scene.names) == sorted(names)
        assert {each.split()[0] for each in scene.names} == {"primary", "fallback"}


async def gathers_and_raises(scene, run, task):
    steps = (timeout(scene.step(run, name)) for name in "abcde")
    if any(await run.gather(*map(caught, steps))):
        raise ConnectionError


async def raises_through_a_step(scene, run, task):
    for name in "abcde":
        await run.step(f"outer {name}", lambda name=name: timeout(scene.step(run, name)))


async def raises_the_first_after_a_step(scene, run, task):
    steps = (timeout(scene.step(run, name)) for name in "abcde")
    for error in filter(None, await run.gather(*map(caught, steps))):
        await run.step("note", str)
        raise error


@pytest.mark.parametrize(
    "body", [gathers_and_raises, raises_through_a_step, raises_the_first_after_a_step]
)
def test_a_retry_waits_again_for_the_permits_whose_timeouts_have_failed_the_attempt(body):
    with Scene(body, running=5) as scene:
        scene.change("pause")
        scene.send("begin", "x")
        scene.world.run_for(s=4.5)
        scene.change("resume")
        scene.finish(1)
        assert (scene.ends, sorted(scene.names)) == ({"x": None}, list("abcde"))


def test_a_timeout_beside_a_queued_step_is_stored():
    async def body(scene, run, task):
        async with asyncio.TaskGroup() as group:
            group.create_task(scene.step(run, "queued"))
            try:
                await run.gather(timeout(run.step("slow", scene.service, "slow", 9)))
            except TimeoutError:
                await run.step("log", scene.service, "log")

    with Scene(body, running=1) as scene:
        scene.failures["log"] = 1
        scene.change("pause")
        scene.send("begin", "x")
        scene.world.run_for(s=10)
        scene.change("resume")
        scene.finish(1)
        assert Counter(scene.names) == {"slow": 1, "log": 2, "queued": 1}


async def raises_for_unsent_items(scene, run, task):
    errors = [await caught(timeout(scene.step(run, name))) for name in "ab"]
    if any(errors):
        raise ConnectionError from errors[0]


@pytest.mark.parametrize(
    ("body", "failing", "calls"),
    [
        (raises_for_unsent_items, "", ["b", "a"]),
        (with_fallback(timeout), "x fallback", [*["x fallback"] * 3, "x log"]),
        (with_fallback(timeout), "x log", ["x fallback", "x log", "x log", "x log"]),
    ],
)
def test_a_timeout_lasts_once_another_step_has_begun_unless_it_is_raised(body, failing, calls):
    with Scene(body, running=1) as scene:
        scene.failures[failing] = 2
        scene.change("pause")
        scene.send("begin", "x")
        scene.world.run_for(s=4.5)
        scene.change("resume")
        scene.finish(1)
        assert (scene.ends, scene.names) == ({"x": None}, calls)
