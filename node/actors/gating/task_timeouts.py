"""Stop the clocks of a suspended coroutine's timeouts, so that parked time does not expire them.

This covers `asyncio.timeout`, `wait_for` and `wait`, and anyio's cancel scopes.
"""

import asyncio
import math
from collections.abc import Callable
from typing import Any

from node.base import interpreter

Restart = Callable[[], None]
"""Starts a paused timeout again, with the time that it had left."""

_REPLACEMENT = "_tenure_timer"
_PROLONGED = "_tenure_is_prolonged"
_DELAY_MIN_S = 0.001


def pause(coroutine: object, loop: asyncio.AbstractEventLoop) -> list[Restart]:
    """Pause a suspended coroutine's running timeouts, and return a function to restart each."""
    stack = interpreter.stack_of(coroutine)
    wait = interpreter.timed_wait(stack)
    restarts = [] if wait is None else [_pause_wait(*wait, loop)]
    for manager in interpreter.entered(stack):
        kind = type(manager)
        if kind is asyncio.Timeout:
            restarts.append(_pause_timeout(manager, loop))
        elif kind.__name__ == "CancelScope" and kind.__module__.startswith("anyio."):
            restarts.append(_pause_cancel_scope(manager, loop))
    return list(filter(None, restarts))


def _pause_timeout(timeout: Any, loop: asyncio.AbstractEventLoop) -> Restart | None:
    """Pause an `asyncio.timeout`. Return None if it has no deadline, or has expired or must."""
    when = timeout.when()
    if when is None:
        return None
    left_s = when - loop.time()
    if left_s < 2 * _DELAY_MIN_S and hasattr(timeout, _PROLONGED):
        return None  # otherwise a task that is paused at each resumption would never time out
    try:
        timeout.reschedule(None)
    except RuntimeError:  # the timeout has expired
        return None

    def restart() -> None:
        if timeout.when() is not None:
            return
        # An overdue timeout would set no timer, so a job could not store its expiry.
        if left_s < _DELAY_MIN_S:
            setattr(timeout, _PROLONGED, True)
        try:  # noqa: SIM105 - each queued resumption would pay three calls for `suppress`
            timeout.reschedule(loop.time() + max(left_s, _DELAY_MIN_S))
        except RuntimeError:  # its block has ended
            pass

    return restart


def _pause_cancel_scope(scope: Any, loop: asyncio.AbstractEventLoop) -> Restart | None:
    """Pause an anyio cancel scope. Return None if it has no deadline ahead or is cancelled."""
    left_s = scope.deadline - loop.time()
    if not 0 < left_s < math.inf or scope.cancel_called:
        return None
    scope.deadline = math.inf

    def restart() -> None:
        if scope.deadline == math.inf:
            scope.deadline = loop.time() + left_s

    return restart


def _pause_wait(timer: Any, waiter: Any, loop: asyncio.AbstractEventLoop) -> Restart | None:
    """Pause the timer that ends a `wait` by completing `waiter`. Return None if it must fire."""
    # The `wait` still refers to the first timer after an earlier pause has replaced it.
    timer = getattr(waiter, _REPLACEMENT, timer)
    left_s = timer.when() - loop.time()
    if left_s <= _DELAY_MIN_S and hasattr(waiter, _REPLACEMENT):
        return None  # otherwise a task that is paused at each resumption would never time out
    timer.cancel()

    def expire(waiter: asyncio.Future[None]) -> None:  # a job knows its timers by this argument
        if not waiter.done():
            waiter.set_result(None)

    def restart() -> None:
        if not waiter.done():
            replacement = loop.call_later(max(left_s, _DELAY_MIN_S), expire, waiter)
            setattr(waiter, _REPLACEMENT, replacement)
            waiter.add_done_callback(lambda _waiter: replacement.cancel())

    return restart
