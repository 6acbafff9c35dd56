"""Remove the streams of actors that stopped without a commit, so that reads leave no row."""

import asyncio
import contextlib

from node.journal.store import Head
from node.storage.commits.client import READS_MAX, JournalClient

ATTEMPTS = 6  # enough to shrink a batch to one stream
CLOSE_S = 1.0  # the longest delay of a member's shutdown


class EmptyStreams:
    """Discards streams in batches. A stream that it gives up on only takes space."""

    def __init__(self, client: JournalClient) -> None:
        self._client = client
        self._heads: list[Head] = []
        self._done: asyncio.Event | None = None  # exists while `_run` does

    def add(self, head: Head) -> None:
        """Remove a stream soon, unless it has a commit or another claim by then."""
        self._heads.append(head)
        if self._done is None:
            self._done = asyncio.Event()
            self._client.start(self._run)

    async def finish(self) -> None:
        """Wait briefly for the remaining streams, unless the journal is failing."""
        if self._done is not None and not self._client.problem:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(CLOSE_S):
                    await self._done.wait()

    async def _run(self) -> None:
        failures = 0
        while self._heads and failures < ATTEMPTS:
            batch = self._heads[: READS_MAX >> 2 * failures]
            try:
                await self._client.journal.discard(batch)
            except Exception:  # noqa: BLE001 - the requests of actors report an outage
                await self._client.pause(failures)
                failures += 1
            else:
                del self._heads[: len(batch)]
                failures = 0
        assert self._done is not None
        self._done.set()
        self._heads = []
        self._done = None
