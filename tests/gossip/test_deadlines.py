"""A tick always moves the deadline forward, even when work that is due has to wait."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from typing import Any

import pytest

from gossip.events import LeaveRequested
from tests.gossip.cluster import GossipNetwork, Node
from tests.support.marks import slow_after_first

AT_ONE_INSTANT_MAX = 50


class Patient(GossipNetwork):
    """A cluster that limits how often a machine may run at one instant."""

    def __init__(self, seed: int = 1, **settings: Any) -> None:
        super().__init__(seed, replace(GossipNetwork().settings, **settings))
        self._acted: Counter[tuple[str, float]] = Counter()
        self.observer = self._look

    def _look(self, name: str, node: Node, effects: list[object]) -> None:
        key = (name, self.now)
        self._acted[key] += 1
        waits_s = node.machine.deadline - self.now
        assert self._acted[key] < AT_ONE_INSTANT_MAX, f"{name} spins: {waits_s} s to its deadline"

    def form(self, names: str) -> None:
        """Start these members and wait until all are up. a leads."""
        for name in names.split():
            self.start(name, "a")
        self.wait(self.all_up(names), within_s=10)
        self.run_for(3)


def test_new_leader_does_not_spin_on_a_tombstone_that_its_predecessor_pruned() -> None:
    cluster = Patient(tombstone_ttl_s=30.0)
    cluster.form("a b c d")
    gone = cluster.nodes["d"].id
    cluster.feed("d", LeaveRequested())
    cluster.run_for(40)
    assert gone not in cluster.nodes["b"].view.gone
    cluster.feed("a", LeaveRequested())
    cluster.run_for(40)
    assert cluster.nodes["b"].view.gone == {}


def test_blocked_pruning_does_not_spin() -> None:
    """The tombstone of c has expired, but d is isolated and blocks the leader."""
    cluster = Patient(tombstone_ttl_s=30.0)
    cluster.form("a b c d")
    cluster.feed("c", LeaveRequested())
    cluster.run_for(5)
    gone = cluster.nodes["c"].id
    cluster.cut("d", "a b")
    cluster.run_for(60)
    view = cluster.nodes["a"].view
    assert view is not None
    assert gone in view.gone
    assert not view.converged
    cluster.heal()
    cluster.run_for(30)
    view = cluster.nodes["a"].view
    assert view is not None
    assert gone not in view.gone


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_isolated_joiner_does_not_lead_or_spin(seed: int) -> None:
    """c loses all counted members before it is up. It may not remove them, or the joiner d."""
    cluster = Patient(seed)
    cluster.form("a b")
    cluster.cut("a", "b")
    cluster.run_for(10)
    cluster.start("d", "b")
    cluster.start("c", "b")
    cluster.run_for(1)
    cluster.cut("c", "a b d")
    cluster.run_for(60)
    view = cluster.nodes["c"].view
    assert view is not None
    assert cluster.nodes["c"].id in view.by_id
    cluster.heal()
    cluster.run_for(20)


@pytest.mark.parametrize("names", slow_after_first(["a b", "a b c d e"]))
def test_isolated_member_does_not_spin(names: str) -> None:
    cluster = Patient()
    cluster.form(names)
    cluster.start("f", "a")
    cluster.run_for(0.05)
    for name in names.split():
        for other in [*names.split(), "f"]:
            if name != other:
                cluster.cut(name, other)
    cluster.run_for(60)
    cluster.heal()
    cluster.run_for(60)
