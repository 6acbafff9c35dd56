"""Measure the delays that hit whichever code is running: waits for a CPU, and garbage collections.

The kernel counts a pause of the process and a wait for the GIL as sleep, like a blocking call, so
they are not among them.
"""

import contextlib
import gc
import os
import threading

SCHEDSTAT = "/proc/thread-self/schedstat"


class Delays:
    """The delays of the thread that creates it. Without `SCHEDSTAT`, only collections count."""

    def __init__(self) -> None:
        self._thread = threading.get_ident()
        self._queued_s = 0.0
        self._collected_s = 0.0
        self._total_s = 0.0
        self._descriptor: int | None = None
        with contextlib.suppress(OSError):
            self._descriptor = os.open(SCHEDSTAT, os.O_RDONLY)

    def total_s(self) -> float:
        """Return the running total. This opens no file, but releases the GIL.

        A collection's time includes its waits for a CPU, so only the larger increase counts. Their
        sum could exceed all the time of code that allocates much under a CPU limit.
        """
        queued_s = self._queued_s
        # A stopped loop may be run again on another thread, whose waits are not in this file.
        if self._descriptor is not None and threading.get_ident() == self._thread:
            with contextlib.suppress(OSError, IndexError, ValueError):
                # The second field is the time in the run queue, also while a cgroup is throttled.
                queued_s = int(os.pread(self._descriptor, 128, 0).split()[1]) / 1e9
        collected_s: float = sum(generation["duration"] for generation in gc.get_stats())
        self._total_s += max(queued_s - self._queued_s, collected_s - self._collected_s)
        self._queued_s = queued_s
        self._collected_s = collected_s
        return self._total_s

    def close(self) -> None:
        """Close the file."""
        descriptor, self._descriptor = self._descriptor, None
        if descriptor is not None:
            os.close(descriptor)
