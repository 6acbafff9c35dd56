"""The open waits of one attempt, indexed so that one wait's end does not scan the others."""

import asyncio
import bisect
from collections.abc import Callable
from dataclasses import dataclass
from itertools import chain, islice, takewhile
from math import inf
from typing import Any

from node.storage.formats.job_rows import Waiting

Condition = Callable[[], Any]


@dataclass(slots=True, eq=False)
class Wait:
    """An open wait. It is checked again at `check_at`, which like `listed` has Unix times."""

    listed: Waiting
    condition: Condition | None
    check_at: float
    woken: asyncio.Future[None]
    follows: Callable[[], float | None] | None  # a deadline that is a function of the state
    number: int = 0  # in the order of opening


def _by_time(wait: Wait) -> tuple[float, int]:
    return wait.check_at, wait.number


class OpenWaits:
    """The waits in which the tasks of an attempt are suspended."""

    def __init__(self) -> None:
        self.by_label: dict[str, Wait] = {}
        self.with_condition: dict[str, Wait] = {}
        self.futures: set[asyncio.Future[None]] = set()
        self.woken: set[Wait] = set()  # their tasks have yet to resume
        self._sorted: dict[bool, list[Wait]] = {True: [], False: []}  # by `has_condition`
        self._count = 0

    def __bool__(self) -> bool:
        return bool(self.by_label)

    def add(self, wait: Wait) -> None:
        """Open a wait. It replaces an earlier try whose cancellation is still on its way."""
        label = wait.listed.step
        if earlier := self.by_label.get(label):
            self.discard(earlier)
        self._count += 1
        wait.number = self._count
        self.by_label[label] = wait
        if wait.listed.has_condition:
            self.with_condition[label] = wait
        self.futures.add(wait.woken)
        bisect.insort(self._sorted[wait.listed.has_condition], wait, key=_by_time)

    def discard(self, wait: Wait) -> None:
        """Close a wait, unless a later try has replaced it."""
        label, waits = wait.listed.step, self._sorted[wait.listed.has_condition]
        self.woken.discard(wait)
        if self.by_label.get(label) is wait:
            del self.by_label[label]
            self.with_condition.pop(label, None)
            self.futures.remove(wait.woken)
            del waits[bisect.bisect_left(waits, _by_time(wait), key=_by_time)]

    def wake(self, wait: Wait) -> None:
        """Resume a wait's step, which then checks its condition and deadline again."""
        if not wait.woken.done():
            self.woken.add(wait)
            wait.woken.set_result(None)

    def wake_until(self, at: float) -> None:
        """Wake the due waits in the order of their deadlines, which a hold ends together."""
        due = (takewhile(lambda w: w.check_at <= at, each) for each in self._sorted.values())
        for wait in sorted(chain(*due), key=lambda w: (w.listed.until or inf, w.number)):
            self.wake(wait)

    @property
    def next_check_at(self) -> float:
        """The earliest `check_at`. There must be a wait."""
        return min(waits[0].check_at for waits in self._sorted.values() if waits)

    def listed(self, count: int) -> tuple[Waiting, ...]:
        """Return the earliest waits for the job's row, beginning with those with a condition."""
        waits = chain(self._sorted[True], self._sorted[False])
        return tuple(each.listed for each in islice(waits, count))
