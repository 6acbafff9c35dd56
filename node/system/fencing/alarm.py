"""A kernel timer for the times in which the fencer's thread cannot run, or cannot see.

It signals the main thread, which then runs a Python handler before it goes on, even after a pause
or a held GIL.
"""

import functools
import math
import signal
import struct
import threading
import weakref
from collections.abc import Callable
from types import FrameType

from lease.host_clock import boot_time_s
from node.placement.singletons.exit_timer import KernelTimers

_SIGEV_THREAD_ID = 4
_OFF = 0.0
_alarms: weakref.WeakSet[Alarm] = weakref.WeakSet()


class Alarm(KernelTimers):
    """Calls `ring` inside whatever runs on the main thread. Create it there. Raises `OSError`."""

    def __init__(self, ring: Callable[[FrameType | None], None]) -> None:
        self.ring = ring
        super().__init__()
        try:
            self._set(0, _OFF)  # this only shows that it is allowed
        except OSError:
            self.close()
            raise
        _alarms.add(self)
        # By default SIGURG is ignored, so a late one cannot end a process that is shutting down.
        if getattr(before := signal.getsignal(signal.SIGURG), "func", None) is not _ring:
            signal.signal(signal.SIGURG, functools.partial(_ring, before))

    def _events(self) -> list[bytes]:
        return [struct.pack("Piii", 0, signal.SIGURG, _SIGEV_THREAD_ID, threading.get_native_id())]

    def set(self, in_s: float) -> None:
        """Ring after this time, instead of when it was set for. With `math.inf`, do not ring."""
        self._set(0, _OFF if in_s == math.inf else boot_time_s() + max(0.0, in_s))


def _ring(before: object, number: int, frame: FrameType | None) -> None:
    for alarm in list(_alarms):
        alarm.ring(frame)
    if callable(before):
        before(number, frame)
