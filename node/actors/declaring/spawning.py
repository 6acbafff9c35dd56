"""Validate the arguments of `spawn` in the caller, before the actor is built in a later turn."""

import math
from collections.abc import Callable
from typing import get_args

from node.actors.actor import Actor
from node.actors.supervision import AllForOne, Supervision
from node.serialization.definitions import note_started
from node.serialization.signatures import signature_of

_SUPERVISIONS = get_args(Supervision)  # isinstance is faster with a tuple than with the union


class Constructors:
    """Checks arguments against actor constructors, whose arity it caches."""

    def __init__(self) -> None:
        self._known: dict[type, tuple[int, float, Callable[..., None] | None]] = {}

    def check(self, cls: type[Actor], args: tuple[object, ...]) -> None:
        """Raise `TypeError` unless `cls` is an actor class that accepts `args`."""
        if not (isinstance(cls, type) and issubclass(cls, Actor)):
            raise TypeError(_not_a_class(cls))
        known = self._known.get(cls)
        if known is None:
            note_started(cls)
            known = self._known[cls] = (*_arity(cls), getattr(cls.__init__, "__check__", None))
        least, most, check = known
        if not least <= len(args) <= most:
            try:
                signature_of(cls).bind(*args)
            except TypeError as error:
                raise TypeError(f"{cls.__qualname__}{args!r}: {error}") from None
        if check is not None:
            check(*args)


def has_stand_ins(cls: type[Actor]) -> bool:
    """Return whether a class has opted in to stand-ins."""
    return getattr(cls, "stand_in", False) is True


def is_persistent(cls: type[Actor]) -> bool:
    """Return whether `cls` is a `PersistentActor`, without importing that class."""
    return hasattr(cls, "_tenure_is_persistent")


def _not_a_class(given: object) -> str:
    if isinstance(given, Actor):
        fix = f"pass the class, not an instance: spawn({type(given).__name__}, *args)"
    else:
        fix = "write spawn(Hello, 'world')"
    return f"{given!r} is not an Actor class; {fix}"


def _arity(cls: type[Actor]) -> tuple[int, float]:
    """Return the minimum and maximum number of positional arguments."""
    least, most = 0, 0.0
    for parameter in signature_of(cls).parameters.values():
        is_required = parameter.default is parameter.empty
        if parameter.kind is parameter.VAR_POSITIONAL:
            most = math.inf
        elif parameter.kind is parameter.KEYWORD_ONLY:
            if is_required:
                return 1, 0.0  # no call with positional arguments can succeed
        elif parameter.kind is not parameter.VAR_KEYWORD:
            if is_required:
                least += 1
            most += 1
    return least, most


def check_supervision(path: str, supervision: Supervision, *, has_parent: bool) -> None:
    """Raise `TypeError` or `ValueError` for a strategy that this actor cannot have."""
    if not isinstance(supervision, _SUPERVISIONS):
        raise TypeError(
            f"{path}: invalid supervision={supervision!r}: expected Restart(), Stop(), Resume(), "
            f"Escalate() or AllForOne(…)"
        )
    if not has_parent and isinstance(supervision, AllForOne):
        raise ValueError(f"{path} has no siblings; use AllForOne for the children of an actor")
