"""The keys of a map that its latest commits have changed. This is part of the journal's format.

A member writes the log only for a type whose maps a projection follows. The map's `Summary` has the
log's id and its number of changes. Each commit adds a value under `Mc` and that number, with the
msgpack list of its keys. A writer that keeps no log resets both to 0, and the next log has another
id. A reader that lacks any change reads the whole map instead. That is also cheaper beyond as many
changes as the map has entries, so the log keeps no more.
"""

from typing import NamedTuple

import msgpack

from node.journal.store import Head, Range
from node.storage.commits.transaction import Transaction
from node.storage.formats import records
from node.storage.maps.stored import Rows

TRIM_EVERY = 64  # changes
_START, _END = b"Mc", b"Md"


class Place(NamedTuple):
    """The end of a log. Its `id` is the epoch in which it began, or 0 if there is none."""

    id: int = 0
    changes: int = 0


NO_LOG = Place()


def _key(changes: int) -> bytes:
    return _START + changes.to_bytes(8)


def append(transaction: Transaction, old: Place, keys: list[bytes], entries: int) -> Place:
    """Log the changes of a map that now has `entries`. The message's limit does not include it."""
    extras, new = transaction.extend(0), Place(old.id, old.changes + len(keys))
    if new.changes // TRIM_EVERY > old.changes // TRIM_EVERY:
        extras.clear(_START, _key(max(0, new.changes - entries)))
    if 0 < len(keys) <= entries:
        data = extras.values[_key(new.changes)] = msgpack.packb(keys)
        transaction.limit += len(data)
        transaction.reserve(len(data))
    return new


def clear(transaction: Transaction) -> None:
    """Delete the log's rows."""
    transaction.extend(0).clear(_START, _END)


def between(head: Head, old: Place, new: Place) -> Range:
    """Return the request for the changes after `old`."""
    return Range(head, _key(old.changes + 1), _key(new.changes + 1))


def keys_in(rows: Rows, old: Place, new: Place) -> list[bytes] | None:
    """Return the distinct keys in the reply to `between`, or None if changes are missing."""
    keys = [key for _, data in rows for key in records.unpack(data)]
    return sorted(set(keys)) if len(keys) == new.changes - old.changes else None
