"""Follow the journal's clock, and delete the receipts of dated keys once every host refuses them.

Such a receipt has `MARK` and its key's date in place of a digest, as part of the journal's format.
One that is missed here expires after 24 hours, like any other. See `node.actors.calls.dated_keys`.
"""

import functools
from collections import deque

from node.actors.calls.dated_keys import VALID_S
from node.storage.commits.cleaning import delete_all
from node.storage.commits.client import JournalClient

MARK = b"\xff\x00date"
KEPT_S = VALID_S + 300.0
SETTLE_S = 300.0  # by then, every host has seen a jump of the journal's clock
LEAD_S = 60.0  # how far a key's date may be ahead of its commit
LOOK_BACK_S = 3600.0  # before this member's start


class EarlyExpiry:
    """The sweeps of one member."""

    def __init__(self, client: JournalClient) -> None:
        self._client = client
        self._readings: deque[tuple[float, float]] = deque()  # own time, and the journal's offset
        self._examined_us = 0  # the receipts that were stored until then

    async def read_clock(self) -> None:
        """Set the runtime's `journal_offset_s`, if the journal shows its time."""
        client, runtime, readings = self._client, self._client.runtime, self._readings
        if (now_us := await client.read_clock()) is None:
            return
        if not readings or now_us < self._examined_us:
            self._examined_us = now_us - int(LOOK_BACK_S * 1e6)
        now = runtime.clock()  # the reply may have been delayed, so deleting errs towards the past
        readings.append((now, now_us / 1e6 - now))
        while len(readings) > 1 and readings[1][0] <= now - SETTLE_S:
            readings.popleft()

    async def sweep(self) -> None:
        """Delete what has expired since the last sweep."""
        await self.read_clock()
        readings = self._readings
        if not readings or readings[-1][0] - readings[0][0] < SETTLE_S:
            return
        now_s = readings[-1][0] + min(offset_s for _, offset_s in readings)
        delete = functools.partial(self._delete, max(0, int(now_s - KEPT_S)))
        await delete_all(self._client, "expire", delete)

    async def _delete(self, before_s: int, limit: int) -> int:
        """Return `limit` if more receipts remain to be examined."""
        until_us = int((before_s - LEAD_S) * 1e6)
        if self._examined_us < until_us:
            self._examined_us = await self._client.journal._expire_digests(
                MARK, MARK + b"%08x" % before_s, self._examined_us, until_us, limit
            )
        return limit if self._examined_us < until_us else 0
