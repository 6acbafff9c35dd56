"""The sending half of a lane: one send-only DEALER socket per peer, dialled on first use.

Payloads wait in the link's outbox until the ZMTP handshake is complete, so libzmq never holds data
that could reach the wrong process. libzmq never reconnects: a connection that ends drops its queue,
and the next send dials again with a new Hello. If the kernel refuses a dial to a specific process,
the queue is dropped immediately. Other failures are retried for `establish_s`.

A *kept* link stays connected without traffic and has ZMTP heartbeats. libzmq reads that option when
it connects, so a link that becomes kept switches to a second connection. Other control links are
closed silently when they are idle or too many are open, but never with data queued. Data links stay
open.

This is the hot path: one send per frame, at most one callback per turn, and no work per message.
"""

from __future__ import annotations

import asyncio
import errno
import math
import time
from collections.abc import Callable, Mapping
from functools import partial
from typing import TYPE_CHECKING

import zmq

from gossip.membership import NodeId
from node.base.addresses import packed_number, resolve, without_brackets
from node.network.transport.outbox import Frame, Outbox
from node.network.zeromq.dialer import Backoff, Dialer, Wire
from node.network.zeromq.limits import LinkTiming
from node.network.zeromq.monitor import HANDSHAKE_FAILED

if TYPE_CHECKING:
    from node.network.transport.shared_keys import DialKeys

STALE_ATTEMPT_S = 0.25
"""A dial that is this old is restarted when a Hello arrives from its address."""
_QUIET_LINGER_MS = 200  # lets a silently closed link deliver what libzmq has accepted
_REPLACED_AFTER_S = 0.02  # time for data on the old connection to arrive
# After sending this much on one link, yield to the event loop.
_FLUSH_BYTES_MAX = 4 * 1024 * 1024
# A smaller chunk is copied. pyzmq releases shared memory through a Python thread, whose wake-up
# and turn at the GIL cost more than that.
_SHARED_BYTES_MIN = 128 * 1024

# Combining pyzmq's flags is a Python call.
_LAST, _MORE = int(zmq.NOBLOCK), int(zmq.NOBLOCK | zmq.SNDMORE)


class _Link[Queue: Outbox]:
    """The state of the link to one peer.

    Without a `wire` it waits for the `redial` timer, until `give_up` fires. `next_wire` is the
    connection that will replace `wire`, and `replace` is the timer of that switch.
    """

    __slots__ = (
        "address",
        "blocked",
        "dialled_at",
        "dirty",
        "eager_turn",
        "failure",
        "give_up",
        "greet",
        "greeting",
        "held",
        "hello",
        "is_sparse",
        "keys",
        "next_wire",
        "number",
        "on_hold",
        "outbox",
        "peer",
        "redial",
        "replace",
        "resolving",
        "sent_at",
        "socket",
        "untried",
        "up",
        "wire",
    )

    outbox: Queue
    greet: Callable[[], bytes]  # encodes the Hello of the established connection

    def __init__(self, peer: NodeId, port: int) -> None:
        self.peer = peer
        self.address = (peer.host, port)
        self.held: Frame | None = None  # built, but not yet accepted by the socket
        self.hello: bytes | None = None  # not yet sent
        self.greeting = b""  # the latest Hello
        self.keys: DialKeys | None = None  # of the current attempt or connection
        self.untried: list[DialKeys] = []  # to try at once if this handshake is refused
        self.failure: tuple[int, int] | None = None  # the clearest monitor event of those tried
        self.up = False  # the handshake is complete
        self.blocked = False  # the socket is full; its descriptor signals capacity
        self.on_hold = False  # blocked until `next_wire` takes over
        self.is_sparse = True  # the last frame held at most one message
        self.dirty = False  # will be flushed at the end of this turn
        self.eager_turn = -1  # the last turn in which a message was sent without waiting
        self.dialled_at = 0.0
        self.sent_at = 0.0
        self.number = ""  # the numeric address that was dialled
        self.wire: Wire | None = None
        self.socket: zmq.Socket[bytes] | None = None  # `wire.socket`, for the hot path
        self.next_wire: Wire | None = None
        self.replace: asyncio.TimerHandle | None = None
        self.redial: asyncio.TimerHandle | None = None
        self.resolving: asyncio.Task[None] | None = None
        self.give_up: asyncio.TimerHandle | None = None


class Links[Queue: Outbox]:
    """All outgoing links of one lane.

    There are at most `links_max` links. At most `open_max` are established without being kept; None
    disables that limit and the closing of idle links. With `is_eager`, a lone message leaves at
    once instead of waiting for the others of its turn.

    - `connected(peer, server_key)` returns the function that encodes a connection's Hello.
    - `make_outbox(peer, wake)` builds the queue of a link.
    - `dropped(peer, item)` reports each unsent item, `lost(peer)` the end of an established link.
    - `dial_keys(peer)` returns the CURVE keys to try in turn.
    - `refused(peer, event, value)` reports a failed handshake; event 0 means that no key is known.
    """

    def __init__(
        self,
        dialer: Dialer,
        loop: asyncio.AbstractEventLoop,
        timing: LinkTiming,
        *,
        links_max: int,
        open_max: int | None,
        dial_keys: Callable[[NodeId], list[DialKeys]] | None,
        refused: Callable[[NodeId, int, int], None],
        connected: Callable[[NodeId, bytes], Callable[[], bytes]],
        make_outbox: Callable[[NodeId, Callable[[], None]], Queue],
        dropped: Callable[[NodeId, object], None],
        lost: Callable[[NodeId], None],
        is_eager: bool = True,
    ) -> None:
        self._is_eager = is_eager
        self._dialer = dialer
        self._send = dialer.send
        self._loop = loop
        self._timing = timing
        self._links_max = links_max
        self._open_max = open_max
        self._dial_keys = dial_keys
        self._refused = refused
        self._connected = connected
        self._make_outbox = make_outbox
        self._dropped = dropped
        self._lost = lost
        self._links: dict[NodeId, _Link[Queue]] = {}
        self._dirty: list[_Link[Queue]] = []
        self.in_turn = False  # `flush_turn` will be called, so no callback is needed
        self._turn = 0  # advances whenever frames have been read or a batch has been flushed
        self._backoff = Backoff(timing)
        self._idle_waiters: list[asyncio.Future[None]] = []
        self._kept: dict[NodeId, int] = {}  # peer -> port
        self._keep_timer: asyncio.TimerHandle | None = None
        self._idle_timer: asyncio.TimerHandle | None = None
        self._closed = False
        self._up_count = 0
        self.closed_idle_count = 0
        self.frames_sent = 0
        self.bytes_sent = 0

    @property
    def dialled_count(self) -> int:
        """The number of connections attempted."""
        return self._dialer.dialled_count

    def outbox(self, to: NodeId) -> Queue | None:
        """Return the queue of the link to `to`, if there is a link."""
        link = self._links.get(to)
        return None if link is None else link.outbox

    def socket_to(self, peer: NodeId) -> zmq.Socket[bytes] | None:
        """Return the socket of the link to `peer`, if it has one. Any thread may ask."""
        link = self._links.get(peer)
        return None if link is None else link.socket

    def dial(self, to: NodeId, port: int) -> Queue | None:
        """Create a link and return its queue, or None if there are too many links."""
        if self._closed or len(self._links) >= self._links_max:
            return None
        link: _Link[Queue] = _Link(to, port)
        link.outbox = self._make_outbox(to, partial(self._woken, link))
        self._links[to] = link
        if self._backoff.is_failing(link.address):
            link.outbox.bar()
        link.give_up = self._loop.call_later(self._timing.establish_s, self._give_up, link)
        self._dial_when_allowed(link)
        return link.outbox

    def keep(self, peers: Mapping[NodeId, int]) -> None:
        """Keep exactly these links (peer -> port) open, with heartbeats."""
        if peers == self._kept:
            return
        self._kept = dict(peers)
        self._keep_soon(self._timing.keep_delay_s)
        if self._idle_timer is not None:
            self._idle_timer.cancel()
        self._idle_timer = self._loop.call_later(self._timing.unkept_idle_s, self._close_idle)

    def has_heartbeat(self, peer: NodeId) -> bool:
        """Return whether the link to `peer` is established and has heartbeats."""
        link = self._links.get(peer)
        return link is not None and link.up and link.wire is not None and link.wire.has_heartbeat

    def states(self) -> list[tuple[NodeId, str, int]]:
        """Return the peer, the `LinkRecord` state and the queued bytes of each link."""
        found = []
        for peer, link in self._links.items():
            failing = self._backoff.has_failed(link.address)
            state = "up" if link.up else "failing" if failing else "dialling"
            found.append((peer, state, link.outbox.pending_bytes))
        return found

    def close(self, peer: NodeId) -> None:
        """Drop the link to `peer` with its queue, and stop keeping it."""
        self._kept.pop(peer, None)
        link = self._links.get(peer)
        if link is not None:
            self._end(link)

    def close_if_old(self, peer: NodeId) -> None:
        """Close a link that has been open for `any_process_s`, if that loses nothing."""
        link = self._links.get(peer)
        if link is None or not self._is_quiet(link):
            return
        if time.monotonic() - link.dialled_at >= self._timing.any_process_s:
            self._close_quietly(link)

    def keys_changed(self) -> None:
        """Drop the links whose peer's key is no longer acceptable, and send new credentials."""
        assert self._dial_keys is not None
        for link in list(self._links.values()):
            if link.socket is None or link.keys is None:
                continue
            server = link.keys.server
            acceptable = [keys for keys in self._dial_keys(link.peer) if keys.server == server]
            if not acceptable:
                self._end(link)
            elif link.up:
                link.keys = acceptable[0]  # for a replacement connection
                if (greeting := link.greet()) != link.greeting:
                    link.hello = link.greeting = greeting
                    if not link.blocked:
                        self._flush(link)

    def end(self, linger_ms: int) -> None:
        """Call `close_all` and refuse to dial again."""
        self._closed = True
        for timer in (self._keep_timer, self._idle_timer):
            if timer is not None:
                timer.cancel()
        self.close_all(linger_ms)

    def close_all(self, linger_ms: int) -> None:
        """Drop all links. Data that libzmq has accepted has `linger_ms` to be sent."""
        for link in list(self._links.values()):
            self._end(link, linger_ms if link.up else 0)

    def address_lives(self, host: str, port: int) -> None:
        """Cancel the backoff of an address that is known to be alive.

        An older attempt is restarted: a partition may have dropped its SYN, which the kernel would
        retransmit only after a second.
        """
        if not self._backoff.reset((host, port)):
            return
        stale_at = time.monotonic() - STALE_ATTEMPT_S
        for link in list(self._links.values()):
            if link.address != (host, port):
                continue
            if link.redial is not None:
                self._dial_when_allowed(link)
            elif not link.up and link.socket is not None and link.dialled_at < stale_at:
                self._close_sockets(link, 0)
                self._dial(link)

    async def idle(self) -> None:
        """Wait until all queues are sent or dropped, except for failing addresses and seeds."""
        while any(
            link.outbox.pending_bytes and self._can_deliver(link) for link in self._links.values()
        ):
            waiter: asyncio.Future[None] = self._loop.create_future()
            self._idle_waiters.append(waiter)
            await waiter

    def _can_deliver(self, link: _Link[Queue]) -> bool:
        return link.up or (link.peer.uid != 0 and not self._backoff.has_failed(link.address))

    def _wake_idle(self) -> None:
        waiters, self._idle_waiters = self._idle_waiters, []
        for waiter in waiters:
            if not waiter.done():
                waiter.set_result(None)

    # Sending

    def flush_turn(self) -> None:
        """Flush all links that have new data."""
        self.in_turn = False
        self._turn += 1
        if self._dirty:
            self._flush_dirty()

    def _woken(self, link: _Link[Queue]) -> None:
        """Handle new data in the link's queue."""
        if not link.up or link.blocked:
            return
        if link.dirty:
            self._flush(link, full_only=True)
            return
        if link.is_sparse and not self.in_turn and link.eager_turn != self._turn and self._is_eager:
            # Send immediately and schedule nothing, to minimize the latency of sequential asks.
            # Further messages are batched until a reply or their flush begins the next turn.
            link.eager_turn = self._turn
            self._flush(link)
            link.is_sparse = True
            return
        link.dirty = True
        self._dirty.append(link)
        if not self.in_turn and len(self._dirty) == 1:
            self._loop.call_soon(self._flush_dirty)

    def _flush_dirty(self) -> None:
        self._turn += 1
        dirty, self._dirty = self._dirty, []
        for link in dirty:
            link.dirty = False
        for link in dirty:
            if link.up and not link.blocked:
                self._flush(link)

    def _flush(self, link: _Link[Queue], *, full_only: bool = False) -> None:
        """Send frames until the queue is empty, the socket is full or the budget is used up."""
        socket, outbox, send = link.socket, link.outbox, self._send
        assert socket is not None
        left_bytes = _FLUSH_BYTES_MAX
        link.sent_at = time.monotonic()
        try:
            if link.hello is not None:
                socket.send(link.hello, zmq.NOBLOCK)
                link.hello = None
            while True:
                frame = link.held
                if frame is None:
                    frame = outbox.next_frame(full_only=full_only)
                    if frame is None:
                        break
                link.held = frame
                parts, items, cost = frame
                link.is_sparse = len(items) <= 1
                if len(parts) == 1:
                    send(socket, parts[0], _LAST)
                    self.bytes_sent += len(parts[0])
                else:
                    # libzmq queues a message atomically, so the second part cannot block.
                    send(socket, parts[0], _MORE)
                    send(socket, parts[1], _LAST, copy=len(parts[1]) < _SHARED_BYTES_MIN)
                    self.bytes_sent += len(parts[0]) + len(parts[1])
                link.held = None
                outbox.sent(frame)
                self.frames_sent += 1
                left_bytes -= cost
                if left_bytes <= 0:
                    self._flush_later(link)
                    return
        except zmq.Again:
            # Watch the descriptor only while blocked, or it would signal every frame.
            link.blocked = True
            assert link.wire is not None
            self._loop.add_reader(link.wire.descriptor, self._on_writable, link)
            return
        if not full_only:
            outbox.is_dirty = False
        if self._idle_waiters:
            self._wake_idle()

    def _flush_later(self, link: _Link[Queue]) -> None:
        if not link.dirty:
            link.dirty = True
            self._dirty.append(link)
            if len(self._dirty) == 1:
                self._loop.call_soon(self._flush_dirty)

    def _on_writable(self, link: _Link[Queue]) -> None:
        socket = link.socket
        if socket is None or not int(socket.getsockopt(zmq.EVENTS)) & zmq.POLLOUT:
            return
        assert link.wire is not None
        link.blocked = False
        self._loop.remove_reader(link.wire.descriptor)
        self._flush(link)

    # Dialling

    def _dial_when_allowed(self, link: _Link[Queue]) -> None:
        self._cancel_dial(link)
        delay_s = self._backoff.delay_s(link.address)
        if delay_s > 0:
            link.redial = self._loop.call_later(delay_s, self._dial, link)
        else:
            self._dial(link)

    def _dial(self, link: _Link[Queue]) -> None:
        link.redial = None
        link.dialled_at = time.monotonic()
        self._backoff.dialled(link.address, link.dialled_at)
        if packed_number(link.peer.host) is not None:
            self._connect(link, without_brackets(link.peer.host))
        else:
            link.resolving = self._loop.create_task(self._resolve_and_connect(link))

    async def _resolve_and_connect(self, link: _Link[Queue]) -> None:
        numbers = await resolve(link.peer.host)
        link.resolving = None
        if numbers:
            # Try the addresses of a name in turn.
            self._connect(link, numbers[self._backoff.attempt(link.address) % len(numbers)])
        else:
            self._attempt_failed(link, at_once=False)

    def _connect(self, link: _Link[Queue], number: str) -> None:
        link.number = number
        link.failure = None
        if self._dial_keys is not None:
            link.untried = self._dial_keys(link.peer)
            if not link.untried:
                self._refused(link.peer, 0, 0)
                self._attempt_failed(link, at_once=False)
                return
        self._try_next_keys(link)

    def _try_next_keys(self, link: _Link[Queue]) -> None:
        link.keys = link.untried.pop(0) if link.untried else None
        link.wire = self._open_wire(link)
        if link.wire is None:
            self._attempt_failed(link, at_once=False)
        else:
            link.socket = link.wire.socket

    def _open_wire(self, link: _Link[Queue]) -> Wire | None:
        on_event, is_kept = partial(self._on_event, link), link.peer in self._kept
        return self._dialer.connect(link.number, link.address[1], link.keys, is_kept, on_event)

    # Monitor events

    def _on_event(self, link: _Link[Queue], wire: Wire, event: int, value: int) -> None:
        if wire is link.next_wire:
            self._on_next_wire(link, wire, event)
        elif event == zmq.EVENT_HANDSHAKE_SUCCEEDED:
            self._established(link)
        elif link.up:
            # The event is DISCONNECTED or CLOSED. Back off, in case the peer accepts connections
            # only to close them.
            self._backoff.dialled(link.address, link.dialled_at)
            self._end(link)
            self._lost(link.peer)
        else:
            if event & HANDSHAKE_FAILED and (
                link.failure is None or event != zmq.EVENT_HANDSHAKE_FAILED_NO_DETAIL
            ):
                link.failure = (event, value)
            is_timeout = event == zmq.EVENT_HANDSHAKE_FAILED_NO_DETAIL and value == errno.EAGAIN
            if link.untried and event != zmq.EVENT_CLOSED and not is_timeout:
                # The attempt has not failed yet, so senders keep queueing.
                self._close_sockets(link, 0)
                self._try_next_keys(link)
                return
            if link.failure is not None:
                self._refused(link.peer, *link.failure)
            elapsed_s = time.monotonic() - link.dialled_at
            refused = event == zmq.EVENT_CLOSED and elapsed_s < self._timing.connect_s
            self._attempt_failed(link, at_once=refused)

    def _established(self, link: _Link[Queue]) -> None:
        link.up = True
        self._up_count += 1
        link.outbox.unbar()
        if link.give_up is not None:
            link.give_up.cancel()
            link.give_up = None
        self.address_lives(*link.address)
        self._greet(link)
        assert link.socket is not None
        link.socket.getsockopt(zmq.EVENTS)  # makes the socket attach its new pipe
        self._flush(link)
        if self._open_max is not None:
            self._evict_excess()
            if self._idle_timer is None:
                self._close_idle()
        if link.peer in self._kept and link.wire is not None and not link.wire.has_heartbeat:
            self._keep_soon(self._timing.keep_delay_s)

    def _greet(self, link: _Link[Queue]) -> None:
        link.greet = self._connected(link.peer, link.keys.server if link.keys else b"")
        link.hello = link.greeting = link.greet()

    def _attempt_failed(self, link: _Link[Queue], *, at_once: bool) -> None:
        self._close_sockets(link, 0)
        self._backoff.failed(link.address, pause=True)
        if at_once and link.peer.uid != 0:
            self._end(link)
        else:
            link.outbox.bar()
            self._dial_when_allowed(link)
            if self._idle_waiters:
                self._wake_idle()

    def _give_up(self, link: _Link[Queue]) -> None:
        link.give_up = None
        if link.socket is not None:
            self._backoff.failed(link.address, pause=False)
        self._end(link)

    def _end(self, link: _Link[Queue], linger_ms: int = 0) -> None:
        """Remove a link and report its queued items as dropped."""
        del self._links[link.peer]
        self._close_sockets(link, linger_ms)
        self._cancel_dial(link)
        if link.give_up is not None:
            link.give_up.cancel()
            link.give_up = None
        if link.peer in self._kept:
            self._keep_soon(self._timing.redial_min_s)
        held, link.held = link.held, None
        link.outbox.close()
        lost = [*(held.items if held is not None else ()), *link.outbox.drain()]
        for item in lost:
            self._dropped(link.peer, item)
        if self._idle_waiters:
            self._wake_idle()

    def _cancel_dial(self, link: _Link[Queue]) -> None:
        if link.redial is not None:
            link.redial.cancel()
            link.redial = None
        if link.resolving is not None:
            link.resolving.cancel()
            link.resolving = None

    def _close_sockets(self, link: _Link[Queue], linger_ms: int) -> None:
        """Close the sockets of a link."""
        self._drop_next_wire(link)
        wire = link.wire
        link.wire = None
        link.socket = None
        if wire is not None:
            if link.blocked:
                self._loop.remove_reader(wire.descriptor)
            wire.close(linger_ms)
        self._up_count -= link.up
        link.up = link.blocked = False

    # Kept links

    def _keep_soon(self, delay_s: float) -> None:
        """Schedule `_maintain_kept`, unless it is already due earlier."""
        if self._closed or not self._kept:
            return
        if self._keep_timer is not None:
            if self._keep_timer.when() <= self._loop.time() + delay_s:
                return
            self._keep_timer.cancel()
        self._keep_timer = self._loop.call_later(delay_s, self._maintain_kept)

    def _maintain_kept(self) -> None:
        self._keep_timer = None
        for peer, port in list(self._kept.items()):
            link = self._links.get(peer)
            if link is None:
                if self.dial(peer, port) is None:
                    self._keep_soon(self._timing.redial_max_s)
            elif link.up and link.wire is not None and not link.wire.has_heartbeat:
                self._renew(link)

    def _renew(self, link: _Link[Queue]) -> None:
        """Dial a replacement connection that has heartbeats."""
        if link.next_wire is not None:
            return
        if not link.blocked:
            link.next_wire = self._open_wire(link)
        if link.next_wire is None:
            self._keep_soon(self._timing.redial_max_s)
        else:
            connect_s = self._timing.connect_s + self._timing.handshake_s
            link.replace = self._loop.call_later(connect_s, self._renewal_failed, link)

    def _on_next_wire(self, link: _Link[Queue], wire: Wire, event: int) -> None:
        if event != zmq.EVENT_HANDSHAKE_SUCCEEDED or link.blocked:
            self._renewal_failed(link)
            return
        # The peer refuses frames on the old connection once it has read the new Hello, so pause
        # until those in flight have arrived.
        link.blocked = link.on_hold = True
        wait_s = link.sent_at + _REPLACED_AFTER_S - time.monotonic()
        if link.replace is not None:
            link.replace.cancel()
        link.replace = self._loop.call_later(max(0.0, wait_s), self._replace, link, wire)

    def _renewal_failed(self, link: _Link[Queue]) -> None:
        was_on_hold = link.on_hold
        self._drop_next_wire(link)
        self._keep_soon(self._timing.redial_max_s)
        if was_on_hold:
            self._flush(link)

    def _replace(self, link: _Link[Queue], wire: Wire) -> None:
        link.replace = None
        old = link.wire
        link.wire = wire
        link.next_wire = None
        assert old is not None
        old.close(_QUIET_LINGER_MS)
        link.socket = wire.socket
        link.blocked = link.on_hold = False
        self._greet(link)
        wire.socket.getsockopt(zmq.EVENTS)
        self._flush(link)

    def _drop_next_wire(self, link: _Link[Queue]) -> None:
        if link.replace is not None:
            link.replace.cancel()
            link.replace = None
        if link.on_hold:
            link.blocked = link.on_hold = False
        if link.next_wire is not None:
            link.next_wire.close(0)
            link.next_wire = None

    # Idle links

    def _is_quiet(self, link: _Link[Queue]) -> bool:
        """Return whether the link can be closed without losing anything."""
        return (
            link.up
            and not link.blocked
            and link.hello is None
            and link.held is None
            and link.outbox.pending_bytes == 0
            and link.peer not in self._kept
        )

    def _close_quietly(self, link: _Link[Queue]) -> None:
        self.closed_idle_count += 1
        self._end(link, _QUIET_LINGER_MS)

    def _evict_excess(self) -> None:
        """Close the least recently used links beyond `open_max`."""
        assert self._open_max is not None
        excess = self._up_count - self._open_max - len(self._kept)
        if excess <= 0:
            return
        since = time.monotonic() - self._timing.recent_s
        quiet = [x for x in self._links.values() if x.sent_at <= since and self._is_quiet(x)]
        quiet.sort(key=lambda link: link.sent_at)
        for link in quiet[:excess]:
            self._close_quietly(link)

    def _close_idle(self) -> None:
        """Close the idle links and schedule the next check."""
        timing, now = self._timing, time.monotonic()
        self._idle_timer = None
        next_at = math.inf
        for link in list(self._links.values()):
            if not link.up or link.peer in self._kept:
                continue
            assert link.wire is not None
            idle_s = timing.unkept_idle_s if link.wire.has_heartbeat else timing.idle_s
            due_at = link.sent_at + idle_s
            if due_at <= now and self._is_quiet(link):
                self._close_quietly(link)
            else:
                next_at = min(next_at, max(due_at, now + timing.unkept_idle_s))
        if next_at < math.inf:
            self._idle_timer = self._loop.call_later(next_at - now, self._close_idle)
