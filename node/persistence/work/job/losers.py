"""Let a wait that has lost a race lose it again in a replay.

A job races `run.wait("paid", ...)` against `run.sleep("expiry", ...)`, cancels the loser, and later
rests at another wait. The loser has no outcome. By the time of a replay, its condition may be true
or its deadline over, so it would end at once.

Each rest therefore marks the cancelled waits as `LOST`. A replay *holds* such a wait: it stays open
without a condition or a deadline, until the job cancels it again. If all the job's tasks come to
wait instead, the job needs that wait after all, as after a deploy, and it is released.
"""

from __future__ import annotations

from math import inf
from typing import TYPE_CHECKING

from node.persistence.commits.transaction import Transaction
from node.persistence.formats.job_rows import Waiting
from node.persistence.work.job import deadlines
from node.persistence.work.job.step_log import LOST

if TYPE_CHECKING:
    from node.persistence.work.job.executions import Attempt


class Losers:
    """The labels of the waits that have lost a race, as one attempt knows them."""

    __slots__ = ("_held_once", "cancelled", "held")

    def __init__(self) -> None:
        self.cancelled: set[str] = set()  # since the last rest, unless the job has asked again
        self.held: set[str] = set()
        self._held_once: set[str] = set()  # a loop that asks again gets the real wait

    async def hold(self, attempt: Attempt, label: str) -> None:
        """Return when the wait that the job asks for may begin: at once, unless it is `LOST`."""
        self.cancelled.discard(label)
        if label in self._held_once or attempt.log.get(LOST + label.encode()) is None:
            return
        self._held_once.add(label)
        self.held.add(label)
        attempt.order.stir()
        waits = attempt.waits
        try:
            with attempt.awaiting(label, is_wait=True):
                while label in self.held:
                    await waits.pause(Waiting(label, False, waits.since(label), None), inf)
        finally:
            self.held.discard(label)

    def release(self, attempt: Attempt) -> None:
        """Let the held waits begin, because the job has not cancelled them."""
        for label in sorted(self.held):
            attempt.waits.wake(label)
        self.held.clear()

    def store(self, attempt: Attempt) -> None:
        """Mark the cancelled waits as `LOST`, before the job rests."""
        transaction = Transaction(attempt.work.cell)
        for label in sorted(self.cancelled):
            attempt.log.add(transaction, LOST + label.encode(), b"")
        if transaction.size:
            attempt.work.writer.submit(transaction)
        for label in sorted(self.cancelled):
            deadlines.store_latest(attempt, label, deadlines.LEFT)
        self.cancelled.clear()
