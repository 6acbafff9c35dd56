"""Find and erase the streams of a type that no member hosts."""

from collections.abc import Sequence

from node.journal.errors import JournalDamagedError
from node.journal.store import KEPT_PREFIX, Commit, Head, Journal, Name, Outcome, Range
from node.persistence.hosting import catalog
from node.persistence.hosting.event_samples import record_key
from node.persistence.reader import ERASE_COMPACT_ROWS, erase_stream
from node.persistence.work import wait_markers
from node.persistence.work.stored_rows import END
from node.services.feeds.host import markers
from node.storage.formats.cuts import cut_values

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
    return any(await journal.values(ranges))


async def erase(journal: Journal, names: Sequence[Name]) -> None:
    """Do what `erase_stream` does, but with one claim, commit and compaction for all streams."""
    # The markers go first, because a repeat skips an erased stream.
    prefixes = markers.TYPE_PREFIX, wait_markers.TYPE_PREFIX
    marked = [name._replace(type_name=each + name.type_name) for name in names for each in prefixes]
    if found := list(filter(None, await journal.heads(marked))):
        await journal.discard(found)
    left = dict.fromkeys(names)
    for head in await _claim_and_cut(journal, names):
        if await journal.erase(head) is Outcome.DONE:
            del left[head.name]
    for name in left:
        await erase_stream(journal, name)
    await journal.compact(ERASE_COMPACT_ROWS)


async def _claim_and_cut(journal: Journal, names: Sequence[Name]) -> list[Head]:
    """Return the streams that are ready for their erasure. Busy and unusual ones are left out."""
    heads = [head for head in await journal.claim(names) if head and head.seq]
    if not heads:
        return []
    cuts = [Commit(h.id, h.epoch, h.version, h.seq, values=cut_values(h)) for h in heads]
    return [
        head._replace(version=head.version + 1)
        for head, outcome in zip(heads, await journal.append(cuts), strict=True)
        if outcome is Outcome.DONE
    ]
