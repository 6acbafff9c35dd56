"""Judge what became of a member's process during a fault with self-fencing."""

from __future__ import annotations

import signal

from node.base.exit_codes import DOWNED_BY_STRATEGY, OK, REMOVED, SELF_FENCED

NEEDLESS, UNEXPECTED = "needless exits", "unexpected outcomes"
KILLED = 128 + signal.SIGKILL  # as a container's init and a supervisor report it
# How the member of a leader that has stopped ends. After any other fault, it keeps running.
_EXITS: dict[str, set[int | None]] = {"deploy": {OK}, "partition": {DOWNED_BY_STRATEGY, REMOVED}}


def judge(fault: str, code: int | None, *, can_stop: bool, has_stopped: bool) -> str | None:
    """Return `NEEDLESS`, `UNEXPECTED`, or None if the outcome is right.

    `fault` is empty for a member that was not struck, and `code` is None for one that still runs.
    `can_stop` says that the fault and the join let its last instance stop in time. `has_stopped`
    says that this instance has recorded the end of its `post_stop`, or of its block.
    """
    if code in (SELF_FENCED, KILLED):
        return NEEDLESS if can_stop or has_stopped else None
    is_right = can_stop and has_stopped and code in _EXITS.get(fault, {None})
    return None if is_right else UNEXPECTED


def outcome(code: int | None) -> str:
    """Return the words for an exit code in a results table."""
    return {None: "kept running", KILLED: "got SIGKILL"}.get(code, f"exited with {code}")
