"""What happened in a round, read from the steps file alone.

Decides what an instance is, when it acted first and last, and how long two acted at once. Every
instant is CLOCK_BOOTTIME as the acting process wrote it. Pure: text in, figures out. Called by
`bench.partition.rounds` and `tests/processes`.
"""

from __future__ import annotations

import bisect
import math
from dataclasses import dataclass, field
from itertools import combinations
from pathlib import Path

from bench.harness.subject import DONE, STOP


@dataclass(frozen=True, slots=True)
class Handled:
    """An order that an instance handled; `token` as it stood in the line."""

    at_s: float
    instance: str
    number: int
    token: int | None


@dataclass(eq=False)
class Instance:
    """One life of the subject. `steps` are instants at which it began one, `done` at which one
    ended, `held` from when to when it said to have authority; all in order. `token` is that of its
    lease, None without one. `ended_at_s`: when it stopped or was killed."""

    name: str
    node: str
    steps: list[float] = field(default_factory=list)
    done: list[float] = field(default_factory=list)
    token: int | None = None
    held: list[tuple[float, float]] = field(default_factory=list)
    ended_at_s: float = math.inf

    def held_within(self, since_s: float, until_s: float) -> list[tuple[float, float]]:
        """From when to when between these instants it lived and had authority."""
        until_s = min(until_s, self.ended_at_s)
        spans = [(max(begin, since_s), min(end, until_s)) for begin, end in self.held]
        return [(begin, end) for begin, end in spans if begin < end]

    def steps_from(self, at_s: float) -> list[float]:
        """The steps begun at this instant or later."""
        return self.steps[bisect.bisect_left(self.steps, at_s) :]


def both_s(spans: list[list[tuple[float, float]]]) -> float:
    """For how long two of these, each a list of (from, to), coincide."""
    return sum(
        max(0.0, min(end, other_end) - max(begin, other_begin))
        for one, other in combinations(spans, 2)
        for begin, end in one
        for other_begin, other_end in other
    )


class StepsFile:
    """All instances that a steps file tells of, by name; `read` takes in what is new."""

    def __init__(self, path: Path) -> None:
        self.instances: dict[str, Instance] = {}
        self.handled: list[Handled] = []
        self._path = path
        self._read_bytes = 0

    def read(self) -> None:
        """Take in the lines written since the last time."""
        if not self._path.exists():
            return
        with self._path.open("rb") as file:
            file.seek(self._read_bytes)
            data = file.read()
        whole = data[: data.rfind(b"\n") + 1]
        self._read_bytes += len(whole)
        for line in whole.decode().splitlines():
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
        """Those that began a step at this instant or later, the newest first."""
        found = [one for one in self.instances.values() if one.steps and one.steps[-1] >= since_s]
        return sorted(found, key=lambda one: one.steps[0], reverse=True)

    def first_of_another(self, old: Instance, since_s: float) -> float | None:
        """When an instance that is not `old` first acted at this instant or later."""
        return min(
            (
                later[0]
                for one in self.instances.values()
                if one is not old and (later := one.steps_from(since_s))
            ),
            default=None,
        )

    def overlap_s(self, since_s: float) -> float:
        """For how long at most two instances acted at once: from the first step of the younger one
        to the last of the older. 0 when the older had begun its last step before."""
        return self._latest_after_younger(since_s, [(one, one.steps) for one in self._alive()])

    def authoritative_overlap_s(self, since_s: float, until_s: float) -> float:
        """For how long two living instances had authority at once, whether they used it or not."""
        return both_s([one.held_within(since_s, until_s) for one in self.instances.values()])

    def overrun_s(self, since_s: float) -> float:
        """For how long at most a step that an older instance had begun ran on while a younger one
        acted."""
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
