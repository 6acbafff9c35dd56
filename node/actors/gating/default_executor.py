"""Follow the calls that a member's code hands to the default executor, as `asyncio.to_thread` does.

Each closes its thread's Django connections, and one of a gated actor delays that actor's stop
(`node.actors.gating.threads`). The hook replaces `run_in_executor` on the loop object, so the
executor stays the application's. The other code of a process that embeds a member is left alone.
"""

from __future__ import annotations

import asyncio
import contextlib
import contextvars
import functools
import os
import socket
import threading
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from node.actors.gating.hook import DETACHED, GATED_CELL, running_guard
from node.actors.gating.threads import Work
from node.base import django_connections

if TYPE_CHECKING:
    from node.actors.cell import Cell
    from node.actors.gating.guard import Guard

IN_MEMBER: contextvars.ContextVar[bool] = contextvars.ContextVar("tenure_in_member", default=False)
"""Whether this code descends from an actor or from a setup."""

_INSTALLED = "_tenure_follows_executor"


def follow_calls(loop: asyncio.AbstractEventLoop) -> None:
    """Install the hook, unless the loop has it."""
    if _INSTALLED in vars(loop):
        return
    submit = loop.run_in_executor

    def run_in_executor(executor: Any, func: Callable[..., Any], *args: Any) -> asyncio.Future[Any]:
        if executor is not None or _is_name_lookup(func, loop):
            return submit(executor, func, *args)
        guard = running_guard(loop)
        owner = _owner(guard, loop)
        if owner is None and not IN_MEMBER.get():
            return submit(None, func, *args)
        call = _Call(func, args, guard)
        with call.submitting:
            try:
                future = submit(None, call)
            except RuntimeError:
                call.withdraw()  # an executor that could start no thread keeps it in its queue
                raise
        if owner is not None:
            threads = owner.runtime.threads
            threads.started(owner, call)
            call.follow(future, threads.ended)
        return future

    vars(loop).update({_INSTALLED: True, "run_in_executor": run_in_executor})


def _is_name_lookup(func: object, loop: asyncio.AbstractEventLoop) -> bool:
    """asyncio's own loop makes these, in debug mode through a method. They have no effect, and can
    hang in just the outage that stops an actor."""
    is_of_loop = getattr(func, "__self__", None) is loop
    return is_of_loop or func is socket.getaddrinfo or func is socket.getnameinfo


def _owner(guard: Guard | None, loop: asyncio.AbstractEventLoop) -> Cell | None:
    """Return the actor whose code is running, unless that code is meant to outlive it."""
    scope = None if guard is None else guard.scope
    detached = DETACHED.get()
    if scope is None:
        return GATED_CELL.get() if detached is False else None
    return None if detached is asyncio.current_task(loop) else scope.cell


class _Call(Work):
    """One call, which the executor's thread makes by calling this object."""

    __slots__ = (
        "_args",
        "_claim",
        "_ended",
        "_func",
        "_future",
        "_guard",
        "_has_returned",
        "_is_withdrawn",
        "_loop",
        "submitting",
    )

    def __init__(
        self, func: Callable[..., Any], args: tuple[Any, ...], guard: Guard | None
    ) -> None:
        self._func = func
        self._args = args
        self._guard = guard  # of the calling task
        self._future: asyncio.Future[Any] | None = None  # the caller's, until that is done
        # A cancelled future does not show whether its function runs. So the thread takes this lock
        # to begin, unless `withdraw` has taken it first.
        self._claim = threading.Lock()
        self._is_withdrawn = False
        self._has_returned = False
        self._ended: Callable[[Work], None] | None = None
        self._loop: asyncio.AbstractEventLoop | None = None  # set once the thread must report
        self.submitting = threading.RLock()  # an executor may make the call within `submit`

    def __call__(self) -> Any:
        with self.submitting:
            if not self._claim.acquire(blocking=False):
                return None
        pid = os.getpid()
        try:
            return self._func(*self._args)
        finally:
            if os.getpid() == pid:  # A forked child shares its parent's connections.
                django_connections.close(keeps_transactions=True)
            self._has_returned = True
            if self._loop is not None and self._ended is not None:
                with contextlib.suppress(RuntimeError):  # the loop is closed
                    self._loop.call_soon_threadsafe(self._ended, self)

    def __reduce__(self) -> tuple[object, ...]:
        """A default executor of processes or interpreters gets only the function."""
        return functools.partial, (self._func, *self._args)

    def follow(self, future: asyncio.Future[Any], ended: Callable[[Work], None]) -> None:
        """Call `ended` on the loop, once the function has returned or can no longer begin."""
        self._future = future
        self._ended = ended
        future.add_done_callback(self._future_done)

    def _future_done(self, future: asyncio.Future[Any]) -> None:
        self._future = None
        self._guard = None
        # Each thread writes before it reads, so at least one of them reports the end.
        self._loop = future.get_loop()
        if self._ended is not None and (self._has_returned or self.withdraw()):
            self._ended(self)

    @property
    def name(self) -> str:
        func: Any = self._func
        if isinstance(getattr(getattr(func, "func", None), "__self__", None), contextvars.Context):
            func = func.args[0]  # `to_thread` has bound the function to `Context.run`
        func = getattr(func, "func", func)
        return str(getattr(func, "__qualname__", type(func).__qualname__))

    @property
    def delays_stop(self) -> bool:
        """A call that a surviving task still awaits is a shared library's, like that task."""
        if self._future is None or self._future.done():
            return not (self._has_returned or self.withdraw())
        is_shared = self._guard is not None and self._guard.task is not None
        return not (is_shared or self._has_returned)

    def withdraw(self) -> bool:
        self._is_withdrawn = self._is_withdrawn or self._claim.acquire(blocking=False)
        return self._is_withdrawn
