"""A region routes each message of one sharded type: to a local entity, to a member, or to a buffer.

The state machine in `sharding.region` decides where each shard is; this module keeps the routing
tables that it dictates. A missing route never drops a message. Only a full buffer does, and only
one that has no credit.
"""

from __future__ import annotations

import asyncio
import functools
from collections.abc import Callable, Iterable

from gossip.membership import NodeId
from node.actors.events import Why
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.entities.buffer import ShardBuffer
from node.entities.entity import ID_MAX, PREFIX, Buffered, Entity, Kind, unescaped
from node.entities.lifecycle import EntityLifecycle
from node.entities.moves import DRAIN_TIMEOUT_S as DRAIN_TIMEOUT_S
from node.entities.moves import DrainMark as DrainMark
from node.entities.moves import ShardMoves
from node.errors import DeadActorError
from node.settings.model import is_unicode
from sharding.events import RouteDrained, ShardsClosed, ShardsWanted
from sharding.settings import ShardingSettings, shard_of

HOPS_MAX = 4
RETRY_S = 0.5
FORWARDED_TOGETHER = 2_000  # buffered messages per loop iteration


class Region:
    """One sharded type on this member. `feed` passes events to the state machines.

    `EntityRef` reads two tables for every message: `here` has the local shards, and `homes` the
    host of each remote shard that may be sent to now.
    """

    def __init__(
        self,
        runtime: Runtime,
        type_name: str,
        settings: ShardingSettings,
        feed: Callable[[object], None],
    ) -> None:
        self.type_name = type_name
        self.settings = settings
        self.count = settings.shard_count
        self.prefix = f"{PREFIX}{type_name}/"
        self.forwarded_count = 0
        self.buffer = ShardBuffer(runtime, type_name, settings.buffer_size)
        self.lifecycle = EntityLifecycle(
            runtime,
            type_name,
            self.count,
            self.buffer,
            shard_of=self.shard_of,
            opened=self._opened,
            closed=lambda number: self._report(self._closed_shards, number),
            requeue=self._requeue,
        )
        self.moves = ShardMoves(runtime, self.prefix, self.buffer, self._backlog_arrived)
        self.here = self.lifecycle.here
        self.homes: list[NodeId | None] = [None] * self.count
        self._known: list[NodeId | None] = [None] * self.count  # also while messages are buffered
        self._runtime = runtime
        self._feed = feed
        self._requested: set[int] = set()  # shards whose host the machine is looking for
        self._wanted_shards: set[int] = set()
        self._closed_shards: set[int] = set()
        self._reporter: asyncio.Handle | None = None
        self._retry: asyncio.TimerHandle | None = None
        self._delayed: set[int] = set()  # shards that start once their backlog has arrived
        self._unfinished: dict[int, None] = {}  # shards whose flush continues in the next iteration
        self._forwards_left = FORWARDED_TOGETHER
        self._fails_why = ""
        self._is_closed = False

    def configure(self, settings: ShardingSettings, kind: Kind | None) -> None:
        """Apply the arguments of a start; `kind` is None for a proxy."""
        self.settings, self.buffer.size = settings, settings.buffer_size
        self.lifecycle.configure(settings, kind)

    def shard_of(self, entity_id: str) -> int:
        """Return the shard of an id. Raises `ValueError` for an invalid id."""
        if not isinstance(entity_id, str) or not 0 < len(entity_id) <= ID_MAX:
            raise ValueError(
                f"invalid entity id {entity_id!r:.80}: expected a string of 1 to {ID_MAX} "
                f"characters"
            )
        if not entity_id.isascii() and not is_unicode(entity_id):
            raise ValueError(f"invalid entity id {entity_id!r}: expected valid Unicode")
        if self.settings.daemons:
            is_number = entity_id.isascii() and entity_id.isdecimal()
            if not is_number or str(int(entity_id)) != entity_id or int(entity_id) >= self.count:
                raise ValueError(
                    f"invalid entity id {entity_id!r}: the {self.count} daemons of "
                    f"{self.type_name} have the ids '0' to '{self.count - 1}'"
                )
            return int(entity_id)
        return shard_of(entity_id, self.count)

    def host_of(self, number: int) -> NodeId | None:
        """Return the member that hosts a shard, if it is known."""
        return self._known[number] if self.here[number] is None else self._runtime.here

    def local_shards(self) -> list[int]:
        """Return the numbers of the open local shards."""
        return [shard.number for shard in self.here if shard is not None]

    def wake(self, entity_id: str) -> None:
        """Start an entity of a local shard without a message, unless it is known here already."""
        try:
            shard = self.here[self.shard_of(entity_id)]
        except ValueError:
            return
        if shard is not None and entity_id not in shard.entities:
            self.lifecycle.create(shard, entity_id)

    # Messages

    def receive(self, entity_id: str, node: NodeId | None, delivery: Delivery) -> None:
        """Route a new message whose id has not been validated."""
        try:
            number = self.shard_of(entity_id)
        except ValueError:
            self._runtime.dead_letter(delivery, delivery.path[1:], Why.NO_ACTOR)
            return
        if node is None:
            self.send(number, entity_id, delivery)
        else:
            self._deliver(number, entity_id, node, delivery)

    def send(self, number: int, entity_id: str, delivery: Delivery) -> None:
        """Route a new local message. Raises `MessageError` if it could not be sent later."""
        if self.here[number] is None:
            self._runtime.remote.check(delivery)
        self._deliver(number, entity_id, None, delivery)

    def _deliver(
        self, number: int, entity_id: str, node: NodeId | None, delivery: Delivery
    ) -> None:
        shard, home = self.here[number], self.homes[number]
        if shard is not None:
            self.lifecycle.deliver(shard, entity_id, node, delivery)
        elif home is None:
            if node or not self.lifecycle.deliver_while_draining(number, entity_id, delivery):
                self._hold(number, node, delivery)
        elif delivery.hops >= HOPS_MAX:
            # The members' shard maps disagree. Wait for an update instead of circling.
            self._hold(number, node, delivery, requests=False)
            self._retry_later()
        else:
            if node is not None:
                self.forwarded_count += 1
            self._runtime.forward(delivery, home)

    def entity_at(self, entity_id: str) -> Entity | None:
        """Return the entity if it is local and accepts messages."""
        try:
            shard = self.here[self.shard_of(entity_id)]
        except ValueError:
            return None
        entity = None if shard is None else shard.entities.get(entity_id)
        return None if entity is None or entity.closed else entity

    def take_back(self, entity_id: str, node: NodeId | None, delivery: Delivery) -> None:
        """Buffer a message that could not be sent to `node`, or send it to the new host."""
        origin = node if delivery.hops else None
        number = self.shard_of(entity_id)
        if self.homes[number] == node or self.buffer.has_messages(number):
            self._hold(number, origin, delivery, requests=False)  # only the link is missing
            self._retry_later()
        else:
            self._deliver(number, entity_id, origin, delivery)

    def _hold(
        self, number: int, node: NodeId | None, delivery: Delivery, *, requests: bool = True
    ) -> None:
        if self._fail_ask(number, node, delivery) or not self.buffer.reserve(delivery):
            return
        self._start_buffering(number, requests=requests)
        if node is not None and node == self.moves.awaited(number):
            self.buffer.append_backlog(number, node, delivery)
        else:
            self.buffer.append(number, node, delivery)

    def _requeue(self, number: int, earlier: Buffered) -> None:
        self._start_buffering(number, requests=True)
        self.buffer.prepend(number, earlier)

    def _start_buffering(self, number: int, *, requests: bool) -> None:
        if number not in self.buffer:
            self.homes[number] = None  # later messages must queue behind this one
            if requests:
                self._request_host(number)

    def fail_asks(self, why: str) -> None:
        """Fail this member's current and future asks to shards without a host, with
        `DeadActorError(why)`. An empty `why` lets them wait again."""
        self._fails_why = why
        self.buffer.discard(self._fail_ask)

    def _fail_ask(self, number: int, node: NodeId | None, delivery: Delivery) -> bool:
        asker = delivery.asker
        if not self._fails_why or node or asker is None or self._known[number]:
            return False
        asker.fail(DeadActorError(f"{delivery.path[1:]}: {self._fails_why}"))
        return True

    def _flush(self, number: int) -> None:
        """Retry a shard's buffered messages in order."""
        shard, home = self.here[number], self._known[number]
        if shard is None and home is None:
            return
        if shard is not None:
            home = None
        elif self.moves.awaited(number) is not None:
            self.homes[number] = None
            return
        self.homes[number] = home
        self.buffer.merge_backlog(number)
        queue = self.buffer.detach(number)
        had = len(queue)
        if queue and (home is None or self._may_forward(number)):
            for node, delivery in self.buffer.release(queue):
                delivery.hops = min(delivery.hops, HOPS_MAX - 1)  # a new route allows one more hop
                self._deliver(number, unescaped(delivery.path[len(self.prefix) :]), node, delivery)
                if number in self.buffer or (queue and home and not self._may_forward(number)):
                    break
        if queue:
            self.homes[number] = None
            self.buffer.attach(number, queue)
        if number not in self.buffer or had - len(queue) > 0:
            self.moves.flushed(number, home)

    def _may_forward(self, number: int) -> bool:
        """Count a buffered message, or return False and continue the flush after other work."""
        if self._forwards_left == FORWARDED_TOGETHER:
            self._runtime.loop.call_soon(self._flush_unfinished)
        if not self._forwards_left:
            self._unfinished[number] = None
            return False
        self._forwards_left -= 1
        return True

    def _flush_unfinished(self) -> None:
        self._forwards_left = FORWARDED_TOGETHER
        while self._unfinished and self._forwards_left:
            number = next(iter(self._unfinished))
            del self._unfinished[number]
            self._flush(number)

    def _retry_later(self) -> None:
        if self._retry is None and not self._is_closed:
            self._retry = self._runtime.loop.call_later(RETRY_S, self._flush_all)

    def _flush_all(self) -> None:
        self._retry = None
        for number in self.buffer.shards():
            self._flush(number)

    # Effects and events of the state machine

    def route(self, shards: Iterable[int], home: NodeId | None) -> None:
        """Set the host of these shards; None buffers their messages."""
        is_here = home == self._runtime.here
        for number in shards:
            self._known[number] = self.homes[number] = None if is_here else home
            if home is not None:
                self._requested.discard(number)
                self._flush(number)
            elif number in self.buffer:
                self._request_host(number)

    def open_shards(self, shards: Iterable[int]) -> None:
        """Start hosting these shards."""
        for number in shards:
            self.homes[number] = self._known[number] = None
            if self.moves.awaited(number) is None:
                self.lifecycle.open_shard(number)
            else:
                self._delayed.add(number)

    def close_shard(self, number: int, force_after_s: float) -> None:
        """Stop hosting a shard, whose entities may drain their mailboxes for `force_after_s`."""
        self._delayed.discard(number)
        self.lifecycle.close_shard(number, force_after_s)

    def _backlog_arrived(self, number: int) -> None:
        if self._is_closed or not 0 <= number < self.count:
            return
        if number in self._delayed:
            self._delayed.remove(number)
            self.lifecycle.open_shard(number)
        else:
            self._flush(number)

    def _opened(self, number: int) -> None:
        self._requested.discard(number)
        self._flush(number)

    def drain(self, number: int, home: NodeId) -> None:
        """Send a drain marker to `home`, and report when it has arrived or timed out."""
        self.moves.drain(home, functools.partial(self._feed, RouteDrained(self.type_name, number)))

    def _request_host(self, number: int) -> None:
        if number not in self._requested:  # once is enough: the machine retries
            self._requested.add(number)
            self._report(self._wanted_shards, number)

    def _report(self, pending: set[int], number: int) -> None:
        """Report a shard to the machine in the next loop iteration, batched with others."""
        pending.add(number)
        if self._reporter is None:
            self._reporter = self._runtime.loop.call_soon(self._report_now)

    def _report_now(self) -> None:
        self._reporter = None
        wanted, closed = sorted(self._wanted_shards), sorted(self._closed_shards)
        self._wanted_shards, self._closed_shards = set(), set()
        if wanted:
            self._feed(ShardsWanted(self.type_name, tuple(wanted)))
        self.moves.release(closed, lambda shards: self._feed(ShardsClosed(self.type_name, shards)))

    def why_waiting(self, entity_id: str) -> str:
        """Describe why an entity has not replied; empty if its shard has no known host."""
        number = self.shard_of(entity_id)
        shard, home = self.here[number], self._known[number]
        if shard is not None:
            return self.lifecycle.why_waiting(shard, entity_id)
        if self.lifecycle.is_closing(number):
            return "buffered here; its shard is leaving this node"
        if (former := self.moves.awaited(number)) is not None:
            return f"buffered here; earlier messages are still arriving from {former.address}"
        return "" if home is None else f"buffered here; its host {home.address} is unreachable"

    def close(self) -> None:
        """Cancel all timers, and turn the buffered messages into dead letters."""
        self._is_closed = True
        for timer in filter(None, (self._retry, self._reporter)):
            timer.cancel()
        self.buffer.close(self.lifecycle.close())
