"""Optional functions of the C library."""

from __future__ import annotations

import sys
from collections.abc import Callable


def linux_function(name: str) -> Callable[..., int] | None:
    """Return a function of the C library, or None if it is unavailable.

    It is unavailable on other systems than Linux, in a C library that lacks it, in a Python built
    without ctypes, and in a statically linked Python.
    """
    if sys.platform != "linux":
        return None
    try:
        import ctypes

        function: Callable[..., int] = getattr(ctypes.CDLL(None), name)
    except (ImportError, OSError, AttributeError):
        return None
    return function
