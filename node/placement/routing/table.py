"""Where each key's messages go, and where they wait while they cannot go there.

A key is in one of three states:

- *Remote:* `homes[key]` is the member to send to.
- *Local:* the table's owner delivers the message, and does not ask the table.
- *Waiting:* no host is known, or messages to it are held because its link refused them, a backlog
  must arrive first, or a flush has paused.

A missing route never drops a message. Only a full buffer does, and only one without a credit.
"""

import asyncio
import functools
from collections.abc import Callable, Iterable

from gossip.membership import NodeId
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.errors import DeadActorError
from node.placement.routing.hold_queue import Held, HoldQueue, Line, move_ahead
from node.placement.routing.transfer import BacklogTransfer

RETRY_S = 0.5  # a dead host is noticed later than its link, and a link may come back
FORWARDED_TOGETHER = 2_000  # held messages in one batch, over all keys


class NoSuccessorError(DeadActorError):
    """An ask waited in vain for a host while this member left. Another member may have a route."""

    def __init__(self, text: str, path: str = "") -> None:
        super().__init__(text)
        self.path = path  # of the recipient that did not get the message


class RouteTable:
    """The routes of `key_count` keys. Batches of held messages are `pause_s` apart.

    Its owner supplies three decisions. `route(key, node, delivery)` routes a held message again.
    `retry(key)` calls `flush` unless the key must still wait. `is_backlog(key, node, delivery)`
    says whether a message goes ahead of those that are held already.
    """

    def __init__(
        self,
        runtime: Runtime,
        key_count: int,
        held: HoldQueue,
        transfer: BacklogTransfer,
        *,
        route: Callable[[int, NodeId | None, Delivery], None],
        retry: Callable[[int], None],
        is_backlog: Callable[[int, NodeId | None, Delivery], bool],
        pause_s: float = 0.0,
    ) -> None:
        # The other member that hosts each key, if one is known to.
        self.hosts: list[NodeId | None] = [None] * key_count
        # The same, but None while a new message would overtake held ones. Senders read this list
        # for every message and keep a reference to it, so it is never replaced.
        self.homes: list[NodeId | None] = [None] * key_count
        self.forwarded_count = 0  # other members' messages; a leave waits until it stops growing
        self._runtime = runtime
        self._held = held
        self._transfer = transfer
        self._route = route
        self._retry = retry
        self._is_backlog = is_backlog
        self._pause_s = pause_s
        self._retry_timer: asyncio.TimerHandle | None = None
        self._batch_timer: asyncio.Handle | None = None  # set from a batch's start to the next
        self._batch_count = 0
        self._paused: dict[int, None] = {}  # keys whose flush continues in the next batch, in order
        self._fails_why = ""  # if set, this member's asks do not wait for a host
        self._is_leave = False  # they fail because this member leaves gracefully
        self._is_closed = False

    def set_host(self, key: int, host: NodeId | None) -> None:
        """Set a key's host, which may be this member. The caller must flush before it routes."""
        self.hosts[key] = self.homes[key] = None if host == self._runtime.here else host

    def forward(self, home: NodeId, node: NodeId | None, delivery: Delivery) -> None:
        """Send a message that came from `node` on to `home`."""
        if node is not None:
            self.forwarded_count += 1
        self._runtime.forward(delivery, home)

    def hold(self, key: int, node: NodeId | None, delivery: Delivery) -> bool:
        """Hold a message until the next flush. Returns False if it has been refused instead."""
        if self._fail_ask(key, node, delivery) or not self._held.reserve(node, delivery):
            return False
        line = self._held.line(key)
        queue = line.backlog if self._is_backlog(key, node, delivery) else line.rest
        queue.append((node, delivery))
        return True

    def stall(self, key: int, node: NodeId | None, delivery: Delivery) -> None:
        """Hold a message that cannot take its route now, and all later ones, until a retry."""
        if self.hold(key, node, delivery):
            self.homes[key] = None
        if self._retry_timer is None and not self._is_closed:
            self._retry_timer = self._runtime.loop.call_later(RETRY_S, self._retry_all)

    def end_retries(self) -> None:
        """Cancel the retry, because no key is stalled any more."""
        if self._retry_timer is not None:
            self._retry_timer.cancel()
            self._retry_timer = None

    def _retry_all(self) -> None:
        self._retry_timer = None
        for key in list(self._held.lines):
            self._retry(key)

    def flush(self, key: int, home: NodeId | None) -> None:
        """Open the route to `home`, or to this member (None), and route the held messages again."""
        held, had = self._held, self._transfer.length(key)
        self.homes[key] = home
        # The line is taken out, so that a message that is held again is not routed twice.
        old = held.lines.pop(key, None) or Line()
        while old and (home is None or self._may_forward(key)):
            node, delivery = (old.backlog or old.rest).popleft()
            held.free(node, delivery)
            count = held.count
            self._route(key, node, delivery)
            if home is not None and held.count <= count:  # it was not held again
                self._batch_count += 1
        if old:
            again = held.line(key)
            move_ahead(again.backlog, old.backlog)
            move_ahead(again.rest, old.rest)
            held.lines[key] = old
        self._transfer.flushed(key, home, had)

    def _may_forward(self, key: int) -> bool:
        if self.homes[key] is None:  # the link has just refused a message
            return False
        if self._batch_timer is None:
            loop = self._runtime.loop
            self._batch_timer = (
                loop.call_later(self._pause_s, self._next_batch)
                if self._pause_s
                else loop.call_soon(self._next_batch)
            )
        if self._batch_count >= FORWARDED_TOGETHER:
            self.homes[key] = self._paused[key] = None
            return False
        return True

    def _next_batch(self) -> None:
        self._batch_timer = None
        self._batch_count = 0
        while self._paused and self._batch_count < FORWARDED_TOGETHER:
            key = next(iter(self._paused))
            del self._paused[key]
            self._retry(key)

    def fail_asks(self, why: str, *, is_leave: bool = False) -> None:
        """Fail and discard this member's current and future asks that no other member is known to
        host. An empty `why` lets them wait again. Tells and other members' asks stay."""
        self._fails_why = why
        self._is_leave = is_leave
        for key, line in list(self._held.lines.items()):
            for queue in (line.backlog, line.rest):
                self._held.remove(queue, functools.partial(self._fail_ask, key))

    def _fail_ask(self, key: int, node: NodeId | None, delivery: Delivery) -> bool:
        if not self._fails_why or node or delivery.asker is None or self.hosts[key]:
            return False
        text = f"{delivery.path[1:]}: {self._fails_why}"
        error = NoSuccessorError(text, delivery.path) if self._is_leave else DeadActorError(text)
        delivery.asker.fail(error)
        return True

    def close(self, others: Iterable[Held] = ()) -> None:
        """Cancel the timers, and turn the held messages and `others` into dead letters."""
        self._is_closed = True
        self.end_retries()
        if self._batch_timer is not None:
            self._batch_timer.cancel()
        self._held.close(others)
