"""Detect the exit of a process by polling /proc, where pidfds are unavailable.

Some Python builds lack `os.pidfd_open`, kernels before 5.3 return ENOSYS, and seccomp filters
return ENOSYS or EPERM. An exit is treated as proof of a crash, so a failure to read /proc never
counts as one.
"""

import asyncio
import os
from collections.abc import Callable
from typing import NamedTuple

from gossip.membership import NodeId

POLL_S = 0.05

# Positions in /proc/<pid>/stat, counted from the field after the command name; see proc(5).
_STATE, _THREAD_COUNT, _START_TICKS = 0, 17, 19


def stat_path(pid: int) -> str:
    """Return the file that has a process's start time as its peers read it.

    QEMU's user emulation invents a process's own file, but not that of its main thread.
    """
    thread = f"/proc/{pid}/task/{pid}/stat"
    return thread if pid == os.getpid() and os.path.exists(thread) else f"/proc/{pid}/stat"


class _Watched(NamedTuple):
    descriptor: int | None  # of /proc/<pid>/stat; None if the process was already gone
    start_ticks: int
    ended: Callable[[], None]


class PollingWatch:
    """A `ProcessWatch` that reads /proc/<pid>/stat of each watched process every `POLL_S`.

    The file stays open, so it keeps referring to the same process even if the pid is reused.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._watched: dict[NodeId, _Watched] = {}
        self._timer: asyncio.TimerHandle | None = None

    def watch(self, peer: NodeId, pid: int, start_ticks: int, ended: Callable[[], None]) -> bool:
        """Call `ended` once, from the loop, after the process has exited.

        Returns False, and never calls `ended`, if /proc does not show the process.
        """
        self.unwatch(peer)
        if pid <= 0 or start_ticks <= 0 or not _proc_shows_our_namespace():
            return False
        descriptor = None
        try:
            descriptor = os.open(stat_path(pid), os.O_RDONLY)
        except OSError:
            if _may_exist(pid):  # hidden by hidepid, or no descriptor is left
                return False
        watched = _Watched(descriptor, start_ticks, ended)
        self._watched[peer] = watched
        if _has_exited(watched) is None:
            self.unwatch(peer)
            return False
        if self._timer is None:
            self._timer = self._loop.call_later(POLL_S, self._poll)
        return True

    def unwatch(self, peer: NodeId) -> None:
        """Stop watching a peer; unknown peers are ignored."""
        watched = self._watched.pop(peer, None)
        if watched is not None and watched.descriptor is not None:
            os.close(watched.descriptor)
        if not self._watched and self._timer is not None:
            self._timer.cancel()
            self._timer = None

    def close(self) -> None:
        """Stop watching all peers."""
        for peer in list(self._watched):
            self.unwatch(peer)

    def _poll(self) -> None:
        self._timer = self._loop.call_later(POLL_S, self._poll)
        for peer, watched in list(self._watched.items()):
            # An earlier callback in this loop may have removed or replaced the watch.
            if self._watched.get(peer) is watched and _has_exited(watched):
                self.unwatch(peer)
                watched.ended()


def _has_exited(watched: _Watched) -> bool | None:
    """Whether the process has exited; None if /proc gives no usable answer."""
    if watched.descriptor is None:
        return True
    try:
        fields = os.pread(watched.descriptor, 4096, 0).rpartition(b")")[2].split()
        if int(fields[_START_TICKS]) != watched.start_ticks:
            return True  # the pid was reused before the file was opened
        # A process whose main thread has exited is shown as a zombie while other threads run.
        return fields[_STATE] in (b"Z", b"X") and int(fields[_THREAD_COUNT]) <= 1
    except ProcessLookupError:
        return True
    except OSError, ValueError, IndexError:
        return None


def _proc_shows_our_namespace() -> bool:
    """False without /proc, or if its pids belong to another pid namespace."""
    try:
        return os.readlink("/proc/self") == str(os.getpid())
    except OSError:
        return False


def _may_exist(pid: int) -> bool:
    try:
        os.kill(pid, 0)  # signal 0 only checks that the process exists
    except ProcessLookupError:
        return False
    except OSError, OverflowError:
        pass
    return True
