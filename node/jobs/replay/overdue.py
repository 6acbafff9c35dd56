"""Keep a timeout that is already over from cancelling a step whose outcome is stored.

This job has booked in time, and is replayed a day later::

    async with asyncio.timeout(deadline - time.time()):
        await run.step("book", book)

The timeout is now *overdue*. It sets no timer, and cancels its task in the next iteration of the
loop. The job would conclude that it has not booked. So the step catches that cancellation, returns
its outcome, and cancels the task again if the task is then still inside the timeout's block.

Only the timeouts of the step's own task are found. An overdue `wait_for`, or a timeout around
`gather`, cancels the step's task before the step asks for its outcome.
"""

from __future__ import annotations

import asyncio
import contextlib
import sys
from contextvars import Context
from math import inf
from typing import TYPE_CHECKING, cast

from node.base import interpreter

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.waiting.idle_tasks import Task


class OverdueTimeouts:
    """The overdue `asyncio.timeout` blocks around one await of the current task."""

    __slots__ = ("_attempt", "_coroutine", "_count", "_loop", "_task")

    def __init__(self, attempt: Attempt) -> None:
        self._attempt = attempt
        self._loop = attempt.work.runtime.loop
        self._task = cast("Task", asyncio.current_task())
        self._coroutine = attempt.waits.coroutine_of(self._task)
        self._count = 0

    def count_soon(self, awaited: asyncio.Future[None] | None = None) -> None:
        """Count the timeouts after they have fired, and before the task resumes. `awaited` is the
        future that they would cancel, if the task awaits one."""

        def count() -> None:
            if awaited is None or awaited.cancelled():
                self._count = interpreter.expired_timeouts(self._coroutine)

        self._loop.call_soon(count, context=Context())

    def have_caused(self, error: asyncio.CancelledError) -> bool:
        """Return whether nothing else has cancelled the task. Each timeout cancels it once."""
        is_plain = type(error) is asyncio.CancelledError
        return is_plain and 0 < self._task.cancelling() <= self._count and self._attempt.is_current

    def fire_again(self, delay_s: float = 0.0) -> None:
        """Cancel the task after `delay_s`, unless it has left the timeouts' blocks by then."""
        if delay_s:
            self._loop.call_later(delay_s, _repeat_timeout, self._task, self._coroutine)
        else:
            self._loop.call_soon(_repeat_timeout, self._task, self._coroutine, context=Context())


def _repeat_timeout(task: Task, coroutine: object) -> None:
    if not task.done() and interpreter.expired_timeouts(coroutine):
        task.uncancel()
        task.cancel()


def despite_anyio_deadline() -> contextlib.AbstractContextManager[object]:
    """Shield a block from an anyio scope that was cancelled before it, as an overdue one is."""
    anyio = sys.modules.get("anyio")
    if anyio is None or not hasattr(anyio, "current_effective_deadline"):  # or is being imported
        return contextlib.nullcontext()
    if anyio.current_effective_deadline() > -inf:
        return contextlib.nullcontext()
    return cast("contextlib.AbstractContextManager[object]", anyio.CancelScope(shield=True))


async def yield_in_replay(attempt: Attempt) -> None:
    """Let other tasks run, without losing a stored outcome to a deadline that has passed."""
    with despite_anyio_deadline():
        await put_off_overdue_timeouts(attempt, 0.0)


async def put_off_overdue_timeouts(attempt: Attempt, delay_s: float) -> None:
    """Yield once. If an overdue `asyncio.timeout` fires meanwhile, put it off by `delay_s`."""
    overdue = OverdueTimeouts(attempt)
    overdue.count_soon()
    try:
        await asyncio.sleep(0)
    except asyncio.CancelledError as error:
        if not overdue.have_caused(error):
            raise
        overdue.fire_again(delay_s)
