"""Read a stream's work and its statuses from the journal alone, without claiming the stream."""

from __future__ import annotations

from typing import NamedTuple, cast

from node.journal.store import Head, Journal
from node.persistence.work.attempts import read_record, record_key
from node.persistence.work.outbox import OutboxEntry
from node.persistence.work.pending import PendingWork, WorkItem
from node.persistence.work.rows import read_row

PAGE, PAGES_MAX = 1000, 16
REMINDERS_END, END = b"\xff", b"\xff\xff"  # these follow the keys of reminders, and all keys


class StoredRows(NamedTuple):
    """Items that belong to no actor. Of an outbox queue, `items` has only the head."""

    items: list[WorkItem]
    queued: dict[str, int]  # the length of each outbox queue, by recipient
    is_complete: bool


async def read_rows(journal: Journal, head: Head, now: float, end: bytes = END) -> StoredRows:
    """Return a stream's work before the key `end`. Due times count from `now`."""
    items: list[WorkItem] = []
    queued: dict[str, int] = {}
    start, is_complete = b"", False
    for _ in range(PAGES_MAX):
        ((count, rows),) = await journal.first_reminders(head, [(start, end)], PAGE)
        for key in sorted(rows):
            item = read_row(cast(PendingWork, None), key, rows[key], now + rows[key].delay_s)
            if isinstance(item, OutboxEntry):
                queued[item.path] = queued.get(item.path, 0) + 1
            if not isinstance(item, OutboxEntry) or queued[item.path] == 1:
                items.append(item)
        if is_complete := count <= len(rows):
            break
        start = max(rows) + b"\0"
    keys = [(head, record_key(item.key)) for item in items]
    for item, record in zip(items, await journal.receipts(keys) if keys else (), strict=True):
        item.status = read_record(record).status
    return StoredRows(items, queued, is_complete)
