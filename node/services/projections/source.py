"""Read the source of a projection in pages that count events and erasures alike.

A journal limits only the events of a page, and adds every erasure before the last of them. The
surplus is kept for the following pages, so that a long run of erasures is read once.
"""

from __future__ import annotations

import bisect
import operator
from typing import TYPE_CHECKING, Any, NamedTuple

from node.journal import store
from node.journal.errors import JournalDamagedError, JournalTrimmedError, JournalWentBackError
from node.persistence.reader import ErasedStream, EventDecoder
from node.services.projections.errors import ProjectionError
from node.services.projections.messages import Page
from node.storage.errors import RecoveryError

if TYPE_CHECKING:
    from node.persistence.service import Persistence

_POSITION = operator.attrgetter("position")


class Damaged(NamedTuple):
    """An event that is missing or does not match its checksum."""

    position: int
    entity_id: bytes
    seq: int
    error: RecoveryError


Item = store.Entry | store.Erasure | Damaged


class Batch(NamedTuple):
    """Items in the journal's order, the position after them, and whether they reach the end."""

    items: list[Item]
    position: int
    is_last: bool = False

    def first(self, count: int) -> Batch:
        """Return the batch that ends after one or more items."""
        return Batch(self.items[:count], self.items[count - 1].position)


def identify(item: Item) -> tuple[str, int, bool]:
    """Return an item's entity id and sequence number, and whether it is an erasure."""
    return item.entity_id.decode(errors="replace"), item.seq, type(item) is store.Erasure


class Source:
    """The events and erasures of one type. No application code runs before `decode`."""

    def __init__(self, persistence: Persistence, type_name: str, *, skip_deleted: bool) -> None:
        self._persistence = persistence
        self._type_name = type_name
        self._skip_deleted = skip_deleted
        self._kept: list[Item] = []  # consecutive, and following the position `_kept_after`
        self._kept_after = 0

    def forget(self) -> None:
        """Make the next `read` go to the journal."""
        self._kept = []

    async def read(self, after: int, limit: int) -> Batch:
        """Return up to `limit` items. Raises `ProjectionError`, and the journal's errors."""
        first = bisect.bisect_right(self._kept, after, key=_POSITION)
        if after < self._kept_after or first + limit > len(self._kept):
            self.forget()
            stored = await self._read_journal(after, limit)
            if len(stored.items) <= limit:
                return stored
            self._kept = stored.items
            self._kept_after = after
            first = 0
        items = self._kept[first : first + limit]
        return Batch(items, items[-1].position)

    async def _read_journal(self, after: int, limit: int) -> Batch:
        await self._persistence.journal_choice.check_shared()
        journal = self._persistence.client.journal
        read = journal.read_remaining if self._skip_deleted else journal.read
        try:
            page = await read(self._persistence.cluster, self._type_name, after, limit)
        except JournalDamagedError as error:
            if error.name is None:
                raise
            unreadable = RecoveryError(error.name, error.seq, str(error))
            if error.position is None or error.seq is None:
                raise unreadable from None
            damaged = Damaged(error.position, error.name.entity_id, error.seq, unreadable)
            return Batch([*error.erasures, damaged], error.position)
        except JournalWentBackError as error:
            raise ProjectionError(
                "it has handled events that the journal has since lost, by a restore or a "
                "failover: rebuild it, or restore its store from a backup whose position is at "
                f"most {error.position}"
            ) from error
        except JournalTrimmedError as error:
            raise ProjectionError(
                f"it needs events of {self._type_name!r} that the retention policy has deleted, up "
                f"to position {error.position}: restore its store from a backup that has reached "
                "that position, or pass skip_deleted=True to `start` to do without them"
            ) from error
        items: list[Item] = [*page.erasures, *page.entries]
        items.sort(key=_POSITION)
        return Batch(items, page.position, page.is_last)

    def decode(self, batch: Batch) -> tuple[Page[Any], Batch]:
        """Return the page for the handler, and the part of `batch` that it covers.

        It ends before an unreadable event. Raises `RecoveryError` if that event comes first.
        """
        decoder = EventDecoder(self._persistence, self._type_name)
        page: Page[Any] = Page()
        for count, item in enumerate(batch.items):
            try:
                if isinstance(item, store.Entry):
                    page.append(decoder.decode(item))
                elif isinstance(item, Damaged):
                    raise item.error
                else:
                    page.erasures.append(ErasedStream(*identify(item)[:2]))
            except RecoveryError:
                if not count:
                    raise
                return page, batch.first(count)
        return page, batch
