"""What an actor class declares of a feed. Both its host and its subscribers read that."""

import functools
import sys
import typing
from typing import Any, cast

from node.serialization.schema import value_schema
from node.serialization.value_schemas import ValueSchema
from node.services.feeds import items

NAME_MAX = 128  # bytes for a feed, characters for a subscriber; both must fit a journal's key


class Declaration[T]:
    """The base of `Feed`. `name` is empty until it is assigned in a class body."""

    def __init__(self, keep: int, durable: bool) -> None:
        self.name = ""
        self.keep = keep
        self.durable = durable
        self._module = ""

    @functools.cached_property
    def schema(self) -> ValueSchema:
        """The type of its items. For internal use."""
        (annotation,) = typing.get_args(getattr(self, "__orig_class__", None)) or (Any,)
        module = self._module if self._module in sys.modules else ""
        return value_schema(annotation, f"item of the feed {self.name}", module=module)

    def decode(self, body: bytes) -> T:
        """Build an item. For internal use."""
        return cast(T, items.decode(self.schema, body))


@functools.lru_cache(maxsize=1024)
def feeds_of(cls: type) -> dict[str, Declaration[Any]]:
    """Return the feeds that an actor class declares, by name."""
    found = {name: each for base in reversed(cls.__mro__) for name, each in vars(base).items()}
    return {name: each for name, each in found.items() if isinstance(each, Declaration)}


def not_persistent(where: str) -> str:
    """Describe a durable feed in an actor that stores nothing."""
    return (
        f"{where} is durable, and its actor has no journal: derive it from PersistentActor or "
        f"DurableActor, or write Feed(durable=False)"
    )
