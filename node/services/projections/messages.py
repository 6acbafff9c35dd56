"""What a projection's handler gets, and the messages of its singleton."""

from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

from node.persistence.reader import ErasedStream
from node.persistence.reader import EventEntry as Entry
from node.serialization.messages import message
from node.serialization.registry import Ask

__all__ = ["Entry", "GetStatus", "Nudge", "Page", "Rebuild", "Retry", "Skip", "Status"]


class MapChange(NamedTuple):
    """How an entity's map differs from what the handler has had. If `is_whole`, `entries` replaces
    all of it. Otherwise it has the new and changed values by key, and `deleted` the other keys."""

    entity_id: str
    is_whole: bool
    entries: dict[Any, Any]
    deleted: list[Any]


class Page[E](list[Entry[E]]):
    """Entries in the journal's order. Apply `erasures` first: a stream's entries follow its own.

    `maps` is empty unless the projection has `maps=True`.
    """

    _visit: Callable[[Iterator[Entry[E]]], Iterator[Entry[E]]] | None = None  # see `executions.py`

    def __iter__(self) -> Iterator[Entry[E]]:
        entries = super().__iter__()
        return entries if self._visit is None else self._visit(entries)

    def __getstate__(self) -> dict[str, object]:
        return vars(self) | {"_visit": None}

    def __init__(self, entries: Iterable[Entry[E]] = (), erasures: Iterable[ErasedStream] = ()):
        super().__init__(entries)
        self.erasures = list(erasures)
        self.maps: list[MapChange] = []


@message("tenure.projection.status")
class Status:
    """A projection has handled every commit that is more than `lag_s` old. Until this instance
    `has_caught_up` once, `lag_s` is only the time since its start. `failures` counts consecutive
    ones, and `error` is the last of them. `warning` is set while its source has no events and no
    member hosts that type. Once it is stuck at one entry, `entity_id`, `seq` and `is_erasure` name
    that entry; until then `seq` is 0."""

    name: str
    source: str
    position: int
    lag_s: float
    has_caught_up: bool
    failures: int
    error: str
    warning: str = ""
    entity_id: str = ""
    seq: int = 0
    is_erasure: bool = False


@message("tenure.projection.get-status", read_only=True)
class GetStatus(Ask[Status]):
    """Asks for the progress."""


@message("tenure.projection.nudge")
class Nudge:
    """The source has new events. It may be lost."""


@message("tenure.projection.rebuild")
class Rebuild(Ask[str]):
    """Begin again. The reply is empty, or says why that is impossible."""


@message("tenure.projection.retry")
class Retry(Ask[str]):
    """Make the next attempt now. The reply is empty, or says why that is impossible."""


@message("tenure.projection.skip")
class Skip(Ask[str]):
    """Pass over the next entry if it is this one. The reply is empty, or says why it was not."""

    entity_id: str
    seq: int
    is_erasure: bool


def describe_item(entity_id: str, seq: int, is_erasure: bool) -> str:
    """Name an entry or an erasure in a log line or an error."""
    entry = f"seq {seq} of entity {entity_id!r}"
    return f"the erasure up to {entry}" if is_erasure else entry
