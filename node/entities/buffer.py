"""The bounded buffer for messages whose shard or entity cannot receive them yet."""

from __future__ import annotations

import logging
from collections import deque
from collections.abc import Callable, Iterable, Iterator

from gossip.membership import NodeId
from node.actors.events import Why
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.entities.entity import Buffered

_log = logging.getLogger(__name__)


class ShardBuffer:
    """One queue per shard. `count` and `size` also cover the messages in `Entity.held`."""

    def __init__(self, runtime: Runtime, type_name: str, size: int) -> None:
        self.size = size
        self.count = 0
        self._runtime = runtime
        self._type_name = type_name
        self._queues: dict[int, Buffered] = {}
        self._is_warned = False
        self._is_closed = False

    def reserve(self, delivery: Delivery) -> bool:
        """Reserve space for a message, or make it a dead letter and return False."""
        if self.count < self.size and not self._is_closed:
            self.count += 1
            return True
        why = Why.SHUTDOWN if self._is_closed else Why.BUFFER_FULL
        self._runtime.dead_letter(delivery, delivery.path[1:], why)
        if not self._is_warned and not self._is_closed:
            self._is_warned = True
            _log.warning(
                "the region's buffer is full; new messages become dead letters until their shards "
                "are allocated",
                extra={"type": self._type_name, "buffer_size": self.size},
            )
        return False

    def release(self, queue: Buffered | None) -> Iterator[tuple[NodeId | None, Delivery]]:
        """Yield the messages of a queue, freeing the space of each one first."""
        for item in queue or ():
            self.count -= 1
            yield item

    def __contains__(self, shard: int) -> bool:
        return shard in self._queues

    def shards(self) -> list[int]:
        """Return the shards that have a queue."""
        return list(self._queues)

    def has_messages(self, shard: int) -> bool:
        """Return whether the shard's queue exists and is not empty."""
        return bool(self._queues.get(shard))

    def append(self, shard: int, node: NodeId | None, delivery: Delivery) -> None:
        """Queue a message whose space is reserved."""
        self._queues.setdefault(shard, deque()).append((node, delivery))

    def prepend(self, shard: int, earlier: Buffered) -> None:
        """Queue messages whose space is reserved ahead of all others."""
        earlier.extend(self._queues.get(shard, ()))
        self._queues[shard] = earlier

    def take(self, shard: int) -> Iterator[tuple[NodeId | None, Delivery]]:
        """Remove the shard's queue and yield its messages."""
        yield from self.release(self._queues.pop(shard, None))
        if not self.count:
            self._is_warned = False

    def discard(self, is_finished: Callable[[int, NodeId | None, Delivery], bool]) -> None:
        """Remove the messages for which `is_finished(shard, node, delivery)` is true."""
        for shard, queue in self._queues.items():
            kept = deque(item for item in queue if not is_finished(shard, *item))
            self.count -= len(queue) - len(kept)
            self._queues[shard] = kept

    def close(self, held_by_entities: Iterable[Buffered]) -> None:
        """Turn all buffered and future messages into dead letters."""
        self._is_closed = True
        queues = [*self._queues.values(), *held_by_entities]
        self._queues.clear()
        for queue in queues:
            for _, delivery in queue:
                self._runtime.dead_letter(delivery, delivery.path[1:], Why.SHUTDOWN)
        self.count = 0
