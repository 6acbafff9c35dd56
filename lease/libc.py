"""The C library of Linux, for the system calls that Python lacks."""

import sys
from collections.abc import Callable
from typing import Any

_PR_SET_PDEATHSIG = 1


class LibcError(OSError):
    """This Python cannot call the C library. The text gives the remedy."""


def load_libc() -> Any:
    """Return the library, whose functions set `ctypes.get_errno`. Call this only on Linux."""
    try:
        import ctypes  # clients and most commands do not need it

        # Before 2.34, glibc has the timers only here. Every other name is found in libc, on which
        # it depends, so a preloaded library such as libfaketime replaces none.
        return ctypes.CDLL("librt.so.1", use_errno=True)
    except (ImportError, OSError) as error:
        raise LibcError(
            f"this Python cannot call the C library ({error}): use a dynamically linked Python "
            "with ctypes"
        ) from None


def signal_at_parent_exit(number: int) -> Callable[[], object] | None:
    """Return a `preexec_fn` that makes Linux signal the child when this process dies.

    Returns None on another system.
    """
    if sys.platform != "linux":
        return None
    prctl = load_libc().prctl  # load before the fork: the child must not take a lock
    return lambda: prctl(_PR_SET_PDEATHSIG, number)
