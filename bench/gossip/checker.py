"""Record the verdicts of simulated members about each other.

A verdict (`Declaration`) is an observer publishing that a reachable member became unreachable, down
or removed. Only the experiment, which knows the injected faults, decides whether it is false.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection
from dataclasses import dataclass

from bench.gossip.network import Network
from gossip.events import MemberChanged, MemberRemoved, ReachabilityChanged
from gossip.membership import NodeId, Status


@dataclass(frozen=True, slots=True)
class Declaration:
    """`observer` marked `subject` as failed at time `at`."""

    at: float
    observer: int
    subject: int


class Checker:
    """Watches a network and records the verdicts."""

    def __init__(self, network: Network) -> None:
        self._network = network
        self.declarations: list[Declaration] = []
        # How often a subject went from no verdicts to some.
        self.episodes: Counter[int] = Counter()
        self._held: defaultdict[int, dict[int, float]] = defaultdict(dict)
        network.watchers.append(self)

    def __call__(self, index: int, fact: object, now: float) -> None:
        kind = type(fact)
        if kind is ReachabilityChanged:
            assert isinstance(fact, ReachabilityChanged)
            self._moved(index, fact.id, not fact.reachable, now)
        elif kind is MemberRemoved:
            assert isinstance(fact, MemberRemoved)
            self._moved(index, fact.id, True, now)
        elif kind is MemberChanged:
            assert isinstance(fact, MemberChanged)
            if fact.member.status is Status.DOWN:
                self._moved(index, fact.member.id, True, now)

    def _moved(self, observer: int, node: NodeId, is_held: bool, now: float) -> None:
        subject = self._network.index_of(node)
        if subject is None:
            return
        held = self._held[subject]
        if is_held == (observer in held):
            return
        if not is_held:
            del held[observer]
            return
        if not held:
            self.episodes[subject] += 1
        held[observer] = now
        self.declarations.append(Declaration(now, observer, subject))

    def holders(self, subject: int) -> dict[int, float]:
        """Return the observers that currently consider the subject failed, and since when."""
        return self._held[subject]

    def is_held_by(self, subject: int, observers: Collection[int]) -> bool:
        """Return whether all these observers consider the subject failed."""
        held = self._held[subject]
        return len(held) >= len(observers) and all(observer in held for observer in observers)

    def false(self, faulty: Collection[int], *, at_healthy: bool = False) -> int:
        """Count the verdicts about healthy members; with `at_healthy`, by healthy observers
        only."""
        broken = frozenset(faulty)
        return sum(
            one.subject not in broken and not (at_healthy and one.observer in broken)
            for one in self.declarations
        )
