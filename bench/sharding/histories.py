"""Parse the entities' steps files and find overlaps and gaps.

A line is `at_s node life entity kind number`, where `life` identifies one instance of the entity.
"""

from __future__ import annotations

import itertools
import math
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

START, STEP, STOP = "start", "step", "stop"


@dataclass(eq=False)
class Life:
    """One instance of an entity. `stopped` is set if it recorded its stop."""

    name: str
    entity: str
    node: str
    began_s: float
    last_s: float
    stopped: bool = False
    steps: list[float] = field(default_factory=list)
    numbers: list[int] = field(default_factory=list)

    def ended_s(self, killed: Mapping[str, float]) -> float:
        """Return the latest possible end, given when nodes were killed; infinite if it may be
        alive.
        """
        if self.stopped:
            return self.last_s
        at_s = killed.get(self.node, math.inf)
        return math.inf if math.isinf(at_s) else max(at_s, self.last_s)


@dataclass(frozen=True, slots=True)
class Overlap:
    """Two instances of one entity that were alive at once."""

    entity: str
    older: str
    younger: str
    for_s: float


def lives_of(lines: Iterable[str]) -> dict[str, list[Life]]:
    """Group lines, in any order, into each entity's instances, oldest first."""
    found: dict[str, Life] = {}
    written = [line.split() for line in lines]
    for at, node, name, entity, kind, number in sorted(written, key=lambda words: float(words[0])):
        at_s = float(at)
        life = found.get(name)
        if life is None:
            life = found[name] = Life(name, entity, node, at_s, at_s)
        life.last_s = at_s
        if kind == STEP:
            life.steps.append(at_s)
            life.numbers.append(int(number))
        elif kind == STOP:
            life.stopped = True
    lives: dict[str, list[Life]] = {}
    for life in found.values():  # Ordered by their first lines.
        lives.setdefault(life.entity, []).append(life)
    return lives


def overlaps(
    lives: Mapping[str, Sequence[Life]], killed: Mapping[str, float] | None = None
) -> list[Overlap]:
    """Return every instance that started before an earlier one of the same entity ended."""
    ends = killed or {}
    found = []
    for entity, own in sorted(lives.items()):
        for older, younger in itertools.combinations(own, 2):
            ended_s = older.ended_s(ends)
            if younger.began_s < ended_s:
                until_s = min(ended_s, max(older.last_s, younger.last_s))
                for_s = max(0.0, until_s - younger.began_s)
                found.append(Overlap(entity, older.name, younger.name, for_s))
    return found


def with_injected_overlap(lines: Sequence[str]) -> list[str]:
    """Add a line that makes two instances overlap. Raises ValueError if there is no step."""
    for line in lines:
        at, _, name, entity, kind, _ = line.split()
        if kind == STEP:
            # Just before a step, the existing instance is certainly alive.
            before_s = float(at) - 1e-6
            return [*lines, f"{before_s:.6f} elsewhere:1 injected-{name} {entity} {START} -"]
    raise ValueError("no entity has taken a step: cannot inject an overlap")


def detects_injected_overlap(
    lines: Sequence[str], killed: Mapping[str, float] | None = None
) -> bool:
    """Return whether the checker detects an overlap injected into these lines."""
    before = {(one.older, one.younger) for one in overlaps(lives_of(lines), killed)}
    after = {
        (one.older, one.younger) for one in overlaps(lives_of(with_injected_overlap(lines)), killed)
    }
    new = after - before
    return bool(new) and all("injected-" in f"{older}{younger}" for older, younger in new)


def longest_gap_s(
    own: Sequence[Life], since_s: float = -math.inf, until_s: float = math.inf
) -> float:
    """Return the longest gap between an entity's steps in an interval. Finite bounds count as
    steps.
    """
    steps = sorted(at for life in own for at in life.steps if since_s <= at <= until_s)
    edges = [at for at in (since_s, until_s) if math.isfinite(at)]
    return max((b - a for a, b in itertools.pairwise(sorted([*edges, *steps]))), default=0.0)


def node_at(own: Sequence[Life], at_s: float) -> str | None:
    """Return the node of the latest instance that had started by `at_s`."""
    begun = [life for life in own if life.began_s <= at_s]
    return begun[-1].node if begun else None


def first_step_s(own: Sequence[Life], node: str, since_s: float) -> float | None:
    """Return the time of the first step from `since_s` on that was not taken on `node`."""
    return min(
        (at for life in own if life.node != node for at in life.steps if at >= since_s),
        default=None,
    )


def handled(lives: Mapping[str, Sequence[Life]]) -> Counter[int]:
    """Count how often each message number was handled."""
    return Counter(n for own in lives.values() for life in own for n in life.numbers)
