"""A job begins no step, and does not end, until it has reached every step that it has stored.

An attempt *owes* each step with a stored outcome or failure until it asks for that step, in any
order. A step that would begin earlier is *held*, because another task may still get there. If the
job cannot get on without a held step, it is parked. Why it has left its path does not matter.
If a task may only be slow, or wait for other jobs, the parked job is tried again now and then.

A step is not owed if the step around it has ended, if it is `optional` (`optional_steps.py`), or if
it is waived (`waivers.py`). A wait has no effect, so a job that does not get to one skips it. But
it owes its waits too once a failure has come back as a base class, which may have misled it.
"""

from __future__ import annotations

import asyncio
import itertools
import weakref
from collections import OrderedDict
from collections.abc import Collection, Iterable
from math import inf
from typing import TYPE_CHECKING, cast

from node.actors.calls.execution import cancel_caller
from node.actors.supervision import describe
from node.jobs.replay.optional_steps import OptionalSteps
from node.jobs.replay.order import POLL_S, wake_all
from node.jobs.steps.labels import WITHIN
from node.jobs.steps.log import Rank
from node.jobs.steps.step import sole_refusal
from node.serialization.domain_errors import DomainError
from node.storage.commits.transaction import Transaction

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.replay.timers import Timer
    from node.jobs.steps.step import Step

PATIENCE_S = 60.0  # beyond its longest timer, for code outside steps to reach an owed step
SKIPS_WAITS_AFTER_S = 10.0
TRIED_AGAIN_AFTER_S = 30.0
BUSY_S = 0.001  # between two checks of up to 100 held steps, while the job reacts to an outcome
LISTED_MAX = 3
_AFTER_A_DEPLOY = (
    "If a deploy has added, moved or removed a step, list that in @job(optional=[...]). If it has "
    "renamed or wrapped one, or changed a branch, keep the old code for the jobs that have begun. "
    "After a rollback, run `tenure work retry --force`"
)
_UNCHANGED = (
    "read the clock, random values and self.state in a step, loop over a set with sorted(), and "
    "pass max(time left, 1) as a timeout"
)


class StoredPath:
    """What one attempt owes, and the steps that are held for that reason."""

    def __init__(self, attempt: Attempt) -> None:
        self.owed: OrderedDict[str, None] = OrderedDict()  # in their stored order
        self.held: dict[asyncio.Future[None], str] = {}
        self.departure = ""  # what the job would have done, once it is parked for that
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._log = attempt.log
        self._waivers = attempt.waivers
        self._loop = attempt.work.runtime.loop
        declared = attempt.entry.declared
        self.optional = OptionalSteps() if declared is None else declared.optional
        self._waits: dict[str, None] = {}  # those that are stored, and have not been reached
        self._unreached: dict[str, str] = {}  # the same for optional steps, with their entries
        self._early: dict[str, str] = {}  # the optional steps that began while others were owed
        self._last = ""  # the stored step that the job has reached last
        self._poll: asyncio.TimerHandle | None = None
        self._moved_at = 0.0  # the loop time at which the job last got on
        self._longest_s = 0.0  # of the timers since then

    @property
    def _attempt(self) -> Attempt:
        return cast("Attempt", self._owner())

    @property
    def needed(self) -> set[str]:
        """The entries of `optional` without which the attempt would have been parked so far."""
        return {*self._unreached.values(), *self._early.values()}

    def is_outer(self, label: str) -> bool:
        """Return whether stored steps lie within a step, so that only its function reaches them."""
        return label in self._log.outer_steps

    # What is owed

    def begin(self) -> None:
        """Owe the stored steps, because the job's method begins."""
        self._waivers.load()
        self._attempt.failures.waive_unrecorded()
        self._owe(self._log.path())

    def enter(self, outer: str) -> None:
        """Owe the steps within a step whose function begins, possibly for a second time."""
        if self.is_outer(outer):
            self._owe(self._log.outer_steps[outer])

    def _owe(self, steps: Collection[str]) -> None:
        self.owed.update(dict.fromkeys(steps))
        if not (self.optional.patterns or self._waivers):  # most steps then need no closer look
            waits = self._log.begun_waits
            steps = [each for each in steps if each in waits or WITHIN in each]
        for label in steps:
            if self._set_aside(label):
                del self.owed[label]
        self.moved()

    def _set_aside(self, label: str) -> bool:
        """Return whether the job may do without a stored step, and note that if so."""
        if self._log.is_within_stored(label) or label in self._waivers:
            return True
        is_wait = label in self._log.begun_waits
        if entry := self.optional.entry_for(label):
            if not is_wait:
                self._unreached[label] = entry
            return True
        if is_wait and not self._attempt.failures.has_lost_class:
            self._waits[label] = None
            return True
        return False

    def got_failure(self) -> None:
        """Note that the job gets a stored failure, which may have lost its class."""
        if self._attempt.failures.has_lost_class:
            self.owed.update(self._waits)
            self._waits.clear()

    def asked(self, label: str) -> None:
        """Note that the job asks for a step."""
        self._waivers.reached(label)
        if label in self.owed:
            del self.owed[label]
            self._last = label
            self._got_on()
        elif self._waits or self._unreached:
            self._release([label])

    def ended(self, label: str) -> None:
        """Note that a step has ended, so that the job cannot reach those within it."""
        if inner := self._log.outer_steps.get(label):
            self._release(inner)

    def lost(self, label: str) -> None:
        """Owe a stored step again, because nothing stored explains why the job has cancelled it."""
        if self._log.get(label) and label not in self._attempt.order.begun:
            self._owe([label])

    def skip_waits(self, labels: Iterable[str]) -> None:
        """Go on without those of these steps that are waits, also in later attempts."""
        waits = [each for each in labels if each in self._waits]
        self._waivers.add(waits)
        self._release(waits)

    def _release(self, labels: Iterable[str]) -> None:
        count = len(self.owed) + len(self._waits)
        for label in labels:
            self.owed.pop(label, None)
            self._waits.pop(label, None)
            self._unreached.pop(label, None)
        if len(self.owed) + len(self._waits) < count:
            self._got_on()

    def _got_on(self) -> None:
        self.moved()
        if self.held and not (self.owed or self._waits):
            self.wake()

    def expects(self, label: str) -> bool:
        """Return whether the job should still reach a stored step or wait."""
        return label in self.owed or label in self._waits

    def failure_before(self, rank: Rank) -> str:
        """Return the next owed step if it has only a failure, and that precedes an outcome."""
        label = next(iter(self.owed), "")
        if not label or self._log.get(label) or (logged := self._log.first_failure(label)) is None:
            return ""
        return label if (logged.steps, inf) <= rank else ""

    # Held steps

    async def admit(self, label: str) -> None:
        """Return when a step without an outcome may begin."""
        attempt = self._attempt
        if entry := self.optional.entry_for(label):
            if self.owed:
                self._early[label] = entry
            return
        if self.is_outer(label) or self._log.is_open_wait(label):
            return  # it is on the stored path
        while (self.owed or self._waits) and attempt.is_running():
            await self._hold(label)
        attempt.entry.may_leave_path = False  # the operator did not mean a later departure

    async def _hold(self, label: str) -> None:
        attempt, released = self._attempt, self._loop.create_future()
        self.held[released] = label
        attempt.order.stir()
        if self._poll is None:
            self._check_soon(0.0)
        try:
            await released
        finally:
            del self.held[released]
        if attempt.is_superseded or (attempt.has_ended and not attempt.has_returned):
            await cancel_caller()

    def wake(self) -> None:
        """Let the held steps check again."""
        wake_all(list(self.held))

    def suspends(self, timer: Timer) -> bool:
        """Return whether a timeout surrounds a held step that it has never ended."""
        if not (self.held and timer.is_timeout):
            return False
        attempt = self._attempt
        awaited = attempt.waits.by_task.get(timer.task, ())
        held = [each for each in awaited if self._is_held(attempt.running.get(each))]
        return bool(held) and not any(map(attempt.timers.expiries.has_any, held))

    def _is_held(self, step: Step | None) -> bool:
        """A wait that has begun before may have ended by a timeout that was not stored."""
        return not (step is None or step.has_begun or step.label in self._log.begun_waits)

    # Whether the job can get on

    def moved(self) -> None:
        """Give the job's code its full time to reach the next stored step."""
        self._moved_at = self._loop.time()
        self._longest_s = 0.0

    def may_get_on(self) -> bool:
        """Return whether the job may still reach a stored step, without any step that is held."""
        has_time = self._has_time()
        return self._runs_optional_step or (has_time and not self._is_stuck())

    @property
    def _runs_optional_step(self) -> bool:
        return not self._early.keys().isdisjoint(self._attempt.running)

    def _timers(self) -> list[Timer]:
        return [each for each in self._attempt.timers.pending() if not self.suspends(each)]

    def _is_stuck(self) -> bool:
        return not self._timers() and self._attempt.order.is_stuck

    def _has_time(self) -> bool:
        """Return whether the job's code has had less than its time to reach a stored step."""
        attempt = self._attempt
        now = attempt.waits.woken_at = self._loop.time()  # `timeout_s` does not count this time
        is_working = any(map(self._works_by_itself, attempt.running.values()))
        if self._runs_optional_step or (is_working and not attempt.order.is_idle):
            self.moved()
        if not self.owed:
            return now < self._moved_at + SKIPS_WAITS_AFTER_S
        self._longest_s = max([self._longest_s, *(each.delay_s for each in self._timers())])
        return now < self._moved_at + self._longest_s + PATIENCE_S

    def _works_by_itself(self, step: Step) -> bool:
        """Return whether a step's function runs, and awaits no step within it."""
        if not step.has_begun or step.is_queued or step.label in self._log.begun_waits:
            return False
        return step.inner.names.isdisjoint(self._attempt.running)

    @property
    def poll_s(self) -> float:
        """The time until the next check, which grows while the job does not get on."""
        return max(POLL_S, (self._loop.time() - self._moved_at) / 20)

    def _check_soon(self, delay_s: float) -> None:
        context = self._attempt.work.runtime.context.copy()
        self._poll = self._loop.call_later(delay_s, self._check, context=context)

    def _check(self) -> None:
        """Park the job if it cannot reach an owed step."""
        self._poll = None
        attempt = self._owner()
        if attempt is None or not (self.held and attempt.is_running()):
            return
        for step in filter(None, map(attempt.running.get, self.held.values())):
            step.began_at = self._loop.time()
        if attempt.order.is_busy:
            self._check_soon(BUSY_S * (1 + len(self.held) // 100))
            return
        is_certain = not self._runs_optional_step and self._is_stuck()
        is_certain = is_certain and not (self.owed and attempt.waits.has_task_at_semaphore)
        if (self._has_time() and not is_certain) or attempt.order.is_passing:
            self._check_soon(self.poll_s)
            return
        what = f"begin {_listed(self.held.values())}"
        for_s = inf if is_certain else TRIED_AGAIN_AFTER_S
        if not self.owed or self._depart(what, [*self.owed], for_s):
            self.skip_waits(self._waits)

    # Leaving the path

    def check_rest(self) -> bool:
        """Return whether the job may rest, now that all its tasks wait. Otherwise park it."""
        attempt = self._attempt
        if self.owed and not self._runs_optional_step:
            waits = _listed(attempt.waits.open.by_label)
            if not self._depart(f"wait at {waits}", list(self.owed)):
                return False
        attempt.entry.may_leave_path = False
        self._store_waivers()
        return True

    async def check_end(self, error: Exception | None, step: Step | None = None) -> None:
        """Return if the job's method, or the function of a `step`, may return or raise `error`."""
        attempt = self._attempt
        if not self.owed or not attempt.is_running():
            return
        within = self._log.outer_steps.get(step.label, ()) if step else self.owed
        owed = [each for each in within if each in self.owed]
        what = f"end the step {step.label!r:.80}" if step else "end"
        if error is not None and not isinstance(sole_refusal(error), DomainError):
            # Code outside steps may fail at any time, and its retry owes the same steps.
            if not self._follows_from_log(error, step):
                return
            what = f"raise {describe(error)!r:.200}"
        if owed and not self._depart(what, owed):
            await cancel_caller()

    def _follows_from_log(self, error: Exception, step: Step | None) -> bool:
        """Return whether an error may come from a stored one, which the job had gone on from."""
        attempt = self._attempt
        behind = (step.inner if step else attempt.scope).behind(error)
        if any(each.is_replayed for each in behind):
            return True
        is_misled = bool(attempt.failures.partial_copy) and not behind
        return is_misled or attempt.timers.around_steps.has_replayed(error)

    def _depart(self, what: str, owed: list[str], for_s: float = inf) -> bool:
        """Park a job that would do `what`, or return True if an operator lets it go on."""
        attempt = self._attempt
        if attempt.entry.may_leave_path:
            attempt.entry.may_leave_path = False
            self._waivers.add(owed)
            self._store_waivers()
            self._release(owed)
            return True
        self.departure = f"{what} and skip the stored {_listed(owed)}"
        after = f"after {self._last!r:.80}, " if self._last else ""
        remedy = _UNCHANGED
        if copy := attempt.failures.partial_copy:
            remedy = (
                f"the cause may be the stored {copy}, which is a partial copy: catch a class that "
                f"can be imported, or catch it inside the step and raise a DomainError"
            )
        attempt.refuse_now(
            f"{after}the job would {self.departure}. {_AFTER_A_DEPLOY}. If the code is unchanged, "
            f"{remedy}",
            for_s=for_s,
        )
        return False

    def _store_waivers(self) -> None:
        if self._waivers.has_changes:
            work = self._attempt.work
            transaction = Transaction(work.cell)
            self._waivers.store(transaction)
            work.writer.submit(transaction)


def _listed(labels: Collection[str]) -> str:
    more = f" and {len(labels) - LISTED_MAX} more" if len(labels) > LISTED_MAX else ""
    return ", ".join(f"{each!r:.80}" for each in itertools.islice(labels, LISTED_MAX)) + more
