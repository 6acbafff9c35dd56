"""Messages to a singleton: to the instance here, to the host elsewhere, or held until there is one.

Decides, per message, which of the three; and when messages of this node may go to a new host
without overtaking those that are on their way over the former one. Does not decide who hosts:
`singleton.machine` does, and its `RouteSingleton` arrives here through `set_route`. Plain code, no
machine: every message to `/singleton/<type>` on this node, from here or from another node, passes
`SingletonProxies.deliver` (the runtime's path handler).

A message is never dropped because this node's view says "not me": it is held, or goes on to the
host that this node knows. One that could not be sent (the link to the host is gone or full) is held
too, and tried again each `RETRY_S` and with each new route: a dead host is noticed a little later
than its link. A message makes at most `HOPS_MAX` hops, then it is held where it is for so long, and
goes one hop further: views that differ cannot make it circle. Before it goes back to whom it came
from it waits `NEWS_S` for this node's view to change. What an instance here did not handle before
it had to stop comes back, and is held before all that came later.

Order. Between one sender and the singleton it holds also over a planned move and a lost lease: this
node sends a `DrainMark` after its last message to the former host, which passes it on behind that
message like any other; whoever hosts answers it. Until then new messages of this node wait, at most
`DRAIN_TIMEOUT_S` once there is a host. After a crash there is nobody to pass anything on, and order
is not promised. What this node only passes on needs the same, when the next host changes again or
a message had been sent back. So there is one mark for each number of hops that messages had made
when they came here, and only those with that number wait for it: what it follows has made more by
then, so it may come by here again, and no mark waits for itself.

Budget: with a host, few comparisons and one dictionary look-up more than a plain ref; no object is
made. `bench.messaging` holds it.
"""

from __future__ import annotations

import asyncio
import logging
from collections import deque
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from gossip.membership import NodeId
from node.actors.ask import LocalAsk, RemoteAsk
from node.actors.events import Why
from node.actors.mailbox import Delivery
from node.actors.ref import ActorRef
from node.errors import DeadActorError
from node.remote.codec import HOPS_MAX as HOPS_COUNTED
from node.serialization.messages import Ask, message
from node.serialization.schema import answer_schema
from singleton.effects import RouteSingleton

if TYPE_CHECKING:
    from node.actors.runtime import Runtime

PREFIX = "/singleton/"
HOPS_MAX = 3  # from a proxy to whom it takes for the host, and twice further
DRAIN_TIMEOUT_S = 1.0
RETRY_S = 0.5
NEWS_S = 0.02  # so long a message waits for news before it goes back to whom it came from

_log = logging.getLogger(__name__)


@message("tenure.singleton.drain-mark")
class DrainMark(Ask[bool]):
    """Follows the last message over a former host; answered where the instance runs."""


class SingletonProxies:
    """All proxies of a node, one per type; takes over the paths below `/singleton/`."""

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._proxies: dict[str, SingletonProxy] = {}
        self._peer_count = 1
        runtime.path_handlers[PREFIX] = self.deliver
        runtime.return_handlers[PREFIX] = self.take_back
        runtime.path_refs[PREFIX] = self._ref_at
        runtime.own_messages.add(DrainMark)

    def get(self, type_name: str, *, buffer_size: int | None = None) -> SingletonProxy:
        """The proxy of a type, made at the first call; a later `buffer_size` is adopted."""
        proxy = self._proxies.get(type_name)
        if proxy is None:
            proxy = self._proxies[type_name] = SingletonProxy(self._runtime, type_name)
            proxy.peer_count = self._peer_count
        if buffer_size is not None:
            proxy.buffer_size = buffer_size
        return proxy

    def set_member_count(self, count: int) -> None:
        """So many members may send. Room is never taken back: what a leaver sent still waits."""
        if count - 1 > self._peer_count:
            self._peer_count = count - 1
            for proxy in self._proxies.values():
                proxy.peer_count = self._peer_count

    def find(self, type_name: str) -> SingletonProxy | None:
        """The proxy of a type, if there is one here."""
        return self._proxies.get(type_name)

    def _ref_at(self, path: str) -> ActorRef[Any] | None:
        proxy = self._proxies.get(path[len(PREFIX) :])
        return None if proxy is None else proxy.ref

    def route(self, effect: RouteSingleton) -> None:
        """Perform `RouteSingleton`; ignored for a type that has no proxy here."""
        proxy = self._proxies.get(effect.type_name)
        if proxy is not None:
            proxy.set_route(effect.host, former_in_reach=effect.former_in_reach)

    def deliver(self, node: NodeId | None, delivery: Delivery) -> None:
        """A message for `/singleton/<type>`; `node` is where it came from, None for here."""
        proxy = self._proxies.get(delivery.path[len(PREFIX) :])
        if proxy is None:
            self._runtime.deliver_here(delivery)
        elif node is None:
            proxy.send(delivery)
        else:
            proxy.deliver(node, delivery)

    @property
    def forwarded_count(self) -> int:
        """Messages from elsewhere that went on to another host, so far."""
        return sum(proxy.forwarded_count for proxy in self._proxies.values())

    @property
    def held_types(self) -> set[str]:
        """The singletons for which something is held here."""
        return {name for name, proxy in self._proxies.items() if proxy.held_count}

    def take_back(self, node: NodeId | None, delivery: Delivery) -> None:
        """A message that could not be sent to `node`."""
        proxy = self._proxies.get(delivery.path[len(PREFIX) :])
        if proxy is None:
            self._runtime.dead_letter(delivery, delivery.path[1:], Why.NOT_SENT)
        else:
            proxy.take_back(node, delivery)

    def hand_back(self, type_name: str, deliveries: list[Delivery]) -> None:
        """What an instance here did not handle before it had to stop."""
        proxy = self._proxies.get(type_name)
        for delivery in deliveries if proxy is None else ():
            self._runtime.dead_letter(delivery, delivery.path[1:], Why.STOPPED)
        if proxy is not None:
            proxy.hand_back(deliveries)

    def fail_held(self, why: str) -> None:
        """The node ends, and no host is expected: asks of this node that wait for one fail now,
        and so do later ones, with `DeadActorError` saying `why`.

        Told messages, and asks of other nodes, are still held: should there be a host after all,
        they go there. To be called once the singletons of this node have stopped.
        """
        for proxy in self._proxies.values():
            proxy.fail_held(why)

    def close(self) -> None:
        """The node ends: whatever is still held becomes dead letters."""
        for proxy in self._proxies.values():
            proxy.close()


class SingletonProxy:
    """The way to one singleton from this node. `ref` is what users hold.

    `buffer_size` bounds what is held of this node, and `peer_count` times as much what came from
    others: they all send to the next host while that waits for the former one, or for the lease.
    Beyond it the newest message is a dead letter, with one warning until the buffer has been
    emptied. `held_count` and `dropped_count` tell of both.
    """

    __slots__ = (
        "_drain_timers",
        "_drains",
        "_fails",
        "_held",
        "_host",
        "_is_flushing",
        "_is_here",
        "_is_resting_over",
        "_is_warned",
        "_own_count",
        "_path",
        "_rest",
        "_retry",
        "_runtime",
        "_sent_hops",
        "buffer_size",
        "dropped_count",
        "forwarded_count",
        "peer_count",
        "ref",
        "type_name",
    )

    def __init__(self, runtime: Runtime, type_name: str, buffer_size: int = 1000) -> None:
        self.type_name = type_name
        self.buffer_size = buffer_size
        self.peer_count = 1
        self.dropped_count = 0
        self.forwarded_count = 0
        self._runtime = runtime
        self._path = PREFIX + type_name
        self.ref: ActorRef[Any] = ActorRef(runtime, None, self._path, 0)
        self._host: NodeId | None = None
        self._is_here = False
        self._sent_hops: set[int] = set()  # of what went to the present host, as it came here
        self._held: deque[tuple[NodeId | None, Delivery]] = deque()
        self._own_count = 0  # of those held, the ones of this node
        self._is_warned = False
        self._fails = ""  # why an ask of this node without a host fails instead of being held
        self._drains: dict[int, LocalAsk] = {}  # by the hops of those that wait for it
        self._drain_timers: dict[int, asyncio.TimerHandle] = {}
        self._is_flushing = False  # a route is news, or time has passed: one more hop
        self._retry: asyncio.TimerHandle | None = None  # set: the host cannot be reached now
        self._rest: asyncio.TimerHandle | None = None  # set: some wait for other views
        self._is_resting_over = False  # they have waited long enough

    @property
    def host(self) -> NodeId | None:
        """Where messages go now; None: they are held."""
        return self._host

    @property
    def held_count(self) -> int:
        """Messages that wait here."""
        return len(self._held)

    @property
    def why_held(self) -> str:
        """In words, what messages of this node wait for although there is a host elsewhere; empty
        where nothing is held, or for want of a host, which the manager explains."""
        host = self._host
        if host is None:
            return ""
        if 0 in self._drains:
            return f"{host.address} hosts it, and what went to the former host is not handled yet"
        if self._is_here:
            return ""
        return f"{host.address} hosts it, and cannot be reached now"

    def send(self, delivery: Delivery) -> None:
        """Take a new message from this process. Unless the singleton runs here, raises
        `MessageError` if the message cannot be serialized, also if it has to be buffered first."""
        if not self._is_here:
            host = self._host
            if host is not None and not (delivery.hops or self._drains or self._retry):
                self._sent_hops.add(0)
                delivery.hops = 1
                self._runtime.remote.send(host, delivery)
                return
            self._runtime.remote.check(delivery)
        self.deliver(None, delivery)

    def deliver(self, node: NodeId | None, delivery: Delivery) -> None:
        """Take one message; `node` is where it came from, None for here. Never raises."""
        host = self._host
        if host is None or delivery.hops in self._drains:
            self._hold(node, delivery)
        elif self._is_here:
            self._deliver_here(node, delivery)
        elif self._retry is not None:
            self._hold(node, delivery)
        elif delivery.hops >= HOPS_MAX and not self._is_flushing:
            self._rest_for(RETRY_S)
            self._hold(node, delivery)
        elif node is not None and node == host and not self._is_resting_over:
            # Whom it came from takes us for the host: one of the two views is about to change, and
            # on its way there and back it would be overtaken.
            self._rest_for(NEWS_S)
            self._hold(node, delivery)
        else:
            if delivery.hops < HOPS_COUNTED:
                self._sent_hops.add(delivery.hops)
            else:
                delivery.hops -= 1  # the wire counts no further
            if node is not None:
                self.forwarded_count += 1
            self._runtime.forward(delivery, host)

    def take_back(self, node: NodeId | None, delivery: Delivery) -> None:
        """Hold a message that could not be sent to `node`, or try the host of now."""
        if type(delivery.message) is DrainMark:
            if delivery.asker is not None:
                delivery.asker.fail(DeadActorError(f"{self._path}: the former host is gone"))
            return
        origin = self._runtime.here if delivery.hops else None  # who sent it is not known any more
        if node == self._host:
            self._retry_later()
            self._hold(origin, delivery)
        else:
            self.deliver(origin, delivery)

    def hand_back(self, deliveries: list[Delivery]) -> None:
        """What an instance here did not handle goes on, or is held, before all that came later."""
        back = [
            (each.asker.node if isinstance(each.asker, RemoteAsk) else None, each)
            for each in deliveries
        ]
        self._runtime.count("singleton: handed back", len(back))
        self._pass_on([*back, *self._take_held()])

    def set_route(self, host: NodeId | None, *, former_in_reach: bool) -> None:
        """Messages go to `host` from now on, those held first and in their order."""
        former = self._host
        if host == former:
            return
        self._host = host
        self._end_retry()
        was_here, self._is_here = self._is_here, host == self._runtime.here
        sent_hops, self._sent_hops = self._sent_hops, set()
        # What went to an instance of this process is handled before it stops, so before any other
        # begins. While one mark is on its way nothing was sent that a second could follow.
        if former_in_reach and former and not was_here:
            for hops in sorted(sent_hops):
                self._begin_drain(former, hops)
        for hops in self._drains:
            self._time_drain(hops)
        self._flush()

    def fail_held(self, why: str) -> None:
        """Fail the asks of this node that wait for a host, now and from now on."""
        self._fails = why
        held = self._take_held()
        for node, delivery in held:
            self._hold(node, delivery)

    def close(self) -> None:
        """Hold nothing any more: what is held becomes dead letters."""
        for hops in list(self._drains):
            self._end_drain(hops)
        self._end_retry()
        if self._rest is not None:
            self._rest.cancel()
            self._rest = None
        held = self._take_held()
        for _, delivery in held:
            self._runtime.dead_letter(delivery, self._recipient, Why.SHUTDOWN)

    # inside

    @property
    def _recipient(self) -> str:
        return self._path[1:]  # the singleton, wherever it is: not an address of this node

    def _deliver_here(self, node: NodeId | None, delivery: Delivery) -> None:
        if type(delivery.message) is DrainMark:
            if delivery.asker is not None:
                delivery.asker.answer(True)
            return
        cell = self._runtime.cell_at(self._path, 0)
        if cell is None or cell.closed:  # it ended by itself; the manager is about to hear of it
            self._hold(node, delivery)
        else:
            cell.put(delivery)

    def _hold(self, node: NodeId | None, delivery: Delivery) -> None:
        asker = delivery.asker
        is_hostless = self._host is None or self._is_here
        if self._fails and is_hostless and node is None and asker is not None:
            asker.fail(DeadActorError(f"{self._recipient}: {self._fails}"))
            return
        if node is None:
            has_room = self._own_count < self.buffer_size
            self._own_count += has_room
        else:
            has_room = len(self._held) - self._own_count < self.peer_count * self.buffer_size
        if has_room:
            self._held.append((node, delivery))
            return
        self.dropped_count += 1
        self._runtime.dead_letter(delivery, self._recipient, Why.BUFFER_FULL)
        if not self._is_warned:
            self._is_warned = True
            _log.warning(
                "the buffer of a singleton proxy is full: new messages become dead letters until "
                "there is a host",
                extra={"singleton": self.type_name, "buffer_size": self.buffer_size},
            )

    def _take_held(self) -> deque[tuple[NodeId | None, Delivery]]:
        held, self._held, self._own_count = self._held, deque(), 0
        return held

    def _flush(self) -> None:
        """Try everything held once more, in order; what cannot go yet is held again."""
        if self._host is not None and self._held:
            self._pass_on(self._take_held())

    def _pass_on(self, held: Iterable[tuple[NodeId | None, Delivery]]) -> None:
        self._is_flushing = True
        for node, delivery in held:
            self.deliver(node, delivery)
        self._is_flushing = False
        if not self._held:
            self._is_warned = False

    def _begin_drain(self, former: NodeId, hops: int) -> None:
        future = self._runtime.loop.create_future()
        drain = self._drains[hops] = LocalAsk(future, answer_schema(DrainMark))
        future.add_done_callback(lambda _: self._drained(hops, drain))
        self._runtime.forward(Delivery(DrainMark(), None, drain, self._path, 0, hops), former)

    def _time_drain(self, hops: int) -> None:
        """From now, and only with a host: until then what the mark follows cannot go on."""
        if timer := self._drain_timers.pop(hops, None):
            timer.cancel()
        if self._host is not None:
            self._drain_timers[hops] = self._runtime.loop.call_later(
                DRAIN_TIMEOUT_S, self._drained, hops, self._drains[hops]
            )

    def _drained(self, hops: int, drain: LocalAsk) -> None:
        """The mark has arrived, or cannot, or took too long: new messages wait no longer."""
        if drain is self._drains.get(hops):
            self._end_drain(hops)
            self._flush()

    def _end_drain(self, hops: int) -> None:
        if timer := self._drain_timers.pop(hops, None):
            timer.cancel()
        self._runtime.remote.forget(self._drains.pop(hops))

    def _retry_later(self) -> None:
        if self._retry is None:
            self._retry = self._runtime.loop.call_later(RETRY_S, self._try_again)

    def _rest_for(self, s: float) -> None:
        loop = self._runtime.loop
        if self._rest is not None:
            if self._rest.when() <= loop.time() + s:
                return
            self._rest.cancel()
        self._rest = loop.call_later(s, self._rested)

    def _rested(self) -> None:
        self._rest = None
        self._is_resting_over = True
        self._flush()
        self._is_resting_over = False

    def _try_again(self) -> None:
        self._end_retry()
        self._flush()

    def _end_retry(self) -> None:
        if self._retry is not None:
            self._retry.cancel()
            self._retry = None
