"""Follow the calls that a member's code hands to the default executor, as `asyncio.to_thread` does.

Each closes its thread's Django connections, and one of a gated actor delays that actor's stop
(`node.actors.threads`). The hook replaces `run_in_executor` on the loop object, so the executor
stays the application's. The other code of a process that embeds a member is left alone.
"""

from __future__ import annotations

import asyncio
import concurrent.futures
import contextlib
import contextvars
import functools
import os
import socket
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from node import django_connections
from node.actors.gating.hook import DETACHED, GATED_CELL, running_guard
from node.actors.threads import Work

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
        future = submit(None, call)
        if owner is not None:
            call.follow(future, owner.runtime.threads.started(owner, call))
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

    __slots__ = ("_args", "_func", "_future", "_guard", "_progress")

    def __init__(
        self, func: Callable[..., Any], args: tuple[Any, ...], guard: Guard | None
    ) -> None:
        self._func = func
        self._args = args
        self._guard = guard  # of the calling task
        self._future: asyncio.Future[Any] | None = None  # the caller's, until that is done
        # A cancelled future of asyncio does not show whether its function runs, but this one does.
        self._progress = concurrent.futures.Future[None]()

    def __call__(self) -> Any:
        if not self._progress.set_running_or_notify_cancel():
            return None
        pid = os.getpid()
        try:
            return self._func(*self._args)
        finally:
            if os.getpid() == pid:  # A forked child shares its parent's connections.
                django_connections.close(keeps_transactions=True)
            self._progress.set_result(None)

    def __reduce__(self) -> tuple[object, ...]:
        """A default executor of processes or interpreters gets only the function."""
        return functools.partial, (self._func, *self._args)

    def follow(self, future: asyncio.Future[Any], ended: Callable[[], None]) -> None:
        """Call `ended` on the loop, once the function has returned or can no longer begin."""
        loop = future.get_loop()

        def returned_late(_progress: object) -> None:
            with contextlib.suppress(RuntimeError):  # the loop is closed
                loop.call_soon_threadsafe(ended)

        def done(_future: object) -> None:
            self._future = None
            self._guard = None
            if self._progress.done() or self.withdraw():
                ended()
            else:
                self._progress.add_done_callback(returned_late)

        self._future = future
        future.add_done_callback(done)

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
            return not (self.withdraw() or self._progress.done())
        is_shared = self._guard is not None and self._guard.task is not None
        return not (is_shared or self._progress.done())

    def withdraw(self) -> bool:
        return self._progress.cancel()
