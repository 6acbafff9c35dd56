"""Handlers of the runtime's notices that another class in the hierarchy hides.

An actor has one handler per message class. A mixin that brings a job also brings the handler for
its end, so that one still runs if it is hidden by the handler of a class with other jobs.
"""

import functools
import inspect
from collections.abc import Callable
from typing import Any, NamedTuple

from node.jobs.api import JobEnded
from node.methods.decorators import JobMethod
from node.methods.messages import is_async
from node.serialization.registry import wire_name

_CALLED = "_tenure_called"  # on an actor that handles a `JobEnded`: the handlers that have had it


class Handler(NamedTuple):
    """An `@on` method, and the class whose body has it."""

    owner: type
    name: str
    function: Callable[..., Any]


def unused_handlers(cls: type, kind: type) -> list[Handler]:
    """Return the hidden handlers for `kind` that neither the runtime nor the class ever calls."""
    kept = _kept_ends(cls).values() if kind is JobEnded else ()
    return [each for each in _hidden(cls, kind) if each not in kept and not _is_named(each, cls)]


def _hidden(cls: type, kind: type) -> list[Handler]:
    """A handler that a subclass overrides under its own name is replaced on purpose."""
    return [
        each
        for each in _handlers(cls, kind)[1:]
        if not any(
            each.owner in base.__mro__[1:] and each.name in vars(base) for base in cls.__mro__
        )
    ]


def _handlers(cls: type, kind: type) -> list[Handler]:
    return [
        Handler(base, name, value)
        for base in cls.__mro__
        for name, value in vars(base).items()
        if kind in getattr(value, "__handles__", ())
    ]


def _is_named(handler: Handler, cls: type) -> bool:
    earlier = cls.__mro__[: cls.__mro__.index(handler.owner)]
    return any(handler.name in _names_in(each) for base in earlier for each in vars(base).values())


def _names_in(function: object) -> set[str]:
    """Return the attributes and globals that a function's code refers to."""
    inner = inspect.unwrap(function) if inspect.isfunction(function) else None
    codes = [inner.__code__] if inspect.isfunction(inner) else []
    for code in codes:  # grows while it is read
        codes.extend(filter(inspect.iscode, code.co_consts))
    return {name for code in codes for name in code.co_names}


def _jobs_of(owner: type) -> set[str]:
    return {name for name, each in vars(owner).items() if isinstance(each, JobMethod)}


def _kept_ends(cls: type) -> dict[str, Handler]:
    """Return, by job, the hidden handler that also gets its `JobEnded`."""
    hidden = _hidden(cls, JobEnded)
    if not hidden:
        return {}
    first = _handlers(cls, JobEnded)[0]
    function, own_jobs = getattr(cls, first.name), _jobs_of(first.owner)
    if not own_jobs:
        return {}  # it can only be meant for the jobs of the others
    return {
        job: each
        for each in reversed(hidden)
        for job in sorted(_jobs_of(each.owner) - own_jobs - _names_in(function))
        if not is_async(each.function)  # it could not await once the first has changed the state
    }


def _noting_calls(handler: Handler) -> Callable[..., Any]:
    """Wrap a handler in its own class, so that a call through `super()` is noted too."""
    function: Callable[..., Any] = vars(handler.owner)[handler.name]
    if hasattr(function, _CALLED):
        return function

    @functools.wraps(function)
    def noting(self: object, /, *args: Any, **kwargs: Any) -> Any:
        getattr(self, _CALLED, []).append(noting)
        return function(self, *args, **kwargs)

    setattr(noting, _CALLED, True)
    setattr(handler.owner, handler.name, noting)
    return noting


def share_ends(cls: Any) -> None:
    """After the class's handler of `JobEnded`, run the job's own, unless that was called."""
    methods = cls._tenure_methods
    kept = {
        wire_name(methods[job].cls): _noting_calls(each)
        for job, each in _kept_ends(cls).items()
        if job in methods
    }
    if not kept:
        return
    first = cls._tenure_handlers[JobEnded]

    def finish(self: Any, ended: JobEnded) -> None:
        called, other = vars(self).pop(_CALLED), kept.get(wire_name(type(ended.request)))
        if other is not None and other not in called:
            self._tenure_executor.cell.runtime.diagnostics.warn(
                cls.__name__,
                f"has several handlers for JobEnded, and {other.__qualname__} also runs, for the "
                f"jobs of its class: call it from {first.__name__}, or override it under its name",
            )
            other(self, ended)

    async def finish_after(coroutine: Any, self: object, ended: JobEnded) -> None:
        await coroutine
        finish(self, ended)

    @functools.wraps(first)
    def handler(self: object, ended: JobEnded) -> Any:
        vars(self)[_CALLED] = []
        if inspect.iscoroutine(result := first(self, ended)):
            return finish_after(result, self, ended)
        return finish(self, ended)

    cls._tenure_handlers[JobEnded] = handler
