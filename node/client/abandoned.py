"""Hasten the end of a named subscription whose generator has been dropped without `close`.

Starlette does that to a streaming response's generator, and leaves it in a reference cycle. Its
`with` block then ends only at a full garbage collection, which a quiet process may never run.
"""

import gc
import time

UNREAD_S = 5.0
TIME_SHARE_MAX = 0.02
CALLERS_MAX = 3  # searched for the generator, which may subscribe through an `ExitStack`


class Collector:
    """Runs full collections, at most every `UNREAD_S` and for a small share of the time."""

    def __init__(self) -> None:
        self._allowed_at = 0.0

    def collect(self) -> None:
        """Collect, unless it is too early or the application has turned the collector off."""
        now, cpu_s = time.monotonic(), time.thread_time()
        if now >= self._allowed_at and gc.isenabled():
            gc.collect()
            self._allowed_at = now + max(UNREAD_S, (time.thread_time() - cpu_s) / TIME_SHARE_MAX)


COLLECTOR = Collector()  # one per process, like the heap
