"""Check and call the functions that an application gives to a projection."""

import inspect
from collections.abc import Callable
from typing import Any

from node.actors.calls.execution import EXECUTION
from node.serialization.signatures import signature_of

Callback = Callable[..., object]


def is_async(callback: Callback) -> bool:
    """Return whether a function, or an object's `__call__`, is declared with `async def`."""
    return any(map(inspect.iscoroutinefunction, (callback, type(callback).__call__)))


def check(option: str, callback: Callback, parameters: list[str]) -> None:
    """Raise `TypeError` unless `callback` accepts these parameters and runs when it is called."""
    try:
        signature_of(callback).bind(*parameters)
        if inspect.isgeneratorfunction(callback) or inspect.isasyncgenfunction(callback):
            raise TypeError("it is a generator")
    except ValueError:
        return  # a built-in function without a signature
    except TypeError as error:
        raise TypeError(
            f"invalid {option}={callback!r:.80} ({error}): it is called as "
            f"{option}({', '.join(parameters)}), and gets a database only with store="
        ) from None


async def call(callback: Callback, arguments: list[Any]) -> None:
    """Call a plain or async function on the event loop, and check its commands."""
    execution = EXECUTION.get()
    result = callback(*arguments)
    if inspect.isawaitable(result):
        await result
    if execution is not None:
        execution.check_calls()
