"""Skip the plain sleeps that a replay would repeat on its way to a stored step.

A job begins no step until all its tasks have reached their stored steps. Without this, one task
that sleeps between its steps would hold up the others for as long as it had slept in all.

In a job with several tasks, a step's commit therefore has the mark `SLEPT`, which lists the sleeps
that have led to it as `[origin, count]`. A sleep has no name, so its *origin* is the step that its
task had asked for last, or else its delay in milliseconds. A replay ends those sleeps only once
their step is the next stored one, which keeps the order of the tasks. The mark is part of the
journal's format. Release 0.14 has left it empty, which stands for any one short sleep.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import TYPE_CHECKING

import msgpack

from node.jobs.steps.log import SLEPT, StepLog
from node.storage.commits.transaction import Transaction

if TYPE_CHECKING:
    from node.jobs.replay.timers import Timer

SHORT_S = 5.0
ORIGINS_MAX = 8  # in one mark

Origin = str | int


class Sleeps:
    """The sleeps between the steps of one attempt. Tasks are given by id."""

    __slots__ = ("_before", "_last_steps", "_left", "_log", "_pending", "_slept", "_step")

    def __init__(self, log: StepLog) -> None:
        self._log = log
        self._last_steps: dict[int, str] = {}  # by task
        self._slept: dict[int, Counter[Origin]] = {}  # by task, since its last step
        self._before: dict[str, Counter[Origin]] = {}  # by step, until that is stored
        self._pending: dict[int, tuple[Origin, Timer]] = {}  # the latest sleep of each task
        self._step = ""  # whose sleeps are being skipped
        self._left: Counter[Origin | None] = Counter()

    def clear(self) -> None:
        """Forget the timers, which refer to the attempt."""
        self._pending.clear()

    def add(self, timer: Timer) -> None:
        """Note an `asyncio.sleep` of code that runs steps."""
        origin = self._last_steps.get(timer.task) or round(timer.delay_s * 1000)
        slept = self._slept.setdefault(timer.task, Counter())
        if origin in slept or len(slept) < ORIGINS_MAX:
            slept[origin] += 1
        self._pending[timer.task] = origin, timer

    def task_ended(self, task: int) -> None:
        """Forget a task, whose id another may get."""
        self._last_steps.pop(task, None)
        self._slept.pop(task, None)
        self._pending.pop(task, None)

    def step_asked(self, label: str, task: int) -> None:
        """Note that a task asks for a step."""
        self._last_steps[task] = label

    @property
    def are_unclaimed(self) -> bool:
        """Whether any task has slept since its last step."""
        return bool(self._slept)

    def lead_to(self, label: str, tasks: Iterable[int]) -> None:
        """Note that the finished sleeps of a task and of its creators have led to a step."""
        slept = Counter[Origin]()
        for task in tasks:
            if task in self._slept and not self._pending[task][1].is_pending:
                slept += self._slept.pop(task)
        if slept and self._log.get(label) is None:
            self._before[label] = slept

    def store(self, transaction: Transaction, label: str, *, has_other_tasks: bool) -> None:
        """Mark a step in the commit of its outcome or failure, if sleeps have led to it."""
        if (slept := self._before.pop(label, None)) and has_other_tasks:
            self._log.add(transaction, SLEPT + label.encode(), msgpack.packb([*slept.items()]))

    def skip_one(self, label: str) -> bool:
        """End a sleep that has led to a stored step. Return whether there was one."""
        if label != self._step:
            self._step = label
            self._left = self._read(label)
        if not self._left:
            return False
        found = [
            (origin, timer)
            for own, timer in self._pending.values()
            if (origin := own if own in self._left else None) in self._left
            and (origin is not None or timer.delay_s < SHORT_S)
            and timer.is_pending
        ]
        if not found:
            return False
        origin, timer = min(found, key=lambda each: each[1].when)
        self._left -= Counter([origin])
        timer.fire()
        return True

    def _read(self, label: str) -> Counter[Origin | None]:
        if (mark := self._log.get(SLEPT + label.encode())) is None:
            return Counter()
        return Counter(dict(msgpack.unpackb(mark.outcome)) if mark.outcome else {None: 1})
