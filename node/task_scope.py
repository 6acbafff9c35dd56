"""The guarded coroutines of one actor, and the schedule on which they end without authority.

When the gate closes, another instance cannot start for `Authority.grace_s`. That time is divided:

1. For `PARKED_SHARE` of it the coroutines are parked. If authority returns, they resume.
2. Then the outermost ones are cancelled, and asyncio passes the cancellation down as usual. Tasks
   that it does not reach are cancelled when their parent ends, or after a quarter of the time left.
3. After three quarters of the time left, cleanup that is still waiting is cancelled again.
4. At the end, whatever is left is closed.

Steps 3 and 4 are skipped if authority has returned by then. `node.task_guard` enforces the gate.
"""

from __future__ import annotations

import asyncio
import contextvars
import math
from collections.abc import Callable, Coroutine
from typing import TYPE_CHECKING, Any

from node import frames
from node.authority import Authority
from node.task_guard import Guard, guard_of
from node.task_hook import TaskHook

if TYPE_CHECKING:
    from node.runtime import Runtime

PARKED_SHARE = 0.6
STALL_S = 0.25
"""A timer that fires this late shows that the process was paused or its loop was blocked."""
LOST_AUTHORITY = "having lost its authority"


class TaskScope:
    """The handlers, hooks and pipes (*roots*) of a gated actor, and the tasks they have claimed."""

    __slots__ = (
        "_deadline",
        "_guards",
        "_has_scanned",
        "_hook",
        "_on_empty",
        "_runtime",
        "_timer",
        "_watchdog",
        "application",
        "authority",
        "path",
    )

    def __init__(self, runtime: Runtime, authority: Authority, path: str, cls: type) -> None:
        self.authority = authority
        self.path = path
        self.application = frames.package_of(cls.__module__)
        self._runtime = runtime
        self._hook = TaskHook.of(runtime.loop)
        if authority.watchdog is None:
            authority.watchdog = Watchdog(runtime, authority)
        self._watchdog = authority.watchdog
        self._guards: dict[Guard, None] = {}
        self._has_scanned = False  # local variables, since the last step
        self._timer: asyncio.TimerHandle | None = None  # for the next stage of a cancellation
        self._deadline = math.inf
        self._on_empty: Callable[[], None] | None = None  # set while the instance is ending

    def guard(
        self,
        coroutine: Coroutine[Any, Any, object],
        task: asyncio.Task[Any] | None,
        abandon: Callable[[], None],
    ) -> Guard:
        """Guard a root that `task` is about to drive.

        `abandon` is called if the root outlasts its cleanup time, and must close the guard.
        """
        assert task is not None
        hook = self._hook
        guard = Guard(coroutine, hook, self)
        guard.abandon = abandon
        hook.attach(task, guard)
        hook.cover_eager_factory()
        self.add(guard)
        return guard

    def after_suspension(self, then: Callable[[], None]) -> None:
        """Call `then` once authority has returned, or the actor has stopped waiting for it."""

        async def wait() -> None:
            guard = self.guard(asyncio.sleep(0), asyncio.current_task(), lambda: guard.close())
            try:
                await guard
            finally:
                if not self._runtime.loop.is_closed():
                    then()

        asyncio.Task(wait(), loop=self._runtime.loop, context=contextvars.Context())

    # Called by guards

    def add(self, guard: Guard) -> None:
        """Gate a guard from now on."""
        if not self._guards:
            self._watchdog.add(self)
        self._guards[guard] = None
        guard.scope = self

    def remove(self, guard: Guard) -> None:
        """Forget a guard whose coroutine has finished."""
        guards = self._guards
        guards.pop(guard, None)
        if guards:
            return
        self._watchdog.scopes.pop(self, None)
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
            self.authority.forget(self.wake)
        if self._on_empty is not None and not self._runtime.loop.is_closed():
            self._runtime.loop.call_soon(self._ended)

    def may_step(self, lead_s: float) -> bool:
        """Return whether the gate is open and stays open for `lead_s`."""
        until = self.authority.open_until
        if until == math.inf or self._runtime.clock() + lead_s < until:
            self._has_scanned = False
            return True
        return False

    def park(self) -> asyncio.Future[None]:
        """Return a future for a task to wait on, and arrange for `wake` when the gate opens."""
        self.authority.hold(self.wake)
        return self._runtime.loop.create_future()

    def wake(self) -> None:
        """Let all parked tasks check the gate again."""
        for guard in self._guards:
            guard.wake()

    def prepare_for_closed_gate(self) -> None:
        """Call `claim_local_tasks` for all guards, once each time the gate closes."""
        if self._guards and not self._has_scanned and not self.authority.is_open:
            self._has_scanned = True
            self.claim_local_tasks(list(self._guards))

    def claim_local_tasks(self, guards: list[Guard]) -> None:
        """Claim the tasks that these coroutines hold in local variables.

        This covers `a = create_task(...); b = create_task(...); await a; await b` while it is still
        waiting for `a`.
        """
        for guard in guards:  # grows while it is read; each guard is added once
            if guard.is_doomed:
                continue
            for task in frames.local_tasks(guard.coroutine, self.application):
                child = guard_of(task)
                if child is not None and child.scope is None:
                    guard.claim(child)
                    guards.extend(child.subtree() if child.scope is self else ())

    @property
    def is_overdue(self) -> bool:
        """True if the grace period is over, so another instance may be running."""
        return self._watchdog.is_overdue

    # Ending

    def cancel_without_authority(self) -> None:
        """Cancel everything now instead of waiting for authority. Repeated calls do nothing."""
        if self._guards:
            self.prepare_for_closed_gate()
            self._cancel(self._watchdog.cleanup_deadline(), is_lost=True)

    def end(self, within_s: float, then: Callable[[], None]) -> None:
        """Cancel the tasks that the instance has left behind, and call `then` once they have ended.

        Their cleanup gets `within_s`, or less without authority.
        """
        self._on_empty = then
        if not self._guards:
            self._ended()
        elif self.authority.is_open:
            self._cancel(self._runtime.clock() + within_s, is_lost=False)
        else:
            self.cancel_without_authority()

    def end_now(self) -> None:
        """Close all claimed tasks within this call, and complete a pending `end`."""
        for guard in reversed(list(self._guards)):
            if guard.abandon is None:
                self._close(guard, "being cancelled")
        self._ended()

    def _ended(self) -> None:
        then, self._on_empty = self._on_empty, None
        if then is not None:
            self.authority.forget(self.wake)
            self._watchdog.stop_if_idle()
            then()

    def _cancel(self, deadline: float, *, is_lost: bool) -> None:
        guards = list(self._guards)
        is_under_way = self._timer is not None and all(guard.is_doomed for guard in guards)
        if is_under_way and deadline >= self._deadline:
            return
        for guard in guards:
            guard.doom(is_lost=is_lost)
        for guard in guards:
            if guard.is_outermost and guard.awaits_cancellation:
                guard.cancel()
        self._deadline = deadline
        self._schedule(1 / 4, self._cancel_unreached)

    def _schedule(self, share: float, stage: Callable[[], None]) -> None:
        """Run `stage` after this share of the time that is left."""
        if self._timer is not None:
            self._timer.cancel()
        left_s = max(0.0, self._deadline - self._runtime.clock())
        self._timer = self._runtime.loop.call_later(left_s * share, stage)

    def _cancel_unreached(self) -> None:
        self._schedule(2 / 3, self._interrupt_cleanup)
        for guard in list(self._guards):
            if guard.awaits_cancellation:
                guard.cancel()

    def _interrupt_cleanup(self) -> None:
        self._schedule(1.0, self._close_remaining)
        if self._must_end:
            for guard in list(self._guards):
                guard.interrupt_cleanup()

    def _close_remaining(self) -> None:
        self._timer = None
        must_end = self._must_end
        for guard in reversed(list(self._guards)):
            if not must_end:
                guard.is_doomed = False
            elif guard.is_doomed:
                self._close(guard, LOST_AUTHORITY if guard.is_lost else "being cancelled")

    @property
    def _must_end(self) -> bool:
        return self._on_empty is not None or not self.authority.is_open

    def _close(self, guard: Guard, ignored: str) -> None:
        task = guard.task
        if guard.abandon is not None:
            guard.abandon()
        elif task is not None:
            self._runtime.abandon(guard, self.path, ignored)
            task.cancel()


class Watchdog:
    """Cancels the scopes that share an authority once the gate has been closed for too long.

    It needs one timer for all of them, so a handler that is waiting costs none.
    """

    def __init__(self, runtime: Runtime, authority: Authority) -> None:
        self.scopes: dict[TaskScope, None] = {}  # those with an unfinished coroutine
        self._runtime = runtime
        self._authority = authority
        self._context = contextvars.Context()
        self._timer: asyncio.TimerHandle | None = None
        self._is_watching = False
        self._open_until = math.inf  # as last seen while the gate was open
        self._closed_at: float | None = None
        self._cancel_at = math.inf
        self._may_postpone = False

    def add(self, scope: TaskScope) -> None:
        """Watch a scope until it removes itself from `scopes`."""
        self.scopes[scope] = None
        if not self._is_watching:
            self._is_watching = True
            self._open_until, self._closed_at = math.inf, None
            self._authority.watch(self._check)
            self._check()
        elif self._closed_at is not None:
            self._arm(0.0)

    def stop_if_idle(self) -> None:
        """Release the timer and the gate's reference to this watchdog if it has no scopes."""
        if not self.scopes:
            self._is_watching = False
            self._authority.unwatch(self._check)
            self._arm(math.inf)

    @property
    def is_overdue(self) -> bool:
        """True if the gate has been closed for longer than the grace period."""
        now = self._runtime.clock()
        return now > self._closed_since(now) + self._authority.grace_s

    def cleanup_deadline(self) -> float:
        """Return when cleanup that starts now must be over.

        That is the end of the grace period. A process that was paused has missed it, and its
        cleanup gets the usual time so that it can still release what it holds.
        """
        now, grace_s = self._runtime.clock(), self._authority.grace_s
        return max(self._closed_since(now) + grace_s, now + grace_s * (1 - PARKED_SHARE))

    def _closed_since(self, now: float) -> float:
        return min(now, self._open_until) if self._closed_at is None else self._closed_at

    def _check(self) -> None:
        """Called when the gate moves, and by the timer."""
        if not self.scopes:
            self.stop_if_idle()
            return
        now, until = self._runtime.clock(), self._authority.open_until
        if now < until:
            self._open_until, self._closed_at = until, None
            self._arm(until - now)
            return
        # The wait counts from when the process notices. After a pause it has had no chance to renew
        # its authority, and no other instance has started if the pause was short.
        parked_s = self._authority.grace_s * PARKED_SHARE
        if self._closed_at is None:
            self._closed_at = self._closed_since(now)
            self._cancel_at, self._may_postpone = now + parked_s, True
        elif self._may_postpone and now > self._cancel_at + STALL_S:
            self._cancel_at, self._may_postpone = now + parked_s, False
        if now < self._cancel_at:
            self._arm(self._cancel_at - now)
            return
        self._may_postpone = False
        for scope in list(self.scopes):
            scope.cancel_without_authority()

    def _arm(self, delay_s: float) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if delay_s < math.inf:
            # uvloop rounds delays to milliseconds, and would spin on a shorter one.
            delay_s = max(delay_s, 0.001)
            self._timer = self._runtime.loop.call_later(delay_s, self._check, context=self._context)
