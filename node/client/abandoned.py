"""Hasten the end of a named subscription whose generator has been dropped without `close`.

Starlette does that to a streaming response's generator, and leaves it in a reference cycle. Its
`with` block then ends only at a full garbage collection, which a quiet process may never run.
"""

from __future__ import annotations

import gc
import inspect
import time
from types import FrameType

UNREAD_S = 5.0
TIME_SHARE_MAX = 0.02
_FRAMES = 4  # a caller may have wrapped the subscription, as in an `ExitStack`


def is_in_generator(frame: FrameType | None) -> bool:
    """Return whether a frame or one of its nearest callers is a generator."""
    for _ in range(_FRAMES):
        if frame is None:
            break
        if frame.f_code.co_flags & inspect.CO_GENERATOR:
            return True
        frame = frame.f_back
    return False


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
