"""The interface of a custom lease backend: four methods that can guard a singleton."""

import inspect
from collections.abc import Awaitable, Callable
from typing import Protocol, runtime_checkable

METHODS = ("acquire", "release", "check_alive", "on_lost")


@runtime_checkable
class LeaseBackend(Protocol):
    """One contender for one lease. The backend renews the lease itself while it holds it.

    The methods are called on the event loop and must not block it. `check_alive` is also called on
    any thread that checks its authority, so it must be thread-safe and must not need the loop.

    A backend has no fencing token and no deadline that tenure can see, so safety depends entirely
    on `check_alive`.
    """

    def acquire(self) -> Awaitable[bool] | bool:
        """Return True if the lease is now held and False if another contender has it.

        Raise if the outcome is unknown. For the holder, confirm the lease with the server.
        """
        ...

    def release(self) -> Awaitable[object] | None:
        """Give up the lease. Do nothing if it is not held, and never release another holder's."""
        ...

    def check_alive(self) -> bool:
        """Return whether the lease is held right now, without I/O. Called before every step.

        Compare a clock with the lease's expiry. A flag set by a renewal task is still True when a
        paused process resumes.
        """
        ...

    def on_lost(self, handler: Callable[..., object], /) -> Callable[[], object] | None:
        """Call `handler` once per unexpected loss, from any thread and with any arguments.

        Return a function that unsubscribes it.
        """
        ...


def why_no_backend(candidate: object) -> str | None:
    """Return why `candidate` cannot be used as a `LeaseBackend`, or None if it can."""
    if isinstance(candidate, type):
        return f"{candidate.__qualname__} is a class; pass an instance of it"
    name = type(candidate).__qualname__
    missing = [method for method in METHODS if not callable(getattr(candidate, method, None))]
    if missing:
        return f"{name} has no {', '.join(missing)}"
    if inspect.iscoroutinefunction(getattr(candidate, "check_alive", None)):
        return f"{name}.check_alive is async; make it a plain method that does no I/O"
    return None
