"""End an attempt in a drain without repeating a step.

Once a drain (`drains.py`) has given the job its time, the attempt begins no new step, and its
running steps get `drain_s` to finish and be stored. A new step is *held*: it waits, and is
cancelled together with its attempt. If it raised instead, `gather(return_exceptions=True)` would
take that for the step's outcome.
"""

from __future__ import annotations

import asyncio
import weakref
from typing import TYPE_CHECKING, cast

from node.actors.calls.execution import cancel_caller

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt


class Ending:
    """Whether one attempt must end, and the steps that are held for that reason."""

    __slots__ = ("_held", "_owner", "is_drained")

    def __init__(self, attempt: Attempt) -> None:
        self.is_drained = False  # the job is about to move
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._held: dict[asyncio.Future[None], None] = {}

    @property
    def _attempt(self) -> Attempt:
        return cast("Attempt", self._owner())

    @property
    def has_begun(self) -> bool:
        """Whether the rule applies. The clean-up of a cancelled job may still run steps."""
        return self.is_drained and self._attempt.is_running()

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
            released = attempt.work.runtime.loop.create_future()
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

    def step_changed(self) -> None:
        """Check soon whether the attempt can end, because a step has ended or is held."""
        if self.has_begun:
            runtime = self._attempt.work.runtime
            runtime.loop.call_soon(self._check, self._attempt, context=runtime.context.copy())

    def _check(self, attempt: Attempt) -> None:
        # The attempt would only keep its slot, and use up its `timeout_s`.
        if self.has_begun and self._held and not self.has_working_step:
            attempt.work.interrupted(attempt.entry)
            attempt.entry.restart()
