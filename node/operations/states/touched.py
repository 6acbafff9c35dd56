"""List the entities that a repair of a period must examine, without loading the others.

An entity is left out only if its newest record of history is older than the period and leads to
its current state. One with no record, or with a gap, is listed, so that the repair reports it.
"""

from node.journal.store import Head, Journal, Name
from node.operations.states.state_inquiries import IdsReply
from node.storage.formats import history
from node.storage.state.stored_states import PAGE_STREAMS

# The built-in journals check this many entities with two requests, and load none of them.
SCANNED_STREAMS = 4000


async def touched_since(
    journal: Journal, cluster: str, type_name: str, after: str | None, since_us: int
) -> IdsReply:
    """Return a page of `ids`, and the number of `unchanged` entities. `next` continues."""
    start = None if after is None else Name(cluster, type_name, after.encode())
    page = await journal.streams(cluster, type_name, after=start, limit=SCANNED_STREAMS)
    heads = [head for head in page if head.seq > head.erased]
    newest = await journal._peek_values(
        heads, history.RECORDS, history.RECORDS_END, history.POSITIONS_BYTES
    )
    last = page[-1] if len(page) == SCANNED_STREAMS else None
    ids: list[str] = []
    unchanged = 0
    for head in heads:
        if head.id in newest and _is_unchanged(head, *newest[head.id], since_us):
            unchanged += 1
            continue
        ids.append(head.name.entity_id.decode())
        if len(ids) == PAGE_STREAMS:
            last = head
            break
    following = None if last is None else last.name.entity_id.decode()
    return {"ids": ids, "unchanged": unchanged, "next": following}


def _is_unchanged(head: Head, key: bytes, beginning: bytes, since_us: int) -> bool:
    return history.time_of(key) < since_us and history.next_seq_of(beginning) == head.seq
