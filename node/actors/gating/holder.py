"""Hold an async context manager for the life of an instance: `Context.enter`.

One task enters the manager, waits, and leaves it, because anyio's cancel scopes demand that.
"""

import asyncio
import contextlib
from collections.abc import Callable
from typing import Any

from node.actors.gating.guard import Guard
from node.actors.gating.hook import STOPPING, TaskHook
from node.actors.gating.scope import TaskScope


class Holder:
    """Keeps one async context manager open, in a task that is gated only while it enters.

    `fail` receives an exception that the manager raises after it has been entered.
    """

    def __init__(
        self,
        manager: contextlib.AbstractAsyncContextManager[Any],
        scope: TaskScope,
        context: object,
        fail: Callable[[BaseException], None],
    ) -> None:
        self.manager = manager
        self.timeout_s = 0.0  # limits the exit; set by the scope when the instance ends
        self._scope = scope
        self._fail = fail
        loop = scope.runtime.loop
        self._entered: asyncio.Future[Any] = loop.create_future()
        self._released: asyncio.Future[None] = loop.create_future()
        self._timer: asyncio.TimerHandle | None = None  # set while the manager is being left
        self._hook = TaskHook.of(loop)
        self._guard = Guard(self._hold(context), self._hook, scope)
        self.task = self._hook.start(self._guard)
        self.task.add_done_callback(self._finished)
        scope.holders += (self,)

    async def entered(self) -> Any:
        """Wait for the result of `__aenter__`. Cancelling the caller cancels the holder's task."""
        caller = self._hook.current
        if caller is not None:
            caller.claim(self._guard)
        try:
            value = await self._entered
        except BaseException:
            if not self.task.get_loop().is_closed():
                self.task.cancel()
            raise
        self._guard.release()
        return value

    async def _hold(self, context: object) -> None:
        """Enter the manager, and stay inside until `leave`. `context` is the actor's."""
        async with self.manager as value:
            try:
                if not self._entered.done():
                    self._entered.set_result(value)
                    await self._released
            finally:
                STOPPING.set(context)  # the exit may call the actor's methods, like `post_stop`

    def leave(self) -> None:
        """Begin to leave the manager. An exit beyond `timeout_s` is cancelled, then abandoned."""
        if self._timer is None:
            self._timer = self._scope.runtime.loop.call_later(self.timeout_s, self._cancel)
            if not self._released.done():
                self._released.set_result(None)

    def _cancel(self) -> None:
        """Report and cancel an exit that has timed out."""
        self._timer = self._scope.runtime.loop.call_later(self.timeout_s / 3, self._abandon)
        self._fail(TimeoutError(f"{self.manager!r} was not left within the stop timeout"))
        self._scope.cut_short(self)

    def _abandon(self) -> None:
        """Close an exit that has ignored its cancellation, so that the instance can end."""
        self._scope.runtime.abandon(self._guard, self._scope.path)
        self.task.cancel()
        self._scope.forget(self)

    def _finished(self, task: asyncio.Task[None]) -> None:
        """Pass the ended task's error to `entered` or `fail`, and take the holder off the scope."""
        if self._timer is not None:
            self._timer.cancel()
        error = None if task.cancelled() else task.exception()
        if self._entered.done():
            if error is not None and not self._guard.is_lost:
                self._fail(error)
        elif error is None:
            self._entered.cancel()
        else:
            self._entered.set_exception(error)
        self._scope.forget(self)
