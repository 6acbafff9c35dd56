"""The *keeper*: the parent of one worker, which interrupts and kills it on time.

It runs as a script without `site`, and imports only the standard library. So neither application
code nor a monitoring agent can delay it.

The kernel stands behind it. A *lifeline* is a pipe for whose end, or first byte, the kernel kills
the worker's process group. The member holds one, and the keeper another. A kernel timer kills a
keeper that misses its deadline, even a stopped one.

The keeper signals only children that it has not reaped, so no signal can reach a reused pid.
"""

import contextlib
import errno
import math
import os
import select
import signal
import struct
import sys
import time
from collections.abc import Callable

DEADLINES = struct.Struct("dd")  # when to interrupt, and when to kill
READ_BYTES = 16 * DEADLINES.size  # large reads of a few bytes would fragment the heap
SIGNALLED = 128  # as in a shell, the exit code for a worker's signal is this plus its number
NO_RESOURCE = SIGNALLED + 65  # the exit code for a shortage, which is above those of all signals
LATE_MAX_S = 0.2  # after the time to kill, until the kernel takes over
CLOCK_BOOTTIME = 7
TIMER_ABSTIME = 1
PR_SET_CHILD_SUBREAPER = 36


def now() -> float:
    """Read the clock of authority, as `lease.host_clock` does."""
    return time.clock_gettime(CLOCK_BOOTTIME)


def main(deadlines: int, member_lifeline: int, command: list[str]) -> int:
    """Run the worker's command, end all its descendants, and return its exit code."""
    import ctypes

    # systemd can send SIGTERM to every process, while the member still drains its jobs.
    signal.pthread_sigmask(signal.SIG_SETMASK, [signal.SIGTERM])
    signal.signal(signal.SIGCHLD, lambda *_: None)
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    set_timer = _kernel_timer()
    os.set_inheritable(deadlines, False)
    worker = _start(command, member_lifeline)
    _keep(worker, deadlines, set_timer)
    os.killpg(worker, signal.SIGKILL)
    set_timer(math.inf)
    code = os.waitstatus_to_exitcode(os.waitpid(worker, 0)[1])
    _kill_orphans()
    return code if code >= 0 else SIGNALLED - code


def _start(command: list[str], member_lifeline: int) -> int:
    """Start the worker in a process group of its own, and return its pid."""
    import fcntl

    own_lifeline, _held_until_exit = os.pipe()
    if not (worker := os.fork()):
        os.setpgid(0, 0)
        for lifeline in (member_lifeline, own_lifeline):
            os.set_inheritable(lifeline, True)
            fcntl.fcntl(lifeline, fcntl.F_SETOWN, -os.getpid())
            fcntl.fcntl(lifeline, fcntl.F_SETSIG, signal.SIGKILL)
            fcntl.fcntl(lifeline, fcntl.F_SETFL, os.O_ASYNC)
        os.execv(command[0], command)
    with contextlib.suppress(PermissionError):  # the worker has done this, and its exec
        os.setpgid(worker, worker)
    return worker


def _keep(worker: int, deadlines: int, set_timer: Callable[[float], None]) -> None:
    """Return once the worker or the member has ended, or it is time to kill."""
    woken, wake = os.pipe2(os.O_NONBLOCK)
    signal.set_wakeup_fd(wake, warn_on_full_buffer=False)
    poll = select.poll()
    poll.register(deadlines, select.POLLIN)
    poll.register(woken, select.POLLIN)
    interrupt_at = kill_at = math.inf
    while not _has_exited(worker):
        left_s = min(interrupt_at, kill_at) - now()
        ready = dict(poll.poll(1000 * min(max(0.0, left_s), 3600.0)))
        if deadlines in ready:
            if not (data := os.read(deadlines, READ_BYTES)):
                return
            interrupt_at, kill_at = DEADLINES.unpack(data[-DEADLINES.size :])
            set_timer(kill_at + min(LATE_MAX_S, (kill_at - interrupt_at) / 2))
        elif left_s <= 0:  # the pipe was empty after the deadline, so the member knows it is late
            if now() >= kill_at:
                return
            os.killpg(worker, signal.SIGINT)
            interrupt_at = math.inf
        elif woken in ready:
            os.read(woken, READ_BYTES)


def _has_exited(worker: int) -> bool:
    """Reap the adopted processes that have exited, and return whether the worker has."""
    while child := os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT):
        if child.si_pid == worker:
            return True
        os.waitpid(child.si_pid, 0)
    return False


def _kernel_timer() -> Callable[[float], None]:
    """Return a function that sets the time at which the kernel kills this process."""
    import ctypes

    library = ctypes.CDLL("librt.so.1", use_errno=True)
    timer = ctypes.c_void_p()
    sigevent = struct.pack("Pii52x", 0, signal.SIGKILL, 0)
    if library.timer_create(CLOCK_BOOTTIME, sigevent, ctypes.byref(timer)):
        raise OSError(ctypes.get_errno(), "timer_create has failed")

    def set_timer(at: float) -> None:
        when = divmod(int(at * 1e9), 10**9) if math.isfinite(at) else (0, 0)
        library.timer_settime(timer, TIMER_ABSTIME, struct.pack("4l", 0, 0, *when), None)

    return set_timer


def _kill_orphans() -> None:
    """Kill the descendants that have left the worker's group. Each death can bring new ones."""
    while killed := [int(name) for name in os.listdir("/proc") if _kill_if_child(name)]:
        for pid in killed:
            os.waitpid(pid, 0)


def _kill_if_child(name: str) -> bool:
    try:
        os.waitid(os.P_PID, int(name), os.WEXITED | os.WNOHANG | os.WNOWAIT)
        os.kill(int(name), signal.SIGKILL)
    except ValueError, ChildProcessError, PermissionError:
        return False
    return True


if __name__ == "__main__":
    # The keeper also holds the worker's socket, whose end tells the member that all are dead.
    try:
        os._exit(main(int(sys.argv[1]), int(sys.argv[2]), sys.argv[3:]))
    except OSError as error:  # also from the worker's `exec`
        if error.errno in (errno.EAGAIN, errno.EMFILE, errno.ENFILE, errno.ENOMEM):
            os._exit(NO_RESOURCE)
        raise
