"""The pipe on which a member tells its supervisor what to do after its exit, one line at a time."""

from __future__ import annotations

import asyncio
import contextlib
import fcntl
import json
import logging
import os
import select
import stat
import sys
import termios
from collections.abc import Callable
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING

from node.control.crash_guard.exit_report import OUTDATED_LINE, parse_exit_report
from node.control.crash_guard.releases import Reported
from node.errors import SettingsError

if TYPE_CHECKING:
    from lease import Lease

logger = logging.getLogger(__name__)

LINE_BYTES_MAX = 16_384
UNREAD_BYTES_MAX = 16_384  # a pipe takes 65,536, but may fill its pages only by half


class Report:
    """The member's end of the pipe to its supervisor. Child processes do not inherit it.

    Raises `SettingsError` if `descriptor` is not a writable pipe.
    """

    def __init__(self, descriptor: int) -> None:
        try:
            mode = fcntl.fcntl(descriptor, fcntl.F_GETFL) & os.O_ACCMODE
            is_pipe = stat.S_ISFIFO(os.fstat(descriptor).st_mode) and mode != os.O_RDONLY
        except OSError, ValueError, OverflowError:
            is_pipe = False
        if not is_pipe:
            raise SettingsError(
                f"--guard-fd={descriptor} is not a pipe to a supervisor: omit it; --processes "
                "passes it to the members"
            )
        os.set_inheritable(descriptor, False)
        self._descriptor = descriptor
        self._is_outdated = False
        self.has_lost_supervisor = False

    def watch(self, loop: asyncio.AbstractEventLoop, leave: Callable[[], None]) -> None:
        """Call `leave` once the supervisor has exited, even if it already has.

        Nothing would restart or stop the member any more, and it would keep its ports and leases.
        """

        def gone() -> None:
            loop.remove_reader(self._descriptor)
            self.has_lost_supervisor = True
            logger.error("the supervisor has exited, so this member leaves")
            leave()

        # The write end becomes readable only when the other end is closed.
        loop.add_reader(self._descriptor, gone)

    def add(self, url: str, lease: Lease, *, is_coordinator: bool = False) -> None:
        """Report a lease in the store at `url`. Call this before acquiring it."""
        settings = lease.settings
        reported = Reported(url, settings.name, lease.holder, settings.ttl_s)
        line = json.dumps(asdict(reported)).encode() + b"\n"
        with contextlib.suppress(OSError):  # the supervisor has exited
            os.write(self._descriptor, line)

    def offer(self, line: bytes) -> bool:
        """Write a line for the supervisor unless that could block, and return whether it did.

        An exit report is voided while there is room for that, so that none is taken for the last.
        """
        if parse_exit_report(line) is None:
            return self._write(line)
        if self._unread_bytes() <= UNREAD_BYTES_MAX and self._write(line):
            self._is_outdated = False
            return True
        self._is_outdated = self._is_outdated or self._write(OUTDATED_LINE)
        return False

    def _unread_bytes(self) -> int:
        count = fcntl.ioctl(self._descriptor, termios.FIONREAD, bytes(4))
        return int.from_bytes(count, sys.byteorder)

    def _write(self, line: bytes) -> bool:
        poll = select.poll()
        poll.register(self._descriptor, select.POLLOUT)
        try:
            if len(line) > select.PIPE_BUF or not poll.poll(0):
                return False
            os.write(self._descriptor, line)
        except OSError:  # the supervisor has exited
            return False
        return True


def parse(line: bytes) -> Reported | None:
    """Parse a line written by `Report`. Return None if it is malformed."""
    try:
        return Reported(**json.loads(line))
    except ValueError, TypeError:
        return None


def guard_file_line(path: Path) -> bytes:
    """Encode the line that names the member's guard file."""
    return json.dumps({"guard_file": str(path)}).encode() + b"\n"


def parse_guard_file(line: bytes) -> Path | None:
    """Parse the result of `guard_file_line`. Return None for any other line."""
    try:
        return Path(json.loads(line)["guard_file"])
    except ValueError, TypeError, KeyError:
        return None
