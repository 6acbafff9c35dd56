"""Divide the ids of a sharded type into blocks, so that any part of a trial covers their range.

A journal can only list the ids that follow a given one. Listing is far cheaper than reading, so it
normally ends, and gives the number of entities. In case it does not, it advances in several places.
"""

from collections import deque
from collections.abc import AsyncIterator, Iterator
from typing import NamedTuple

from node.journal.store import KEY_BYTES_MAX, Head, Journal, Name

STREAMS_PER_BLOCK = 32
STREAMS_PER_LIST = 2048
PLACES = 16
AFTER_ALL_IDS = b"\xff"  # no text starts with it


class Block(NamedTuple):
    """The ids with `after < id <= last`."""

    after: bytes
    last: bytes


class IdBlocks:
    """`count` is the number of ids listed so far. The methods raise what the journal raises."""

    def __init__(self, journal: Journal, cluster: str, type_name: str) -> None:
        self.count = 0
        self._journal = journal
        self._cluster = cluster
        self._type_name = type_name
        self._listed: list[Block] = []
        # The empty id belongs to the singleton of the same name.
        self._unlisted = deque([Block(b"", AFTER_ALL_IDS)])

    @property
    def is_listed(self) -> bool:
        """Whether `count` covers all ids."""
        return not self._unlisted

    async def list_ids(self) -> AsyncIterator[None]:
        """Yield after each page but the last."""
        while self._unlisted:
            after, last = place = self._unlisted.popleft()
            heads = await self._first_in(place, STREAMS_PER_LIST)
            self.count += len(heads)
            for start in range(0, len(heads), STREAMS_PER_BLOCK):
                end = heads[start : start + STREAMS_PER_BLOCK][-1].name.entity_id
                self._listed.append(Block(after, end))
                after = end
            if len(heads) == STREAMS_PER_LIST:
                rest = Block(after, last)
                self._unlisted += (
                    await self._split(rest) if len(self._unlisted) < PLACES else [rest]
                )
            if self._unlisted:
                yield

    async def heads(self) -> AsyncIterator[list[Head]]:
        """Yield each stream once. Those that `list_ids` has not reached come last."""
        listed = sorted(self._listed)
        for after, last in [*(listed[index] for index in spread(len(listed))), *self._unlisted]:
            rest = Block(after, last)
            while rest.after < last and (heads := await self._first_in(rest, STREAMS_PER_BLOCK)):
                rest = Block(heads[-1].name.entity_id, last)
                yield heads

    async def _first_in(self, block: Block, limit: int) -> list[Head]:
        after = Name(self._cluster, self._type_name, block.after)
        heads = await self._journal.streams(
            self._cluster, self._type_name, after=after, limit=limit
        )
        return [head for head in heads if head.name.entity_id <= block.last]

    async def _split(self, block: Block) -> list[Block]:
        """Halve a block until its upper half has an id."""
        after, last = await self._narrowed(block)
        while after < (middle := _middle(after, last)) < last:
            if await self._first_in(Block(middle, last), 1):
                return [Block(middle, last), Block(after, middle)]
            last = middle
        return [Block(after, last)]

    async def _narrowed(self, block: Block) -> Block:
        """End a block with the prefix that its ids share, which halving would find bit by bit."""
        after, last = block
        lengths = range(1, len(after))
        while lengths:
            half = len(lengths) // 2
            end = after[: lengths[half]] + AFTER_ALL_IDS
            if end < last and await self._first_in(Block(end, last), 1):
                lengths = lengths[:half]
            else:
                last = min(last, end)
                lengths = lengths[half + 1 :]
        return Block(after, last)


def spread(count: int) -> Iterator[int]:
    """Yield each index once: the first, the last, and then the middle of each remaining gap."""
    yield from sorted({0, count - 1}) if count else ()
    gaps = deque([(0, count - 1)])
    while gaps:
        low, high = gaps.popleft()
        if high - low > 1:
            middle = (low + high) // 2
            yield middle
            gaps += [(low, middle), (middle, high)]


def _middle(low: bytes, high: bytes) -> bytes:
    width = min(len(low) + 1, KEY_BYTES_MAX)
    total = sum(int.from_bytes(each[:width].ljust(width, b"\0")) for each in (low, high))
    return (total // 2).to_bytes(width)
