"""Route messages to a singleton: to the local instance, to its host, or to a buffer.

`singleton.machine` decides the host, and a `RouteTable` with one key holds what cannot go there.
After `HOPS_MAX` hops a message waits `RETRY_S` before each further hop, so views that disagree
cannot make it circle. The messages of a backlog are marked, and go to the front of every buffer on
their way. A successor that starts while one is announced gets only them until it is withdrawn.

Per-sender ordering survives a planned move and a lost lease, but not a crash. After its last
message to the former host, a proxy sends a `DrainMark`, which is forwarded like any message and
answered by the new host. New messages wait for that reply, for at most `DRAIN_TIMEOUT_S` once there
is a host. Forwarded messages need the same protection, so there is one marker per hop count, and
only messages with that count wait for it. The messages that it follows have more hops by then, so
they can pass through here again and no marker waits for itself.
"""

from __future__ import annotations

import asyncio
import functools
import logging
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from gossip.membership import NodeId
from node.actors.calls.ask import LocalAsk, RemoteAsk, buffered
from node.actors.events import Why
from node.actors.flow.credits import KEPT
from node.actors.interfaces import PathRouter
from node.actors.mailbox import Delivery
from node.actors.ref import ActorRef
from node.errors import DeadActorError
from node.network.remote.codec import HOPS_MAX as HOPS_COUNTED
from node.placement.routing.hold_queue import HoldQueue
from node.placement.routing.markers import DRAIN_TIMEOUT_S, Marker
from node.placement.routing.table import RETRY_S, RouteTable
from node.placement.routing.transfer import BacklogTransfer
from node.placement.singletons import PREFIX
from node.serialization.messages import message
from node.serialization.registry import Ask
from singleton.effects import RouteSingleton
from singleton.state import State

if TYPE_CHECKING:
    from node.actors.runtime import Runtime

HOPS_MAX = 3  # to the presumed host, and two more
FORWARD_PAUSE_S = 0.001  # between batches of buffered messages
NEWS_S = 0.02  # how long a message waits for a new view before returning to its sender
_KEY = 0  # a singleton's only key, also in backlog notices

_log = logging.getLogger(__name__)


@message("tenure.singleton.drain-mark")
class DrainMark(Ask[bool]):
    """A drain marker: it follows the last message to a former host, and the new host replies."""


class SingletonProxies(PathRouter):
    """All proxies of a member, one per singleton."""

    prefix = PREFIX
    internal_messages = (DrainMark,)
    # `Cluster.explain_singleton`; set once the cluster, which needs this object, has been built.
    describe: Callable[[str], tuple[str, str]]
    reach: Callable[[str, str | None], ActorRef[Any]]  # set by `Singletons`, for actors
    role_of: Callable[[str], list[str | None]]  # likewise; empty for an unknown singleton

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._proxies: dict[str, SingletonProxy] = {}
        self._peer_count = 1
        runtime.add_router(self)

    def get(self, type_name: str, *, buffer_size: int | None = None) -> SingletonProxy:
        """Return a singleton's proxy, creating it if necessary, and apply `buffer_size`."""
        proxy = self._proxies.get(type_name)
        if proxy is None:
            proxy = self._proxies[type_name] = SingletonProxy(self._runtime, type_name)
            proxy.buffer.peer_count = self._peer_count
        if buffer_size is not None:
            proxy.buffer.size = buffer_size
        return proxy

    def set_member_count(self, count: int) -> None:
        """Grow the buffers with the cluster. They never shrink: a former member's messages stay."""
        if count - 1 > self._peer_count:
            self._peer_count = count - 1
            for proxy in self._proxies.values():
                proxy.buffer.peer_count = self._peer_count

    @property
    def type_names(self) -> list[str]:
        """The singletons that have a proxy."""
        return list(self._proxies)

    def ref_at(self, path: str) -> ActorRef[Any] | None:
        """Return the ref of the singleton at `path`, if it has a proxy."""
        proxy = self._proxies.get(path[len(PREFIX) :])
        return None if proxy is None else proxy.ref

    def directions_to(self, path: str) -> list[Any]:
        return self.role_of(path[len(PREFIX) :])

    def follow(self, path: str, directions: list[Any]) -> None:
        """Start a proxy, unless the singleton is known here."""
        if directions and self.ref_at(path) is None:
            self.reach(path[len(PREFIX) :], directions[0])

    def host_of(self, path: str) -> NodeId | None:
        """Return the current host of the singleton at `path`."""
        proxy = self._proxies.get(path[len(PREFIX) :])
        return None if proxy is None else proxy.host

    def stream_at(self, path: str) -> tuple[str, str] | None:
        """Name a singleton's stream by its type and an empty id. Its children have none."""
        type_name = path[len(PREFIX) :]
        return None if "/" in type_name else (type_name, "")

    def explain(self, path: str, ask: LocalAsk | None) -> tuple[str, str] | None:
        proxy = self._proxies.get(name := path[len(PREFIX) :])
        if proxy is None:
            return None
        whom, (state, words) = f"singleton {name}", self.describe(name)
        if ask is None:
            return whom, "" if proxy.host else words
        cell, why = self._runtime.cell_at(path, 0), proxy.why_held
        if why or cell is None or state != State.RUNNING.value:
            return whom, ask.why_sent or buffered(why or words)
        return whom, ask.why_sent or cell.silence

    def route(self, effect: RouteSingleton) -> None:
        """Perform `RouteSingleton`; ignored for a type that has no proxy here."""
        proxy = self._proxies.get(effect.type_name)
        if proxy is not None:
            proxy.set_route(effect.host, former_in_reach=effect.former_in_reach)

    def deliver(self, node: NodeId | None, delivery: Delivery) -> None:
        """Pass a message to its singleton's proxy."""
        proxy = self._proxies.get(delivery.path[len(PREFIX) :])
        if proxy is None:
            self._runtime.deliver_here(delivery)
        elif node is None:
            proxy.send(delivery)
        else:
            proxy.deliver(node, delivery)

    @property
    def forwarded_count(self) -> int:
        """The number of remote messages forwarded to another host so far."""
        return sum(proxy.routes.forwarded_count for proxy in self._proxies.values())

    @property
    def held_types(self) -> set[str]:
        """The singletons that have buffered messages, or a backlog on its way."""
        proxies = self._proxies.items()
        return {name for name, each in proxies if each.buffer.count or each.transfer.confirming}

    def take_back(self, node: NodeId | None, delivery: Delivery) -> None:
        """Return an unsent message to its proxy."""
        proxy = self._proxies.get(delivery.path[len(PREFIX) :])
        if proxy is None:
            self._runtime.dead_letter(delivery, delivery.path[1:], Why.NOT_SENT)
        else:
            proxy.take_back(node, delivery)

    def hand_back(self, type_name: str, deliveries: list[Delivery]) -> None:
        """Take back the messages that a stopping local instance did not handle."""
        proxy = self._proxies.get(type_name)
        for delivery in deliveries if proxy is None else ():
            self._runtime.dead_letter(delivery, delivery.path[1:], Why.STOPPED)
        if proxy is not None:
            proxy.hand_back(deliveries)

    def instance_ended(self, type_name: str) -> None:
        """Note that the local instance has terminated, so it hands nothing more back."""
        if proxy := self._proxies.get(type_name):
            proxy.transfer.settle(_KEY)

    def fail_held(self, why: str, *, is_leave: bool = False) -> None:
        """Fail this member's current and future asks that wait for a host, with `DeadActorError`.

        The shutdown calls this after the local instances have stopped. Tells and other members'
        asks stay buffered, in case a host appears.
        """
        for proxy in self._proxies.values():
            proxy.routes.fail_asks(why, is_leave=is_leave)

    def close(self) -> None:
        """Turn all buffered messages into dead letters."""
        for proxy in self._proxies.values():
            proxy.close()


class SingletonProxy:
    """This member's route to one singleton. Users hold its `ref`.

    Other members' messages have a buffer limit of their own, because all members send to the next
    host while it waits to start.
    """

    def __init__(self, runtime: Runtime, type_name: str, buffer_size: int = 1000) -> None:
        self.type_name = type_name
        self._runtime = runtime
        self._path = path = PREFIX + type_name
        self.ref: ActorRef[Any] = ActorRef(runtime, None, path, 0)
        self.host: NodeId | None = None  # it may be this member
        self._is_here = False  # `host` is this member; cached, because every message needs it
        self._awaits_backlog = False  # one was announced when this member became the host
        self.buffer = HoldQueue(runtime, buffer_size, self._warn)
        self.transfer = BacklogTransfer(
            runtime, path, DrainMark, length=self._backlog_length, ended=self._backlog_ended
        )
        self.routes = RouteTable(
            runtime,
            1,
            self.buffer,
            self.transfer,
            route=lambda _key, node, delivery: self.deliver(node, delivery, was_held=True),
            retry=self._retry,
            is_backlog=lambda _key, _node, delivery: delivery.is_backlog,
            pause_s=FORWARD_PAUSE_S,
        )
        self._homes = self.routes.homes
        self._sent_hops: set[int] = set()  # hop counts, on arrival, of messages sent to this host
        self._markers: dict[int, Marker] = {}  # by the hop count of the messages that wait for each
        self._pause: asyncio.TimerHandle | None = None  # set while messages wait for a new view
        self._is_pause_over = False  # true during the flush that ends a pause

    @property
    def why_held(self) -> str:
        """Why local messages wait although the host is known; empty in any other case."""
        host = self.host
        if host is None:
            return ""
        if 0 in self._markers:
            return f"{host.address} hosts it, but messages to the former host are still in flight"
        if self._is_here:
            return "the former host is still sending its backlog" if self._awaits_backlog else ""
        return f"its host {host.address} is unreachable"

    def send(self, delivery: Delivery) -> None:
        """Take a new message from this process. Unless the singleton runs here, raises
        `MessageError` if the message cannot be serialized, also if it has to be buffered first."""
        if not self._is_here:
            home = self._homes[_KEY]
            if home is not None and not (delivery.hops or self._markers):
                self._sent_hops.add(0)
                delivery.hops = 1
                self._runtime.remote.send(home, delivery)
                return
            self._runtime.remote.check(delivery)
        self.deliver(None, delivery)

    def deliver(self, node: NodeId | None, delivery: Delivery, *, was_held: bool = False) -> None:
        """Route a message from `node`, or from this process if that is None. Never raises."""
        if delivery.hops in self._markers:
            self.routes.hold(_KEY, node, delivery)
        elif not self._is_here:
            self._forward(node, delivery, was_held=was_held)
        elif type(delivery.message) is DrainMark:
            if delivery.asker is not None:
                delivery.asker.answer(True)
        else:
            cell = self._runtime.cell_at(self._path, 0)
            # An instance that stopped by itself is closed before the machine learns of it.
            if cell is None or cell.closed or (self._awaits_backlog and not delivery.is_backlog):
                self.routes.hold(_KEY, node, delivery)
            elif (
                delivery.asker is None
                or not delivery.asker.ticket
                or self._runtime.admission.admits(delivery, cell.cls, cell)
            ):
                cell.put(delivery)

    def _forward(self, node: NodeId | None, delivery: Delivery, *, was_held: bool) -> None:
        home = self._homes[_KEY]
        if home is None:
            self.routes.hold(_KEY, node, delivery)
        elif delivery.hops >= HOPS_MAX and not was_held:
            self._pause_for(RETRY_S, node, delivery)
        elif node == home and not self._is_pause_over:
            # The sender believes that this member is the host, so one of the views is about to
            # change. A round trip would let later messages overtake this one.
            self._pause_for(NEWS_S, node, delivery)
        else:
            if delivery.hops < HOPS_COUNTED:
                self._sent_hops.add(delivery.hops)
            else:
                delivery.hops -= 1  # the wire's limit for the hop count
            self.routes.forward(home, node, delivery)

    def take_back(self, node: NodeId | None, delivery: Delivery) -> None:
        """Buffer a message that could not be sent to `node`, or send it to the new host."""
        if type(delivery.message) is DrainMark:
            if delivery.asker is not None:
                delivery.asker.fail(DeadActorError(f"{self._path}: the former host is gone"))
            return
        origin = self._runtime.here if delivery.hops else None  # the sender is no longer known
        if node == self.host:
            self.routes.stall(_KEY, origin, delivery)
        else:
            self.deliver(origin, delivery)

    def hand_back(self, deliveries: list[Delivery]) -> None:
        """Route the messages that a local instance did not handle, ahead of all later ones."""
        for each in reversed(deliveries):
            each.credit = each.credit or KEPT
            each.is_backlog = True
            # Not the asker's node, whose messages would wait for a new view.
            node = self._runtime.here if isinstance(each.asker, RemoteAsk) else None
            if self.buffer.reserve(node, each):
                self.buffer.line(_KEY).backlog.appendleft((node, each))
        self._runtime.count("singleton: handed back", len(deliveries))
        if self.host is None:
            self.routes.flush(_KEY, None)  # fails the asks that may no longer wait
        self._flush()

    def set_route(self, host: NodeId | None, *, former_in_reach: bool) -> None:
        """Set the host, and send it the buffered messages first."""
        former = self.host
        if host == former:
            return
        self.host = host
        self.routes.set_host(_KEY, host)
        self.routes.end_retries()
        was_here, self._is_here = self._is_here, host == self._runtime.here
        if self._is_here:
            self.transfer.settle(_KEY)
            self._awaits_backlog = self.transfer.sender(_KEY) is not None
        elif was_here:
            cell = self._runtime.cell_at(self._path, 0)
            if cell is not None and cell.has_queued_messages:
                self.transfer.expect(_KEY)
        sent_hops, self._sent_hops = self._sent_hops, set()
        # A local instance handles its messages before its successor starts, so it needs no marker.
        if former_in_reach and former and not was_here:
            for hops in sorted(sent_hops):
                if hops in self._markers:
                    self._markers[hops].cancel()
                drained = functools.partial(self._drained, hops)
                self._markers[hops] = self.transfer.follow(former, None, drained, hops)
        for marker in self._markers.values():  # no marker can arrive while there is no host
            marker.time_out_in(None if host is None else DRAIN_TIMEOUT_S)
        self._flush()

    def close(self) -> None:
        """Cancel all timers, and turn the buffered messages into dead letters."""
        for pending in filter(None, (*self._markers.values(), self._pause)):
            pending.cancel()
        self._markers.clear()
        self.routes.close()

    def _flush(self) -> None:
        """Route the buffered messages again, unless they wait for a retry."""
        if self._is_here or self._homes[_KEY] is not None:
            self._retry(_KEY)

    def _retry(self, key: int) -> None:
        if self.host is not None:
            self.routes.flush(key, self.routes.hosts[key])

    def _drained(self, hops: int) -> None:
        del self._markers[hops]
        self._flush()

    def _backlog_length(self, key: int) -> int:
        line = self.buffer.lines.get(key)
        return 0 if line is None else len(line.backlog)

    def _backlog_ended(self, _key: int) -> None:
        if self._awaits_backlog and self.transfer.sender(_KEY) is None:
            self._awaits_backlog = False
            self._flush()

    def _pause_for(self, s: float, node: NodeId | None, delivery: Delivery) -> None:
        """Hold one message for at most `s` seconds. Later ones may pass it."""
        loop = self._runtime.loop
        if self._pause is None or self._pause.when() > loop.time() + s:
            if self._pause is not None:
                self._pause.cancel()
            self._pause = loop.call_later(s, self._pause_over)
        self.routes.hold(_KEY, node, delivery)

    def _pause_over(self) -> None:
        self._pause = None
        self._is_pause_over = True
        self._flush()
        self._is_pause_over = False

    def _warn(self) -> None:
        _log.warning(
            "the singleton proxy's buffer is full; new messages become dead letters until there is "
            "a host",
            extra={"singleton": self.type_name, "buffer_size": self.buffer.size},
        )
