"""Serialized entries in order of key. Bytes cost the garbage collector nothing."""

import operator
from bisect import bisect_left, insort
from collections.abc import Iterator
from dataclasses import dataclass, field

CHUNK_KEYS_MAX = 1024  # so that no change moves more keys than this

_last = operator.itemgetter(-1)


@dataclass(slots=True, eq=False, repr=False)
class Table:
    """`size` is the number of bytes in the keys and records. Change `records` only with `put`."""

    records: dict[bytes, bytes] = field(default_factory=dict)
    size: int = 0
    _chunks: list[list[bytes]] = field(default_factory=list)  # the sorted keys; none is empty

    def copy(self) -> Table:
        """Return a table that shares only the bytes with this one."""
        return Table(dict(self.records), self.size, [list(chunk) for chunk in self._chunks])

    def put(self, key: bytes, record: bytes | None) -> None:
        """Set an entry, or with None delete it if it exists."""
        old = self.records.get(key)
        self.size += size_of(key, record) - size_of(key, old)
        if record is not None:
            self.records[key] = record
            if old is None:
                self._insert(key)
        elif old is not None:
            del self.records[key]
            self._remove(key)

    def _insert(self, key: bytes) -> None:
        chunks = self._chunks
        if not chunks:
            chunks.append([key])
            return
        at = len(chunks) - 1
        if key > chunks[at][-1]:  # as in a recovery or a history
            chunks[at].append(key)
        else:
            at = bisect_left(chunks, key, key=_last)
            insort(chunks[at], key)
        if len(chunk := chunks[at]) > CHUNK_KEYS_MAX:
            half = len(chunk) // 2
            chunks[at : at + 1] = chunk[:half], chunk[half:]

    def _remove(self, key: bytes) -> None:
        at, index = self._place(key)
        del self._chunks[at][index]
        if not self._chunks[at]:
            del self._chunks[at]

    def _place(self, key: bytes) -> tuple[int, int]:
        """Return the chunk and the index of the first key that is not less than this one."""
        at = bisect_left(self._chunks, key, key=_last)
        return at, bisect_left(self._chunks[at], key) if at < len(self._chunks) else 0

    def keys(self, start: bytes, end: bytes, *, reverse: bool) -> Iterator[bytes]:
        """Yield the keys with `start <= key < end`. The table must not change meanwhile."""
        (first, first_index), (last, last_index) = self._place(start), self._place(end)
        step = -1 if reverse else 1
        for at in range(first, min(last + 1, len(self._chunks)))[::step]:
            chunk = self._chunks[at]
            low = first_index if at == first else 0
            high = last_index if at == last else len(chunk)
            yield from map(chunk.__getitem__, range(low, high)[::step])


def size_of(key: bytes, record: bytes | None) -> int:
    """Return what an entry adds to the size of a table."""
    return 0 if record is None else len(key) + len(record)
