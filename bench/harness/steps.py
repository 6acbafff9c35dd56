"""Parse the steps file that `bench.harness.subject` writes, and compute gaps and overlaps."""

from __future__ import annotations

import bisect
import math
from dataclasses import dataclass, field
from itertools import combinations
from pathlib import Path

from bench.harness.processes import Tail
from bench.harness.subject import DONE, STOP

SILENCE_S = 0.5


@dataclass(frozen=True, slots=True)
class Handled:
    """A message that an instance handled, with the instance's fencing token."""

    at_s: float
    instance: str
    number: int
    token: int | None


@dataclass(eq=False)
class Instance:
    """One instance of the subject.

    `steps` and `done` are the sorted start and end times of steps, and `held` the intervals in
    which it had authority. `ended_at_s` is when it stopped or was killed.
    """

    name: str
    node: str
    steps: list[float] = field(default_factory=list)
    done: list[float] = field(default_factory=list)
    token: int | None = None
    held: list[tuple[float, float]] = field(default_factory=list)
    ended_at_s: float = math.inf

    def held_within(self, since_s: float, until_s: float) -> list[tuple[float, float]]:
        """Return the parts of the interval in which the instance was alive and had authority."""
        until_s = min(until_s, self.ended_at_s)
        spans = [(max(begin, since_s), min(end, until_s)) for begin, end in self.held]
        return [(begin, end) for begin, end in spans if begin < end]

    def steps_from(self, at_s: float) -> list[float]:
        return self.steps[bisect.bisect_left(self.steps, at_s) :]


def spans_of(steps: list[float]) -> list[tuple[float, float]]:
    """Merge step times into intervals of activity, split by gaps longer than `SILENCE_S`."""
    spans: list[tuple[float, float]] = []
    for at_s in steps:
        if spans and at_s - spans[-1][1] <= SILENCE_S:
            spans[-1] = (spans[-1][0], at_s)
        else:
            spans.append((at_s, at_s))
    return spans


def total_overlap_s(spans: list[list[tuple[float, float]]]) -> float:
    """Return the total pairwise overlap of several lists of intervals."""
    return sum(
        max(0.0, min(end, other_end) - max(begin, other_begin))
        for one, other in combinations(spans, 2)
        for begin, end in one
        for other_begin, other_end in other
    )


class StepsFile:
    """The instances in a steps file, by name. `read` parses the lines added since its last call."""

    def __init__(self, path: Path) -> None:
        self.instances: dict[str, Instance] = {}
        self.handled: list[Handled] = []
        self._tail = Tail(path)

    def read(self) -> None:
        for line in self._tail.read():
            stamp, node, name, kind, held_s, token, work = line.split(" ")
            at_s = float(stamp)
            instance = self.instances.setdefault(name, Instance(name, node))
            if kind == DONE:
                instance.done.append(at_s)
                continue
            if kind == STOP:
                instance.ended_at_s = at_s
                continue
            instance.steps.append(at_s)
            if float(held_s) > 0:
                held = instance.held
                begin = held.pop()[0] if held and at_s <= held[-1][1] else at_s
                held.append((begin, at_s + float(held_s)))
            instance.token = instance.token if token == "-" else int(token)
            if work != "-":
                self.handled.append(Handled(at_s, name, int(work), instance.token))

    def acting(self, since_s: float) -> list[Instance]:
        """Return the instances that started a step from `since_s` on, newest first."""
        found = [one for one in self.instances.values() if one.steps and one.steps[-1] >= since_s]
        return sorted(found, key=lambda one: one.steps[0], reverse=True)

    def first_of_another(self, old: Instance, since_s: float) -> float | None:
        """Return the time of the first step from `since_s` on by an instance other than `old`."""
        return min(
            (
                later[0]
                for one in self.instances.values()
                if one is not old and (later := one.steps_from(since_s))
            ),
            default=None,
        )

    def overlap_s(self, since_s: float) -> float:
        """Return the longest time from a newer instance's first step to an older one's last."""
        return self._latest_after_younger(since_s, [(one, one.steps) for one in self._alive()])

    def authoritative_overlap_s(self, since_s: float, until_s: float) -> float:
        """Return how long two live instances had authority at once, whether or not they ran."""
        return total_overlap_s(
            [one.held_within(since_s, until_s) for one in self.instances.values()]
        )

    def overrun_s(self, since_s: float) -> float:
        """Return the longest time that an older instance's step ran on after a newer one
        started."""
        return self._latest_after_younger(since_s, [(one, one.done) for one in self._alive()])

    def _alive(self) -> list[Instance]:
        return sorted(
            (one for one in self.instances.values() if one.steps), key=lambda one: one.steps[0]
        )

    def _latest_after_younger(
        self, since_s: float, written: list[tuple[Instance, list[float]]]
    ) -> float:
        worst_s = 0.0
        for place, (_, lines) in enumerate(written):
            if not lines or lines[-1] < since_s:
                continue
            for younger, _ in written[place + 1 :]:
                worst_s = max(worst_s, lines[-1] - younger.steps[0])
        return worst_s
