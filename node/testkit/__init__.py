"""Test actors and clusters in virtual time. See docs/testing.md.

    def test_reminder_comes_after_an_hour() -> None:
        with World(seed=1) as world:
            probe = world.probe()
            world.spawn(Reminder, probe.ref).tell(RemindIn(3600.0))
            probe.expect_none(within_s=3599)
            probe.expect(Reminded)

Tests are plain functions. They run the production code with a simulated event loop, network, clock
and random source, so a seed always gives the same run. Threads, sockets and subprocesses raise an
error. A set of tasks or futures iterates by memory address: sort it first.

To read the code, start at `world.py`, then `stage.py` and `loop.py`.
"""

from node.testkit.checkers import (
    CheckFailedError,
    StepLog,
    TwoOnlyWhileViewsDiffer,
    acting_max,
    check_one_view,
    overlaps,
)
from node.testkit.probe import Probe
from node.testkit.sim_node import SimNode
from node.testkit.stage import Stage
from node.testkit.subject import Subject
from node.testkit.timeline import LivelockError, WorldError
from node.testkit.world import World

__all__ = [
    "CheckFailedError",
    "LivelockError",
    "Probe",
    "SimNode",
    "Stage",
    "StepLog",
    "Subject",
    "TwoOnlyWhileViewsDiffer",
    "World",
    "WorldError",
    "acting_max",
    "check_one_view",
    "overlaps",
]
