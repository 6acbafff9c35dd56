"""The asyncio task that runs an actor's async handlers and hooks, and its stop timeout."""

from __future__ import annotations

import asyncio
import math
from collections.abc import Callable, Coroutine
from contextvars import Context
from typing import TYPE_CHECKING, Any

from node.actors.context_vars import run_in, start_task
from node.actors.driving import CANCELS_MAX, Driven
from node.actors.gating.guard import Guard

if TYPE_CHECKING:
    from node.actors.runtime import Runtime

CANCEL_AGAIN = 0.25  # interval between cancellations, as a share of the stop timeout
KILLED_S = 0.3  # the stop timeout of a killed actor
KILLED_AGAIN_S = 0.1
AfterHook = Callable[[BaseException | None], None]


class HandlerTask:
    """Tracks the coroutine that an actor is running. Created for the actor's first coroutine.

    One task serves consecutive handlers. Its driver updates `driven`, `began_at` and `cancels`
    directly, which saves a call per message.
    """

    __slots__ = (
        "_callbacks",
        "_is_killed",
        "_runtime",
        "_timer",
        "after_hook",
        "began_at",
        "cancels",
        "driven",
        "task",
    )

    def __init__(self, runtime: Runtime) -> None:
        self.task: asyncio.Task[None] | None = None
        self.driven: Driven | None = None
        self.began_at = math.inf  # infinite until `driven` takes its first step
        self.cancels = 0
        self.after_hook: AfterHook | None = None
        self._runtime = runtime
        self._is_killed = False
        self._timer: asyncio.TimerHandle | None = None
        self._callbacks: tuple[Callable[[], bool], Callable[[], None]] | None = None

    def start(
        self, driver: Coroutine[Any, Any, None], coroutine: Driven, variables: Context
    ) -> None:
        """Start a task for `driver`, which awaits `coroutine`."""
        self.driven, self.began_at, self.cancels = coroutine, math.inf, 0
        self.task = None  # tells the driver that an eager task factory has started it
        self.task = start_task(self._runtime.loop, driver, variables)

    async def defer(self, coroutine: Driven) -> bool:
        """Undo an eager start by yielding to the loop. Return whether `coroutine` is still due."""
        await asyncio.sleep(0)
        return self.driven is coroutine

    def finish_hook(self, failure: BaseException | None) -> None:
        """Release the task and pass the hook's outcome to `after_hook`."""
        then, self.after_hook = self.after_hook, None
        self.task = self.driven = None
        assert then is not None
        then(failure)

    def uncancel(self) -> None:
        """Clear past cancellations, which would confuse `asyncio.timeout` in a later handler."""
        while self.task is not None and self.task.uncancel() > 0:
            pass

    @property
    def again_s(self) -> float:
        """Seconds between two cancellations of a coroutine."""
        again_s = self._runtime.stop_timeout_s * CANCEL_AGAIN
        return min(again_s, KILLED_AGAIN_S) if self._is_killed else again_s

    @property
    def _timeout_s(self) -> float:
        timeout_s = self._runtime.stop_timeout_s
        return min(timeout_s, KILLED_S) if self._is_killed else timeout_s

    def enforce_timeout(self, must_end: Callable[[], bool], give_up: Callable[[], None]) -> None:
        """Limit each coroutine to the stop timeout for as long as `must_end()` is true.

        `give_up` is called if a coroutine survives `CANCELS_MAX` cancellations.
        """
        if self._timer is None and self.task is not None:
            self._callbacks = must_end, give_up
            self._timer = self._runtime.loop.call_later(self._timeout_s, self._check_timeout)

    def cancel_now(self, *, kill: bool = False) -> None:
        """Cancel the coroutine before its timeout. `kill` also shortens all later timeouts."""
        self._is_killed |= kill
        self._cancel()
        if self._timer is not None:
            self._timer.cancel()
            self._timer = self._runtime.loop.call_later(self.again_s, self._check_timeout)

    def abandon(self, variables: Context, path: str, ignored: str) -> None:
        """Close the coroutine and cancel its task. The coroutine is never resumed."""
        task, coroutine = self.task, self.driven
        assert task is not None
        assert coroutine is not None
        self.task = self.driven = None
        run_in(variables, self._runtime.abandon, coroutine, path, ignored)
        task.cancel()

    def close(self) -> None:
        """Stop enforcing the timeout."""
        if self._timer is not None:
            self._timer.cancel()
        self._timer = self._callbacks = None

    def _check_timeout(self) -> None:
        assert self._callbacks is not None
        must_end, give_up = self._callbacks
        self._timer = None
        if self.task is None or not must_end():
            return
        timeout_s = self._timeout_s
        left_s = self.began_at + timeout_s - self._runtime.clock()
        if left_s <= 0.0 or self.cancels:
            if self.cancels >= CANCELS_MAX:
                give_up()
                return
            self._cancel()
            left_s = self.again_s
        self._timer = self._runtime.loop.call_later(min(left_s, timeout_s), self._check_timeout)

    def _cancel(self) -> None:
        if self.task is None:
            return
        if self.began_at == math.inf:
            # A task cancelled before its first step never runs, so the actor would never stop.
            self._runtime.loop.call_soon(self._cancel)
            return
        self.cancels += 1
        if type(self.driven) is Guard:
            self.driven.stop()
        else:
            self.task.cancel()
