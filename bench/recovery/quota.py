"""Imitate a container's CPU limit with SIGSTOP and SIGCONT, which need no privileges."""

from __future__ import annotations

import contextlib
import signal
import threading
import time

from bench.harness.processes import Process

PERIOD_S = 0.1  # the default of cgroups
CHECK_MIN_S = 0.003


def used_s(process: Process) -> float:
    """Return the CPU time of a process, including that of threads that have ended. Linux only."""
    return time.clock_gettime((~process.process.pid << 3) | 2)  # as clock_getcpuclockid(3) does


class Quota:
    """Lets `process` use `cores` until `end`. An overrun is deducted from the next periods."""

    def __init__(self, process: Process, cores: float) -> None:
        self._process = process
        self._budget_s = cores * PERIOD_S
        self._has_ended = False
        self._thread = threading.Thread(target=self._enforce, daemon=True)
        self._thread.start()

    def end(self) -> None:
        """Leave the process running, without a limit."""
        self._has_ended = True
        self._thread.join()

    def _enforce(self) -> None:
        with contextlib.suppress(OSError):  # the process has exited
            allowed_s, ends_at = used_s(self._process), time.monotonic()
            while not self._has_ended:
                ends_at += PERIOD_S
                allowed_s = min(allowed_s, used_s(self._process)) + self._budget_s
                self._run_period(allowed_s, ends_at)
            self._process.signal(signal.SIGCONT)

    def _run_period(self, allowed_s: float, ends_at: float) -> None:
        if used_s(self._process) < allowed_s:
            self._process.signal(signal.SIGCONT)
        while (period_left_s := ends_at - time.monotonic()) > 0:
            left_s = allowed_s - used_s(self._process)
            if left_s > 0:
                time.sleep(min(period_left_s, max(left_s, CHECK_MIN_S)))
            else:
                self._process.signal(signal.SIGSTOP)
                time.sleep(period_left_s)
