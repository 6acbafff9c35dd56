"""Describe an actor's durable map from the journal: its size and its first entries."""

import contextlib

from node.errors import MessageError
from node.journal.errors import JournalDamagedError
from node.journal.store import Head, Journal
from node.operations.inspection.actor_inquiries import EntryRow, StreamReply
from node.operations.inspection.preview import preview
from node.operations.inspection.stored import DECODED_BYTES_MAX, MESSAGE_BYTES
from node.storage.errors import PersistError
from node.storage.maps.declaration import map_form
from node.storage.maps.stored import SUMMARY, Format, Rows, Scan

ENTRIES_MAX = 10
KEY_BYTES = 200


async def stored_map(
    journal: Journal, head: Head, actor: type | None, rows_max: int, *, is_private: bool
) -> StreamReply:
    """Return the `map` or a `problem`, if there is one. Keys are the application's data too."""
    end = Scan(head, start=SUMMARY)
    scan = Scan(head)
    limit = min(rows_max, ENTRIES_MAX) if is_private else 0
    entries: Rows = []
    try:
        await end.page(journal.values)
        if end.summary is None:
            return {}
        while len(entries) < limit and not scan.is_done:
            entries += await scan.page(journal.values, limit)
        rows = [_row(scan.format_of(record), key, record, actor) for key, record in entries[:limit]]
    except (JournalDamagedError, MessageError) as error:
        return {"problem": f"its map cannot be read: {error}"}
    return {"map": {"count": end.summary.entries, "size_bytes": end.summary.size, "rows": rows}}


def _row(stored: Format, key: bytes, record: bytes, actor: type | None) -> EntryRow:
    value = _value(stored, record, actor)
    return {"key": preview(stored.key_of(key), KEY_BYTES), "data": preview(value, MESSAGE_BYTES)}


def _value(stored: Format, record: bytes, actor: type | None) -> object:
    """Prefer the class, which knows the hidden fields. The shape also fits a removed class."""
    if len(record) > DECODED_BYTES_MAX:
        return f"<{len(record)} bytes>"
    with contextlib.suppress(MessageError, PersistError):
        if actor is not None and (form := map_form(actor)) is not None:
            return form.reader(stored)(record)
    return stored.json_of(record)
