"""Read a stream's work and its statuses from the journal alone, without claiming the stream."""

import contextlib
from itertools import batched
from typing import NamedTuple, cast

from node.jobs.actor_work import ActorWork
from node.journal.reminder_pages import OutdatedHeadError, reminder_pages, reminders_from, rows_of
from node.journal.store import REMINDERS_END, Head, Journal, Reminder
from node.persistence.work.rows import read_row
from node.storage.work.attempts import read_record, record_key
from node.storage.work.outbox import OutboxEntry
from node.storage.work.pending import SLICE, WorkItem

PAGES_MAX = 16  # of the rows that are not reminders
END = b"\xff\xff"  # follows all keys


class StoredRows(NamedTuple):
    """Items that belong to no actor. Of an outbox queue, `items` has only the head."""

    items: list[WorkItem]
    queued: dict[str, int]  # the length of each outbox queue, by recipient
    is_complete: bool


async def read_rows(journal: Journal, head: Head, now: float, end: bytes = END) -> StoredRows:
    """Return a stream's work before the key `end`. Due times count from `now`.

    It reads all reminders, and a limited number of other rows. Raises `JournalDamagedError`.
    """
    items: list[WorkItem] = []
    queued: dict[str, int] = {}
    others = 0
    with contextlib.suppress(OutdatedHeadError):  # its actor has changed it meanwhile
        first = rows_of((await journal.load([reminders_from(head)]))[0])
        async with contextlib.aclosing(reminder_pages(journal.load, head, first)) as pages:
            async for page in pages:
                keys = sorted(key for key in page if key < end)
                for some in batched(keys, SLICE, strict=False):
                    found = _leading([_item(key, page[key], now) for key in some], queued)
                    await _read_statuses(journal, head, found)
                    items += found
                if len(keys) < len(page):
                    break
                others += bool(keys) and keys[-1] >= REMINDERS_END
                if others > PAGES_MAX:
                    return StoredRows(items, queued, False)
    return StoredRows(items, queued, True)


def _item(key: bytes, row: Reminder, now: float) -> WorkItem:
    return read_row(cast(ActorWork, None), key, row, now + row.delay_s)


def _leading(items: list[WorkItem], queued: dict[str, int]) -> list[WorkItem]:
    """Count the outbox entries in `queued`, and leave out those that wait behind another."""
    leading = []
    for item in items:
        if isinstance(item, OutboxEntry):
            queued[item.path] = queued.get(item.path, 0) + 1
        if not isinstance(item, OutboxEntry) or queued[item.path] == 1:
            leading.append(item)
    return leading


async def _read_statuses(journal: Journal, head: Head, items: list[WorkItem]) -> None:
    keys = [(head, record_key(item.key)) for item in items]
    for item, record in zip(items, await journal.receipts(keys) if keys else (), strict=True):
        item.status = read_record(record).status
