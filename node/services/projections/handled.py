"""Record which state of each durable entity a projection has handled, to recognize a rewrite of it.

A position cannot show that, because a projection that lags passes the place of a state that a
rewrite has deleted. The records are values of the projection's own stream, which are part of the
journal's format:

- `H`: `[generation, tag, position]`. The records cover the entries up to that position.
- `H` and a digest of an entity id: `[tag, seq]`. A new tag voids them all without a large deletion.

They follow the stored position, so a missing record can repeat a state and never hides one. An
entry that is still in the journal before that position has been handled, which fills any gap that
a crash has left, or that the records of release 0.5 have.
"""

from __future__ import annotations

import hashlib
from typing import TYPE_CHECKING, Any

import msgpack

from node.journal.errors import JournalDamagedError
from node.journal.store import PAGE_EVENTS, Entry, Erasure, Range
from node.services.projections.source import Batch, Item, Source, identify
from node.storage.commits.transaction import Transaction
from node.storage.errors import RecoveryError
from node.storage.formats.rewrite_marks import split_mark
from node.storage.formats.state_forms import CHANGED

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

_PREFIX = b"H"


class HandledStates:
    """For one instance of a projection. `source` must pass over deleted events.

    Each step begins with `catch_up`, once the commits of the previous step are durable.
    """

    def __init__(self, executor: PersistentExecutor, source: Source, *, is_needed: bool) -> None:
        self._executor = executor
        self._source = source
        self._is_needed = is_needed
        self._generation: bytes | None = None  # None until the stored values are read
        self._tag = b""  # empty while there are no records
        self._position = 0

    async def catch_up(self, generation: bytes, position: int) -> bool:
        """Return whether the records reach the stored position. If not, add a page of them."""
        if not self._is_needed:
            return True
        if self._generation is None:
            (stored,) = await self._read([_PREFIX])
            self._generation, self._tag, self._position = stored or (generation, b"", 0)
        if self._generation != generation or self._position > position:  # a rebuild or a restore
            self._generation = generation
            self._tag = b""
            self._position = 0
            self._source.forget()
        if self._position == position:
            return True
        try:
            batch = await self._source.read(self._position, PAGE_EVENTS)
        except JournalDamagedError, RecoveryError:  # damage behind it must not stop a projection
            batch = Batch([], position)
        end = position if batch.is_last else min(position, batch.position)
        self.add(self._position, Batch([each for each in batch.items if each.position <= end], end))
        return False

    async def rewrites(self, items: list[Item]) -> set[tuple[str, int]]:
        """Return the entity id and `seq` of each entry that repeats a handled state."""
        if not self._tag:
            return set()
        marked = [each for each in items if isinstance(each, Entry) and split_mark(each.kind)[1]]
        records = await self._read([_key(each) for each in marked]) if marked else []
        return {
            identify(entry)[:2]
            for entry, record in zip(marked, records, strict=True)
            if record and record[0] == self._tag
            if record[1] >= entry.seq - split_mark(entry.kind)[1]
        }

    def add(self, after: int, batch: Batch) -> None:
        """Record a batch that was read after the position `after`, and has been handled."""
        if any(isinstance(each, Entry) and each.kind.name != CHANGED for each in batch.items):
            self._is_needed = False  # an event is never rewritten
        if not self._is_needed or self._generation is None:
            return
        if not self._position == after < batch.position:
            return
        transaction = Transaction(self._executor.cell)
        self._tag = self._tag or transaction.runtime.rng.randbytes(8)
        self._position = batch.position
        values = {_PREFIX: msgpack.packb([self._generation, self._tag, self._position])}
        for item in batch.items:
            if isinstance(item, Entry):
                values[_key(item)] = msgpack.packb([self._tag, item.seq])
            elif isinstance(item, Erasure):
                values[_key(item)] = None
        size = sum(len(key) + len(data or b"") for key, data in values.items())
        transaction.extend(size).values = values
        self._executor.writer.submit(transaction)

    async def _read(self, keys: list[bytes]) -> list[Any]:
        """A damaged value counts as missing."""
        claim = self._executor.writer.claim
        assert claim is not None
        ranges = [Range(claim.head, key, key + b"\0") for key in keys]
        return [
            msgpack.unpackb(rows[0][1]) if rows and isinstance(rows, list) else None
            for rows in await self._executor.journal.values(ranges)
        ]


def _key(item: Item) -> bytes:
    return _PREFIX + hashlib.sha256(item.entity_id).digest()[:16]
