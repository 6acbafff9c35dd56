"""Run a command, and leave none of its processes behind, even if the caller is killed.

    python keeper.py CALLER_PID COMMAND...

Test workers, members and servers have their own sessions, so a signal to a group would miss them.
This process adopts them when their parents exit. SIGTERM interrupts the command.
"""

from __future__ import annotations

import contextlib
import ctypes
import os
import signal
import sys
import time
from pathlib import Path

LIMIT_S = 2 * 3600.0  # ends a hang outside any test, which the per-test limit cannot see
GRACE_S = 30.0  # for fixtures to remove their namespaces, mounts and folders
PR_SET_PDEATHSIG = 1
PR_SET_CHILD_SUBREAPER = 36


def terminate_with_parent() -> None:
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGTERM, 0, 0, 0)


def main(caller: int, command: list[str]) -> int:
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGCHLD, signal.SIGTERM})
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    terminate_with_parent()
    if os.getppid() != caller:
        return 1
    for inherited in map(int, os.listdir("/proc/self/fd")):
        with contextlib.suppress(OSError):  # the listing's own descriptor is closed
            os.set_inheritable(inherited, inherited <= 2)  # a server must not hold the run's lock
    defaults = (signal.SIGINT, signal.SIGPIPE, signal.SIGXFSZ)
    child = os.posix_spawnp(
        command[0], command, os.environ, setpgroup=0, setsigmask=(), setsigdef=defaults
    )
    code = wait(child, LIMIT_S, {signal.SIGCHLD, signal.SIGTERM})
    if code is None:
        sys.stderr.write(f"\ninterrupted, or not finished within {LIMIT_S:g} s\n")
        os.killpg(child, signal.SIGINT)
        wait(child, GRACE_S, {signal.SIGCHLD})
    while left := children():
        for pid in left:
            os.kill(pid, signal.SIGKILL)
        os.wait()
    return 0 if code == 0 else 1


def wait(child: int, limit_s: float, signals: set[signal.Signals]) -> int | None:
    """Reap orphans until `child` exits. Return its status, or None after SIGTERM or the limit."""
    deadline = time.monotonic() + limit_s
    while True:
        pid, status = os.waitpid(-1, os.WNOHANG)
        if pid == child:
            return status
        if pid == 0:
            received = signal.sigtimedwait(signals, max(0.0, deadline - time.monotonic()))
            if received is None or received.si_signo == signal.SIGTERM:
                return None


def children() -> list[int]:
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):  # the process has ended
            parent = Path("/proc", pid, "stat").read_bytes().rpartition(b")")[2].split()[1]
            if int(parent) == os.getpid():
                found.append(int(pid))
    return found


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1]), sys.argv[2:]))
