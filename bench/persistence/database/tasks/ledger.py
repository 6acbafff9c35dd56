"""Number the tasks of one side, and check that each of them runs."""

from __future__ import annotations

import time
from pathlib import Path

from bench.harness.child import NotMeasuredError
from bench.harness.facts import boottime_s
from bench.harness.processes import Tail

SILENCE_MAX_S = 60.0
POLL_S = 0.05


class Ledger:
    """Reads the runs that `task.perform` appends to `path`."""

    def __init__(self, path: Path) -> None:
        self.repeats = 0
        self._tail = Tail(path)
        self._issued = 0
        self._waiting: set[int] = set()
        self._latest_s = 0.0

    def issue(self, count: int) -> int:
        """Expect `count` more tasks, and return the first of their consecutive numbers."""
        first = self._issued
        self._issued += count
        self._waiting.update(range(first, self._issued))
        return first

    def wait(self, *, left: int = 0, silence_max_s: float = SILENCE_MAX_S) -> float:
        """Wait until all but `left` tasks have run, and return when the latest of them did.

        Raises `NotMeasuredError` if none runs for `silence_max_s`, so any size of backlog has time.
        """
        deadline_s = boottime_s() + silence_max_s
        while len(self._waiting) > left:
            time.sleep(POLL_S)
            if self._read():
                deadline_s = boottime_s() + silence_max_s
            elif boottime_s() > deadline_s:
                raise NotMeasuredError(
                    f"{len(self._waiting)} of {self._issued} tasks are lost or stuck, such as "
                    f"task {min(self._waiting)}: none has run for {silence_max_s:g} s"
                )
        return self._latest_s

    def _read(self) -> bool:
        """Return whether a task has run for the first time."""
        before = len(self._waiting)
        for number, at_s in map(str.split, self._tail.read()):
            if int(number) in self._waiting:
                self._waiting.remove(int(number))
                self._latest_s = max(self._latest_s, float(at_s))
            else:
                self.repeats += 1
        return len(self._waiting) < before
