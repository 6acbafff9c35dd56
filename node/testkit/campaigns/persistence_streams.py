"""Read all streams of one type, for a checker that judges by what was stored."""

from typing import Any, NamedTuple

from node.errors import TenureError
from node.journal.store import Journal, Loaded, Span
from node.storage.formats import records


class Stored(NamedTuple):
    """The events by entity id, and the number of rows of pending work."""

    events: dict[str, list[Any]]
    pending: int


async def stored_streams(journal: Journal, type_name: str) -> Stored:
    """Load the entities as recovery does."""
    streams, rows = dict[str, list[Any]](), 0
    for head in await journal.streams(None, type_name):
        events = streams[head.name.entity_id.decode()] = []
        while len(events) < head.seq:
            (page,) = await journal.load([Span(head, len(events), reminders=not events)])
            if not isinstance(page, Loaded):
                raise page or TenureError(f"the stream {head.name} changed during the check")
            rows += len(page.reminders)
            events += [records.reader_of(k)[1](records.unpack(data)) for k, data in page.events]
    return Stored(streams, rows)
