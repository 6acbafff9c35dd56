"""Decide when an attempt rests, and what happens to one that waits but cannot rest.

An attempt rests if all its tasks wait and none of its timers is pending. For example, it cannot
rest with an `asyncio.timeout` around its wait, or beside a task that awaits an `asyncio.Event`.
Nothing reports when such code ends, so the attempt is *reviewed* after each change of its waits,
and then at doubling intervals.
"""

from __future__ import annotations

import asyncio
import weakref
from typing import TYPE_CHECKING, cast

from node.jobs.waiting.waits import REPLAY_S

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt

ARRIVAL_S = 1.0  # for which commands wait while a job is replayed
IDLE_AFTER_S = 1.0
# The member warns when anything but a step has kept a waiting job in memory for this long.
WARN_AFTER_S = 30.0
REVIEW_S, REVIEW_MAX_S = 0.001, 10.0  # the first and the longest interval
LISTED_MAX = 8  # how many waits the row of a resting job lists


class RestReview:
    """The recurring check of whether one attempt can rest."""

    __slots__ = ("_awaits_gate", "_changed_at", "_interval_s", "_owner", "_runtime", "_timer")

    def __init__(self, attempt: Attempt) -> None:
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._runtime = attempt.work.runtime
        self._timer: asyncio.TimerHandle | None = None  # starts the next review
        self._interval_s = 0.0  # the delay of that timer
        self._awaits_gate = False  # the last review has found the gate of `Order` busy
        self._changed_at = self._runtime.loop.time()  # when `soon` was last called

    def soon(self) -> None:
        """Review the attempt once its tasks have run, because its waits or steps have changed."""
        self._changed_at = self._runtime.loop.time()
        if self._timer is None or self._interval_s:
            self._schedule(0.0)

    def gate_is_quiet(self) -> None:
        """Repeat a review that could not decide while an outcome passed."""
        if self._awaits_gate:
            self._schedule(0.0)

    def cancel(self) -> None:
        """Cancel the next review."""
        if self._timer is not None:
            self._timer.cancel()

    def _schedule(self, delay_s: float) -> None:
        self.cancel()
        self._interval_s = delay_s
        attempt, context = cast("Attempt", self._owner()), self._runtime.context.copy()
        self._timer = self._runtime.loop.call_later(delay_s, self._review, attempt, context=context)

    def _review(self, attempt: Attempt) -> None:
        self._timer = None
        unchanged_s = self._runtime.loop.time() - self._changed_at
        if attempt.has_ended or not attempt.is_current:
            attempt.waits.arrive()
            return
        # All the job's tasks seem to wait while an outcome passes between two of them.
        self._awaits_gate = attempt.order.is_busy
        is_waiting = not self._awaits_gate and attempt.waits.is_waiting
        if not is_waiting or attempt.timers.pending():
            self._stay_in_memory(attempt, unchanged_s, has_only_timer=is_waiting)
        else:
            attempt.waits.arrive()
            if attempt.path.check_rest():
                self._rest(attempt)

    def _rest(self, attempt: Attempt) -> None:
        """Store which waits the job has left, and rest until the first deadline of the others."""
        waits = attempt.waits
        waits.leave()
        left_s = waits.open.next_check_at - self._runtime.wall_clock()
        attempt.entry.rest.begin(waits.open.listed(LISTED_MAX), min(left_s, REPLAY_S))

    def _stay_in_memory(
        self, attempt: Attempt, unchanged_s: float, *, has_only_timer: bool
    ) -> None:
        waits = attempt.waits
        # A replay that does not get back to its rest must hold up no command, and needs a record.
        if has_only_timer or unchanged_s >= ARRIVAL_S:
            waits.arrive()
            attempt.entry.rest.rouse(None)
        if waits.open and not waits.is_resting and unchanged_s >= WARN_AFTER_S:
            _warn(attempt, has_only_timer=has_only_timer)
        # An idle job is unlikely to have caused a crash, which therefore uses no attempt.
        if not waits.is_resting and unchanged_s >= IDLE_AFTER_S:
            attempt.entry.set_idle(unchanged_s if waits.is_idle else None)
        if waits.open or not waits.has_arrived:
            longest_s = REVIEW_MAX_S if waits.has_arrived else ARRIVAL_S / 10
            self._schedule(min(max(2 * self._interval_s, REVIEW_S), longest_s))


def _warn(attempt: Attempt, *, has_only_timer: bool) -> None:
    """Warn that a waiting job cannot leave memory, unless the cause is just a running step."""
    if has_only_timer:
        why = "a timeout or another timer is pending; pass timeout_s to the wait instead"
    elif attempt.waits.has_only_waits:
        why = "its other code still runs; make that code a step, and its pauses run.sleep"
    else:
        return
    attempt.warn(f"stays in memory while it waits, because {why}")
