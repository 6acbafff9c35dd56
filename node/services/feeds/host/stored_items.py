"""The stored items of a type's durable feed, for `node.persistence.hosting.event_samples`."""

from collections.abc import AsyncIterator, Collection, Iterable, Iterator, Sequence
from typing import Any

import msgpack

from node.errors import MessageError
from node.journal.store import PAGE_BYTES, PAGE_EVENTS, Commit, Event, Head, Journal, Kind, Name
from node.persistence.hosting.event_samples import Source
from node.serialization.json_form import json_form
from node.serialization.messages import message_class
from node.serialization.shape_coverage import hides_classes, reads_all
from node.serialization.shapes import Shape
from node.serialization.value_schemas import ValueSchema
from node.services.feeds.declaration import Declaration, feeds_of
from node.services.feeds.host.stored import stored_feed
from node.services.feeds.items import STAMPS
from node.storage.formats import records
from node.storage.formats.filled_defaults import Reading

Page = list[tuple[bytes, int, Event]]


def stored_items(journal: Journal, actor: type) -> list[Source]:
    """Return a source for each durable feed of an actor class."""
    return [StoredItems(journal, feed) for feed in feeds_of(actor).values() if feed.durable]


class StoredItems:
    """Implements `Source`. A number is an offset, and the data of an event is an item's body."""

    def __init__(self, journal: Journal, feed: Declaration[Any]) -> None:
        self.name = feed.name
        self.key_prefix = f"feed/{feed.name}/"
        self.options = f"keep={feed.keep}"
        self._journal = journal
        self._feed = feed
        self._stored = stored_feed(feed.name)
        self._kinds: dict[bytes, Kind] = {}  # by the start of a body, which saves parsing it

    def classes(self, names: Iterable[str]) -> list[type | ValueSchema]:
        """Return the feed's type, and the message classes of these items."""
        return [each for each in (self._feed.schema, *map(message_class, names)) if each]

    def written(self, commit: Commit) -> Iterator[tuple[int, Kind]]:
        """Yield the items of a commit."""
        for offset, record in self._stored.items_in(commit.values or {}):
            if (kind := self._kind_of(record)) is not None:
                yield offset, kind

    def _kind_of(self, record: bytes) -> Kind | None:
        for start, kind in self._kinds.items():
            if record.startswith(start, STAMPS.size):
                return kind
        try:
            parts = records.unpack(record[STAMPS.size :])
        except MessageError:
            return None
        match parts:
            case [str(name), bytes(shape), _]:
                kind = Kind(name, shape)
                self._kinds[msgpack.packb([name, shape, None])[:-1]] = kind
                return kind
        return None

    async def load(self, head: Head, number: int) -> list[tuple[int, Event]]:
        """Return that item, and one of each other kind: new items soon push a sample out."""
        found: dict[Kind, tuple[int, Event]] = {}
        async for page in self.pages_of([head]):
            for _, offset, event in page:
                if offset == number or event[0] not in found:
                    found[event[0]] = offset, event
        return list(found.values())

    async def pages(
        self, cluster: str, type_name: str, kinds: Collection[Kind]
    ) -> AsyncIterator[Page]:
        """Yield the items of all streams."""
        after = None
        while heads := await self._journal.streams(cluster, type_name, after=after):
            after = heads[-1].name
            async for page in self.pages_of(heads):
                yield page

    async def pages_of(self, heads: Sequence[Head]) -> AsyncIterator[Page]:
        """Yield the items of some streams."""
        page: Page = []
        size = 0
        async for head, offset, record in self._stored.kept_items(
            self._journal.values, heads, self._feed.keep
        ):
            if (kind := self._kind_of(record)) is not None:
                page.append((head.name.entity_id, offset, (kind, record[STAMPS.size :])))
                size += len(record)
            if len(page) == PAGE_EVENTS or size >= PAGE_BYTES:
                yield page
                page = []
                size = 0
        yield page

    def read(self, event: Event) -> None:
        """Decode an item as a subscriber would."""
        self._feed.decode(event[1])

    def check_intact(self, event: Event) -> None:
        """Decode an item by its own shape."""
        json_form(Shape(event[0].shape), self.packed(event))

    def reads_all(self, kind: Kind) -> bool:
        """Return whether this code reads any item of a kind, of which it has read one."""
        target = message_class(kind.name) if kind.name else self._feed.schema
        return (
            target is not None
            and not hides_classes(target)
            and reads_all(Shape(kind.shape), target)
        )

    def reading(self, kind: Kind) -> Reading | None:
        """Return the class of an item that is a message, or else the feed's type."""
        target = message_class(kind.name) if kind.name else self._feed.schema
        return Reading(f"feed {self.name} {kind.name}", kind.shape, target) if target else None

    def packed(self, event: Event) -> object:
        """Return an item without its wire name and shape."""
        return records.unpack(event[1])[2]

    def describe(self, name: Name, number: int, kind: Kind) -> str:
        """Name an item."""
        return f"item {number} of the feed {self._feed.name} of {name}"
