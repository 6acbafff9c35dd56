"""Decide which stored timeouts around steps a failure drops, so that those steps run again.

As with a caught failure, a timeout lasts if the job has gone on to another step, and has not raised
that timeout.

A `TimeoutError` does not name its timer. Its cause is usually the cancellation of a step, which
identifies the expiry. If it is not, as with anyio or around a task group, the error belongs to the
latest timeout of the task that it ends.
"""

import asyncio
from collections.abc import Collection, Iterable

from node.jobs.replay.expiries import Expiry
from node.jobs.steps.failures import chain_of, passed_on
from node.jobs.steps.labels import steps_around


class StepTimeouts:
    """The stored timeouts around steps that have fired in one attempt. Tasks are given by id."""

    __slots__ = ("_errors", "_expired", "_inside", "_latest", "_replayed", "_unanswered")

    def __init__(self) -> None:
        self._expired: dict[str, Expiry] = {}  # by the step that each may cancel
        self._unanswered: dict[Expiry, Collection[str]] = {}  # until a step other than these begins
        self._replayed: set[Expiry] = set()
        self._inside: dict[str, set[Expiry]] = {}  # by the steps whose functions have set the timer
        self._latest: dict[int, Expiry] = {}  # by task, until something else may have ended it
        self._errors: dict[int, tuple[BaseException, set[Expiry]]] = {}  # by the exception's id

    def fired(
        self, expiry: Expiry, task: int, steps: Collection[str], *, is_replayed: bool
    ) -> None:
        """Note that a task's timeout has fired while the job awaited these steps within it."""
        self._expired.update(dict.fromkeys(steps, expiry))
        self._unanswered[expiry] = steps
        self._latest[task] = expiry
        if is_replayed:
            self._replayed.add(expiry)
        if expiry.step:
            for outer in (expiry.step, *steps_around(expiry.step)):
                self._inside.setdefault(outer, set()).add(expiry)

    def forget_latest(self, tasks: Iterable[int]) -> None:
        """Note that these tasks may get a `TimeoutError` that is not from their latest expiries."""
        for task in tasks:
            self._latest.pop(task, None)

    def step_begins(self, step: str) -> None:
        """Note that the job goes on to a step. Trying the same step again is no reaction."""
        self._expired.pop(step, None)
        if self._unanswered:
            self._unanswered = {e: steps for e, steps in self._unanswered.items() if step in steps}

    def has_cancelled(self, step: str, error: BaseException) -> bool:
        """Return whether an expiry has ended a step with `error`, and note that if so."""
        expiry = self._expired.pop(step, None)
        if expiry is None or not isinstance(error, asyncio.CancelledError):
            return False
        self._errors[id(error)] = error, {expiry}
        return True

    def task_ended(self, task: asyncio.Task[object]) -> None:
        """Note the exception of a task whose timeout has expired."""
        if id(task) in self._latest and not task.cancelled() and (error := task.exception()):
            self._attribute(error, id(task))
        self._latest.pop(id(task), None)

    def _attribute(self, error: BaseException, task: int) -> None:
        """Let a timeout error of unknown origin stand for the latest expiry of its task."""
        if task in self._latest:
            for each in chain_of(error):
                if type(each) is TimeoutError and not each.args and not self.behind(each):
                    self._errors[id(each)] = each, {self._latest[task]}

    def note_gathered(self, errors: list[BaseException]) -> None:
        """Let the first error stand for all, because `run.gather` raises only that."""
        if expiries := self.behind(BaseExceptionGroup("", errors)):
            self._errors[id(errors[0])] = errors[0], expiries

    def behind(self, error: BaseException) -> set[Expiry]:
        """Return the expiries that have caused an error."""
        return {expiry for key in passed_on(error, self._errors) for expiry in self._errors[key][1]}

    def has_replayed(self, error: BaseException) -> bool:
        """Return whether an expiry from an earlier attempt has caused the current task's error."""
        self._attribute(error, id(asyncio.current_task()))
        return not self._replayed.isdisjoint(self.behind(error))

    def take_inside(self, step: str) -> set[Expiry]:
        """Return the expiries of the last run of a step's function, because it runs again."""
        return self._inside.pop(step, set())

    def dropped_by_step(self, step: str, error: Exception, task: int) -> set[Expiry]:
        """Return the expiries that the next try of a step must not replay, after `error`."""
        if not (inside := self._inside.get(step)):
            return set()
        self._attribute(error, task)
        return inside & (self._unanswered.keys() | self.behind(error))

    def dropped_by_attempt(
        self, error: BaseException, task: int, *, has_caught_up: bool
    ) -> set[Expiry]:
        """Return the expiries that the next attempt must not replay, after `error`.

        Unless the attempt `has_caught_up`, it may have failed on its way to a stored reaction.
        """
        self._attribute(error, task)
        unanswered = {e for e in self._unanswered if has_caught_up or e not in self._replayed}
        return unanswered | self.behind(error)
