"""The scenarios that the sharding simulation adds to those of the singleton."""

import contextlib
from collections.abc import Callable

from node.errors import TenureError
from node.system.actor_system import ActorSystem
from node.testkit.campaigns import scenarios
from node.testkit.campaigns.scenario_world import ScenarioWorld
from node.testkit.campaigns.workloads import COORDINATOR, TYPE


def _schedule_commands(world: ScenarioWorld, within_s: float, most: int = 3) -> None:
    """Schedule random rebalances and coordinator moves."""
    for _ in range(world.dice.randint(0, most)):
        command = world.dice.choice([_rebalance, _rebalance, _move_coordinator])
        world.after(within_s * world.dice.random(), command, world)


def _rebalance(world: ScenarioWorld) -> None:
    name = world.dice.choice(world.core)
    world.try_call(name, lambda system: system.cluster.sharding.rebalance(type_name=TYPE))


def _move_coordinator(world: ScenarioWorld) -> None:
    world.told.covered.add("coordinator move")
    name = world.dice.choice(world.core)
    world.try_call(name, _move)


def _wait_for_end(world: ScenarioWorld, name: str) -> None:
    world.run_until(lambda: not world[name].running, within_s=60.0)


def _leave_and_return(world: ScenarioWorld, name: str) -> None:
    world.begin_leave(name)
    _wait_for_end(world, name)
    world.run_for(s=3.0 * world.dice.random())
    world.try_start(name)


def _rolling_restart(world: ScenarioWorld) -> None:
    _schedule_commands(world, 30.0)
    for name in world.core:
        _leave_and_return(world, name)
        world.run_for(s=world.dice.choice([0.5, 3.0]))


def _shuffle(world: ScenarioWorld) -> None:
    _schedule_commands(world, 20.0)
    for _ in range(world.dice.randint(2, 5)):
        what = world.dice.choice(["leave", "join", "rebalance", "move"])
        if what == "leave":
            _leave_and_return(world, world.dice.choice(world.core))
        elif what == "join" and (absent := [n for n in world.spare if not world[n].running]):
            world.told.covered.add("join")
            world.try_start(absent[0])
        elif what == "rebalance":
            _rebalance(world)
        else:
            _move_coordinator(world)
        world.run_for(s=4.0 * world.dice.random())


def _coordinator_moves(world: ScenarioWorld) -> None:
    world.told.covered.add("join")
    world.try_start(world.spare[0])
    for _ in range(world.dice.randint(3, 8)):
        _move_coordinator(world)
        if world.dice.random() < 0.5:
            _rebalance(world)
        world.run_for(s=2.0 * world.dice.random())


def _retire(world: ScenarioWorld) -> None:
    """Nodes stop hosting the type and start again."""
    _schedule_commands(world, 10.0)
    for name in world.sample(1, len(world.core) - 1, world.core):
        world.try_call(name, lambda system: system.cluster.sharding.stop(type_name=TYPE))
        world.run_for(s=world.dice.choice([0.0, 0.1, 2.0, 8.0]))
    world.run_for(s=5.0 * world.dice.random())
    for name in world.core:
        world.try_call(name, world.start_hosting)
        world.run_for(s=world.dice.random())


def _coordinator_pause(world: ScenarioWorld) -> None:
    pause_s = world.draw_pause_s()
    if world.dice.random() < 0.5:
        _rebalance(world)
    world.try_pause(world.host, pause_s)
    _schedule_commands(world, 5.0)
    world.wait(5.0, 15.0 + pause_s)


def _pauses(world: ScenarioWorld) -> None:
    """Several nodes pause, in turn or at once."""
    for name in world.sample(1, len(world.core), world.core):
        pause_s = world.dice.choice([0.1, 0.6, 2.0, 4.0, 8.0])
        world.after(10.0 * world.dice.random(), world.try_pause, name, pause_s)
    _schedule_commands(world, 12.0)
    world.wait(12.0, 30.0)


def _move_and_crash(world: ScenarioWorld) -> None:
    """A member crashes while the coordinator moves."""
    _move_coordinator(world)
    world.run_for(s=world.dice.choice([0.0, 0.001, 0.005, 0.05, 0.5]))
    name = world.host if world.dice.random() < 0.5 else world.dice.choice(world.core)
    world.crash(name, silent=world.dice.random() < 0.5)
    world.wait()
    world.try_start(*world.core)


def _move_and_cut(world: ScenarioWorld) -> None:
    _move_coordinator(world)
    world.run_for(s=world.dice.choice([0.0, 0.001, 0.005, 0.05, 0.5]))
    world.split(world.sample(1, len(world.core) // 2, world.core))
    _schedule_commands(world, 10.0)
    world.wait(3.0, 30.0)


def _rebalance_and_crash(world: ScenarioWorld) -> None:
    """A member crashes while shards move to a joiner."""
    world.told.covered.add("join")
    world.try_start(world.spare[0])
    world.run_for(s=5.0 * world.dice.random())
    _rebalance(world)
    world.run_for(s=world.dice.choice([0.0, 0.001, 0.005, 0.05]))
    name = world.dice.choice([*world.core, world.spare[0]])
    if world[name].running:
        world.crash(name, silent=world.dice.random() < 0.5)
    world.wait()
    world.try_start(*world.core)


def _lossy_shuffle(world: ScenarioWorld) -> None:
    world.lose_frames(world.dice.choice([0.02, 0.1]))
    _schedule_commands(world, 20.0, most=6)
    if world.dice.random() < 0.5:
        world.begin_leave(world.dice.choice(world.core))
    world.wait(10.0, 30.0)


def _lossy_retire(world: ScenarioWorld) -> None:
    """Messages about stopping and starting are delayed or lost."""
    world.lose_frames(world.dice.choice([0.05, 0.2]))
    world.shape(delay_s=(0.0005, 0.5))
    _retire(world)
    world.wait(3.0, 10.0)


async def _move(system: ActorSystem) -> None:
    """Move the coordinator. The request may fail."""
    with contextlib.suppress(TimeoutError, LookupError, TenureError):
        await system.cluster.singleton.move(type_name=COORDINATOR)


SCENARIOS: dict[str, Callable[[ScenarioWorld], None]] = {
    **scenarios.SCENARIOS,
    "rolling restart": _rolling_restart, "shuffle": _shuffle,
    "coordinator moves": _coordinator_moves, "retire": _retire,
    "coordinator pause": _coordinator_pause, "pauses": _pauses, "move and crash": _move_and_crash,
    "move and cut": _move_and_cut, "rebalance and crash": _rebalance_and_crash,
    "lossy shuffle": _lossy_shuffle, "lossy retire": _lossy_retire,
}  # fmt: skip
