"""The sender's table of paths and message types that one connection abbreviates as numbers."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from node.serialization.shape_tables import SentShapes

NAMES_MAX = 4096  # per connection, enforced on both sides
_RESERVE = 4  # the most numbers that one message defines


@dataclass(slots=True, eq=False)
class Tag:
    """The number of a message class on one connection, and its pack function."""

    number: int
    pack: Callable[[Any], list[Any]]


class Names:
    """The numbers assigned on one connection.

    `fresh` holds the unsent definitions, which precede the next message. `shapes` is carried over
    when a full table is replaced.
    """

    __slots__ = ("_count", "fresh", "senders", "shapes", "tags", "targets")

    def __init__(self, shapes: SentShapes) -> None:
        self.shapes = shapes
        self.senders: dict[tuple[str, int], int] = {}
        self.targets: dict[tuple[str, int], int] = {}
        self.tags: dict[type, Tag] = {}
        self.fresh: list[bytes] = []
        self._count = 0

    @property
    def is_full(self) -> bool:
        """Whether the table must be replaced before the next message (never within one)."""
        return self._count > NAMES_MAX - _RESERVE

    def take_number(self) -> int:
        """Return the next unused number."""
        number = self._count
        self._count += 1
        return number
