"""The decoded items that the readers of one process share, within one budget."""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from node.errors import MessageError
from node.services.feeds.items import STAMPS, UNNAMED, size_of

if TYPE_CHECKING:
    from node.services.feeds.subscriber.reader import Reader

CACHE_BYTES_MAX = 32 << 20

Decode = Callable[[bytes], Any]


class DecodedPage:
    """The consecutive items with `after < offset <= end`, as `(offset, item)`.

    `stamps[i]` is the stamp of the offset `after + i`. An item that cannot be decoded is its
    `MessageError`, and sets `has_errors`. A page with a `failure` could not be read.
    """

    __slots__ = (
        "_decode",
        "_others",
        "_records",
        "after",
        "end",
        "failure",
        "has_errors",
        "holders",
        "items",
        "size",
        "stamps",
    )

    def __init__(self, after: int, records: list[bytes], decode: Decode) -> None:
        self.after = after
        self.end = after + len(records)
        self.size = size_of(records)
        self.items: list[tuple[int, Any]] = []
        self.stamps: list[int] = [STAMPS.unpack_from(records[0])[1]] if records else []
        self.has_errors = False
        self.failure = ""
        self.holders: dict[Reader[Any], None] | None = None
        self._decode = decode
        self._records: list[bytes] | None = None  # kept if an item depends on `decode`
        self._others: dict[Decode, DecodedPage] = {}
        for offset, record in enumerate(records, after + 1):
            self.stamps.append(STAMPS.unpack_from(record)[0])
            if record.startswith(UNNAMED, STAMPS.size):
                self._records = records
            try:
                item = decode(record[STAMPS.size :])
            except MessageError as error:
                item = error.with_traceback(None)
                self.has_errors = True
            self.items.append((offset, item))

    def read_by(self, decode: Decode) -> DecodedPage:
        """Return it for one reader. A value that is not a message takes that reader's type."""
        if self._records is None or decode == self._decode:
            return self
        if decode not in self._others:
            self._others[decode] = DecodedPage(self.after, self._records, decode)
        return self._others[decode]


Shelf = OrderedDict[int, DecodedPage]
"""The cached pages of one feed, by `after`."""


class Cache:
    """The pages on a shelf or in a reader's hand. It evicts the oldest of all feeds, and a reader
    that needs one reads it from the host again."""

    def __init__(self) -> None:
        self.size = 0
        self._pages: OrderedDict[DecodedPage, Shelf | None] = OrderedDict()

    def add(self, shelf: Shelf, page: DecodedPage) -> None:
        """Put a page on a shelf."""
        if former := shelf.get(page.after):
            self.remove(former)
        shelf[page.after] = page
        self._charge(page, shelf)

    def remove(self, page: DecodedPage) -> None:
        """Take a page off its shelf. It counts for as long as a reader holds it."""
        shelf = self._pages[page]
        if shelf is not None:
            del shelf[page.after]
        if page.holders:
            self._pages[page] = None
        else:
            del self._pages[page]
            self.size -= page.size

    def clear(self, shelf: Shelf) -> None:
        """Take all pages off a shelf."""
        for page in list(shelf.values()):
            self.remove(page)

    def hold(self, page: DecodedPage, holder: Reader[Any]) -> None:
        """Note that a reader has unread items in a page."""
        if page.holders is None:
            page.holders = {}
        page.holders[holder] = None
        if page not in self._pages:
            self._charge(page, None)

    def release(self, page: DecodedPage, holder: Reader[Any]) -> None:
        """Reverse `hold`."""
        if page.holders and holder in page.holders:
            del page.holders[holder]
            if not page.holders and self._pages[page] is None:
                self.remove(page)

    def _charge(self, page: DecodedPage, shelf: Shelf | None) -> None:
        self._pages[page] = shelf
        self.size += page.size
        while self.size > CACHE_BYTES_MAX:
            oldest = next(iter(self._pages))
            holders = oldest.holders
            if oldest is page and holders:
                break  # its reader is about to take an item
            oldest.holders = None
            self.remove(oldest)
            for holder in holders or ():
                holder.page_evicted()


def find(shelf: Shelf, offset: int) -> DecodedPage | None:
    """Return a page that has the item after `offset`."""
    return shelf.get(offset) or next(
        (page for page in reversed(shelf.values()) if page.after <= offset < page.end), None
    )
