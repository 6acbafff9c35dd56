"""Whether the defaults that end the process apply: self-fencing, and `embed` without `on_end`.

A host program that must outlive its members, such as a test runner, turns both off by setting the
attribute `SPARED_PID` of `sys` to its own pid. That needs no import of `node`, survives code that
clears the environment, and leaves the defaults to its subprocesses, including forked ones.
"""

from __future__ import annotations

import os
import sys
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from node.settings.model import Settings

SPARED_PID = "_tenure_spared_pid"


def may_end_by_default() -> bool:
    """Return whether a default may end this process. Explicit settings always apply."""
    return getattr(sys, SPARED_PID, None) != os.getpid()


def is_self_fencing(settings: Settings) -> bool:
    """Return whether self-fencing is on in this process."""
    return may_end_by_default() if settings.self_fencing is None else settings.self_fencing
