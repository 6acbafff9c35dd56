"""A simulated run fails when any state machine leaves a deadline in the past after `tick`."""

from __future__ import annotations

import pytest

from downing.machine import DowningMachine
from gossip.machine import GossipMachine
from lease import MemoryStore
from lease.machine import LeaseMachine
from node import Actor, Settings
from node.testkit import World
from node.testkit.timeline import WorldError
from sharding.coordinator import CoordinatorMachine
from sharding.region import RegionMachine
from singleton.machine import SingletonMachine

MACHINES = [
    GossipMachine,
    DowningMachine,
    SingletonMachine,
    RegionMachine,
    CoordinatorMachine,
    LeaseMachine,
]


class Idle(Actor):
    def __init__(self, *args):
        pass


@pytest.mark.parametrize("machine", MACHINES)
def test_a_stuck_deadline_fails_the_run_and_names_the_machine(machine, monkeypatch):
    store = MemoryStore()

    def setup(system):
        lease = system.lease("one", store=store)
        system.cluster.singleton.start(type_name="one", actor=Idle, lease=lease)
        system.cluster.sharding.start(type_name="many", actor=Idle)

    with World(1, "a b", settings=Settings(downing="keep-majority"), setup=setup) as world:
        world.until_all_up()
        world.run_for(s=3)
        stuck = property(lambda self: 0.0, lambda self, value: None)
        monkeypatch.setattr(machine, "deadline", stuck, raising=False)
        # The core reads a region's deadline after an event, and an idle region has none.
        sharding = world.system("a").cluster.sharding
        world.after(1, world["a"].call, lambda: sharding.start(type_name="many", actor=Idle))
        with pytest.raises(WorldError, match=f"{machine.__name__} left a deadline in the past"):
            world.run_for(s=10)
