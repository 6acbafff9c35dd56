"""Decide for how long the gate waits for a stored step that the job has not asked for.

The job may be on its way to that step. This task has won a race, and must win it again although
the loser's stored outcome reaches the gate two seconds earlier::

    await asyncio.sleep(2)
    await run.step("hedge", ask_second_provider)

Or the job may never ask, because a deploy has removed the step, or because a loop continues from a
cursor in the state. The two cases look alike, so the gate waits for a limited time.
"""

from __future__ import annotations

from collections.abc import Container
from math import inf
from typing import TYPE_CHECKING

from node.persistence.work.job.step_log import SLEPT

if TYPE_CHECKING:
    from node.persistence.work.job.executions import Attempt

PATIENCE_S = 5.0  # how long code outside steps may take to ask for a stored step, after its sleeps
SLEEPS_MAX_S = 60.0  # how long those sleeps may hold up the other tasks, in a whole attempt


class Patience:
    """The time that one attempt has left for missing steps. Once it runs out, none returns."""

    __slots__ = ("_sleeps_until", "_until")

    def __init__(self) -> None:
        # Both are loop times, and are infinite until the gate begins to wait.
        self._until = inf  # when the gate skips the step that is missing now
        self._sleeps_until = inf  # when the attempt has used up `SLEEPS_MAX_S`

    @property
    def has_waited(self) -> bool:
        """Whether the gate has waited for the step that is missing now, or once before in vain."""
        return self._until < inf

    def renew(self, now: float) -> None:
        """Give the next missing step its own time, unless the patience has run out."""
        if now < self._until:
            self._until = inf

    def give_up(self) -> None:
        """Wait for no further step, because the job has left the stored order."""
        self._until = -inf

    def keeps_waiting(
        self, attempt: Attempt, missing: str, held_tasks: Container[int], *, holds_new_work: bool
    ) -> bool:
        """Return whether to wait longer for the `missing` step, and start its time if it is new.

        The wait holds up the first outcome at the gate. `held_tasks` is the lineage of its task.
        The gate `holds_new_work` if that is the outcome of a function that this attempt has run.
        """
        now = attempt.work.runtime.loop.time()
        if now >= self._until or attempt.order.is_stuck:
            return False

        timers = [each for each in attempt.timers.pending() if not each.step]
        wake_ups = [each.when for each in timers if each.is_pause]
        limit = min(self._sleeps_until, now + (PATIENCE_S if attempt.is_retry else SLEEPS_MAX_S))
        last_wake_up = max((each for each in wake_ups if each < limit), default=None)

        # A sleeping task may be a heartbeat, which never asks for a step. So new work and retries
        # wait for such a task only if the log says that the missing step has followed a sleep.
        follows_sleep = last_wake_up is not None and attempt.log.get(SLEPT + missing.encode())
        if not follows_sleep:
            may_have_heartbeat = wake_ups or any(each.task not in held_tasks for each in timers)
            if holds_new_work or (attempt.is_retry and may_have_heartbeat):
                return False

        until = now + PATIENCE_S
        if wake_ups:
            # Without the limit, a loop would repeat all its past sleeps first, after every move.
            self._sleeps_until = limit
            until = min((last_wake_up or now) + PATIENCE_S, limit)
        self._until = min(self._until, until)
        attempt.waits.woken_at = now  # the job's `timeout_s` does not count this time
        return now < self._until
