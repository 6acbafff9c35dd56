"""A durable feed in the values of its actor's stream. For the feed NAME, the keys are:

- `F` NAME `\\0i` and an offset in 8 bytes: the record of an item (`node.services.feeds.items`).
- `F` NAME `\\0n` and a subscriber's name: empty. The actor has got `Joined` for it, and no `Left`.
- `#F` NAME: the last offset and its stamp. An erasure keeps it, so offsets are never reused.

All feeds of a stream share its cut (`node.services.feeds.host.cuts`), which an erasure also keeps.
"""

from __future__ import annotations

import functools
from collections.abc import (
    AsyncIterator,
    Awaitable,
    Callable,
    Iterable,
    Iterator,
    Mapping,
    Sequence,
)
from typing import TYPE_CHECKING, NamedTuple

from gossip.frozen import frozen
from node.journal.errors import JournalDamagedError
from node.journal.store import KEPT_PREFIX, PAGE_EVENTS, Head, Range
from node.services.feeds.host import cuts
from node.services.feeds.items import STAMPS, within
from node.services.feeds.protocol import Position, Records

if TYPE_CHECKING:
    from node.storage.commits.client import JournalClient
    from node.storage.commits.transaction import Transaction

Rows = list[tuple[bytes, bytes]]
ReadValues = Callable[[Sequence[Range]], Awaitable[list[Rows | JournalDamagedError]]]
_COUNTERS = KEPT_PREFIX + b"F"
RANGES_PER_READ = 32  # each can return a page
ROW_BYTES = 32  # what a commit is charged for a value besides its key and data


class Found(NamedTuple):
    """What a stream holds of one feed."""

    position: Position
    roster: set[str]
    cut: int = 0


class StoredFeed:
    """The keys of one feed, in any stream."""

    def __init__(self, name: str) -> None:
        self._items = b"F%b\0i" % name.encode()
        self._names = b"F%b\0n" % name.encode()
        self._counter = _COUNTERS + name.encode()
        self.first_ranges = (  # the cut, the counter, the oldest item and the names
            cuts.RANGE,
            (self._counter, self._counter + b"\0", 1),
            (self._items, self._items[:-1] + b"j", 1),
            (self._names, self._names[:-1] + b"o", PAGE_EVENTS),
        )

    def counter(self, head: Head) -> Range:
        """Return the range that holds the last offset."""
        return Range(head, self._counter, self._counter + b"\0")

    def _key(self, offset: int) -> bytes:
        return self._items + offset.to_bytes(8, "big")

    def append(self, transaction: Transaction, record: bytes, old: Position, new: Position) -> None:
        """Store the item `new.last`, and delete those before `new.first`. Raises `PersistError`."""
        extras = transaction.extend(len(record) + len(self._items) + ROW_BYTES)
        extras.values[self._key(new.last)] = record
        extras.values[self._counter] = STAMPS.pack(new.last, new.stamp)
        if new.first == old.first + 1:
            extras.values[self._key(old.first)] = None
        elif new.first > old.first:  # `keep` was lowered
            extras.clear(self._key(0), self._key(new.first))

    def record_name(self, transaction: Transaction, name: str, *, is_present: bool) -> None:
        """Add a name to the roster, or remove it. Raises `PersistError`."""
        key = self._names + name.encode()
        transaction.extend(len(key) + ROW_BYTES).values[key] = b"" if is_present else None

    async def load(self, read: ReadValues, head: Head) -> Found:
        """Read the position, the roster and the cut. Raises `JournalDamagedError`."""
        if not head.version:
            return Found(Position(), set())
        ranges = [Range(head, *bounds) for bounds in self.first_ranges]
        names_end = ranges[-1].end
        cut, counter, oldest, names = _checked(await read(ranges))
        last, stamp = STAMPS.unpack(counter[0][1]) if counter else (0, 0)
        roster: set[str] = set()
        while names:
            roster.update(key[len(self._names) :].decode() for key, _ in names)
            (names,) = _checked(await read([Range(head, names[-1][0] + b"\0", names_end)]))
        first = _offset(oldest[0][0]) if oldest else last + 1
        return Found(Position(first, last, stamp), roster, cuts.cut_in(cut))

    async def read(
        self, read: ReadValues, head: Head, after: int, until: int, limit_bytes: int
    ) -> Records:
        """Read a page of the items with `after < offset <= until`, from the oldest that is kept."""
        (rows,) = await read([Range(head, self._key(after + 1), self._key(until + 1))])
        if isinstance(rows, JournalDamagedError):
            return Records(after, [], str(rows))
        first = _offset(rows[0][0]) if rows else until + 1
        run = (data for at, (key, data) in enumerate(rows, first) if _offset(key) == at)
        return Records(first - 1, within(run, limit_bytes))

    def items_in(self, values: Mapping[bytes, bytes | None]) -> Iterator[tuple[int, bytes]]:
        """Yield the offset and record of each item among the values of a commit."""
        for key, record in values.items():
            if record is not None and key.startswith(self._items):
                yield _offset(key), record

    async def kept_items(
        self, read: ReadValues, heads: Sequence[Head], keep: int
    ) -> AsyncIterator[tuple[Head, int, bytes]]:
        """Yield the last `keep` items of many streams. It skips the rest of a damaged one."""
        pending = []
        for head, rows in zip(heads, await read(list(map(self.counter, heads))), strict=True):
            if rows and not isinstance(rows, JournalDamagedError):
                last, _ = STAMPS.unpack(rows[0][1])
                pending.append(Range(head, self._key(max(0, last + 1 - keep)), self._key(last + 1)))
        while pending:
            ranges = pending[-RANGES_PER_READ:]
            del pending[-RANGES_PER_READ:]
            for each, rows in zip(ranges, await read(ranges), strict=True):
                if rows and not isinstance(rows, JournalDamagedError):
                    if (start := self._key(_offset(rows[-1][0]) + 1)) < each.end:
                        pending.append(each._replace(start=start))
                    for key, record in rows:
                        yield each.head, _offset(key), record


stored_feed = functools.lru_cache(maxsize=1024)(StoredFeed)  # the actors of a class share it


@frozen
class Storage:
    """Where the feed of one actor is stored, and how many items it keeps."""

    feed: StoredFeed
    client: JournalClient
    head: Head
    keep: int
    cut: int

    @property
    def values(self) -> ReadValues:
        """Reads in the member's batches, which are repeated until they succeed."""
        return self.client.values.submit_all

    def kept(self, position: Position) -> Position:
        """Leave out the stored items beyond `keep`, which the next commit deletes."""
        first, last, stamp = position
        return Position(max(first, last + 1 - self.keep), last, stamp)


async def feed_names(read: ReadValues, head: Head, limit: int) -> list[str]:
    """Return the feeds of a stream that have had an item. Raises `JournalDamagedError`."""
    (rows,) = _checked(await read([Range(head, _COUNTERS, KEPT_PREFIX + b"G", limit)]))
    return [key[len(_COUNTERS) :].decode(errors="replace") for key, _ in rows]


async def feeds_with_items(read: ReadValues, heads: Sequence[Head]) -> set[str]:
    """Return the feeds of which some stream has an item. Raises `JournalDamagedError`."""
    found = set()
    ranges = [Range(head, b"F", b"G", 1) for head in heads]
    while ranges:
        rest = []
        for each, rows in zip(ranges, _checked(await read(ranges)), strict=True):
            for key, _ in rows:
                prefix, _, part = key.partition(b"\0")
                if part.startswith(b"i"):  # items precede names
                    found.add(prefix[1:].decode(errors="replace"))
                rest.append(each._replace(start=prefix + b"\1"))
        ranges = rest
    return found


def _offset(key: bytes) -> int:
    return int.from_bytes(key[-8:], "big")


def _checked(results: Iterable[Rows | JournalDamagedError]) -> list[Rows]:
    checked = []
    for each in results:
        if isinstance(each, JournalDamagedError):
            raise each
        checked.append(each)
    return checked
