"""A rate whose function begins with a limited step is refused, because it would be exceeded."""

import asyncio

import pytest

from node import Limit
from tests.scenarios.jobs.limits.scene import Scene


def directly(scene, run, name):
    return scene.step(run, name)


def through_a_step(scene, run, name):
    return run.step("between", scene.step, run, name)


def gathered(scene, run, name):
    return run.gather(scene.step(run, name), scene.step(run, f"{name} too"))


def under_a_timeout(scene, run, name):
    return asyncio.wait_for(scene.step(run, name), 60)


async def after_a_call(scene, run, name):
    await scene.service("fetch")
    await scene.step(run, name)


async def after_a_step(scene, run, name):
    await run.step("fetch", scene.service, "fetch")
    await scene.step(run, name)


def beside_a_call(scene, run, name):
    return run.gather(scene.service("fetch"), scene.step(run, name))


def within(inner, **bounds):
    def body(scene, run, task):
        return run.limited(Limit("outer", **bounds)).step("outer", inner, scene, run, task.name)

    return body


@pytest.mark.parametrize("inner", [directly, through_a_step, gathered, under_a_timeout])
def test_a_rate_that_begins_with_a_limited_step_parks_the_job(inner, caplog):
    with Scene(within(inner, per_second=1), running=1) as scene:
        scene.send("begin", "x", "y")
        scene.world.run_for(s=5)
        scene.drain(30)
        texts = [each.error for each in caplog.records if "parked" in each.getMessage()]
        assert (scene.names, scene.ends) == ([], {})
        assert "nests the limit 'pool' in 'outer'" in texts[0]
        assert "put the rate innermost" in texts[0]


@pytest.mark.parametrize("inner", [after_a_call, after_a_step, beside_a_call])
def test_a_limited_step_after_the_rated_call_runs_with_a_warning(inner):
    with Scene(within(inner, per_second=1), running=1) as scene:
        scene.send("begin", "x")
        scene.finish(1)
        warnings = str(scene.world.system().runtime.diagnostics.warnings)
        assert (scene.names, warnings.count("nests the limit")) == (["fetch", "x"], 1)


def test_a_retry_that_replays_the_rated_call_goes_on_to_its_limited_step():
    with Scene(within(after_a_step, per_second=1), running=1) as scene:
        scene.failures["x"] = 1
        scene.send("begin", "x")
        scene.finish(1)
        assert (scene.names, scene.ends) == (["fetch", "x", "x"], {"x": None})


def test_a_rate_within_another_limit_holds():
    with Scene(within(directly, running=5), per_second=1) as scene:
        scene.send("begin", *"abcde")
        scene.finish(5)
        assert (len(scene.names), scene.most_starts(0.9)) == (5, 1)
        assert "nests the limit" not in str(scene.world.system().runtime.diagnostics.warnings)
