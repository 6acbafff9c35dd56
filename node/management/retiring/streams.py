"""Find and erase the streams of a type that no member hosts."""

from __future__ import annotations

from collections.abc import Sequence

from node.feeds.host import markers
from node.journal.errors import JournalDamagedError
from node.journal.store import KEPT_PREFIX, Head, Journal, Name, Range
from node.persistence.hosting import catalog
from node.persistence.hosting.event_samples import record_key
from node.persistence.reader import erase_stream
from node.persistence.work.due import wait_markers
from node.persistence.work.stored_rows import END

_ERASABLE_VALUES = (b"", KEPT_PREFIX), (bytes([KEPT_PREFIX[0] + 1]), END)


async def find_spawned(journal: Journal, heads: Sequence[Head]) -> Name | None:
    """Return a stream that has events, although no host has ever stored a sample of its type."""
    kinds = {bool(head.name.entity_id): head.name for head in heads if head.seq > head.erased}
    for is_sharded, name in kinds.items():
        key = record_key(name.type_name, is_sharded=is_sharded)
        if await journal.head(Name(name.cluster, catalog.TYPE_NAME, key.encode())) is None:
            return name
    return None


async def has_work(journal: Journal, head: Head) -> bool:
    """Return whether a stream has reminders, jobs or outbox messages, readable or not."""
    try:
        ((count, _),) = await journal.first_reminders(head, [(b"", END)], 1)
    except JournalDamagedError:
        return True
    return count > 0


async def has_data(journal: Journal, head: Head) -> bool:
    """Return whether an erasure would delete anything but work. `self.erase()` leaves receipts."""
    if head.seq > head.erased or not head.version:
        return True
    if await journal.receipt_keys([head], 1) != [[]]:
        return True
    ranges = [Range(head, start, end, 1) for start, end in _ERASABLE_VALUES]
    return journal.revision >= 2 and any(await journal.values(ranges))


async def erase(journal: Journal, name: Name) -> None:
    """Remove a stream's markers before its data, because a repeat skips an erased stream."""
    prefixes = markers.TYPE_PREFIX, wait_markers.TYPE_PREFIX
    names = [name._replace(type_name=prefix + name.type_name) for prefix in prefixes]
    if found := list(filter(None, await journal.heads(names))):
        await journal.discard(found)
    await erase_stream(journal, name)
