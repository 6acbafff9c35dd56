"""File locks that survive when other code in the process closes the same file.

SQLite uses POSIX record locks. A process loses all of those on a file as soon as it closes any
descriptor of that file, for example at the end of `shutil.copy`. Linux's open file description
(OFD) locks and `flock` belong to one descriptor and do not have this flaw. OFD locks conflict with
POSIX locks, so other SQLite clients respect them. On other systems `FileLocks` does nothing.
"""

import contextlib
import fcntl
import os
import struct
import sys
import threading
import time
import weakref
from collections.abc import Iterator

Inode = tuple[int, int]
Range = tuple[int, int]  # start and length in bytes

# From <asm-generic/fcntl.h>. `fcntl` lacks the names if Python was built against an old C library.
_F_OFD_GETLK = 36
_F_OFD_SETLK = 37
_FLOCK = struct.Struct("hhqqi4x")  # type, whence, start, length, pid
_RETRY_S = 0.001

_registry = threading.RLock()
_in_use: set[int] = set()
_unused: dict[int, Inode] = {}  # not closed yet, because that would drop the process's POSIX locks


class FileLocks:
    """Locks on the file that is at `path` now. A missing file has no locks and takes none."""

    def __init__(self, path: str) -> None:
        self._fd = _open(path) if sys.platform == "linux" else None
        self._finalizer = weakref.finalize(self, _release, self._fd, os.getpid())

    def share(self, where: Range) -> None:
        """Take a read lock. Raises `BlockingIOError` if there is a write lock on the range."""
        if self._fd is not None:
            _lock(self._fd, _F_OFD_SETLK, fcntl.F_RDLCK, where)

    def is_locked_by_others(self, where: Range) -> bool:
        """Return whether any lock but this object's covers the range, in any process."""
        if self._fd is None:
            return False
        return _lock(self._fd, _F_OFD_GETLK, fcntl.F_WRLCK, where) != fcntl.F_UNLCK

    @contextlib.contextmanager
    def exclusive(self, timeout_s: float) -> Iterator[None]:
        """Exclude other callers of this method. Raises `TimeoutError` after `timeout_s`."""
        fd, give_up_at = self._fd, time.monotonic() + timeout_s
        while fd is not None:
            try:
                fcntl.flock(fd, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            except BlockingIOError:
                if time.monotonic() > give_up_at:
                    raise TimeoutError("database is locked") from None
                time.sleep(_RETRY_S)
        try:
            yield
        finally:
            if fd is not None and self._fd is not None:
                fcntl.flock(fd, fcntl.LOCK_UN)

    def close(self) -> None:
        """Release all locks of this object, and no others."""
        self._fd = None
        self._finalizer()


def _lock(fd: int, command: int, kind: int, where: Range) -> int:
    reply = fcntl.fcntl(fd, command, _FLOCK.pack(kind, os.SEEK_SET, *where, 0))
    return int(_FLOCK.unpack(reply)[0])


def _inode(file: int | str) -> Inode:
    found = os.stat(file)
    return found.st_dev, found.st_ino


def _open(path: str) -> int | None:
    with _registry:
        try:
            wanted = _inode(path)
            fd = next((fd for fd, inode in _unused.items() if inode == wanted), None)
            if fd is None:
                fd = os.open(path, os.O_RDONLY | os.O_CLOEXEC)
        except FileNotFoundError:
            return None
        _unused.pop(fd, None)
        _in_use.add(fd)
        return fd


def _release(fd: int | None, pid: int) -> None:
    if fd is None or pid != os.getpid():
        return
    with _registry:
        with contextlib.suppress(OSError):
            fcntl.flock(fd, fcntl.LOCK_UN)
            _lock(fd, _F_OFD_SETLK, fcntl.F_UNLCK, (0, 0))
        _in_use.discard(fd)
        _unused[fd] = _inode(fd)


def close_unused() -> None:
    """Close the descriptors of released locks, unless the process still has the file open."""
    with _registry, contextlib.suppress(OSError):  # without /proc they stay open and are reused
        if not _unused:
            return
        others: set[Inode] = set()
        for name in os.listdir("/proc/self/fd"):
            if int(name) not in _unused:
                with contextlib.suppress(OSError):
                    others.add(_inode(int(name)))
        for fd, inode in list(_unused.items()):
            if inode not in others:
                del _unused[fd]
                os.close(fd)


def _close_in_child() -> None:
    """A forked child shares the descriptors, and would keep their locks after the parent died."""
    global _registry
    _registry = threading.RLock()
    for fd in (*_in_use, *_unused):
        with contextlib.suppress(OSError):
            os.close(fd)
    _in_use.clear()
    _unused.clear()


os.register_at_fork(after_in_child=_close_in_child)
