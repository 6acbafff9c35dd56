"""A region routes each message of one sharded type: to a local entity, to a member, or to a buffer.

The state machine in `sharding.region` decides where each shard is, and a `RouteTable` with one key
per shard follows it. If a shard stops with a backlog, its old home announces that before it reports
the shard as stopped. The other regions then keep buffering, and the new home delays the shard's
start, until the announcement is withdrawn.
"""

import asyncio
import functools
import logging
from collections.abc import Callable, Iterable

from gossip.membership import NodeId
from node.actors.calls.ask import buffered
from node.actors.events import Why
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.placement.entities.entity import ID_MAX, PREFIX, Entity, EntityKind, unescaped
from node.placement.entities.lifecycle import EntityLifecycle
from node.placement.entities.waking import Waking
from node.placement.routing.hold_queue import Held, HoldQueue, move_ahead
from node.placement.routing.markers import DRAIN_TIMEOUT_S
from node.placement.routing.table import RouteTable
from node.placement.routing.transfer import BacklogTransfer
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.settings.model import is_unicode
from sharding.events import RouteDrained, ShardsClosed, ShardsWanted
from sharding.messages import ShardsBusy
from sharding.settings import ShardingSettings, shard_of

HOPS_MAX = 4

_log = logging.getLogger(__name__)


@message("tenure.sharding.drain-mark")
class DrainMark(Ask[bool]):
    """A drain marker: it follows the last message to a host, whose region replies."""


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
        shard_opened: Callable[[Region], None],
    ) -> None:
        self.type_name = type_name
        self.settings = settings
        self.count = settings.shard_count
        self.prefix = f"{PREFIX}{type_name}/"
        self.buffer = HoldQueue(runtime, settings.buffer_size, self._warn)
        self.transfer = BacklogTransfer(
            runtime, self.prefix, DrainMark, length=self._backlog_length, ended=self._backlog_ended
        )
        self.routes = RouteTable(
            runtime,
            self.count,
            self.buffer,
            self.transfer,
            route=self._route_again,
            retry=self._flush,
            is_backlog=lambda number, node, _: node is not None and node == self._awaited(number),
        )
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
        self.here = self.lifecycle.here
        self.homes = self.routes.homes
        self.waking = Waking(runtime, self.prefix[:-1], self.lifecycle, self._wake)
        self.last_hosts: list[NodeId | None] = [None] * self.count  # outlasts a loss or a move
        self.on_opened: Callable[[], None] | None = None  # called when a shard opens here
        self._runtime = runtime
        self._feed = feed
        self._shard_opened = shard_opened
        self._requested: set[int] = set()  # shards whose host the machine is looking for
        self._wanted_shards: set[int] = set()  # this and the next: what `_reporter` will report
        self._closed_shards: set[int] = set()
        self._reporter: asyncio.Handle | None = None
        self._delayed: set[int] = set()  # shards that start once their backlog has arrived
        self._is_closed = False

    def configure(self, settings: ShardingSettings, kind: EntityKind | None) -> None:
        """Apply the arguments of a start; `kind` is None for a proxy."""
        self.settings = settings
        self.buffer.size = settings.buffer_size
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
        return self.routes.hosts[number] if self.here[number] is None else self._runtime.here

    def is_between_hosts(self, number: int) -> bool:
        """Return whether a shard has had a host, and waits for the next one or for a backlog."""
        if self.last_hosts[number] is None or self.here[number] is not None:
            return False
        return self.routes.hosts[number] is None or self._awaited(number) is not None

    def local_shards(self) -> list[int]:
        """Return the numbers of the open local shards."""
        return [shard.number for shard in self.here if shard is not None]

    def report_busy(self, entity_ids: Iterable[str]) -> None:
        """Ask the coordinator to spare the shards of these local entities for some seconds."""
        shards = {shard_of(each, self.count) for each in entity_ids}
        self._feed(ShardsBusy(self.type_name, tuple(sorted(shards))))

    def _wake(self, entity_id: str) -> Entity | None:
        """Start an entity of a local shard without a message, unless it is known here already."""
        try:
            shard = self.here[self.shard_of(entity_id)]
        except ValueError:
            return None
        if shard is None or entity_id in shard.entities:
            return None
        return self.lifecycle.create(shard, entity_id)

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
                is_first = number not in self.buffer.lines
                if self.routes.hold(number, node, delivery) and is_first:
                    self._request_host(number)
        elif delivery.hops >= HOPS_MAX:
            # The members' shard maps disagree. Wait for an update instead of circling.
            self.routes.stall(number, node, delivery)
        else:
            self.routes.forward(home, node, delivery)

    def _route_again(self, number: int, node: NodeId | None, delivery: Delivery) -> None:
        delivery.hops = min(delivery.hops, HOPS_MAX - 1)  # a new route allows one more hop
        self._deliver(number, unescaped(delivery.path[len(self.prefix) :]), node, delivery)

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
        if self.homes[number] == node or self.buffer.lines.get(number):
            self.routes.stall(number, origin, delivery)  # only the link is missing
        else:
            self._deliver(number, entity_id, origin, delivery)

    def _requeue(self, number: int, earlier: Held) -> None:
        if number not in self.buffer.lines:
            self.homes[number] = None  # later messages must queue behind these
            self._request_host(number)
        move_ahead(earlier, self.buffer.line(number).rest)

    def _flush(self, number: int) -> None:
        """Route a shard's buffered messages again, if it has a host and awaits no backlog."""
        is_here, host = self.here[number] is not None, self.routes.hosts[number]
        if is_here or (host is not None and self._awaited(number) is None):
            self._merge_backlog(number)
            self.routes.flush(number, None if is_here else host)
        else:
            self.homes[number] = None

    def _warn(self) -> None:
        _log.warning(
            "the region's buffer is full; new messages become dead letters until their shards are "
            "allocated",
            extra={"type": self.type_name, "buffer_size": self.buffer.size},
        )

    # Backlogs

    def _awaited(self, number: int) -> NodeId | None:
        """Return the member whose backlog the shard waits for. Two old homes do not wait."""
        node = self.transfer.sender(number)
        return None if node is None or self.transfer.is_announced(number) else node

    def _has_backlog(self, number: int) -> bool:
        """Return whether a stopped shard has messages that other members' could overtake."""
        line = self.buffer.lines.get(number)
        return line is not None and (
            bool(line.backlog) or any(node or each.is_backlog for node, each in line.rest)
        )

    def _backlog_length(self, number: int) -> int:
        """Once announced, all that is buffered counts, since it is sent as one sequence."""
        return len(self.buffer.lines.get(number, ())) if self.transfer.is_announced(number) else 0

    def _merge_backlog(self, number: int) -> None:
        """End the precedence of what has arrived, so that a later backlog can go ahead of it."""
        if line := self.buffer.lines.get(number):
            move_ahead(line.backlog, line.rest)

    def _backlog_ended(self, number: int) -> None:
        self._merge_backlog(number)
        if self._is_closed or not 0 <= number < self.count or self._awaited(number) is not None:
            return
        if number in self._delayed:
            self._delayed.remove(number)
            self.lifecycle.open_shard(number)
        else:
            self._flush(number)

    # Effects and events of the state machine

    def route(self, shards: Iterable[int], home: NodeId | None) -> None:
        """Set the host of these shards; None buffers their messages."""
        for number in shards:
            self.routes.set_host(number, home)
            if home is not None:
                self.last_hosts[number] = home
                self._requested.discard(number)
                self._flush(number)
            elif number in self.buffer.lines:
                self._request_host(number)

    def open_shards(self, shards: Iterable[int]) -> None:
        """Start hosting these shards."""
        for number in shards:
            self.routes.set_host(number, None)
            self.last_hosts[number] = self._runtime.here
            if self._awaited(number) is None:
                self.lifecycle.open_shard(number)
            else:
                self._delayed.add(number)

    def close_shard(self, number: int, force_after_s: float) -> None:
        """Stop hosting a shard, whose entities may drain their mailboxes for `force_after_s`."""
        self._delayed.discard(number)
        self.lifecycle.close_shard(number, force_after_s)

    def _opened(self, number: int) -> None:
        if self.on_opened is not None:
            self.on_opened()
        self._shard_opened(self)
        self._requested.discard(number)
        self._flush(number)

    def drain(self, number: int, home: NodeId) -> None:
        """Send a drain marker to `home`, and report when it has arrived or timed out."""
        drained = functools.partial(self._feed, RouteDrained(self.type_name, number))
        self.transfer.follow(home, DRAIN_TIMEOUT_S, drained)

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
        self._wanted_shards = set()
        self._closed_shards = set()
        if wanted:
            self._feed(ShardsWanted(self.type_name, tuple(wanted)))
        behind = dict.fromkeys(filter(self._has_backlog, closed))
        if ready := tuple(number for number in closed if number not in behind):
            self._feed(ShardsClosed(self.type_name, ready))
        if behind:  # they may move only once all regions know of their backlogs
            for number in behind:
                self._merge_backlog(number)
            report = functools.partial(self._feed, ShardsClosed(self.type_name, tuple(behind)))
            self.transfer.announce_now(behind, report)

    def why_waiting(self, entity_id: str) -> str:
        """Describe why an entity has not replied; empty if its shard has no known host."""
        number = self.shard_of(entity_id)
        shard, home = self.here[number], self.routes.hosts[number]
        if shard is not None:
            return self.lifecycle.why_waiting(shard, entity_id)
        if self.lifecycle.is_closing(number):
            return buffered("its shard is leaving this node")
        if (former := self._awaited(number)) is not None:
            return buffered(f"earlier messages are still arriving from {former.address}")
        return "" if home is None else buffered(f"its host {home.address} is unreachable")

    def close(self) -> None:
        """Cancel all timers, and turn the buffered messages into dead letters."""
        self._is_closed = True
        if self._reporter is not None:
            self._reporter.cancel()
        self.routes.close(self.lifecycle.close())
