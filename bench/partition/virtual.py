"""Count control frames in virtual time, for clusters too large to run on one machine.

For 3, 10 and 30 members the count is within a tenth of that of real processes.
"""

from __future__ import annotations

from downing.strategies import LeaseMajority, StoreDecides, parse
from node import Actor, ActorSystem, Settings
from node.testkit import World

JOIN_WITHIN_S = 120.0
SETTLING_S = 8.0
COUNTED_S = 5.0


class Idle(Actor):
    """A singleton that does nothing."""


def needs_store(downing: str) -> bool:
    """Return whether a strategy decides with the lease store."""
    return isinstance(parse(downing), LeaseMajority | StoreDecides)


def level_of(downing: str) -> str:
    """Return the level at which a strategy runs alone, without the singletons' leases."""
    return "none" if parse(downing) is None else "downing"


def frames_per_s(members: int, downing: str, preset: str) -> float:
    """Return the control frames per member and second while each member hosts a singleton."""

    def setup(system: ActorSystem) -> None:
        name = system.cluster.self_id.address.replace(":", "-")
        system.cluster.singleton.start(type_name=f"idle-{name}", actor=Idle)

    lease = "sqlite:leases.db" if needs_store(downing) else None  # a world simulates it
    settings = Settings(protection=level_of(downing), downing=downing, preset=preset, lease=lease)
    with World(1, nodes=members, setup=setup, settings=settings) as world:
        world.until_all_up(within_s=JOIN_WITHIN_S)
        world.run_for(s=SETTLING_S)
        before = world.network.frames_sent
        world.run_for(s=COUNTED_S)
        return (world.network.frames_sent - before) / COUNTED_S / members
