"""The table that maps message classes to an actor class's handlers."""

from collections.abc import Callable
from typing import Any

from node.serialization.definitions import nearest_base

Handler = Callable[[Any, Any], Any]
IS_DEFAULT = "__is_default__"  # marks `Actor.receive`, which handles nothing


def collect_handlers(cls: type[Any]) -> dict[type, Handler]:
    """Build the table from the `@on` methods. Raises `TypeError` if two handle one class."""
    names: dict[type, str] = {}
    for base in reversed(cls.__mro__):
        own: dict[type, str] = {}
        for name, value in base.__dict__.items():
            for kind in getattr(value, "__handles__", ()):
                if kind in own:
                    raise TypeError(
                        f"{cls.__qualname__}: {own[kind]} and {name} both handle {kind.__name__}; "
                        f"keep one of them"
                    )
                own[kind] = name
        names.update(own)
    return {kind: getattr(cls, name) for kind, name in names.items()}


def handlers_of(cls: type[Any]) -> dict[type, Handler]:
    """Return the dispatch table of an actor class. `find_handler` adds to it."""
    handlers: dict[type, Handler] = cls._tenure_handlers
    return handlers


def find_handler(cls: type[Any], kind: type) -> Handler | None:
    """Find and cache the handler for `kind`: that of its nearest base, `receive` or None."""
    handlers = handlers_of(cls)
    base = nearest_base(kind, handlers)
    found = None if base is None else handlers[base]
    if found is None and not hasattr(cls.receive, IS_DEFAULT):
        found = cls.receive
    if found is not None:
        handlers[kind] = found
    return found
