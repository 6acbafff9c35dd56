"""Helpers for the processes under test: clocks and orphan protection.

Uses the standard library only, because it also runs in the environments of other libraries.
"""

from __future__ import annotations

import asyncio
import os
import sys
import time
from pathlib import Path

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


def cpu_s(pid: int) -> float:
    """Return the scheduler's CPU time for all threads of a process."""
    tasks = Path(f"/proc/{pid}/task")
    return sum(int((one / "schedstat").read_text().split()[0]) for one in tasks.iterdir()) / 1e9
