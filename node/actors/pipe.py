"""Run the awaitable of `Context.pipe_to_self` in its own task, and cancel or abandon it."""

import asyncio
import contextvars
import inspect
from collections.abc import Awaitable, Callable, Generator
from typing import Any, cast

from node.actors.calls.execution import EXECUTION
from node.actors.cell import Cell
from node.actors.context_vars import start_task
from node.actors.driving import (
    CANCELS_MAX,
    Abandoned,
    Driven,
    Failed,
    cancelled_by_others,
    drive,
    in_run_queue,
)
from node.actors.gating.authority import Authority, is_loss
from node.actors.gating.guard import Guard, runs_tasks
from node.actors.gating.scope import LOST_AUTHORITY
from node.actors.mailbox import Signal
from node.actors.resumptions import Place
from node.errors import RETRY_ADVICE, AuthorityLostError


class Pipe(Signal):
    """A piped awaitable. Once it has finished, the same object is enqueued in the mailbox.

    `outcome` is the result or a `Failed`. `message` is set when the pipe is dequeued.
    """

    __slots__ = (
        "_authority",
        "_awaited",
        "_cancels",
        "_cell",
        "_opening",
        "_task",
        "_timer",
        "driven",
        "is_done",
        "is_resting",
        "message",
        "on_error",
        "on_result",
        "outcome",
    )

    def __init__(
        self,
        cell: Cell,
        awaitable: Awaitable[Any],
        on_result: Callable[[Any], object] | None,
        on_error: Callable[[Exception], object] | None,
    ) -> None:
        self._cell = cell
        self._awaited: Driven
        self._authority = None if asyncio.isfuture(awaitable) else cell.authority
        if inspect.iscoroutine(awaitable):
            self._awaited = cast(Driven, awaitable)
        else:
            self._awaited = _result_of(awaitable)
        self.on_result = on_result
        self.on_error = on_error
        self.outcome: object = None
        self.message: object = None
        self.is_done = False
        self.is_resting = False  # its actor may be passivated meanwhile
        self.driven: Driven | None = None
        self._cancels = 0
        self._opening: asyncio.Future[None] | None = None  # done when the gate opens
        self._timer: asyncio.TimerHandle | None = None
        self._task: asyncio.Task[None] | None = None
        self._task = start_task(cell.runtime.loop, self._run(), contextvars.copy_context())
        if cell.authority is not None and runs_tasks(awaitable):
            # These tasks are already running, so they are gated from now on.
            self._awaited = guard = self._guard()
            guard.claim_future(awaitable)

    def _guard(self) -> Guard:
        tasks = self._cell.tasks
        return tasks.guard(self._awaited, self._task, lambda: self.abandon(LOST_AUTHORITY))

    @property
    def is_lost(self) -> bool:
        """Whether its running coroutine was cancelled for a loss of authority."""
        return type(self.driven) is Guard and self.driven.is_lost

    def build_message(self) -> None:
        """Convert the outcome to `message`. Raises an error that `on_error` does not take."""
        outcome = self.outcome
        if not isinstance(outcome, Failed):
            self.message = outcome if self.on_result is None else self.on_result(outcome)
        elif self.on_error is not None and isinstance(outcome.error, Exception):
            self.message = self.on_error(outcome.error)
        else:
            raise outcome.error

    def _on_resume(self) -> None:
        self._cell.runtime.start_slice()

    def _on_yield(self) -> None:
        runtime = self._cell.runtime
        now = runtime.clock()
        took_s = now - runtime.looked_at
        runtime.looked_at = now
        if took_s >= runtime.blocked_after_s and runtime.is_block(took_s):
            handler = f"{getattr(self._awaited, '__qualname__', '')} (pipe_to_self)"
            runtime.loop_blocked(self._cell.path, handler, took_s, 1)

    def wait_for_turn(self) -> Generator[Any, Any] | None:
        """See `Owner`."""
        if self.driven is None or self._is_urgent() or (place := self._place()) is None:
            return None
        return in_run_queue(place, self.driven)

    def _place(self) -> Place | None:
        execution = EXECUTION.get()
        key = None if execution is None else execution.background_key
        return self._cell.runtime.resumptions.place(self._cell, key, self._is_urgent)

    def _is_urgent(self) -> bool:
        driven = self.driven
        return driven is None or self._cancels > 0 or (type(driven) is Guard and driven.is_doomed)

    def end(self) -> None:
        """Cancel the awaitable and discard its outcome. It gets some time to clean up."""
        if self.is_done:
            return
        if self.driven is None:  # not started, and a task cancelled now never runs
            self._cancel_task()
            self._awaited.close()
            self._ended(is_wanted=False)
        elif self._timer is None:
            self._cancel()

    def abandon(self, what: str = "cancellation") -> None:
        """Close the coroutine, which ignored `what`, within this call."""
        if self.is_done:
            return
        if self.driven is None:
            self.end()
            return
        coroutine, self.driven = self.driven, None
        self._cell.runtime.abandon(coroutine, self._cell.path, what)
        self._cancel_task()
        self._ended(is_wanted=False)

    def _cancel(self) -> None:
        if self._cancels >= CANCELS_MAX:
            self.abandon()
            return
        self._cancels += 1
        self._cancel_task()
        self._timer = self._cell.runtime.loop.call_later(self._cell.lifecycle.again_s, self._cancel)

    def _cancel_task(self) -> None:
        if type(self.driven) is Guard:
            self.driven.stop()
        elif self._task is not None:
            self._task.cancel()

    def _ended(self, *, is_wanted: bool) -> None:
        self.is_done = True
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        dependents = self._cell.dependents
        if dependents is None or self not in dependents.pipes:
            return
        if is_wanted and dependents.on_ended is None:
            self._cell.push(self)
        else:
            dependents.remove_pipe(self)

    async def _run(self) -> None:
        if self._task is None:  # an eager task factory
            await asyncio.sleep(0)
        coroutine = self._awaited
        if self._authority is not None:
            await self._wait_for_authority(self._authority)
        if (place := self._place()) is not None:
            await place
        if self._authority is not None:
            await self._wait_for_authority(self._authority)
            coroutine = self._guard()
        self.driven = coroutine
        self._on_resume()
        try:
            outcome = await drive(self, coroutine, self._on_resume, self._on_yield)
        except Abandoned:
            return
        if self.driven is not coroutine:
            return
        is_wanted, is_lost = not self._cancels, self.is_lost
        self.driven = None
        if not isinstance(outcome, Failed):
            pass
        elif isinstance(outcome.error, asyncio.CancelledError) and not is_lost:
            outcome.error.__traceback__ = None  # its frames refer to it, and to the actor
            outcome = Failed(cancelled_by_others())
        elif is_lost and is_loss(outcome.error):
            self._cell.runtime.count("authority: losses")
            is_wanted = is_wanted and self.on_error is not None
            text = (
                f"{self._cell.path}: the actor lost authority during pipe_to_self, whose operation "
                f"may have been partly or fully done; {RETRY_ADVICE}"
            )
            outcome = Failed(AuthorityLostError(text))
        self.outcome = outcome
        self._ended(is_wanted=is_wanted)

    async def _wait_for_authority(self, authority: Authority) -> None:
        while not authority.is_open:
            self._opening = self._cell.runtime.loop.create_future()
            authority.hold(self._opened)
            try:
                await self._opening
            finally:
                authority.forget(self._opened)

    def _opened(self) -> None:
        if self._opening is not None and not self._opening.done():
            self._opening.set_result(None)


async def _result_of(awaitable: Awaitable[object]) -> object:
    return await awaitable
