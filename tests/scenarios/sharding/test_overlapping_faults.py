"""Faults that overlap a downing decision never leave the cluster stuck.

The partition scenario injects one kind of fault per run, so it rarely hits a second fault in the
middle of a decision. Here every run does, with the same checker.
"""

from __future__ import annotations

import pytest

from node.settings.model import Settings
from node.testkit.campaigns.partition import PartitionWorld
from node.testkit.campaigns.scenarios import SCENARIOS
from tests.conftest import HowMany


class Storm(PartitionWorld):
    """A partition, and more faults while it is being decided."""

    kinds = ("storm",)
    scenarios = SCENARIOS | {"storm": lambda world: world.play()}

    def play(self) -> None:
        dice = self.dice
        self._repartition()
        self.run_for(s=dice.uniform(0.0, 8.0))
        for _ in range(dice.randint(1, 5)):
            if len(running := self.others()) < 2:
                break
            self._inject_fault(*dice.sample(running, 2))
            self.run_for(s=dice.choice([0.01, 0.3, 2.0, 6.0]) * dice.random())
        self.wait(0.0, dice.choice([1.0, 20.0]))
        self.try_start(*self.core)

    def _repartition(self) -> None:
        self._side = self.sample(1, len(self.core) // 2, self.core)
        self.heal_all()
        self.split(self._side)

    def _inject_fault(self, one: str, other: str) -> None:
        dice = self.dice
        match dice.choice(["blink", "blink", "split", "orders", "leave", "crash", "pause"]):
            case "blink":
                self.heal_all()
                self.run_for(s=dice.choice([0.01, 0.05, 0.2, 0.5]))
                self.split(self._side)
            case "split":
                self._repartition()
            case "orders":
                self.request_down(one, other)
                if dice.random() < 0.5:
                    self.request_down(other, one)
            case "leave":
                self.begin_leave(one)
            case "crash":
                self.try_crash(one)
            case "pause":
                self.try_pause(one, dice.choice([0.6, 2.0, 4.0, 8.0]))


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["keep-majority", "keep-oldest"])
def test_after_overlapping_faults_one_instance_runs_or_all_members_have_exited(
    strategy: str, how_many: HowMany
) -> None:
    """I-88, I-89."""
    for seed in range(how_many(short=5, long=300)):
        with Storm(seed, Settings(downing=strategy)) as storm:
            assert storm.run_scenario().violations == [], seed


def test_members_asked_to_down_each_other_do_not_deadlock() -> None:
    """I-88: one of three members is dead, and the other two have promised to down each other."""
    with Storm(268, Settings(downing="keep-majority")) as storm:
        assert storm.run_scenario().violations == []
