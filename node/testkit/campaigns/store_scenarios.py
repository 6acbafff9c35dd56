"""The faults of runs in which the members themselves depend on the lease store."""

from node.testkit.campaigns.scenario_world import ScenarioWorld


def _store_zone(world: ScenarioWorld) -> None:
    """Only a minority reaches the stores. If it is downed, it restarts beside the majority."""
    assert world.store_faults is not None
    side = world.sample(1, (len(world.core) - 1) // 2, world.core)
    world.split(side)
    world.store_faults.cut_off(world.others(*side))
    world.wait(30.0, 70.0)


def _second_set(world: ScenarioWorld) -> None:
    """The cluster loses its stores, and new processes start that reach nothing else."""
    assert world.store_faults is not None
    world.split(world.core)
    world.store_faults.cut_off(world.core)
    world.wait(0.0, 10.0)
    world.try_start(*world.spare)
    world.wait(15.0, 50.0)


def _power_loss(world: ScenarioWorld) -> None:
    """All members but at most one are lost, and that one is paused. Some of them return."""
    paused = world.sample(0, 1, world.core)
    for name in paused:
        world.try_pause(name, world.dice.uniform(5.0, 50.0))
    lost = world.others(*paused)
    for name in lost:
        world.try_crash(name)
    world.try_start(*world.sample(1, len(lost), lost))
    world.wait(10.0, 50.0)
    world.try_start(*world.core)


SCENARIOS = {"store zone": _store_zone, "second set": _second_set, "power loss": _power_loss}
