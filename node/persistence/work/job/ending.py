"""End an attempt on a healthy member without repeating a step.

The rule: the attempt begins no new step, and its running steps get `drain_s` to finish and be
stored. It applies once the job's method has raised, and when a drain (`drains.py`) has given the
job its time. A new step is *held*: it waits, and is cancelled together with its attempt. If it
raised instead, `gather(return_exceptions=True)` would take that for the step's outcome.

The rule does not apply after an exception that may have run clean-up code (`clean_up.py`).
"""

from __future__ import annotations

import asyncio
import weakref
from math import inf
from typing import TYPE_CHECKING, cast

from node.actors.calls.execution import cancel_caller
from node.persistence.work.job.clean_up import TaskOrigins, has_left_statement

if TYPE_CHECKING:
    from node.persistence.work.job.executions import Attempt

ENDLESS_S = 300.0  # replaces an infinite `drain_s`, or an endless step would prevent the retry


class Ending:
    """Whether one attempt must end, and the steps that are held for that reason."""

    __slots__ = ("_held", "_owner", "_steps_ended", "has_raised", "is_drained", "origins")

    def __init__(self, attempt: Attempt) -> None:
        self.has_raised = False  # the job's method has raised beside running steps
        self.is_drained = False  # the job is about to move
        self.origins = TaskOrigins()
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._held: dict[asyncio.Future[None], None] = {}
        self._steps_ended: asyncio.Future[None] | None = None  # what `finish_steps` awaits

    @property
    def _attempt(self) -> Attempt:
        return cast("Attempt", self._owner())

    @property
    def has_begun(self) -> bool:
        """Whether the rule applies. The clean-up of a cancelled job may still run steps."""
        return (self.has_raised or self.is_drained) and self._attempt.is_running()

    @property
    def holds_step(self) -> bool:
        """Whether the job's code awaits a step that may not begin."""
        return bool(self._held)

    @property
    def has_working_step(self) -> bool:
        """Whether a step runs that can finish without a wait or a new step."""
        return any(each.is_working for each in self._attempt.running.values())

    async def hold_new_step(self) -> None:
        """Return once the calling step may begin, or cancel it when its attempt has ended."""
        attempt = self._attempt
        while self.has_begun:
            released = attempt.work.loop.create_future()
            self._held[released] = None
            self.step_changed()
            try:
                await released
            finally:
                del self._held[released]
            if attempt.is_superseded or (attempt.has_ended and not attempt.has_returned):
                await cancel_caller()

    def release_steps(self) -> None:
        """Wake the held steps, because the job's method has ended or its move was called off."""
        for released in self._held:
            if not released.done():
                released.set_result(None)

    def call_off(self) -> None:
        """Let the attempt go on, because the job stays on this member after all."""
        self.is_drained = False
        self.release_steps()

    async def finish_steps(self, error: BaseException) -> None:
        """Apply the rule to an attempt whose method has raised."""
        attempt = self._attempt
        steps = [each for each in attempt.running.values() if each.is_working]
        if not (attempt.is_running() and steps):
            return
        if any(map(self.origins.is_enclosed, steps)) or has_left_statement(error, steps):
            # A job that has cancelled its own steps expects them to run again.
            if left := [each for each in steps if not (each.task and each.task.cancelling())]:
                attempt.warnings.cleaned_up(left[0].label)
            return
        runtime, drain_s = attempt.work.runtime, attempt.entry.drain_s
        self.has_raised = True
        self._steps_ended = runtime.loop.create_future()
        delay_s = drain_s if drain_s < inf else ENDLESS_S
        timer = runtime.loop.call_later(delay_s, self._give_up, context=runtime.context.copy())
        try:
            await self._steps_ended
        finally:
            timer.cancel()

    def _give_up(self) -> None:
        attempt = self._owner()
        steps = () if attempt is None else attempt.running.values()
        if step := next((each for each in steps if each.is_working), None):
            step.attempt.warnings.outlasted(step.label)
        self.stop_waiting()

    def stop_waiting(self) -> None:
        """Make `finish_steps` return."""
        if self._steps_ended is not None and not self._steps_ended.done():
            self._steps_ended.set_result(None)

    def step_changed(self) -> None:
        """Check soon whether the attempt can end, because a step has ended or is held."""
        if self.has_begun:
            runtime = self._attempt.work.runtime
            runtime.loop.call_soon(self._check, self._attempt, context=runtime.context.copy())

    def _check(self, attempt: Attempt) -> None:
        if not self.has_begun or self.has_working_step:
            return
        if self.has_raised:
            self.stop_waiting()
        elif self._held:  # the attempt would only keep its slot, and use up its `timeout_s`
            attempt.work.interrupted(attempt.entry)
            attempt.entry.restart()
