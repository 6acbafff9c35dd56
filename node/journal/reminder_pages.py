"""Read a stream's reminders page by page, so that no request or reply grows with their number."""

from collections.abc import AsyncGenerator, Awaitable, Callable, Sequence

from node.journal.errors import JournalDamagedError
from node.journal.store import PAGE_BYTES, PAGE_EVENTS, Head, Loaded, Reminder, Span

Rows = dict[bytes, Reminder]
Result = Loaded | JournalDamagedError | None
Load = Callable[[Sequence[Span]], Awaitable[list[Result]]]


class OutdatedHeadError(Exception):
    """The stream was erased or went back between two pages."""


def reminders_from(head: Head, key: bytes = b"") -> Span:
    """Return the request for one page of reminders, and nothing else."""
    return Span(head, head.seq, reminders_from=key)


async def reminder_pages(load: Load, head: Head, first: Rows) -> AsyncGenerator[Rows]:
    """Yield the page `first`, and the rest. All delays count from the time at which it was read.

    Raises `JournalDamagedError` or `OutdatedHeadError`. The pages fit together only while no other
    writer commits, which holds for a writer that is not fenced.
    """
    page = first
    elapsed_s = 0.0
    yield first
    while is_full(page):
        # Pages overlap by one row, whose two delays tell the time between them on the store's
        # clock. An estimate would reorder reminders that are due close together.
        last = max(page)
        earlier = page[last]
        page = rows_of((await load([reminders_from(head, last)]))[0])
        if (again := page.get(last)) is not None and again[:2] == earlier[:2]:
            elapsed_s += earlier.delay_s - again.delay_s
        rest = {
            key: Reminder(kind, data, round(delay_s + elapsed_s, 6), shard)
            for key, (kind, data, delay_s, shard) in page.items()
            if key > last
        }
        if not rest:
            return
        yield rest


def rows_of(result: Result) -> Rows:
    """Return the reminders of a load. Raises like `reminder_pages`."""
    if result is None:
        raise OutdatedHeadError
    if isinstance(result, JournalDamagedError):
        raise result
    return result.reminders


def is_full(page: Rows) -> bool:
    """Return whether another page follows. A store that exceeds a page has returned all."""
    if len(page) >= PAGE_EVENTS:
        return len(page) == PAGE_EVENTS
    return sum([len(row.data) for row in page.values()]) >= PAGE_BYTES
