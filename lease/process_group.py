"""Signals and terminal control for the command that `python -m lease acquire` runs."""

from __future__ import annotations

import contextlib
import os
import signal
import sys
from collections.abc import Callable

PR_SET_PDEATHSIG = 1


def signal_group(group: int, number: signal.Signals) -> None:
    """Signal the group, if it still exists."""
    with contextlib.suppress(ProcessLookupError, PermissionError):
        os.killpg(group, number)


def kill_with_parent() -> Callable[[], object] | None:
    """Return a `preexec_fn` that makes Linux kill the child when this process dies.

    Raises ValueError if this Python cannot call the C library.
    """
    if sys.platform != "linux":
        return None
    try:
        import ctypes

        prctl = ctypes.CDLL(None).prctl  # load before the fork: the child must not take a lock
    except (ImportError, OSError, AttributeError) as error:
        raise ValueError(
            f"this Python cannot call prctl ({error}), so the command could outlive the lease: "
            "use a dynamically linked Python with ctypes"
        ) from None
    return lambda: prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


def lend_terminal(group: int) -> int | None:
    """Make `group` the terminal's foreground group, so that the command can prompt for input."""
    try:
        terminal = os.open("/dev/tty", os.O_RDWR | os.O_CLOEXEC)
    except OSError:
        return None
    try:
        if os.tcgetpgrp(terminal) == os.getpgrp():
            signal.signal(signal.SIGTTOU, signal.SIG_IGN)
            os.tcsetpgrp(terminal, group)
            return terminal
    except OSError:
        pass
    os.close(terminal)
    return None


def reclaim_terminal(terminal: int | None) -> None:
    """Undo `lend_terminal`."""
    if terminal is not None:
        with contextlib.suppress(OSError):
            os.tcsetpgrp(terminal, os.getpgrp())
        os.close(terminal)
