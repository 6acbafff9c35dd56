"""The ids of a type's local entities in sorted order, for paging, without a long pause."""

from __future__ import annotations

import asyncio
import heapq
from bisect import bisect_right
from itertools import islice
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from node.placement.entities.region import Region

# At most this many ids are sorted between two awaits.
RUN_MAX = 5_000
# Runs are reused so that sorting takes a small share of the time, however often a user asks.
REUSE_PER_ID_S = 30e-6


class Census:
    """Sorted runs of ids. They are reused for a time in proportion to their length, then freed."""

    def __init__(self, region: Region) -> None:
        self._region = region
        self._runs: list[list[str]] | None = None
        self._lock = asyncio.Lock()

    async def after(self, after: str, limit: int) -> list[str]:
        """Return the first `limit` ids that follow `after`. Some may have stopped meanwhile."""
        async with self._lock:
            runs = self._runs if self._runs is not None else await self._sort()
        tails = (map(run.__getitem__, range(bisect_right(run, after), len(run))) for run in runs)
        return list(islice(heapq.merge(*tails), limit))

    async def _sort(self) -> list[list[str]]:
        runs: list[list[str]] = []
        pending: list[str] = []
        for shard in self._region.here:
            if shard is not None:
                pending += shard.entities
            while len(pending) >= RUN_MAX:
                runs.append(sorted(pending[-RUN_MAX:]))
                del pending[-RUN_MAX:]
                await asyncio.sleep(0)
        runs.append(sorted(pending))
        if len(runs) > 1:
            self._runs = runs
            asyncio.get_running_loop().call_later(sum(map(len, runs)) * REUSE_PER_ID_S, self._free)
        return runs

    def _free(self) -> None:
        self._runs = None
