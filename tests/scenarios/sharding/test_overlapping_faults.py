"""Faults on top of one another, too fast for any to be settled: a cluster never stays stuck.

The scenario *partition* draws one kind of fault and heals it. What needs a second fault in the
midst of a decision (a heal of one round trip, a death just after it, an order on either side) it
meets once in thousands of seeds. Here each run is made of such; the judge is the same.
"""

from __future__ import annotations

import pytest

from node.settings.model import Settings
from node.simulation.partition import PartitionWorld
from node.simulation.scenarios import SCENARIOS
from tests.conftest import HowMany


class Storm(PartitionWorld):
    """A split, and some more faults while it is being decided."""

    kinds = ("storm",)
    scenarios = SCENARIOS | {"storm": lambda world: world.play()}

    def play(self) -> None:
        dice = self.dice
        self._split_anew()
        self.run_for(s=dice.uniform(0.0, 8.0))
        for _ in range(dice.randint(1, 5)):
            if len(running := self.others()) < 2:
                break
            self._strike(*dice.sample(running, 2))
            self.run_for(s=dice.choice([0.01, 0.3, 2.0, 6.0]) * dice.random())
        self.wait(0.0, dice.choice([1.0, 20.0]))
        self.try_start(*self.core)

    def _split_anew(self) -> None:
        self._side = self.sample(1, len(self.core) // 2, self.core)
        self.heal_all()
        self.split(self._side)

    def _strike(self, one: str, other: str) -> None:
        dice = self.dice
        match dice.choice(["blink", "blink", "split", "orders", "leave", "crash", "pause"]):
            case "blink":
                self.heal_all()
                self.run_for(s=dice.choice([0.01, 0.05, 0.2, 0.5]))
                self.split(self._side)
            case "split":
                self._split_anew()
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
def test_after_a_storm_one_acts_or_all_have_ended(strategy: str, how_many: HowMany) -> None:
    """I-88, I-89."""
    for seed in range(how_many(short=5, long=300)):
        with Storm(seed, Settings(downing=strategy)) as storm:
            assert storm.run_scenario().violations == [], seed


def test_two_that_were_ordered_to_down_each_other_do_not_wait_for_each_other() -> None:
    """I-88: of three one is dead, and each of the others has promised about the other."""
    with Storm(268, Settings(downing="keep-majority")) as storm:
        assert storm.run_scenario().violations == []
