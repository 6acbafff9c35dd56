"""Mistakes in the declaration or use of a `Limit` are refused, and a deploy may change it."""

import pytest

from node import ActorFailedError, Limit, UnhandledMessageError
from node.services.limits.bounds import Bounds
from node.services.limits.ledger import Ledger
from node.testkit import World
from tests.scenarios.jobs.limits.scene import Scene, Task


@pytest.mark.parametrize("bound", ["running", "running_per_tenant", "per_second"])
@pytest.mark.parametrize("value", [0, -1, True, "1", float("nan"), float("inf"), 2**64])
def test_invalid_bound(bound, value):
    with pytest.raises(ValueError, match=f"{bound}={value!r}"):
        Limit("gpu", **{bound: value})


@pytest.mark.parametrize("bound", ["running", "running_per_tenant"])
def test_number_of_running_steps_is_an_integer(bound):
    with pytest.raises(ValueError, match=f"{bound}=1.5"):
        Limit("gpu", **{bound: 1.5})


@pytest.mark.parametrize("name", ["", "a/b", "x" * 65, None])
def test_invalid_name(name):
    with pytest.raises(ValueError, match="invalid name"):
        Limit(name, running=1)


def test_name_has_one_set_of_bounds():
    with pytest.raises(ValueError, match="no bound"):
        Limit("gpu")
    Limit("gpu", running=1)
    Limit("gpu", running=1)
    with pytest.raises(ValueError, match="already declared"):
        Limit("gpu", running=2)


@pytest.mark.parametrize(
    ("use", "text"),
    [
        (lambda run, limit: run.limited("pool"), "invalid limit"),
        (lambda run, limit: run.limited(limit).limited(limit), "one limit"),
        (lambda run, limit: run.limited(limit, tenant=7), "tenant=7"),
        (lambda run, limit: run.limited(limit, key="k" * 191), "invalid key"),
        (lambda run, limit: run.limited(limit, priority=0.5), "priority=0.5"),
    ],
)
def test_invalid_use_fails_the_job(use, text):
    with Scene(lambda scene, run, _: use(run, scene.limit).step("x", int), running=1) as scene:
        scene.send("begin", "x")
        with pytest.raises(ActorFailedError, match=text):
            scene.world.run(scene.tasks["x"].work.result("work"), node="web")


async def enter_run(scene, run, _):
    async with run.limited(scene.limit):
        pass


async def enter_run_blocking(scene, run, _):
    with run.limited(scene.limit):
        pass


async def enter_limit(scene, run, _):
    async with scene.limit:
        pass


async def await_run(scene, run, _):
    await run.limited(scene.limit)


@pytest.mark.parametrize("work", [enter_run, enter_run_blocking, enter_limit, await_run])
def test_use_as_a_semaphore_shows_the_right_form(work):
    with Scene(work, running=1) as scene:
        scene.send("begin", "x")
        with pytest.raises(ActorFailedError, match=r"await run\.limited\(LIMIT\)\.step"):
            scene.world.run(scene.tasks["x"].work.result("work"), node="web")


def test_spawned_actor_cannot_use_a_limit():
    with Scene(running=1) as scene:
        ref = scene.world.spawn(Task, "x", scene, persistence_id="spawned")
        scene.world.run(ref.ask(Task.begin.options(key="once").message()))
        scene.finish(1)
        assert (scene.ends, scene.calls) == ({"x": "failed"}, [])


def test_client_cannot_change_a_limit():
    with Scene(running=1) as scene:
        ledger = scene.world.client("other").entities(Ledger)["pool"]
        with pytest.raises(UnhandledMessageError, match="client"):
            scene.world.run(ledger.change("pause", Bounds()), node="other")


def test_simulated_deploy_of_a_module_changes_the_bounds(tmp_path):
    with World(nodes="a") as world:
        for running in (1, 2):
            (tmp_path / "app.py").write_text(
                f"import node\nnode.Limit('gpu', running={running})\n"
                f"class Idle(node.Entity[int], name='limited-idle'): pass\n"
            )
            world.deploy(tmp_path / "app.py")
            ledger = world["a"].call(world.system().entities, Ledger)["gpu"]
            assert world.run(ledger.status()).bounds == {"running": running}
