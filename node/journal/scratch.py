"""A journal in memory that continues the streams of another one, without changing that.

A stream is copied when it is first named, with its id, because the keys of a job's calls contain
that. Its earlier events and its receipts stay in the source, and are read from there on demand.
"""

from collections.abc import Callable, Sequence
from typing import NamedTuple, Protocol

from node.journal import rows
from node.journal import sqlite_statements as sql
from node.journal.errors import JournalDamagedError, JournalTrimmedError
from node.journal.memory import MemoryJournal
from node.journal.store import (
    Claimed,
    ClaimRequest,
    Commit,
    Event,
    Head,
    Journal,
    Loaded,
    Name,
    Range,
    Receipt,
    Reminder,
    Span,
)

TRIES = 5
_AFTER_ALL_KEYS = b"\xff\xff"
_ADD_STREAM = """INSERT INTO tenure_journal_streams
    (id, type, entity_id, epoch, version, seq, erased) VALUES (?, ?, ?, ?, ?, ?, ?)"""
_OWN_IDS_FROM = 1 << 61  # SQLite counts on from the highest id, and no source gets this far

FoundReceipt = Receipt | JournalDamagedError | None


class StreamCopy(NamedTuple):
    """The part of a stream that its writer may replace at any time."""

    head: Head
    last_events: list[Event]  # at most one, which may be a state
    reminders: dict[bytes, Reminder]
    values: dict[bytes, bytes]
    receipts: dict[bytes, FoundReceipt]  # those that were looked up in advance

    @property
    def size(self) -> int:
        """The bytes of its events and values."""
        return sum(len(data) for _, data in self.last_events) + sum(map(len, self.values.values()))


Copies = dict[Name, StreamCopy | str]
"""Each stream that exists, or why it cannot be copied."""


async def copy_streams(journal: Journal, names: Sequence[Name]) -> Copies:
    """Read streams that may be in use. Raises what the journal raises.

    A stream that changes meanwhile is read again. If it never pauses, its values are a little older
    than the rest, so a row that the copy has was not deleted while they were read.
    """
    found: Copies = {}
    heads = list(filter(None, await journal.heads(names)))
    for _ in range(TRIES):
        if not heads:
            break
        versions, values = (
            {head.name: head.version for head in heads},
            await _values(journal, heads),
        )
        heads = list(filter(None, await journal.heads(list(versions))))
        changed = []
        for head, page in zip(heads, await _last_pages(journal, heads), strict=True):
            its_values = values[head.name]
            if page is None:
                found.setdefault(head.name, "its data changes faster than it can be read")
            elif isinstance(page, Loaded) and isinstance(its_values, dict):
                found[head.name] = StreamCopy(head, page.events, page.reminders, its_values, {})
            else:
                found[head.name] = str(its_values if isinstance(page, Loaded) else page)
            if page is None or head.version != versions[head.name]:
                changed.append(head)
        heads = changed
    return found


async def _values(
    journal: Journal, heads: Sequence[Head]
) -> dict[Name, dict[bytes, bytes] | JournalDamagedError]:
    found: dict[Name, dict[bytes, bytes]] = {head.name: {} for head in heads}
    damaged = {}
    ranges = [Range(head, b"", _AFTER_ALL_KEYS) for head in heads]
    while ranges:
        pages = list(zip(ranges, await journal.values(ranges), strict=True))
        ranges = []
        for asked, page in pages:
            if isinstance(page, JournalDamagedError):
                damaged[asked.head.name] = page
            elif page:
                found[asked.head.name].update(page)
                ranges.append(asked._replace(start=page[-1][0] + b"\0"))
    return {**found, **damaged}


async def _last_pages(
    journal: Journal, heads: Sequence[Head]
) -> list[Loaded | JournalDamagedError | None]:
    """Load the reminders, with the last event unless a retention policy has released that.

    All come in one reply, because pages of a stream that is in use would not fit together.
    """
    spans = [ClaimRequest(head.name).span(head)._replace(reminders_from=None) for head in heads]
    pages = await journal.load(spans) if spans else []
    if trimmed := [at for at, page in enumerate(pages) if isinstance(page, JournalTrimmedError)]:
        again = await journal.load([Span(heads[at], heads[at].seq) for at in trimmed])
        for at, page in zip(trimmed, again, strict=True):
            pages[at] = page
    return pages


class Source(Protocol):
    """The reads of the other journal. They block, so they take no time in a simulation."""

    def copies(self, names: Sequence[Name]) -> Copies:
        """As `copy_streams`."""

    def load(self, spans: Sequence[Span]) -> list[Loaded | JournalDamagedError | None]:
        """As `Journal.load`."""

    def receipts(self, keys: Sequence[tuple[Head, bytes]]) -> list[FoundReceipt]:
        """As `Journal.receipts`."""


class _Origin(NamedTuple):
    head: Head
    seq: int  # only the source has the events up to this one
    receipts: dict[bytes, FoundReceipt]


class ScratchJournal(MemoryJournal):
    """Streams that cannot be copied stay busy. Listings show only those that have been named."""

    def __init__(self, source: Source, clock: Callable[[], float]) -> None:
        super().__init__(clock)
        self.copied_bytes = 0
        self._source = source
        self._named: set[Name] = set()
        self._origins: dict[int, _Origin] = {}
        self._memory.transact(
            lambda: self._db.execute(_ADD_STREAM, _OWN_IDS_FROM, 0, b"", 1, 0, 0, 0)
        )

    def add(self, copy: StreamCopy) -> None:
        """Take over a stream, unless this journal has it already."""
        if copy.head.name not in self._named:
            self._named.add(copy.head.name)
            if copy.head.version:
                self._memory.transact(lambda: self._insert(copy))

    def _insert(self, copy: StreamCopy) -> None:
        head, events = copy.head, copy.last_events
        type_id, seq = rows.type_id(*head.name[:2]), head.seq - len(events)
        counters = head.epoch, head.version - 1, seq
        self._db.for_rows(sql.ADD_TYPES, [(type_id, *head.name[:2])])
        self._db.execute(_ADD_STREAM, head.id, type_id, head.name.entity_id, *counters, head.erased)
        commit = Commit(head.id, *counters, events, reminders=copy.reminders, values=copy.values)
        self._store(rows.Batch([commit]))
        self._origins[head.id] = _Origin(head, seq, copy.receipts)
        self.copied_bytes += copy.size

    def _fetch(self, names: Sequence[Name]) -> None:
        if new := [name for name in dict.fromkeys(names) if name not in self._named]:
            for name, copy in self._source.copies(new).items():
                if isinstance(copy, str):
                    self.faults.busy.add(name)
                else:
                    self.add(copy)
            self._named.update(new)

    async def head(self, name: Name) -> Head | None:
        self._fetch([name])
        return await super().head(name)

    async def heads(self, names: Sequence[Name]) -> list[Head | None]:
        self._fetch(names)
        return await super().heads(names)

    async def claim(self, names: Sequence[Name]) -> list[Head | None]:
        self._fetch(names)
        return await super().claim(names)

    async def claim_and_load(self, requests: Sequence[ClaimRequest]) -> list[Claimed | None]:
        """Leave out the reads, because they may need the source."""
        return await Journal.claim_and_load(self, requests)

    async def load(self, spans: Sequence[Span]) -> list[Loaded | JournalDamagedError | None]:
        origins = {at: found for at, span in enumerate(spans) if (found := self._origin_of(span))}
        pages = await super().load(
            [s._replace(after=s.head.seq) if at in origins else s for at, s in enumerate(spans)]
        )
        earlier = [spans[at]._replace(head=its, reminders=False) for at, its in origins.items()]
        for at, page in zip(origins, self._source.load(earlier) if earlier else (), strict=True):
            if isinstance(own := pages[at], Loaded) and isinstance(page, Loaded):
                pages[at] = page._replace(reminders=own.reminders)
            elif own is not None:
                pages[at] = page
        return pages

    def _origin_of(self, span: Span) -> Head | None:
        """Return the source's head if a span begins with events that were not copied."""
        origin = self._origins.get(span.head.id)
        return origin.head if origin and max(span.after, span.head.erased) < origin.seq else None

    async def receipts(self, keys: Sequence[tuple[Head, bytes]]) -> list[FoundReceipt]:
        own = await super().receipts(keys)
        missing = {
            at: (origin, key)
            for at, (head, key) in enumerate(keys)
            if own[at] is None and (origin := self._origins.get(head.id))
        }
        if unknown := [
            (origin, key) for origin, key in missing.values() if key not in origin.receipts
        ]:
            found = self._source.receipts([(origin.head, key) for origin, key in unknown])
            for (origin, key), receipt in zip(unknown, found, strict=True):
                origin.receipts[key] = receipt
        for at, (origin, key) in missing.items():
            own[at] = origin.receipts[key]
        return own

    async def receipt_keys(self, heads: Sequence[Head], limit: int) -> list[list[bytes] | None]:
        """Claim that each stream has too many, so that its writer looks up every key."""
        return [None] * len(heads)
