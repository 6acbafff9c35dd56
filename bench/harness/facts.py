"""Helpers for the processes under test: an event log, a start barrier and orphan protection.

Uses the standard library only, because it also runs in the environments of other libraries.
"""

from __future__ import annotations

import asyncio
import os
import sys
import time
from collections.abc import Sequence
from pathlib import Path

FACTS = "BENCH_FACTS"
"""Environment variables: the event file and the barrier FIFO."""

ORPHANS_END_AFTER_S = 2.0

# The clock of `lease.host_clock`, which the environments of other libraries cannot import.
_CLOCK: int = (
    7 if sys.platform == "linux" else getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC)
)


def boottime_s() -> float:
    """Return CLOCK_BOOTTIME (CLOCK_MONOTONIC on macOS), which a host's processes share."""
    return time.clock_gettime(_CLOCK)


def exit_with_parent(loop: asyncio.AbstractEventLoop, parent: int) -> None:
    """Exit soon after process `parent` does. A killed benchmark cannot stop its members."""
    if os.getppid() != parent:
        os._exit(1)
    loop.call_later(ORPHANS_END_AFTER_S, exit_with_parent, loop, parent)


class Facts:
    """Appends lines `at_s observer event who detail` to the file named by $BENCH_FACTS.

    One write per loop iteration keeps processes from interleaving and disk time out of the figures.
    """

    def __init__(self, observer: str) -> None:
        self._observer = observer
        self._file = os.open(os.environ[FACTS], os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)
        self._loop = asyncio.get_running_loop()
        self._waiting: list[str] = []
        exit_with_parent(self._loop, os.getppid())

    def write(self, event: str, who: str = "-", detail: object = "-") -> None:
        """Record an event now. Fields must not contain spaces; `who` is `host:port#run`."""
        if not self._waiting:
            self._loop.call_soon(self._flush)
        self._waiting.append(f"{boottime_s():.6f} {self._observer} {event} {who} {detail}\n")

    def _flush(self) -> None:
        lines, self._waiting = self._waiting, []
        os.write(self._file, "".join(lines).encode())

    def write_all(self, event: str, whos: Sequence[str]) -> None:
        for who in whos:
            self.write(event, who)


def cpu_s(pid: int) -> float:
    """Return the scheduler's CPU time for all threads of a process."""
    tasks = Path(f"/proc/{pid}/task")
    return sum(int((one / "schedstat").read_text().split()[0]) for one in tasks.iterdir()) / 1e9
