"""Choose which shards of the leaving nodes move next.

A shard's messages are buffered from the start of its move, and a node stops its entities one after
another. If all its shards began to move together, the last would be unavailable for the whole
leave. They therefore move in waves, and the others keep serving.
"""

import math
from collections.abc import Sequence
from itertools import islice

from gossip.membership import NodeId
from sharding.shard_index import ShardIndex

WAVE_MIN = 16
WAVE_PARTS = 64  # the first wave is this part of all shards, and at least `WAVE_MIN`
STALL_S = PROMPT_S = 0.5


class Waves:
    """The size of a wave adapts to what limits the moves. `due_at` is when `take` is due again.

    If half a wave moves within `PROMPT_S`, the next is half as large again, so that round trips do
    not add up. If no shard stops for `STALL_S`, the entities are waiting for something other than
    the processor, and the moving shards double.
    """

    def __init__(self, shard_count: int) -> None:
        self.due_at = math.inf
        self._size = self._first_size = max(WAVE_MIN, shard_count // WAVE_PARTS)
        self._begun_at = -math.inf  # the latest wave

    def progressed(self) -> None:
        """Note that a leaving node has stopped a shard. `take` must follow."""
        self.due_at = math.inf

    def take(self, leavers: Sequence[NodeId], index: ShardIndex, now: float) -> list[int]:
        """Return the shards that must begin to move now."""
        is_stalled, is_done = now >= self.due_at, True
        shards: list[int] = []
        for node in leavers:
            movable = index.movable(node)
            moving = len(index.at(node)) - len(movable)
            count = 0
            if is_stalled:
                count = max(moving, self._size)
            elif movable and moving <= self._size // 2:  # fewer commands than one for each stop
                if now < self._begun_at + PROMPT_S:
                    self._size += self._size // 2
                count = self._size - moving
            shards += islice(movable, count)
            is_done &= len(movable) <= count
        if shards:
            self._begun_at = now
        if is_done:
            self.due_at = math.inf
            self._begun_at = -math.inf
            self._size = self._first_size
        elif is_stalled or self.due_at == math.inf:
            self.due_at = now + STALL_S
        return shards
