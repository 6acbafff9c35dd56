"""Whether the defaults that end the process apply: self-fencing, and `embed` without `on_end`.

A host program that must outlive its members, such as a test runner, turns both off by putting its
own pid into `SPARED_PID`. That needs no import of `node`, and its subprocesses keep the defaults.
"""

from __future__ import annotations

import os
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from node.settings.model import Settings

SPARED_PID = "_TENURE_SPARED_PID"


def may_end_by_default() -> bool:
    """Return whether a default may end this process. Explicit settings always apply."""
    return os.environ.get(SPARED_PID) != str(os.getpid())


def is_self_fencing(settings: Settings) -> bool:
    """Return whether self-fencing is on in this process."""
    return may_end_by_default() if settings.self_fencing is None else settings.self_fencing
