"""How a coroutine of user code is awaited, so that it can also be given up.

Decides: when such a coroutine is resumed, and that it never is again once its owner has let go of
it. Does not decide when to let go: that is `node.actors.cell`, for handlers and hooks, and
`node.actors.pipe`.
"""

from __future__ import annotations

import types
from collections.abc import Callable, Coroutine, Generator
from typing import Any, Protocol

CANCELS_MAX = 3  # a coroutine that survives this many cancellations is abandoned


class Failed:
    """What a coroutine of user code raised; a result could be any object, also an exception."""

    __slots__ = ("error",)

    def __init__(self, error: BaseException) -> None:
        self.error = error


class Abandoned(BaseException):
    """Ends the task of a coroutine that its owner has given up."""


class Owner(Protocol):
    """Whoever has a coroutine driven."""

    driven: Coroutine[Any, Any, object] | None
    """The coroutine; anything else than it, and it is not resumed any more."""


@types.coroutine
def drive(
    owner: Owner,
    coroutine: Coroutine[Any, Any, object],
    begin_step: Callable[[], None],
    end_step: Callable[[], object],
) -> Generator[Any, Any, object]:
    """Await a coroutine of user code, and return its result or what it raised as `Failed`.

    Here and nowhere else such a coroutine is resumed, so here it can be left for good: raises
    `Abandoned` instead of resuming one that its owner has given up. Before each step but the first
    `begin_step` is called.
    """
    step: Callable[[Any], Any] = coroutine.send
    value: object = None
    while True:
        try:
            awaited = step(value)
        except StopIteration as done:
            end_step()
            return done.value
        except BaseException as error:  # noqa: BLE001 - user code; supervision decides
            end_step()
            return Failed(error)
        end_step()
        try:
            value = yield awaited
            step = coroutine.send
        except GeneratorExit:  # the loop is gone, and this task with it
            coroutine.close()
            raise
        except BaseException as thrown:  # noqa: BLE001 - mostly a cancellation
            step, value = coroutine.throw, thrown
        if owner.driven is not coroutine:
            raise Abandoned
        begin_step()


def cancelled_by_others() -> RuntimeError:
    """What a cancellation is that the owner has not asked for: a failure like any other."""
    return RuntimeError("cancelled while it awaited")
