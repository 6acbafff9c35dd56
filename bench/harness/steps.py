"""Parse the steps file that `bench.harness.step_writer` writes, and compute gaps and overlaps."""

from __future__ import annotations

import bisect
import math
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from itertools import chain, pairwise
from pathlib import Path

from bench.harness.processes import Tail
from bench.harness.step_writer import DONE, STOP
from node.testkit.checkers import overlapping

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
    """One instance of a singleton or an entity.

    `steps` and `done` are the sorted start and end times of steps, and `held` the intervals in
    which it had authority. `ended_at_s` is when it stopped or was killed.
    """

    name: str
    node: str
    subject: str
    steps: list[float] = field(default_factory=list)
    done: list[float] = field(default_factory=list)
    handled_at: list[float] = field(default_factory=list)  # the steps that handled a message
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
    pairs = overlapping(chain(*spans), lambda span: ("", *span))
    return sum(min(older[1], younger[1]) - younger[0] for older, younger in pairs)


def longest_gap_s(
    times: Iterable[float], since_s: float = -math.inf, until_s: float = math.inf
) -> float:
    """Return the longest gap between the times in an interval. Finite bounds count as times."""
    within = (at_s for at_s in chain(times, (since_s, until_s)) if since_s <= at_s <= until_s)
    return max((b - a for a, b in pairwise(sorted(filter(math.isfinite, within)))), default=0.0)


class StepsFile:
    """The instances in a steps file, by name. `read` parses the lines added since its last call."""

    def __init__(self, path: Path) -> None:
        self.instances: dict[str, Instance] = {}
        self.handled: list[Handled] = []
        self._tail = Tail(path)
        self._resumed_at_s: dict[str, float] = {}  # by node, until its first line after a pause

    def read(self) -> None:
        for line in self._tail.read():
            self._add(line)

    def _add(self, line: str) -> None:
        stamp, node, subject, name, kind, held_s, token, work = line.split(" ")
        at_s = float(stamp)
        if name not in self.instances:
            self.instances[name] = Instance(name, node, subject)
        instance = self.instances[name]
        follows_pause = at_s >= self._resumed_at_s.get(node, math.inf)
        if follows_pause:
            del self._resumed_at_s[node]
        if kind == DONE:
            instance.done.append(at_s)
        elif kind == STOP:
            instance.ended_at_s = at_s
        else:
            lacks_authority = held_s != "-" and float(held_s) <= 0
            if follows_pause and lacks_authority:
                instance.done.append(at_s)
            else:
                instance.steps.append(at_s)
            if held_s != "-" and float(held_s) > 0:
                held = instance.held
                begin = held.pop()[0] if held and at_s <= held[-1][1] else at_s
                held.append((begin, at_s + float(held_s)))
            instance.token = instance.token if token == "-" else int(token)
            if work != "-":
                instance.handled_at.append(at_s)
                self.handled.append(Handled(at_s, name, int(work), instance.token))

    def by_subject(self) -> dict[str, list[Instance]]:
        """Return the instances of each subject, oldest first."""
        found: dict[str, list[Instance]] = {}
        for one in reversed(self.acting(-math.inf)):
            found.setdefault(one.subject, []).append(one)
        return found

    def killed(self, node: str, at_s: float) -> None:
        """End the instances of a node that was killed at `at_s` and has exited."""
        self.read()
        for one in self.acting(-math.inf):
            if one.node == node:
                one.ended_at_s = min(one.ended_at_s, max(at_s, one.steps[-1]))

    def resumed(self, node: str, at_s: float) -> None:
        """Note that a paused node continued at `at_s`. Call this before the next `read`.

        A pause can begin between the gate's check and the step's line. Such a step had begun in
        time, so it counts as an overrun. Only the node's first line can be of this kind, whereas
        an open gate admits every timer that has become due.
        """
        self._resumed_at_s[node] = at_s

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

    def overlap_s(self, since_s: float = -math.inf) -> float:
        """Return the longest time from a newer instance's first step to an older one's last."""
        return self._longest_s(since_s, lambda one: one.steps[-1])

    def authoritative_overlap_s(self, since_s: float, until_s: float) -> float:
        """Return how long two live instances had authority at once, whether or not they ran."""
        return total_overlap_s(
            [one.held_within(since_s, until_s) for one in self.instances.values()]
        )

    def overrun_s(self, since_s: float) -> float:
        """Return the longest time that an older instance's step ran on after a newer one
        started."""
        return self._longest_s(since_s, lambda one: one.done[-1] if one.done else -math.inf)

    def coexisting(self) -> list[tuple[Instance, Instance]]:
        """Return each (older, younger) that existed at once, whether or not both took steps."""
        return self._pairs(lambda one: one.ended_at_s)

    def detects_injected_overlap(self) -> bool:
        """Add a second instance of some subject, and return whether `coexisting` reports it.

        Call this last. Raises ValueError if no message was handled.
        """
        if not self.handled:
            raise ValueError("no message was handled: cannot inject an overlap")
        # Just before a step, the existing instance is certainly alive.
        step, before = self.handled[0], set(self.coexisting())
        subject = self.instances[step.instance].subject
        self._add(f"{step.at_s - 1e-6:.6f} elsewhere {subject} injected start - - -")
        new = set(self.coexisting()) - before
        return bool(new) and all(self.instances["injected"] in pair for pair in new)

    def _pairs(self, end_s: Callable[[Instance], float]) -> list[tuple[Instance, Instance]]:
        started = self.acting(-math.inf)
        return list(overlapping(started, lambda one: (one.subject, one.steps[0], end_s(one))))

    def _longest_s(self, since_s: float, end_s: Callable[[Instance], float]) -> float:
        pairs = (pair for pair in self._pairs(end_s) if end_s(pair[0]) >= since_s)
        return max((end_s(older) - younger.steps[0] for older, younger in pairs), default=0.0)
