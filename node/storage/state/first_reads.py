"""The reads of a recovery, which need no request if their results came with the claim."""

from collections.abc import Sequence

from node.journal.errors import JournalDamagedError
from node.journal.store import Claimed, ClaimRequest, Loaded, Range
from node.storage.commits.client import JournalClient
from node.storage.maps.stored import Rows


class FirstReads:
    """`loaded_at` is the loop time from which the delays of the page's reminders count."""

    def __init__(self, client: JournalClient, request: ClaimRequest, claimed: Claimed) -> None:
        self.client = client
        self.request = request
        self.head = claimed.head
        self.receipts = claimed.receipts
        self.loaded_at = client.runtime.loop.time()
        # A separate read may show what a later writer has stored, which only a check reveals.
        self.has_read_later = False
        self._values = claimed.values
        self._page = claimed.page

    async def values(self, ranges: Sequence[Range]) -> list[Rows | JournalDamagedError]:
        """As `Journal.values`, for this stream."""
        if all(each[1:] in self._values for each in ranges):
            return [self._values[each[1:]] for each in ranges]
        self._page = None  # only a later load would notice that an erasure has preceded this read
        self.has_read_later = True
        return await self.client.values.submit_all(ranges)

    async def page(self) -> Loaded | JournalDamagedError | None:
        """Return the first page, as `Journal.load` does. Read the values before it."""
        page, self._page = self._page, None
        if page is None:
            self.has_read_later = True
            page = await self.client.loads.submit(self.request.span(self.head))
            self.loaded_at = self.client.runtime.loop.time()
        return page
