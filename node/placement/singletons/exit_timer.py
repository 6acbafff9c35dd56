"""Kernel timers that end this process, whatever it is doing.

Neither needs the event loop or the GIL. The first has the C library call `_exit` in a thread of its
own, which gives an exit code and also ends a container's process 1. The second sends SIGKILL, which
process 1 ignores, but which also ends a stopped process. A forked child inherits neither.
"""

import errno
import os
import platform
import signal
import struct
import sys
from collections.abc import Callable
from typing import Any

from lease.host_clock import boot_time_s
from lease.libc import load_libc
from node.base.exit_codes import SELF_FENCED

# These are from <linux/time.h> and <asm-generic/siginfo.h>.
_CLOCK_BOOTTIME, _TIMER_ABSTIME = 7, 1
_SIGEV_SIGNAL, _SIGEV_THREAD = 0, 2
_SIGEVENT_BYTES = 64
_ROUNDING_S = 0.001


class KernelTimers:
    """One timer on the boot clock for each of `_events`. They are off until set, and after `close`.

    Raises `OSError`, whose text gives the remedy, if they cannot be created.
    """

    def __init__(self) -> None:
        self._library = _load_library()
        self._timers: list[object] = []
        # The timers follow the kernel's clock. A library such as libfaketime shifts only Python's.
        if not is_same_clock(boot_time_s, self._kernel_time_s):
            raise OSError("the boot clock is faked; run the member without libfaketime or the like")
        import ctypes

        for event in self._events():
            timer, padded = ctypes.c_void_p(), event.ljust(_SIGEVENT_BYTES, b"\0")
            if self._library.timer_create(_CLOCK_BOOTTIME, padded, ctypes.byref(timer)):
                number = ctypes.get_errno()
                self.close()
                raise OSError(_why_not_created(number))
            self._timers.append(timer)

    def _events(self) -> list[bytes]:
        """A `struct sigevent` begins with a value, a signal, a method, and a function or thread."""
        raise NotImplementedError

    def _set(self, index: int, at: float) -> None:
        when = struct.pack("4l", 0, 0, *divmod(int(at * 1e9), 10**9))
        if self._library.timer_settime(self._timers[index], _TIMER_ABSTIME, when, None):
            raise OSError("timer_settime has failed; allow it in the seccomp profile")

    def close(self) -> None:
        """Delete the timers."""
        while self._timers:
            self._library.timer_delete(self._timers.pop())

    def _kernel_time_s(self) -> float:
        import ctypes

        now = (ctypes.c_long * 2)()
        self._library.clock_gettime(_CLOCK_BOOTTIME, now)
        return float(now[0] + now[1] / 1e9)


class ExitTimer(KernelTimers):
    """The two timers of a leased singleton."""

    def _events(self) -> list[bytes]:
        import ctypes

        exit_ = ctypes.cast(self._library._exit, ctypes.c_void_p).value
        # The value is passed as a pointer, so the code fills one on any byte order.
        return [
            struct.pack("PiiP", SELF_FENCED, 0, _SIGEV_THREAD, exit_),
            struct.pack("Pii", 0, signal.SIGKILL, _SIGEV_SIGNAL),
        ]

    def set(self, exit_at: float, kill_at: float) -> None:
        """Replace both times, which are on the boot clock. A past time takes effect at once."""
        self._set(0, exit_at)
        self._set(1, kill_at)


def is_same_clock(one: Callable[[], float], other: Callable[[], float]) -> bool:
    """Return whether two clocks agree. A pause between the readings does not change the result."""
    return one() - _ROUNDING_S < other() < one() + _ROUNDING_S


def _why_not_created(number: int) -> str:
    remedy = "allow it in the seccomp profile"
    if number in (errno.EAGAIN, errno.ENOMEM):
        remedy = "raise the limits of pending signals (ulimit -i) and of threads"
    return f"timer_create has failed ({os.strerror(number)}); {remedy}"


def _load_library() -> Any:
    if sys.platform != "linux":
        raise OSError("it needs the timers of Linux; run the member there")
    # There, the names of the time functions lead to variants with another `struct timespec`.
    if sys.maxsize < 2**32 and platform.libc_ver()[0] != "glibc":
        raise OSError("it does not support a 32-bit musl; use a 64-bit Python or glibc")
    return load_libc()
