"""Run one round, with a lane for each contestant. The lanes mostly wait, so they run at once."""

from __future__ import annotations

import json
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from bench.failover.contest.lane import GO, RESULTS, STARTED, Plan
from bench.harness.processes import Process, ProcessGroup, Tail

ROUND_TIMEOUT_S = 1800.0

Outcome = dict[str, float] | str
"""The figures of a step, or why it failed."""


@dataclass
class _Lane:
    plan: Plan
    directory: Path
    process: Process
    results: Tail
    steps_left: list[str]
    failure: str = "its process ended early"

    @property
    def has_started(self) -> bool:
        return (self.directory / STARTED).exists()


class Round(ProcessGroup):
    """Passes the contestant, the step and its outcome to `record`, as soon as a step ends."""

    poll_s = 0.2

    def __init__(self, directory: Path, record: Callable[[str, str, Outcome], None]) -> None:
        super().__init__(directory)
        self._record = record
        self._lanes: list[_Lane] = []

    def run(self, plans: Sequence[Plan]) -> None:
        for plan in plans:
            self._start(plan)
        self.wait("the round ends", lambda: not self._lanes, ROUND_TIMEOUT_S)

    def _start(self, plan: Plan) -> None:
        directory = Path(tempfile.mkdtemp(prefix=f"{plan.name}-", dir=self.directory))
        directory.chmod(0o755)  # PostgreSQL runs in it as another user.
        process = self.spawn(directory.name, plan.command(directory), TMPDIR=str(directory))
        self._lanes.append(
            _Lane(plan, directory, process, Tail(directory / RESULTS), [*plan.steps])
        )

    def poll(self) -> None:
        # A start takes much CPU time, so the measurements wait for the last one.
        if all(lane.has_started for lane in self._lanes):
            for lane in self._lanes:
                (lane.directory / GO).touch()
        for lane in list(self._lanes):
            has_ended = not lane.process.running
            for outcome in map(json.loads, lane.results.read()):
                if isinstance(outcome, str):
                    lane.failure = outcome
                else:
                    self._record(lane.plan.name, lane.steps_left.pop(0), outcome)
            if has_ended:
                self._end(lane)

    def _end(self, lane: _Lane) -> None:
        """Give the steps after a failed one a new deployment, unless the start itself failed."""
        self._lanes.remove(lane)
        failed = lane.steps_left[:1] if lane.has_started else lane.steps_left
        for step in failed:
            self._record(lane.plan.name, step, lane.failure)
        if rest := lane.steps_left[len(failed) :]:
            self._start(replace(lane.plan, steps=rest, delay_s=0.0))
