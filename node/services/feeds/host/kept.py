"""The items of a member's non-durable feeds, within one budget. The oldest of all go first."""

import heapq
import itertools
from collections import deque
from collections.abc import Callable, Iterator

from node.services.feeds.items import OVERHEAD_BYTES

FEED_BYTES_MAX = 16 << 20
MEMBER_BYTES_MAX = 256 << 20


class KeptItems:
    """The records of one feed, each with its serial on the member. It ends once it is empty.

    `evicted` is called when another feed's item has taken the place of one.
    """

    __slots__ = ("evicted", "records", "size")

    def __init__(self, evicted: Callable[[], None]) -> None:
        self.evicted = evicted
        self.records: deque[tuple[int, bytes]] = deque()
        self.size = 0

    def between(self, start: int, stop: int) -> Iterator[bytes]:
        """Yield the records at these indexes."""
        return (record for _, record in itertools.islice(self.records, start, stop))


class KeptBudget:
    """`size` is the total of all feeds."""

    def __init__(self) -> None:
        self.size = 0
        self._serials = itertools.count()
        # A heap with one entry per feed. Its serial may be older than the feed's oldest record.
        self._oldest: list[tuple[int, KeptItems]] = []
        self._cleared = 0  # the entries whose feed has no records

    def append(self, kept: KeptItems, record: bytes, keep: int) -> None:
        """Add a record, and drop what then exceeds a limit."""
        serial, size = next(self._serials), len(record) + OVERHEAD_BYTES
        if not kept.records:
            heapq.heappush(self._oldest, (serial, kept))
        kept.records.append((serial, record))
        kept.size += size
        self.size += size
        while len(kept.records) > keep or (kept.size > FEED_BYTES_MAX and len(kept.records) > 1):
            self._drop_first(kept)
        while self.size > max(MEMBER_BYTES_MAX, size):  # the new record stays
            self._evict()

    def clear(self, kept: KeptItems) -> None:
        """Drop all records of a feed."""
        self.size -= kept.size
        kept.size = 0
        kept.records.clear()
        self._cleared += 1
        if 2 * self._cleared > len(self._oldest):
            self._oldest = [entry for entry in self._oldest if entry[1].records]
            heapq.heapify(self._oldest)
            self._cleared = 0

    def _evict(self) -> None:
        serial, kept = heapq.heappop(self._oldest)
        if not kept.records:
            self._cleared -= 1
            return
        if kept.records[0][0] == serial:
            self._drop_first(kept)
            kept.evicted()
        if kept.records:
            heapq.heappush(self._oldest, (kept.records[0][0], kept))

    def _drop_first(self, kept: KeptItems) -> None:
        size = len(kept.records.popleft()[1]) + OVERHEAD_BYTES
        kept.size -= size
        self.size -= size
