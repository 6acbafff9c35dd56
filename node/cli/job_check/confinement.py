"""Keep the application's code in this process from reaching anything outside it.

An audit hook cannot be removed, so this needs a process of its own. It guards against code that
was written for a member, and is no sandbox: a C library can still open connections.
"""

import contextlib
import fcntl
import os
import stat
import sys
from collections.abc import Callable, Iterator
from typing import Any, NoReturn

from node.testkit.loop import UNSUPPORTED_EVENT

_REFUSED = {
    **dict.fromkeys(
        (
            *("socket.bind", "socket.connect", "socket.sendmsg", "socket.sendto"),
            *("socket.getaddrinfo", "socket.gethostbyaddr", "socket.gethostbyname"),
            *("socket.getnameinfo", "syslog.syslog"),
        ),
        "uses the network",
    ),
    **dict.fromkeys(
        (
            *("_posixsubprocess.fork_exec", "os.exec", "os.fork", "os.forkpty", "os.posix_spawn"),
            *("os.spawn", "os.system", "subprocess.Popen"),
        ),
        "starts a process",
    ),
    **dict.fromkeys(("os.kill", "os.killpg"), "signals a process"),
    **dict.fromkeys(
        ("_thread.start_joinable_thread", "_thread.start_new_thread"), "starts a thread"
    ),
    **dict.fromkeys(
        (
            *("open", "os.chmod", "os.chown", "os.link", "os.mkdir", "os.remove", "os.rename"),
            *("os.removexattr", "os.rmdir", "os.setxattr", "os.symlink", "os.truncate", "os.utime"),
        ),
        "writes a file",
    ),
    "sqlite3.connect": "opens a database",
    "time.sleep": "sleeps",
    UNSUPPORTED_EVENT: "uses the network, a thread or a process",
}
_WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC


class Confinement:
    """`refused` says what was first refused since it was reset, even if the error was caught."""

    def __init__(self) -> None:
        self.refused = ""
        self.has_cut_connections = False
        self.on_refusal: Callable[[], None] = lambda: None

    def refuse(self, why: str) -> NoReturn:
        """Note that the application needs what the check withholds, and raise `PermissionError`."""
        self.note(why)
        raise PermissionError(f"refused by `tenure check`: {why}")

    def note(self, why: str) -> None:
        """Like `refuse`, for something that has failed already."""
        if not self.refused:
            self.refused = why
            self.on_refusal()

    @contextlib.contextmanager
    def importing(self) -> Iterator[None]:
        """Confine the process after this block, and disconnect what the block has opened.

        No audit event precedes a write to a socket or file that is open already.
        """
        sys.dont_write_bytecode = True
        before = _writable_descriptors()
        yield
        opened = {fd: mode for fd, mode in _writable_descriptors().items() if fd not in before}
        with open(os.devnull, "r+b") as null:
            for descriptor in opened:
                os.dup2(null.fileno(), descriptor)
        self.has_cut_connections = os.O_RDWR in opened.values()
        sys.addaudithook(self._audit)

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event in _REFUSED and not self._is_harmless(event, arguments):
            self.refuse(f"it {_REFUSED[event]} outside a step")

    def _is_harmless(self, event: str, arguments: tuple[Any, ...]) -> bool:
        match event, arguments:
            case "open", (path, _, flags):
                return not flags & _WRITING or path == os.devnull
            case "sqlite3.connect", (path,):
                return bool(path == ":memory:")
            case "time.sleep", _:
                return not self.refused  # or else a library would retry in real time
        return False


def _writable_descriptors() -> dict[int, int]:
    """Return the access mode of each socket, and of each file that is open for writing."""
    found = {}
    for descriptor in map(int, os.listdir("/dev/fd")):
        with contextlib.suppress(OSError):  # that of the listing is closed by now
            kind = os.fstat(descriptor).st_mode
            mode = fcntl.fcntl(descriptor, fcntl.F_GETFL) & os.O_ACCMODE
            if mode != os.O_RDONLY and (stat.S_ISSOCK(kind) or stat.S_ISREG(kind)):
                found[descriptor] = mode
    return found
