"""The history of a `DurableActor`: an undo log in its stream's values.

This is part of the journal's format.

- `Uf` and a tag: the `[name, shape]` of a state or a call.
- `Ur` and a time: a `Record`. The keys descend with time, so a reader meets the newest first.
- `Ux` and the name of a repair, with or without history: that repair has changed this state. For
  a repair of periods, the value lists the `[since_us, until_us, methods]` that it has covered.

A record has the state that its commit *replaced*, so the past needs nothing that has expired. It
also has the stream's position before and after. Where two neighbours disagree, a writer without
history has come between them, and that is a *gap*.
"""

import functools
import hashlib
from collections.abc import Sequence
from typing import NamedTuple

import msgpack

from node.journal.store import Kind
from node.storage.formats import records

KINDS, KINDS_END, RECORDS, RECORDS_END, REPAIRS = b"Uf", b"Ug", b"Ur", b"Us", b"Ux"
TAG_BYTES = 8
# A record's positions lie within this many bytes of its beginning.
POSITIONS_BYTES = 40
NO_MAP = -1
_LAST_US = (1 << 64) - 1

Entry = tuple[bytes, bytes | None, bytes | None]
"""The key of a map's entry, with its old and its new record."""


class Record(NamedTuple):
    """One commit. Without a `cause` it is a *mark*, which only shows a position at its time."""

    seq: int
    map_writer: int  # the `claimed` of the map's summary, because a map changes without an event
    next_seq: int
    next_map_writer: int
    cause: str = ""
    detail: str = ""  # the key of a reminder or job, or an operator's address
    name: str = ""  # of the call, unless `call` has it
    call: bytes | None = None  # this and `state` are a tag and data
    state: bytes | None = None  # None if there was none
    entries: Sequence[Entry] = ()
    more_entries: int = 0  # the number of changed ones that are not kept

    @classmethod
    def decode(cls, data: bytes) -> Record:
        """Raises `MessageError`. A later release may add fields."""
        return cls(*records.unpack(data)[: len(cls._fields)])

    @property
    def before(self) -> tuple[int, int]:
        """The position that it has found."""
        return self.seq, self.map_writer

    @property
    def after(self) -> tuple[int, int]:
        """The position that it has left."""
        return self.next_seq, self.next_map_writer

    def leads_to(self, position: tuple[int, int]) -> bool:
        """Return whether no gap lies between this record and a later position."""
        return self.next_seq == position[0] and self.next_map_writer >= position[1]


def next_seq_of(beginning: bytes) -> int | None:
    """Return `next_seq` from the first `POSITIONS_BYTES` of a record; None if they are damaged."""
    unpacker = msgpack.Unpacker(max_buffer_size=POSITIONS_BYTES)
    try:
        unpacker.feed(beginning)
        unpacker.read_array_header()
        unpacker.skip()
        unpacker.skip()
        next_seq = unpacker.unpack()
    except msgpack.UnpackException, ValueError:
        return None
    return next_seq if type(next_seq) is int else None


def mark(position: tuple[int, int]) -> bytes:
    """Return the stored form of a mark."""
    data: bytes = msgpack.packb([*position, *position])
    return data


def key_at(at_us: int) -> bytes:
    """Return the key of a record with this Unix time. Older records follow it."""
    return RECORDS + (_LAST_US - max(0, at_us)).to_bytes(8)


def time_of(key: bytes) -> int:
    """Reverse `key_at`."""
    return _LAST_US - int.from_bytes(key[len(RECORDS) :])


@functools.lru_cache(maxsize=1024)
def described(kind: Kind) -> tuple[bytes, bytes]:
    """Return the tag of a kind, and its stored form."""
    data = msgpack.packb(kind)
    return hashlib.sha256(data).digest()[:TAG_BYTES], data
