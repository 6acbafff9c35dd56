"""Handlers that block the event loop, in the dashboard's document."""

from node.operations.reports.report import BLOCKS_MAX
from node.testkit import World
from tests.node.operations.reports.viewers import Viewer


def test_blocking_handlers_of_other_members_are_listed_within_a_limit():
    with World(seed=1, nodes="a b") as world:
        viewer = Viewer(world.until_all_up(), "a")
        assert viewer.read()["blocks"] == []
        blocked = world.system("b").runtime.loop_blocked  # no time passes in a simulated handler
        for number in range(2 * BLOCKS_MAX):
            world["b"].call(blocked, "/user/old", f"Oven.step{number}(Bake)", 0.2, 1)
        world.run_for(s=1)
        world["b"].call(blocked, "/sharding/oven/1", "Oven.bake(Bake)", 0.7, 1)
        world["b"].call(blocked, "/sharding/oven/2", "Oven.bake(Bake)", 0.3, 1)
        rows = viewer.read()["blocks"]
        assert len(rows) == BLOCKS_MAX
        assert rows[0].pop("ago_s") < 2
        assert rows[0] == {
            "handler": "Oven.bake(Bake)",
            "path": "/sharding/oven/2",
            "repeats": 2,
            "longest_s": 0.7,
            "member": world["b"].address,
        }


def test_a_slow_start_does_not_hide_that_of_another_kind_of_actor():
    with World(seed=1, nodes="a") as world:
        viewer = Viewer(world.until_all_up(), "a")
        blocked = world.system("a").runtime.loop_blocked
        world["a"].call(blocked, "/user/auditor", "start", 5.0, 1)
        world["a"].call(blocked, "/sharding/transfer/1", "start", 0.2, 1)
        longest_s = {row["path"]: row["longest_s"] for row in viewer.read()["blocks"]}
        assert longest_s == {"/user/auditor": 5.0, "/sharding/transfer/1": 0.2}
