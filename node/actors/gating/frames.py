"""Inspect the call stack of a suspended coroutine.

asyncio has no API for the questions that `node.actors.gating.guard` must answer, such as whether a
coroutine is still handling its cancellation. The answers depend on CPython's frames. Apart from
`is_library`, this module is used only when an actor has no authority or its instance is ending.
"""

from __future__ import annotations

import asyncio
import contextlib
import gc
import inspect
import itertools
import sys
from types import (
    AsyncGeneratorType,
    CoroutineType,
    FrameType,
    FunctionType,
    GeneratorType,
    MethodType,
)
from typing import Any

from node.errors import AuthorityLost

Call = Any
"""A coroutine, generator or async generator."""

CALLS = (CoroutineType, GeneratorType, AsyncGeneratorType)
_PREFIXES = {CoroutineType: "cr", GeneratorType: "gi", AsyncGeneratorType: "ag"}
_ALWAYS_LIBRARIES = frozenset({"asyncio", "contextlib", "node", "lease"})
_CLOSES_MAX = 3
_CONTEXTS_MAX = 100
_IGNORED_ON_CLOSE = (Exception, BaseExceptionGroup, asyncio.CancelledError, AuthorityLost)
_STACK_MAX = 1_000
_EXITS = ("__exit__", "__aexit__")


def stack_of(coroutine: object) -> list[Call]:
    """Return the coroutine, the call it awaits, the call that one awaits, and so on."""
    stack: list[Call] = []
    call: Any = coroutine
    while call is not None and len(stack) < _STACK_MAX:
        if isinstance(call, CALLS):
            stack.append(call)
            prefix = _PREFIXES[type(call)]
            call = getattr(call, "gi_yieldfrom" if prefix == "gi" else f"{prefix}_await")
        else:
            # `anext()` and `__await__()` return wrappers that do not expose what they wrap.
            call = next((each for each in gc.get_referents(call) if isinstance(each, CALLS)), None)
    return stack


def frame_of(call: object) -> FrameType | None:
    """Return the frame of a call, or None if the call has finished or has no Python frame."""
    frame: FrameType | None = getattr(call, f"{_PREFIXES.get(type(call), 'cr')}_frame", None)
    return frame


def package_of(module_name: str) -> str:
    """Return the top-level package of a module."""
    return module_name.partition(".")[0]


def is_library(frame: FrameType | None, application: str) -> bool:
    """Return whether the frame runs code of asyncio, tenure or an installed package.

    `application` is the top-level package of the actor's class, which is never a library.
    """
    if frame is None:
        return False
    package = package_of(frame.f_globals.get("__name__", ""))
    if package == application:
        return False
    return is_installed(package, frame.f_code.co_filename)


def is_installed(package: str, path: str) -> bool:
    """Return whether the file at `path` belongs to asyncio, tenure or an installed package."""
    return package in _ALWAYS_LIBRARIES or "site-packages" in path or "dist-packages" in path


def is_cleaning_up(coroutine: object, cancelled: list[Call], application: str) -> bool:
    """Return whether a coroutine is still handling a cancellation, or has swallowed it.

    `cancelled` is the stack into which the cancellation was thrown. It is being handled while the
    coroutine is suspended in an `except`, `finally` or `__aexit__` that the cancellation entered.
    Libraries also store it and raise it later, as `TaskGroup` and SQLAlchemy do, so a library call
    that caught it counts as handling it until that call returns.
    """
    if any(_handles_cancellation(call) for call in stack_of(coroutine)):
        return True
    frames = (frame_of(call) for call in reversed(cancelled))
    return is_library(next((frame for frame in frames if frame is not None), None), application)


def _handles_cancellation(call: Call) -> bool:
    # A suspended call reports the exception it is handling to the garbage collector last.
    error = gc.get_referents(call)[-1]
    for _ in range(_CONTEXTS_MAX):
        if not isinstance(error, BaseException):
            break
        if isinstance(error, asyncio.CancelledError | AuthorityLost):
            return True
        if isinstance(error, BaseExceptionGroup) and error.subgroup(AuthorityLost) is not None:
            return True
        error = error.__context__
    return False


def finish_closing(stack: list[Call]) -> None:
    """Close again each coroutine that awaited while it was handling `GeneratorExit`.

    The second `GeneratorExit` leaves the `except` or `finally` block, so outer blocks get to run.
    """
    for call in reversed(stack):
        for _ in range(_CLOSES_MAX):
            if type(call) is not CoroutineType or not call.cr_suspended:
                break
            if not isinstance(gc.get_referents(call)[-1], GeneratorExit):
                break
            with contextlib.suppress(*_IGNORED_ON_CLOSE):
                call.close()


def held_by(call: Call) -> list[object]:
    """Return a suspended call's variables, and the bound exit method of each open `with` block."""
    held = gc.get_referents(call)
    # Python 3.14 keeps an exit method as two values: its function, and then its manager.
    for index, (function, manager) in enumerate(itertools.pairwise(held)):
        is_exit = type(function) is FunctionType and function.__name__ in _EXITS
        if is_exit and inspect.getattr_static(type(manager), function.__name__, None) is function:
            held[index] = MethodType(function, manager)
    return held


def manager_of(value: object) -> object:
    """Return the context manager if `value` is the exit method that a `with` block keeps."""
    if type(value) is MethodType and getattr(value, "__name__", "") in _EXITS:
        return value.__self__
    return None


def wrapped_by(manager: Any) -> list[object]:
    """Return the generator of a `contextlib` manager, or the exit methods of an exit stack."""
    if type(manager).__module__ != "contextlib":
        return []
    if hasattr(manager, "gen"):
        return [manager.gen]
    return [callback for _, callback in getattr(manager, "_exit_callbacks", ())]


def keep_wait_for_from_swallowing(stack: list[Call], error: BaseException) -> None:
    """Make Python 3.11's `wait_for` raise `error`, which is about to be thrown into `stack`.

    If its future is already done, that version catches a cancellation and returns the result, and
    the caller would continue without authority. Later versions propagate the cancellation.
    """
    if sys.version_info >= (3, 12):
        return
    for call in stack:
        frame = frame_of(call)
        if frame is None or frame.f_code is not asyncio.wait_for.__code__:
            continue
        variables = frame.f_locals
        future = variables.get("fut")
        if asyncio.isfuture(future) and future.done():
            import ctypes

            variables["fut"] = failed = future.get_loop().create_future()
            failed.set_exception(error)
            failed.exception()  # so that asyncio does not log it as never retrieved
            ctypes.pythonapi.PyFrame_LocalsToFast(ctypes.py_object(frame), ctypes.c_int(0))
