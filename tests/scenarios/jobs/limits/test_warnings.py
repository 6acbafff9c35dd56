"""A member reports a possible deadlock, and a stalled limit."""

import pytest

from node import Limit
from tests.scenarios.jobs.limits.scene import Scene, Task, named

pytestmark = [pytest.mark.slow, pytest.mark.core]


def holding(scene, run, task):
    """Hold a permit, and wait for what the task's name says."""

    async def hold():
        if task.name.endswith("job"):
            child = task.context.entities(Task)[f"{task.name} child"]
            await run.step("begin", child.begin)
            await run.result("child", child.work, "work")
        elif task.name.endswith("permit"):
            await scene.step(run, task.name)
        else:
            await run.limited(Limit("other", running=1)).step("earlier", scene.service, task.name)
            await run.sleep("long", 1000)

    return run.limited(scene.limit, tenant=task.name[0]).step("hold", hold)


@pytest.mark.parametrize(
    ("names", "bounds", "expected"),
    [
        (["x job", "y permit"], {"running": 2}, ["pool"]),
        (["x job", "y sleep"], {"running_per_tenant": 1}, ["pool"]),
        (["x job", "y sleep"], {"running": 2}, []),
        (["x sleep", "y sleep", "y2 sleep", "x2 sleep"], {"running_per_tenant": 1}, []),
    ],
)
def test_limit_whose_holders_are_all_blocked_is_named_once(names, bounds, expected, caplog):
    def named_limits():
        return [each.limit for each in caplog.records if "deadlocked" in each.getMessage()]

    with Scene(holding, world={"nodes": "a b"}, **bounds) as scene:
        scene.change("pause")
        scene.send("begin", *names)
        scene.world.run_for(s=1)
        scene.change("resume")
        scene.world.run_for(s=59)
        assert not named_limits()
        scene.world.run_for(s=45)
        assert named_limits() == expected
        assert caplog.text.count("harmless if they await long child jobs") == len(expected)


@pytest.mark.parametrize("bounds", [{"running": 1}, {"per_second": 0.05}])
def test_backlog_counts_as_stalled_only_while_it_does_not_move(bounds):
    with Scene(**bounds) as scene:
        scene.send("begin", *named("x", 15))
        scene.world.run_for(s=10)
        assert scene.ask_ledger("stalled_s") < 1.5
        scene.change("pause")
        scene.world.run_for(s=30)
        assert scene.ask_ledger("stalled_s") > 19
