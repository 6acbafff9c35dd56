"""Optional functions of the C library."""

from __future__ import annotations

import sys
from collections.abc import Callable


def linux_function(name: str) -> Callable[..., int] | None:
    """Return a function of the C library, or None if it is unavailable.

    It requires Linux, a dynamically linked Python with ctypes, and a C library that has it.
    """
    if sys.platform != "linux":
        return None
    try:
        import ctypes

        function: Callable[..., int] = getattr(ctypes.CDLL(None), name)
    except (ImportError, OSError, AttributeError):
        return None
    return function
