"""Find the stored work that blocks the event loop until its actor loses authority.

An interruption normally costs an item nothing, so such work would run again without end. The item
is blamed if one *stretch* of its code, between two awaits, has outlasted the authority by itself.
The blame ends if authority returns before the item is interrupted.

A stretch with less own time (`node.actors.turns`) than `BLOCKED_S` was only delayed, and is not
blamed. Any other counts with its delays: under a CPU limit, it would outlast the authority in every
run although its own time does not.

`conclusion.py` fails the attempt of a blamed job, and `MessageEntry.halt` postpones a message.
The member also remembers the item, because an instance that was fenced meanwhile stores nothing.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from node.actors.calls.execution import EXECUTION
from node.jobs.attempt import Attempt
from node.jobs.steps.labels import steps_around
from node.jobs.steps.step import Step
from node.storage.work.blocks import Block
from node.storage.work.pending import MessageEntry, WorkItem

if TYPE_CHECKING:
    from node.storage.commits.transaction import Transaction

BLOCKERS_MAX = 1000  # the number of blamed items that a member remembers


def blame_running_code(handler: Transaction | None, took_s: float) -> None:
    """Blame the job or stored message whose stretch has just ended. Call this in its context."""
    execution = EXECUTION.get()
    if isinstance(execution, Attempt):
        _blame_job(execution, took_s, list(execution.running))
    elif isinstance(execution, Step):
        # The function of this step has not returned, so only a step within it can have ended.
        attempt = execution.attempt
        inner = [each for each in attempt.running if execution.label in steps_around(each)]
        _blame_job(attempt, took_s, inner)
    elif handler and handler.execution is execution and isinstance(handler.stored, MessageEntry):
        _blame(handler.stored, Block(took_s, {}), None)


def _blame_job(attempt: Attempt, took_s: float, steps: list[str]) -> None:
    if attempt.is_current:
        block = Block(took_s, {step: attempt.log.stored(step) for step in steps})
        _blame(attempt.entry, block, attempt)


def _blame(item: WorkItem, block: Block, attempt: Attempt | None) -> None:
    authority = item.work.cell.authority
    if authority is None or not authority._is_outlasted_by(block.took_s):
        return
    item.block = block
    blockers = item.work.tables.blockers
    blockers[item.origin] = None
    if len(blockers) > BLOCKERS_MAX:
        del blockers[next(iter(blockers))]

    def authority_returned() -> None:
        if item.is_current and not (attempt and attempt.is_superseded):
            item.block = None
            blockers.pop(item.origin, None)

    authority.hold(authority_returned)
