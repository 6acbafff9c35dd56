"""Decide when a wait ends, although each replay computes its arguments again.

The log keeps a wait's first start and first deadline. All times here are Unix times.

    The job passes                               The wait ends
    a delay                                      that long after its first start
    the time that is left, as in `date - now()`  at its first deadline
    `until=` with a datetime                     at its first deadline
    `until=` with a function                     at the time that the function returns now
    a datetime in place of a delay               at the time that this attempt has passed
"""

from __future__ import annotations

from datetime import datetime
from math import inf
from typing import TYPE_CHECKING, NamedTuple, cast

import msgpack

from node.jobs.steps.log import DEADLINE, DELAY, WAIT
from node.storage.commits.transaction import Transaction

if TYPE_CHECKING:
    from node.jobs.api import Until
    from node.jobs.attempt import Attempt

SAME_TIME_S, SAME_PART = 2.0, 0.01  # allow for a time left that was rounded, or computed early
LEFT = -inf  # the latest deadline of a wait that the job is no longer in


class Deadline(NamedTuple):
    """The deadline that a job has given a wait at the Unix time `now`: `until` or `limit`."""

    until: Until | None  # the argument `until=`
    limit: datetime | float | None  # the argument `delay_s` or `timeout_s`
    now: float

    def asked(self) -> float | None:
        """Return the deadline, if any, as a Unix time and as if the wait began at `now`."""
        at = self.until() if callable(self.until) else self.until or self.limit
        if isinstance(at, datetime) and at.utcoffset() is not None:
            return at.timestamp()
        if at is not None and self.until is not None:
            raise ValueError(f"invalid until={at!r:.80}: expected a datetime with a time zone")
        return None if at is None else self.now + cast(float, at)


def times_of(attempt: Attempt, label: str, deadline: Deadline) -> tuple[float, float | None]:
    """Return a wait's first start and its deadline, and store them if the wait is new."""
    at, delay_s = deadline.asked(), deadline.limit
    since, first_at = attempt.log.times_of(label)
    is_fixed = isinstance(deadline.until, datetime)
    if since is None or (is_fixed and first_at is None):  # a deploy may add the deadline
        since = since or attempt.work.runtime.wall_clock()
        first_at = at
        _store_start(attempt, label, deadline, since, at)

    if is_fixed:
        return since, first_at
    if at is None or not isinstance(delay_s, int | float):
        return since, at
    if first_at is None:  # a deploy has added the timeout
        return since, since + delay_s
    if _is_time_left(at, first_at, waited_s=deadline.now - since):
        return since, first_at
    is_over = delay_s == 0 and at >= first_at  # a negative time left has become 0
    if not is_over:
        _warn_of_changed_delay(attempt, label, delay_s, first_at - since)
    return since, since + delay_s


def _is_time_left(at: float, first_at: float, *, waited_s: float) -> bool:
    """Return whether a delay that would end `at` is the time left until the first deadline."""
    return -SAME_TIME_S <= first_at - at <= SAME_TIME_S + SAME_PART * abs(waited_s)


def _warn_of_changed_delay(attempt: Attempt, label: str, delay_s: float, first_s: float) -> None:
    if (stored := attempt.log.get(DELAY + label.encode())) is not None:
        first_s = msgpack.unpackb(stored.outcome)
    if abs(delay_s - first_s) > SAME_TIME_S:
        attempt.warn(
            "has passed a wait another delay than at first, which counts from the wait's "
            "start; if it is the time that is left until a date, pass that date as until="
        )


def _store_start(
    attempt: Attempt, label: str, deadline: Deadline, since: float, at: float | None
) -> None:
    attempt.waits.enclose(label)
    _store(attempt, WAIT, label, [since, at])
    # If the wait begins long after the job's call, those two times do not show its delay.
    if isinstance(deadline.limit, int | float) and since - deadline.now > SAME_TIME_S:
        _store(attempt, DELAY, label, deadline.limit)


def store_latest(attempt: Attempt, label: str, at: float) -> None:
    """Store until when the job is in a wait, unless the log has that. `excuses.py` reads it."""
    stored = attempt.log.deadline_of(label)
    if not stored <= at <= stored + SAME_TIME_S:
        _store(attempt, DEADLINE, label, at)


def _store(attempt: Attempt, mark: bytes, label: str, value: object) -> None:
    """Store a fact about a wait. Later commits follow this one, so nothing awaits it."""
    if attempt.is_current:
        transaction = Transaction(attempt.work.cell)
        attempt.log.set(transaction, mark + label.encode(), msgpack.packb(value))
        attempt.work.writer.submit(transaction)
