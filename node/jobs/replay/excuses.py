"""Decide whether a failed replay is *excused*, so that a bad release fails no job that only waits.

It is excused while the journal has a wait that the job is still in, and that the replay has not got
back to. A job is in a wait that has neither an outcome nor a passed deadline, and in the wait for a
permit that is not yet granted.
"""

from __future__ import annotations

from math import inf
from typing import TYPE_CHECKING

from node.jobs.attempt import Attempt, Fate
from node.jobs.steps.labels import steps_around
from node.jobs.waiting.deadlines import SAME_TIME_S

if TYPE_CHECKING:
    from node.jobs.entry import JobEntry

EXCUSED_MAX_S = 7 * 86_400.0


def is_excused(job: JobEntry, attempt: Attempt) -> bool:
    """Return whether an attempt has failed on its way back to a wait that the job is still in."""
    status = job.status
    has_failed = status.error and not status.lost and not status.is_excused
    if has_failed or attempt.fate is Fate.CANCELLED:
        return False  # the job does more than wait
    return job.work.runtime.wall_clock() < _waits_until(attempt)


def excused_until(job: JobEntry, attempt: Attempt) -> float:
    """Return the Unix time from which a job whose replays keep failing like this one may end."""
    since = job.status.since if job.status.is_excused else job.work.runtime.wall_clock()
    return min(since + EXCUSED_MAX_S, _waits_until(attempt))


def _waits_until(attempt: Attempt) -> float:
    """Return the last deadline of the stored waits that an attempt has missed, as a Unix time."""
    log, runtime = attempt.log, attempt.work.runtime
    missed = (wait for wait, step in log.unfinished_waits() if _has_missed(attempt, wait, step))
    last = max(map(log.deadline_of, missed), default=-inf)
    if last > -inf and runtime.held_s():  # no deadline passes during a hold on timers
        last = max(last, runtime.held_until)
    return last - SAME_TIME_S  # the journal's clock may start the replay at a deadline early


def _has_missed(attempt: Attempt, wait: str, step: str) -> bool:
    order = attempt.order
    if any(each in order.asked and each not in order.begun for each in steps_around(step)):
        return False  # the step around it has ended with a stored failure
    has_raised = wait in order.begun and wait in attempt.log.failed_steps  # in its condition
    return step not in order.asked or (has_raised and wait not in attempt.waits.reached)
