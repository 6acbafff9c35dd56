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
import itertools
import sys
import weakref
from collections.abc import Iterator
from contextvars import Context
from math import inf
from typing import TYPE_CHECKING, NamedTuple, cast

from node.jobs.replay.order import Begun
from node.jobs.steps.failures import Tries, chain_of

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.steps.step import Step
    from node.jobs.waiting.idle_tasks import Task

CONTEXTS_MAX = 20


class Undo(NamedTuple):
    """A step that the job has asked for in an `except` or `finally` block."""

    label: str
    handled: BaseException
    requests: int  # `Waivers.requests` by then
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

    __slots__ = ("_gathered", "_inherited", "_owner", "_steps")

    def __init__(self, attempt: Attempt) -> None:
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._steps: dict[str, list[Undo]] = {}
        self._gathered: dict[int, list[BaseException]] = {}  # by the id of the first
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
            undo = Undo(label, error, attempt.waivers.requests, is_replayed)
            self._steps.setdefault(label, []).append(undo)

    def note_gathered(self, errors: list[BaseException]) -> None:
        """Let the first error stand for all, because `run.gather` raises only that."""
        if self._steps and len(errors) > 1:
            self._gathered[id(errors[0])] = [
                each for error in errors for each in self._chain(error)
            ]

    def _chain(self, error: BaseException) -> list[BaseException]:
        """Return the exceptions that an error passes on."""
        return [e for each in chain_of(error) for e in self._gathered.get(id(each), [each])]

    def clear(self) -> None:
        """Forget the exceptions, whose tracebacks refer to the attempt."""
        self._steps.clear()
        self._inherited.clear()
        self._gathered.clear()

    def has_handled(self, error: BaseException) -> bool:
        """Return whether the job has asked for a step in a handler of `error`."""
        undos = itertools.chain.from_iterable(self._steps.values())
        return any(each is error for undo in undos for each in _with_contexts(undo.handled))

    def passed_by(self, error: Exception, step: Step | None = None) -> Undo | None:
        """Return an undo that the job would go past, if it retried after `error` has ended its
        method or the function of a `step`."""
        if not self._steps:
            return None
        attempt = self._attempt
        scope = attempt.scope if step is None else step.inner
        labels = self._steps if step is None else self._within(step)
        undos = [undo for each in labels for undo in self._steps[each] if self._counts(undo)]
        self._bind_interrupted(undos, error)
        retried = _Retried(attempt, error, self._chain(error), scope.behind(error))
        passed = list(filter(retried.has_caused, undos))
        if passed and attempt.entry.may_leave_path:
            attempt.entry.may_leave_path = False
            for each in passed:
                self._steps.pop(each.label, None)
            return None
        return next(iter(passed), None)

    def _within(self, step: Step) -> list[str]:
        """Return the noted steps within a step, which are stored or have just been cancelled."""
        stored = self._attempt.log.outer_steps.get(step.label, ())
        return [each for each in (*stored, step.inner.cancelled) if each in self._steps]

    def _counts(self, undo: Undo) -> bool:
        """Return whether a step may have had an effect that a retry could go past."""
        attempt, label = self._attempt, undo.label
        if attempt.path.optional.entry_for(label) or attempt.log.is_within_stored(label):
            return False
        return undo.is_replayed or attempt.order.begun.get(label) is Begun.WORK

    def _bind_interrupted(self, undos: list[Undo], error: Exception) -> None:
        """Make the retry owe an undo that was cancelled, as by a timeout that ends its handler."""
        attempt, contexts = self._attempt, set(map(id, _with_contexts(error)))
        for undo in undos:
            if id(undo.handled) in contexts and attempt.log.position_of(undo.label) is None:
                attempt.failures.bind(undo.label)


class _Retried:
    """The exceptions, failures and timeouts behind an error, which a retry would lack."""

    def __init__(
        self, attempt: Attempt, error: Exception, chain: list[BaseException], failures: list[Tries]
    ) -> None:
        self._timeouts = attempt.timers.around_steps
        self._expiries = self._timeouts.behind(error)
        # A step that the job has tried again by itself counts from its last failure.
        failed = {id(each): tries.last_after for tries in failures for each in tries.raised}
        self._since = dict.fromkeys(map(id, chain), 0) | failed
        expired = (attempt.timers.fired_after[each] for each in self._expiries)
        self._first = min([*failed.values(), *expired], default=inf)

    def has_caused(self, undo: Undo) -> bool:
        """Return whether one of them has led to an undo."""
        handled = list(_with_contexts(undo.handled))
        if any(self._since.get(id(each), inf) <= undo.requests for each in handled):
            return True
        if isinstance(undo.handled, asyncio.CancelledError) and self._first <= undo.requests:
            return True  # one of them has cancelled its task, as in a task group
        return not all(self._expiries.isdisjoint(self._timeouts.behind(each)) for each in handled)


def _with_contexts(error: BaseException) -> Iterator[BaseException]:
    """Yield an error with its causes, and the same for those in whose handlers it was raised."""
    context: BaseException | None = error
    for _ in range(CONTEXTS_MAX):
        if context is not None:
            yield from chain_of(context)
            context = context.__context__
