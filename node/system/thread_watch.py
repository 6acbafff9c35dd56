"""End a starting member whose stores get no threads, so that its failure shows as an exit.

A limit that is too low never passes. A member that has worked outlasts a shortage instead, because
its stores have their threads, and its successor might get none.
"""

import asyncio
from collections.abc import Callable

from lease.connections.shortages import refused_store_threads

CHECK_EVERY_S = 1.0
SHORTAGE_MAX_S = 10.0  # more than the longest pause between the attempts of a store

_WHY = (
    "its stores cannot start their threads; raise the limit on processes (ulimit -u, TasksMax, "
    "podPidsLimit) or on address space (ulimit -v)"
)


class ThreadWatch:
    """Calls `fail` if a shortage lasts. It stops once the member `is_ready` without one."""

    def __init__(self, is_ready: Callable[[], bool], fail: Callable[[str], None]) -> None:
        self._loop = asyncio.get_running_loop()
        self._is_ready = is_ready
        self._fail = fail
        self._refusals = refused_store_threads.count
        self._first_at: float | None = None  # of the current shortage
        self._last_at = self._loop.time()
        self._timer = self._loop.call_later(CHECK_EVERY_S, self._check)

    def _check(self) -> None:
        now = self._loop.time()
        if self._refusals != refused_store_threads.count:
            self._refusals = refused_store_threads.count
            self._last_at = now
            if self._first_at is None:
                self._first_at = now
            elif now - self._first_at >= SHORTAGE_MAX_S:
                self._fail(_WHY)
                return
        elif now - self._last_at >= SHORTAGE_MAX_S:
            self._first_at = None
            if self._is_ready():
                return
        self._timer = self._loop.call_later(CHECK_EVERY_S, self._check)

    def close(self) -> None:
        """Stop watching."""
        self._timer.cancel()
