"""Decide which timeouts around a permit's wait a failed attempt drops.

A job may gather many limited steps, each under a timeout, and raise afterwards. Its retry must
then wait for the permits again. As with a caught failure, a timeout lasts only if the job has
gone on to another step, and has not raised that timeout.

A job may also fail because of a lasting timeout, as when it raises for the items that it could not
send. So a retry that replays the timeout and fails again drops it. The timeout stays if the job has
stored a step since, and a step's failure has ended the retry.
"""

from __future__ import annotations

from node.persistence.work.job.failures import passed_on
from node.persistence.work.job.step_log import Rank


class PermitTimeouts:
    """The stored expiries of one attempt that have ended a wait for a permit, by their numbers."""

    __slots__ = ("_cancellations", "_replayed", "_unanswered", "expired")

    def __init__(self) -> None:
        self.expired: dict[str, int] = {}  # by the step that the expiry may cancel
        self._unanswered: dict[int, set[str]] = {}  # with their steps, until another step begins
        self._replayed: dict[int, Rank] = {}  # with the outcome that each has followed
        self._cancellations: dict[int, tuple[BaseException, int]] = {}  # by the exception's id

    def add(self, number: int, steps: set[str]) -> None:
        """Note a new expiry around these steps."""
        self.expired.update(dict.fromkeys(steps, number))
        if steps:
            self._unanswered[number] = steps

    def replay(self, number: int, steps: set[str], after: Rank) -> None:
        """Note a stored expiry around these steps, to which the job may have reacted."""
        self.expired.update(dict.fromkeys(steps, number))
        if steps:
            self._replayed[number] = after

    def cancelled(self, step: str, error: BaseException) -> None:
        """Note the cancellation of an `expired` step, which becomes the timeout's cause."""
        self._cancellations[id(error)] = error, self.expired.pop(step)

    def granted(self, step: str) -> None:
        """Note that a step has its permit, so that no stored expiry has cancelled it."""
        self.expired.pop(step, None)

    def step_begins(self, step: str) -> None:
        """Note that the job goes on to a step. Trying the same step again is no reaction."""
        self._unanswered = {n: steps for n, steps in self._unanswered.items() if step in steps}

    def to_retry(self, error: BaseException) -> set[int]:
        """Return the expiries that the next attempt must not replay, after `error`."""
        raised = (self._cancellations[each][1] for each in passed_on(error, self._cancellations))
        return {*raised, *self._unanswered}

    def to_retry_again(self, last_stored: Rank, *, is_of_step: bool) -> set[int]:
        """Return the further expiries that a failed retry drops, given its last stored step."""
        return {n for n, after in self._replayed.items() if not is_of_step or last_stored <= after}
