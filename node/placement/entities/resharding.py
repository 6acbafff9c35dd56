"""Move remembered ids to their new shards after `shard_count` has changed.

The store keeps ids by shard. A reserved shard lists the counts under which ids may be stored, so
any `EntityStore` works. Each member checks that list before it opens its first shard, and moves
the ids itself if the list has another count. Members may do so at the same time, and may crash:
an id is added to its new shard before it is removed from the old one.
"""

import asyncio
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence

from node.entity_stores.store import SHARD_MAX
from sharding.settings import SHARDS_MAX, shard_of

COUNTS_SHARD = SHARD_MAX
EMPTY_SHARDS_MAX = 256
"""Without a stored count, as in release 0.2, the search ends after this many empty shards."""


class Resharding:
    """Works on one type's store through requests that are retried until they succeed.

    `add` returns the ids that did not fit.
    """

    def __init__(
        self,
        count: int,
        load: Callable[[int], Awaitable[frozenset[str]]],
        add: Callable[[int, Sequence[str]], Awaitable[Sequence[str]]],
        remove: Callable[[int, Sequence[str]], Awaitable[object]],
    ) -> None:
        self._count = count
        self._load = load
        self._add = add
        self._remove = remove

    async def run(self, *, distrusts_counts: bool) -> tuple[int, int]:
        """Return how many ids were moved, and how many did not fit into their new shards."""
        own, stored = str(self._count), await self._load(COUNTS_SHARD)
        if stored == {own} and not distrusts_counts:
            return 0, 0
        if stored:
            await self._add(COUNTS_SHARD, [own])
        end = max([self._count, *(int(each) for each in stored if each.isdecimal())])
        misplaced = await self._find(end, searches_on=distrusts_counts or not stored)
        total = left = sum(map(len, misplaced.values()))
        before = total + 1
        while 0 < left < before:  # a full shard may have space once its own ids have moved
            await self._move(misplaced)
            before, left = left, sum(map(len, misplaced.values()))
        if not left:
            await self._add(COUNTS_SHARD, [own])
            if others := sorted(stored - {own}):
                await self._remove(COUNTS_SHARD, others)
        return total - left, left

    async def _find(self, end: int, *, searches_on: bool) -> dict[int, set[str]]:
        """Return the ids that are stored in a wrong shard, by that shard."""
        misplaced: dict[int, set[str]] = {}

        async def look(shard: int) -> None:
            ids = await self._load(shard)
            if wrong := {each for each in ids if shard_of(each, self._count) != shard}:
                misplaced[shard] = wrong

        margin, done = EMPTY_SHARDS_MAX * searches_on, 0
        while (limit := min(max(end, max(misplaced, default=0) + 1) + margin, SHARDS_MAX)) > done:
            await asyncio.gather(*map(look, range(done, limit)))
            done = limit
        return misplaced

    async def _move(self, misplaced: dict[int, set[str]]) -> None:
        """Move the ids that fit, and leave the others in `misplaced`."""
        by_home: defaultdict[int, set[str]] = defaultdict(set)
        for shard in sorted(misplaced):
            for entity_id in misplaced[shard]:
                by_home[shard_of(entity_id, self._count)].add(entity_id)
            await asyncio.sleep(0)
        adding = [self._add(home, sorted(by_home[home])) for home in sorted(by_home)]
        refused = {each for ids in await asyncio.gather(*adding) for each in ids}
        moved = {shard: misplaced[shard] - refused for shard in sorted(misplaced)}
        await asyncio.gather(*(self._remove(at, sorted(ids)) for at, ids in moved.items() if ids))
        for ids in misplaced.values():
            ids &= refused
