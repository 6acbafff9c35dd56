"""Optional functions of the C library."""

from __future__ import annotations

import functools
import logging
import sys
from collections.abc import Callable

logger = logging.getLogger(__name__)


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


@functools.cache
def load_prctl() -> Callable[..., int] | None:
    """Return `prctl`, or None if it is unavailable, which on Linux is logged once."""
    prctl = linux_function("prctl")
    if prctl is None and sys.platform == "linux":
        logger.warning(
            "this Python cannot call prctl, so a killed process may leave children behind; use a "
            "dynamically linked Python with ctypes"
        )
    return prctl
