"""A job does not retry past its own undo.

A step that a job runs while it handles an exception may undo its earlier steps::

    try:
        await run.step("reserve", reserve)
    except ConnectionError:
        await run.step("refund", refund)
        raise

Raising that exception asks for another try of "reserve", after which the refunded order would be
shipped. Nothing tells a refund from a harmless report, so the failure stays stored, and the job is
parked until its code raises a `DomainError` there, or lists the step as `optional`.
"""

from __future__ import annotations

import asyncio
import sys
import weakref
from contextvars import Context
from math import inf
from typing import TYPE_CHECKING, NamedTuple, cast

from node.persistence.work.job.failures import Tries, chain_of
from node.persistence.work.job.labels import steps_around

if TYPE_CHECKING:
    from node.persistence.work.job.executions import Attempt
    from node.persistence.work.job.idle_tasks import Task
    from node.persistence.work.job.steps import Step


class Undo(NamedTuple):
    """A step that the job has asked for in an `except` or `finally` block."""

    label: str
    handled: BaseException
    asked: int  # the length of `Waivers.asked` by then
    is_replayed: bool  # an earlier run has tried it

    @property
    def why(self) -> str:
        """The reason for not retrying the job."""
        return (
            f"the job has run the step {self.label!r:.80} while it handled "
            f"{type(self.handled).__name__}, and a retry would go on as if it had not. If that "
            f"step undoes something, raise a DomainError after it. If it is harmless, list it in "
            f"@job(optional=[...]), or run `tenure work retry --force`"
        )


class Undos:
    """The steps that one attempt has asked for while it handled an exception."""

    __slots__ = ("_inherited", "_owner", "_steps")

    def __init__(self, attempt: Attempt) -> None:
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._steps: dict[str, Undo] = {}
        self._inherited: dict[object, BaseException] = {}  # by a task that a handler has started

    @property
    def _attempt(self) -> Attempt:
        return cast("Attempt", self._owner())

    def _handled(self) -> BaseException | None:
        error = sys.exception()
        if error is None and self._inherited:
            return self._inherited.get(asyncio.current_task())
        return error

    def task_started(self, task: Task) -> None:
        """Let a new task count as a part of the handler that starts it."""
        if (error := self._handled()) is not None:
            self._inherited[task] = error
            task.add_done_callback(self._task_ended, context=Context())

    def _task_ended(self, task: Task) -> None:
        self._inherited.pop(task, None)

    def step_asked(self, label: str) -> None:
        """Note that the job asks for a step that is not a wait."""
        if (error := self._handled()) is not None:
            attempt = self._attempt
            is_replayed = attempt.log.position_of(label) is not None
            self._steps[label] = Undo(label, error, len(attempt.waivers.asked), is_replayed)

    def clear(self) -> None:
        """Forget the exceptions, whose tracebacks refer to the attempt."""
        self._steps.clear()
        self._inherited.clear()

    def has_handled(self, error: BaseException) -> bool:
        """Return whether the job has asked for a step in a handler of `error`."""
        return any(
            each is error for undo in self._steps.values() for each in chain_of(undo.handled)
        )

    def passed_by(self, error: Exception, step: Step | None = None) -> Undo | None:
        """Return an undo that the job would go past, if it retried after `error` has ended its
        method or the function of a `step`."""
        if not self._steps:
            return None
        attempt = self._attempt
        scope = attempt.scope if step is None else step.inner
        within = self._steps if step is None else attempt.log.outer_steps.get(step.label, ())
        undos = filter(self._counts, filter(None, map(self._steps.get, within)))
        retried = _Retried(attempt, error, scope.behind(error))
        passed = list(filter(retried.has_caused, undos))
        if passed and attempt.entry.may_leave_path:
            attempt.entry.may_leave_path = False
            for each in passed:
                del self._steps[each.label]
            return None
        return next(iter(passed), None)

    def _counts(self, undo: Undo) -> bool:
        """Return whether a step may have had an effect that a retry could go past."""
        attempt, label = self._attempt, undo.label
        if attempt.path.optional.entry_for(label) or any(map(attempt.log.get, steps_around(label))):
            return False
        return undo.is_replayed or label in attempt.order.begun


class _Retried:
    """The failures and timeouts behind an error, which a retry would take back."""

    def __init__(self, attempt: Attempt, error: Exception, failures: list[Tries]) -> None:
        self._asked = {id(each): tries.asked or 0 for tries in failures for each in tries.raised}
        self._chain = set(map(id, chain_of(error)))
        self._timeouts = attempt.timers.around_steps
        self._expiries = self._timeouts.behind(error)
        expired = (attempt.timers.asked[each] for each in self._expiries)
        self._first = min([*self._asked.values(), *expired], default=inf)

    def has_caused(self, undo: Undo) -> bool:
        """Return whether one of them has led to an undo."""
        handled = list(chain_of(undo.handled))
        # A later step may raise the same instance again.
        if any(self._asked.get(id(each), inf) <= undo.asked for each in handled):
            return True
        if isinstance(undo.handled, asyncio.CancelledError) and self._first <= undo.asked:
            return True  # one of them has cancelled its task, as in a task group
        if not self._expiries.isdisjoint(self._timeouts.behind(undo.handled)):
            return True
        timeouts = (
            each for each in handled if type(each) in (TimeoutError, asyncio.CancelledError)
        )
        return any(id(each) in self._chain and id(each) not in self._asked for each in timeouts)
