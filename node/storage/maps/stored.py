"""A map in the values of its actor's stream. This is part of the journal's format.

- `Mc`: the log of `change_log.py`.
- `Mf` and a *tag*: a *format*, which is the msgpack of `[key parts, is tuple, shape of a value]`.
  The tag is the first 8 bytes of its SHA-256.
- `Mk` and a key (`keys.py`): a *record*, which is a tag and then the value, packed like a state.
- `Mz`: the `Summary`, which every change of the map rewrites.

So a reader meets each format before its records, and the summary last.
"""

import functools
import hashlib
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import msgpack

from node.errors import MessageError
from node.journal.errors import JournalDamagedError
from node.journal.store import PAGE_EVENTS, Head, Range
from node.serialization.json_form import json_form
from node.serialization.shapes import Shape
from node.storage.formats import records
from node.storage.maps.keys import KeyForm

FORMATS, ENTRIES, ENTRIES_END, SUMMARY, END = b"Mf", b"Mk", b"Ml", b"Mz", b"N"
TAG_BYTES = 8
FIRST_PAGE = (FORMATS, END, PAGE_EVENTS)  # of a `Scan`

Rows = list[tuple[bytes, bytes]]
ReadValues = Callable[[Sequence[Range]], Awaitable[list[Rows | JournalDamagedError]]]

_shape = functools.lru_cache(maxsize=256)(Shape)


class Summary(NamedTuple):
    """`claimed` is the version that the stream had when the map's last writer claimed it."""

    claimed: int
    entries: int
    size: int
    log: int = 0  # this and `changes` are a `change_log.Place`; a summary of 0.4 has none
    changes: int = 0


class Format(NamedTuple):
    """The types with which one version of the code writes entries."""

    keys: KeyForm
    shape: bytes

    @classmethod
    def decode(cls, data: bytes) -> Format:
        """Reverse `encode`."""
        parts, is_tuple, shape = records.unpack(data)
        return cls(KeyForm(tuple(parts), is_tuple), shape)

    def encode(self) -> bytes:
        """Return the stored form."""
        data: bytes = msgpack.packb([self.keys.parts, self.keys.is_tuple, self.shape])
        return data

    def tag(self) -> bytes:
        """Return what the records of this format start with."""
        return hashlib.sha256(self.encode()).digest()[:TAG_BYTES]

    def key_of(self, row_key: bytes) -> Any:
        """Return the key of an entry."""
        return self.keys.decode(row_key[len(ENTRIES) :])

    def json_of(self, record: bytes) -> object:
        """Decode a value without its class. Raises `MessageError`."""
        fields: Any = json_form(_shape(self.shape), records.unpack(record[TAG_BYTES:]))
        return fields["state"]


@dataclass(slots=True, eq=False, repr=False)
class Scan:
    """One pass over a stream's map. It is not atomic: a writer may commit between two pages."""

    head: Head
    formats: dict[bytes, Format] = field(default_factory=dict)  # by tag
    summary: Summary | None = None
    is_done: bool = False
    start: bytes = FORMATS

    def rest(self, limit: int = PAGE_EVENTS) -> Range:
        """Return the request for the next page."""
        return Range(self.head, self.start, END, limit)

    def take(self, rows: Rows) -> Rows:
        """Take the reply to `rest`, and return the entries among its rows."""
        entries = []
        for key, data in rows:
            if key.startswith(ENTRIES):
                entries.append((key, data))
            elif key.startswith(FORMATS):
                self.formats[key[len(FORMATS) :]] = Format.decode(data)
            elif key == SUMMARY:
                self.summary = Summary(*records.unpack(data)[:5])
        self.is_done = not rows or self.summary is not None
        if rows:
            self.start = rows[-1][0] + b"\0"
        return entries

    async def page(self, read: ReadValues, limit: int = PAGE_EVENTS) -> Rows:
        """Return the entries among the next rows. Raises `JournalDamagedError`."""
        (rows,) = await read([self.rest(limit)])
        if isinstance(rows, JournalDamagedError):
            raise rows
        return self.take(rows)

    async def pages(self, read: ReadValues) -> AsyncIterator[Rows]:
        """Yield the remaining entries. Raises `JournalDamagedError`."""
        while not self.is_done:
            yield await self.page(read)

    def format_of(self, record: bytes) -> Format:
        """Raises `MessageError` if this pass has not met the record's format."""
        try:
            return self.formats[record[:TAG_BYTES]]
        except KeyError:
            raise MessageError("the description of its type is missing") from None
