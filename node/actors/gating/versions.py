"""The interpreters on which gating is known to work. It reads CPython's frames and asyncio's tasks,
which any release may change. Add a version once the `asyncio_versions` tests pass on it."""

from __future__ import annotations

import functools
import logging
import sys

logger = logging.getLogger(__name__)

TESTED = ("cpython 3.11", "cpython 3.12", "cpython 3.13", "cpython 3.14")
# A free-threaded build has the flag "t", and another garbage collector.
RUNNING = "{} {}.{}{}".format(
    sys.implementation.name, *sys.version_info[:2], "t" if "t" in sys.abiflags else ""
)


@functools.cache
def warn_if_untested() -> None:
    """Warn at most once in a process."""
    if RUNNING not in TESTED:
        logger.warning(
            "gating is not tested on this Python, so a coroutine may run without authority; use a "
            "tested version, or check fencing tokens at the resource",
            extra={"python": RUNNING, "tested": ", ".join(TESTED)},
        )
