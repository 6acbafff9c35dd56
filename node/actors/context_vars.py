"""Run an actor's code in the actor's own `contextvars.Context`.

Each instance has one context, in which its constructor and hooks run. Each message runs in a
copy, so one request's values never reach another. Python refuses to enter a context twice, and one
hook can be reached from inside another; this module handles that.
"""

import asyncio
from collections.abc import Callable, Coroutine
from contextvars import Context, ContextVar
from typing import Any

from node.actors.gating.hook import create_unguarded

_probe: ContextVar[object] = ContextVar("tenure_probe")


def run_in[T](context: Context, function: Callable[..., T], *args: object) -> T:
    """Call `function` in `context`, whether or not that context has been entered already."""
    if not _is_entered(context):
        return context.run(function, *args)
    token = _probe.set(context)
    is_current = context.get(_probe) is context
    _probe.reset(token)
    return function(*args) if is_current else context.copy().run(function, *args)


def start_task(
    loop: asyncio.AbstractEventLoop, driver: Coroutine[Any, Any, None], context: Context
) -> asyncio.Task[None]:
    """Start one of the runtime's own tasks in `context`, through the application's task factory.

    An eager factory starts the coroutine within this call, so `driver` must check for that.
    """
    if loop.get_task_factory() is not None and _is_entered(context):
        return asyncio.Task(driver, loop=loop, context=context)  # an eager start would fail
    return create_unguarded(loop)(driver, context=context)


def _is_entered(context: Context) -> bool:
    try:
        context.run(int)
    except RuntimeError:
        return True
    return False
