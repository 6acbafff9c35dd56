"""Find the stored work that blocks the event loop until its actor loses authority.

An interruption normally costs an item nothing, so such work would run again without end. The item
is blamed if one *stretch* of its code, between two awaits, has outlasted the authority by itself.
The blame ends if authority returns before the item is interrupted.

`conclusion.py` fails the attempt of a blamed job, and `MessageEntry.halt` postpones a message.
The member also remembers the item, because an instance that was fenced meanwhile stores nothing.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from node.actors.calls.execution import EXECUTION
from node.jobs.attempt import Attempt
from node.jobs.steps.labels import steps_around
from node.jobs.steps.log import StepLog
from node.jobs.steps.step import Step
from node.storage.work.pending import MessageEntry, WorkItem

if TYPE_CHECKING:
    from node.storage.commits.transaction import Transaction

BLOCKERS_MAX = 1000  # the number of blamed items that a member remembers


@dataclass(slots=True, eq=False)
class Block:
    """A stretch that has outlasted its actor's authority."""

    took_s: float
    # These steps may have ended in the stretch. Each has what the log held for it at that time.
    steps: dict[str, object]

    @property
    def text(self) -> str:
        """The error that the blamed item gets."""
        return (
            f"it blocked the event loop for {self.took_s:.1f} s, so its member lost authority; "
            f"make the blocking call with asyncio.to_thread, or in a job that is a plain def. "
            f"If it makes no such call, the whole process may have been paused"
        )

    def is_stored(self, log: StepLog) -> bool:
        """Return whether the stretch has ended a step, which the next attempt does not repeat."""
        return any(_stored(log, step) not in (None, before) for step, before in self.steps.items())


def _stored(log: StepLog, step: str) -> object:
    return log.get(step) or log.failure_of(step)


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
        block = Block(took_s, {step: _stored(attempt.log, step) for step in steps})
        _blame(attempt.entry, block, attempt)


def _blame(item: WorkItem, block: Block, attempt: Attempt | None) -> None:
    authority = item.work.cell.authority
    if authority is None or not authority._is_outlasted_by(block.took_s):
        return
    item.block = block
    blockers = item.work.persistence.blockers
    blockers[item.origin] = None
    if len(blockers) > BLOCKERS_MAX:
        del blockers[next(iter(blockers))]

    def authority_returned() -> None:
        if item.is_current and not (attempt and attempt.is_superseded):
            item.block = None
            blockers.pop(item.origin, None)

    authority.hold(authority_returned)
