"""Choose the situations that are worth playing, and play each with each fault.

A side can only run if it is a quorum of its view and of some member's base, or if it needs no vote
because the absent members are all joining or leaving. Every release requires at least that, so a
lasting partition is played only if both sides pass this test. Of the situations that differ only in
their past, the one with the shortest history is played, since it has the fewest electorates.
"""

import copy
import itertools
import random
from collections import Counter
from functools import cache
from typing import NamedTuple

from downing.strategies import parse
from gossip.membership import Status
from tests.explorer import faults, histories, lists
from tests.explorer.cluster import SplitCluster
from tests.explorer.histories import Situation

STRATEGIES = (
    "keep-majority",
    "witness-majority",
    "lease-majority:release_after_s=1",  # so that a second side can acquire it within a run
    "keep-oldest",
    "keep-oldest:down_if_alone=false",
    "keep-referee:referee=m:1",  # a founder
    "keep-referee:referee=u:1",  # a joiner
    "static-quorum:quorum_size=2",
    "down-all",
)


class Violation(NamedTuple):
    situation: Situation
    fault: faults.Fault
    older: frozenset
    pair: tuple

    def __str__(self):
        older = f", with {' '.join(sorted(self.older))} of the older release" if self.older else ""
        who = f"{self.pair[0]} has written off {self.pair[1]}, and both have contact"
        return f"{who}\n{self.situation}\n  {self.fault}{older}"


class Search:
    """With `older` rules, some members run those."""

    def __init__(self, strategy, bounds, kind, rules, older=None):
        self.counts = Counter()
        self._strategy = strategy
        self._bounds = bounds
        self._kind = kind
        self._rules = rules
        self._older = older

    def violations(self, sample=None, where=None):
        """Yield the violations, smallest first, in a fixed `sample` of the situations or in all."""
        # The other side's votes and processes can come back, or be removed by the proof of a crash.
        sides = {faults.healing: 1, faults.crashes: 0}.get(self._kind, 2)
        situations = list(filter(where, candidates(self._strategy, self._bounds, sides)))
        self.counts["candidates"] = count = len(situations)
        chosen = sorted(random.Random(1).sample(range(count), min(count, sample or count)))
        for situation in map(situations.__getitem__, chosen):
            self.counts["played"] += 1
            for fault, older in itertools.product(self._kind(situation), self._mixes(situation)):
                if pair := self.play(situation, fault, older):
                    yield Violation(situation, fault, older, pair)

    def _mixes(self, situation):
        """The older members: either side, or only the lowest or highest address of each."""
        if self._older is None:
            return [frozenset()]
        sides = [side.names for side in situation.sides]
        mixes = {*sides, frozenset(map(min, sides)), frozenset(map(max, sides))}
        return sorted(mixes - {sides[0] | sides[1]}, key=sorted)

    def play(self, situation, fault, older=()):
        """Return the pair of members that violates the claim in this one run, or None."""

        def rules_of(name):
            return self._older if name in older else self._rules

        cluster = SplitCluster(situation, self._strategy, rules_of, copy.copy(fault))
        pair = cluster.play()
        self.counts["runs"] += 1
        self.counts["takeovers"] += cluster.has_taken_over
        return pair


@cache
def candidates(strategy, bounds, sides_min):
    """The distinct situations in which at least so many sides may run."""
    found = {}
    for history, knowledge in _partitions(bounds):
        judged = [[(_may_run(strategy, *each), *each) for each in sides] for sides in knowledge]
        for one, other in itertools.product(*judged):
            if one[0] + other[0] >= sides_min:
                key = tuple(_essence(strategy, *each[1:], sides_min == 2) for each in (one, other))
                if key not in found or len(history) < len(found[key].history):
                    found[key] = Situation(history, (one[1], other[1]))
    return sorted(found.values(), key=lambda s: (len(s.history[-1].entries), len(s.history)))


@cache
def _partitions(bounds):
    """Each history with, for both sides, the pairs of a `Side` and its members' bases."""
    return [
        (history, [[(s, Situation(history, ()).bases(s)) for s in sides] for sides in knowledge])
        for history, knowledge in histories.partitions(bounds)
    ]


def _essence(strategy, side, bases, is_isolated):
    """What a side can tell apart. In isolation, a base only says which of its parts are quorums."""
    if is_isolated:
        return _shape(strategy, side.view), *(_quorums(strategy, b, side.names) for b in bases)
    return side.names, *(_shape(strategy, each) for each in (side.view, *bases))


@cache
def _shape(strategy, entries):
    by_age = sorted((entry for entry in entries if entry.counts), key=lambda e: e.up_number)
    return lists.picture(entries), "oldest" in strategy and "".join(e.name for e in by_age)


@cache
def _quorums(strategy, base, names):
    rule, members = parse(strategy), lists.members_of(base)
    parts = [set(map(lists.node, part)) for part in histories.subsets(sorted(names), len(names))]
    tests = itertools.product((rule.survives, rule.survives_with_lease), parts)
    return names, names & lists.counted(base), *(test(members, part) for test, part in tests)


def _may_run(strategy, side, bases):
    names, view = side.names, side.view
    if lists.up(view) <= names:
        may_lead = names & lists.counted(view) or not lists.counted(view)
        return bool(may_lead and names & (lists.up(view) | lists.joiners(view)))
    # The other side's leavers are dropped before the vote.
    rest = tuple(entry for entry in view if entry.name in names or entry.status <= Status.UP)
    return _is_quorum(strategy, rest, names) and any(
        _is_quorum(strategy, base, names) for base in bases if base
    )


@cache
def _is_quorum(strategy, entries, names):
    present = set(map(lists.node, names))
    return parse(strategy).survives_with_lease(lists.members_of(entries), present)
