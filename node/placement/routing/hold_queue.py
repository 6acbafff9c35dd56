"""The bounded buffer for messages whose recipient cannot take them yet."""

from collections import deque
from collections.abc import Callable, Iterable, Iterator
from math import inf

from gossip.membership import NodeId
from node.actors.events import Why
from node.actors.flow.sweeps import ITEM_S, can_expire, is_expired
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime

Held = deque[tuple[NodeId | None, Delivery]]  # each with the node it came from; None if local


class Line:
    """The messages of one key. Those of a `backlog` are older than the rest, whenever they came."""

    __slots__ = ("backlog", "rest")

    def __init__(self) -> None:
        self.backlog: Held = deque()
        self.rest: Held = deque()

    def __len__(self) -> int:
        return len(self.backlog) + len(self.rest)


class HoldQueue:
    """One line per key, under a common limit. `warn` is called once each time that it fills up.

    A message takes space from `reserve` until `free`. In between it is in exactly one queue,
    a line's or a watched one, so that no sweep finds it twice.
    """

    def __init__(self, runtime: Runtime, size: int, warn: Callable[[], None]) -> None:
        # The limit for messages without a credit. The source of a credit bounds the others.
        self.size = size
        # If not 0, `size` is for local messages, and other members' get this many times as much.
        self.peer_count = 0
        self.count = 0  # all messages that take space
        self.lines: dict[int, Line] = {}  # a line outlasts its messages until the next flush
        self._limited_counts = [0, 0]  # the messages without a credit; `_is_apart` is the index
        self._watched: dict[int, Held] = {}  # other objects' queues that may have asks, by `id`
        self._runtime = runtime
        self._warn = warn
        self._sweep_at = -inf  # until then, a full buffer is not searched for expired asks again
        self._is_warned = False  # since it was last empty
        self._is_closed = False

    def reserve(self, node: NodeId | None, delivery: Delivery) -> bool:
        """Reserve space for a message, or make it a dead letter and return False."""
        is_apart = self._is_apart(node)
        if not self._is_closed and (delivery.credit is not None or self._has_space(is_apart)):
            self.count += 1
            self._limited_counts[is_apart] += delivery.credit is None
            if delivery.asker is not None:
                self._runtime.sweeper.watch(self)
            return True
        self._drop(delivery, Why.SHUTDOWN if self._is_closed else Why.BUFFER_FULL)
        if not self._is_warned and not self._is_closed:
            self._is_warned = True
            self._warn()
        return False

    def release(self, queue: Held | None) -> Iterator[tuple[NodeId | None, Delivery]]:
        """Remove and yield the messages of a queue, freeing the space of each one first."""
        while queue:
            node, delivery = queue.popleft()
            self.free(node, delivery)
            yield node, delivery

    def _is_apart(self, node: NodeId | None) -> bool:
        return node is not None and self.peer_count > 0

    def _has_space(self, is_apart: bool) -> bool:
        limit, counts = self.size * (self.peer_count if is_apart else 1), self._limited_counts
        if counts[is_apart] >= limit and (now := self._runtime.clock()) >= self._sweep_at:
            self._sweep_at = now + self.count * ITEM_S
            self.sweep(now)
        return counts[is_apart] < limit

    def free(self, node: NodeId | None, delivery: Delivery) -> None:
        """Free the space of a message that has been taken out of its queue."""
        self.count -= 1
        self._limited_counts[self._is_apart(node)] -= delivery.credit is None
        if not self.count:
            self._is_warned = False

    def _drop(self, delivery: Delivery, why: Why) -> None:
        # Without its leading slash, the path is not shown as an address on this member.
        self._runtime.dead_letter(delivery, delivery.path[1:], why)

    def line(self, key: int) -> Line:
        """Return a key's line, creating it if necessary. Add only messages that have space."""
        if key not in self.lines:
            self.lines[key] = Line()
        return self.lines[key]

    def watch(self, queue: Held) -> None:
        """Include a queue outside the lines in the sweeps for expired asks."""
        self._watched[id(queue)] = queue
        self._runtime.sweeper.watch(self)

    def _queues(self) -> list[Held]:
        return [queue for line in self.lines.values() for queue in (line.backlog, line.rest)]

    def sweep(self, now: float) -> int:
        expired: list[Delivery] = []
        has_asks = False
        watched, self._watched = self._watched, {}
        for queue in (*self._queues(), *watched.values()):
            if any(can_expire(delivery) for _, delivery in queue):
                expired += self.remove(queue, lambda _, delivery: is_expired(delivery, now))
                has_asks = True
                if id(queue) in watched:
                    self._watched[id(queue)] = queue
        for delivery in expired:  # last, because a subscriber to dead letters may send
            self._drop(delivery, Why.EXPIRED)
        return self.count + 1 if has_asks else 0

    def remove(
        self, queue: Held, is_unwanted: Callable[[NodeId | None, Delivery], bool]
    ) -> list[Delivery]:
        """Free and return some messages of a queue. The others keep their order."""
        removed = []
        for _ in range(len(queue)):
            item = queue.popleft()
            if is_unwanted(*item):
                self.free(*item)
                removed.append(item[1])
            else:
                queue.append(item)
        return removed

    def close(self, others: Iterable[Held]) -> None:
        """Turn the messages of the lines and of `others`, and all later ones, into dead letters."""
        self._is_closed = True
        queues = [*self._queues(), *others]
        self.lines.clear()
        for queue in queues:
            for _, delivery in self.release(queue):
                self._drop(delivery, Why.SHUTDOWN)


def move_ahead(earlier: Held, queue: Held) -> None:
    """Move all messages of `earlier` to the front of `queue`."""
    queue.extendleft(reversed(earlier))
    earlier.clear()
