"""`Transport` over ZeroMQ: binds both lanes and connects their listeners and links to an `Inbox`.

Each lane has one ROUTER (`listener`) and one DEALER per peer (`links`) in its own ZeroMQ context,
so bulk data never delays the I/O thread of the control lane. The sockets are driven directly by the
event loop, without `zmq.asyncio`.

With keys (`security`), connections use CURVE. Without keys identities are not verified, so only
loopback is allowed unless `insecure` is set.
"""

from __future__ import annotations

import asyncio
import logging
from collections import OrderedDict
from collections.abc import Callable, Iterable
from functools import partial
from typing import TYPE_CHECKING, Any

import zmq

from gossip.events import DialOutcome
from gossip.membership import NodeId
from node.errors import SettingsError
from node.network.transport.chunking import PIECE_BYTES_MAX
from node.network.transport.client_links import AcceptClient
from node.network.transport.handshake import Hello, pack_hello, versions_on
from node.network.transport.interface import DataLink, Inbox, LinkRecord
from node.network.transport.lanes import Lane
from node.network.transport.outbox import FRAME_BYTES_TARGET, ControlOutbox, DataOutbox
from node.network.transport.wire import DATA_VERSION_MAX, DATA_VERSION_MIN
from node.network.zeromq.binding import (
    BACKLOG,
    Bind,
    bind_error,
    bind_number,
    check_addresses,
    listens_at,
)
from node.network.zeromq.dialer import Dialer
from node.network.zeromq.limits import TransportLimits
from node.network.zeromq.links import Links
from node.network.zeromq.listener import Listener
from node.network.zeromq.probe import probe
from node.network.zeromq.refusals import Refusals
from node.network.zeromq.sharing import SharedContext, SharedLane

if TYPE_CHECKING:
    from node.network.transport.cluster_key import ClusterKey
    from node.network.transport.keys import KeyDirectory
    from node.network.zeromq.security import Security

log = logging.getLogger(__name__)

FRAME_BYTES_MAX = 8 * 1024 * 1024

_SOCKETS_MAX = 16_384  # per context; a link uses three
_HEAD_BYTES_MAX = 4096
_CHUNKED_BYTES_MAX = PIECE_BYTES_MAX + 32 * 1024  # a chunk or an envelope, with its definitions
_LINGER_MS = 200
_KEEPALIVE: dict[int, int | bytes] = {
    zmq.TCP_KEEPALIVE: 1,
    zmq.TCP_KEEPALIVE_IDLE: 30,
    zmq.TCP_KEEPALIVE_INTVL: 10,
    zmq.TCP_KEEPALIVE_CNT: 3,
}


class ZmqTransport:
    """`Transport` over ZeroMQ. Use it only on the thread of `loop`.

    `host` and the ports are advertised, and also bound unless `bind` differs. `host` cannot be a
    wildcard. A host name stays the node's identity, and peers resolve it themselves. Port 0
    advertises the port that is bound, by default a free one. `frame_bytes_max` limits a data
    payload and must be equal on all nodes, so that a sender drops what a receiver would refuse.

    `close_links` and `close` may call `Inbox.data_dropped`.
    """

    def __init__(
        self,
        host: str,
        control_port: int,
        data_port: int = 0,
        *,
        loop: asyncio.AbstractEventLoop,
        versions: tuple[int, int] = (DATA_VERSION_MIN, DATA_VERSION_MAX),
        insecure: bool = False,
        keys: KeyDirectory | None = None,
        cluster_key: ClusterKey | None = None,
        bind: Bind | None = None,
        frame_bytes_max: int = FRAME_BYTES_MAX,
        limits: TransportLimits | None = None,
    ) -> None:
        """Raises `SettingsError` for a wildcard host, an invalid port or too small a frame."""
        self._bind = bind or Bind()
        check_addresses(host, control_port, data_port, self._bind)
        if frame_bytes_max < FRAME_BYTES_TARGET:
            raise SettingsError(
                f"frame_bytes_max={frame_bytes_max} is too small: use at least "
                f"{FRAME_BYTES_TARGET}, the size of a batch of messages"
            )
        self.host = host
        self.control_port = control_port
        self.data_port = data_port
        self.control_dropped_count = 0
        self.is_mapped = False
        self._loop = loop
        self.versions = versions
        self._insecure = insecure
        self._limits = limits or TransportLimits()
        self._security: Security | None = None
        if keys is not None or cluster_key is not None:
            # Imported lazily, to save memory on nodes without keys.
            from node.network.zeromq.security import Security

            self._security = Security(
                keys,
                loop,
                self._trust_changed,
                nodes_max=self._limits.ports_max,
                cluster_key=cluster_key,
            )
        self.public_key = b"" if self._security is None else self._security.public_key
        self._refusals = Refusals(loop, self._security)
        self._frame_bytes_max = frame_bytes_max
        self._contexts: dict[Lane, zmq.Context[zmq.Socket[bytes]]] = {}
        self._listeners: dict[Lane, Listener] = {}
        self._control: Links[ControlOutbox] | None = None
        self._data: Links[DataOutbox] | None = None
        self._self_id: NodeId | None = None
        self._inbox: Inbox | None = None
        self._link_number = 0
        # (data port, newest version) from member records, and from Hellos
        self._learned: OrderedDict[NodeId, tuple[int, int]] = OrderedDict()
        self._heard: OrderedDict[NodeId, tuple[int, int]] = OrderedDict()
        self._closed = False

    # Binding

    async def bind(self) -> None:
        """Bind both lanes and set `control_port` and `data_port`.

        Raises `AddressInUseError` if a port is taken. Raises `SettingsError` if `host` does not
        resolve, is not local, needs keys or `insecure`, or conflicts with the `trusted` file.
        """
        assert not self._contexts, "bind is called once"
        bind, has_keys = self._bind, self._security is not None
        number = await bind_number(self.host, bind, has_keys=has_keys, insecure=self._insecure)
        self.is_mapped = bind.host is not None and not listens_at(number, self.host)
        if self.control_port and bind.port not in (None, self.control_port) and not self.data_port:
            log.warning(
                "the control port is mapped but the data port is advertised as it is bound; set "
                "--data-port to the port at which peers reach the data lane"
            )
        try:
            if self._security is not None:
                await self._security.resolve_names()
            self.control_port = self._bind_lane(Lane.CONTROL, number, self.control_port)
            self.data_port = self._bind_lane(Lane.DATA, number, self.data_port)
            if self._security is not None:
                self._security.check_own_address(self.host, self.control_port)
        except BaseException:
            await self.close()
            raise

    def _bind_lane(self, lane: Lane, number: str, advertised: int) -> int:
        """Bind a lane, and return the port to advertise."""
        context: zmq.Context[Any] = SharedContext() if lane is Lane.CONTROL else zmq.Context()
        self._contexts[lane] = context
        context.set(zmq.MAX_SOCKETS, _SOCKETS_MAX)
        limits = self._limits
        security = self._security
        if security is not None:
            security.guard(lane, context)
        listener = self._listeners[lane] = Listener(
            lane,
            context,
            self._loop,
            versions=versions_on(lane, self.versions),
            limits=limits,
            message_bytes_max=self._frame_bytes_max,
            turn_begin=self._turn_begin,
            turn_end=self._turn_end,
            on_hello=self._on_introduced,
            authorise=None if security is None else security.introduced,
            has_had_other_keys=lambda: security is not None and security.has_had_other_keys(lane),
        )
        payload_bytes_max = (
            self._frame_bytes_max if lane is Lane.DATA else limits.control_frame_bytes_max
        )
        if security is not None and lane is Lane.DATA:
            # libzmq applies the same limit to a handshake, before a key is proven.
            payload_bytes_max = min(payload_bytes_max, _CHUNKED_BYTES_MAX)
        options: dict[int, int | bytes] = {
            zmq.LINGER: 0,
            zmq.RCVHWM: (
                limits.control_frames_unread_max
                if lane is Lane.CONTROL
                else limits.frames_high_mark
            ),
            zmq.MAXMSGSIZE: payload_bytes_max + _HEAD_BYTES_MAX,
            zmq.HANDSHAKE_IVL: int(limits.timing.handshake_s * 1000),
            zmq.IPV6: int(":" in number),
            zmq.BACKLOG: BACKLOG,
            **_KEEPALIVE,
            **({} if security is None else security.listener_options(lane)),
        }
        port = self._bind.port_of(lane) or advertised
        can_rekey = lane is Lane.CONTROL and security is not None and bool(security.fingerprints)
        try:
            port = listener.bind(number, port, options, can_rekey=can_rekey)
        except (zmq.ZMQError, OSError) as error:
            failure = bind_error(lane, self.host, port, self._bind, error.errno, error.strerror)
            raise failure from error
        self.is_mapped |= advertised not in (0, port)
        return advertised or port

    def open(self, self_id: NodeId, inbox: Inbox) -> None:
        """Start delivering to `inbox` and sending as `self_id`. Call `bind` first.

        A later call only changes the identity: it drops all outgoing links with their queues, and
        refuses connections that are meant for the old uid.
        """
        assert self._contexts, "bind comes before open"
        if self._security is not None:
            self._security.self_id = self_id
        if self._control is not None and self._data is not None:
            self._self_id = self_id
            for listener in self._listeners.values():
                listener.rename(self_id.uid)
            self._control.close_all(0)
            self._data.close_all(0)
            return
        self._self_id = self_id
        self._inbox = inbox
        limits = self._limits
        self._control = Links(
            **self._link_options(Lane.CONTROL, inbox),
            make_outbox=lambda _peer, wake: ControlOutbox(
                inbox.control_head, wake, pending_bytes_max=limits.control_pending_bytes_max
            ),
            dropped=self._control_dropped,
            is_eager=False,  # a grant and a ping in one frame wake their hub only once
        )
        self._data = Links(
            **self._link_options(Lane.DATA, inbox),
            make_outbox=lambda peer, wake: DataOutbox(
                inbox.data_head,
                wake,
                version=min(self.versions[1], self._known(peer)[1]),
                pending_bytes_max=limits.data_pending_bytes_max,
            ),
            dropped=inbox.data_dropped,
        )
        for listener in self._listeners.values():
            listener.open(self_id.uid, inbox)
        if self._security is not None:
            self._security.open(inbox)

    def serve_clients(self, accept: AcceptClient) -> None:
        """Pass the connections of clients on both lanes to `accept`. Call `bind` first."""
        trusts = None if self._security is None else self._security.trusts
        for listener in self._listeners.values():
            listener.serve_clients(accept, trusts)

    def _link_options(self, lane: Lane, inbox: Inbox) -> dict[str, Any]:
        limits = self._limits
        timing = limits.timing
        security = self._security
        options: dict[int, int | bytes] = {
            zmq.LINGER: 0,
            zmq.IMMEDIATE: 1,
            zmq.SNDHWM: limits.frames_high_mark,
            # This socket never receives, so bound what a peer can send to it.
            zmq.RCVHWM: 1,
            zmq.MAXMSGSIZE: 1024,
            zmq.RECONNECT_IVL: -1,
            zmq.CONNECT_TIMEOUT: int(timing.connect_s * 1000),
            zmq.HANDSHAKE_IVL: int(timing.handshake_s * 1000),
            zmq.TCP_MAXRT: int(timing.unacked_s * 1000),
            **_KEEPALIVE,
        }
        return {
            "dialer": Dialer(self._contexts[lane], self._loop, timing, options),
            "loop": self._loop,
            "timing": timing,
            "links_max": limits.links_max,
            "open_max": limits.control_links_max if lane is Lane.CONTROL else None,
            "dial_keys": None if security is None else partial(security.dial_keys, lane),
            "refused": partial(self._refusals.failed, lane),
            "connected": partial(self._connected, lane),
            "lost": lambda peer: inbox.link_lost(peer, lane),
        }

    def _turn_begin(self) -> None:
        """Defer flushing until the listener has delivered its batch of frames."""
        if self._inbox is not None and self._control is not None and self._data is not None:
            self._inbox.turn_begin()
            self._control.in_turn = self._data.in_turn = True

    def _turn_end(self) -> None:
        if self._inbox is not None:
            self._inbox.turn_end()
        if self._control is not None and self._data is not None:
            self._data.flush_turn()
            self._control.flush_turn()

    def _connected(self, lane: Lane, peer: NodeId, server_key: bytes) -> Callable[[], bytes]:
        """Return a function that encodes a new connection's Hello with the current credentials."""
        assert self._self_id is not None
        self._link_number += 1
        self._refusals.end(peer.address)
        number, security = self._link_number, self._security
        versions = versions_on(lane, self.versions)
        hello = Hello(self._self_id, lane, self.data_port, peer.uid, number, *versions)
        if security is None:
            return partial(pack_hello, hello)
        security.reached(lane, peer, server_key)
        return lambda: pack_hello(security.with_credentials(hello, peer, server_key))

    def _trust_changed(self) -> None:
        """Apply new keys, and close the connections of peers that are no longer trusted."""
        assert self._security is not None
        for listener in self._listeners.values():
            listener.drop_distrusted()
        for links in (self._control, self._data):
            if links is not None:
                links.keys_changed()
        self._listeners[Lane.CONTROL].rekey(self._security.listener_options(Lane.CONTROL))

    def _control_dropped(self, _peer: NodeId, _payload: object) -> None:
        self.control_dropped_count += 1

    def _on_introduced(self, hello: Hello) -> None:
        sender = hello.sender
        if self._security is not None:
            self._security.heard(hello)
        self._remember(self._heard, sender, hello.data_port, hello.version_max)
        assert self._control is not None
        assert self._data is not None
        self._control.address_lives(sender.host, sender.port)
        self._data.address_lives(sender.host, hello.data_port)

    # Sending

    def learn(
        self, peer: NodeId, data_port: int, protocol_max: int, public_key: bytes = b""
    ) -> None:
        """Store a peer's member record, which takes precedence over its Hello.

        The record is ignored if its key differs from the one that the peer has proven.
        """
        if self._security is None or self._security.learn(peer, public_key):
            self._remember(self._learned, peer, data_port, protocol_max)

    def forget(self, peer: NodeId) -> None:
        """Forget a former member, so that a process with another key can use its address."""
        self._refusals.end(peer.address)
        if self._security is not None:
            self._security.forget(peer)

    def key_of(self, peer: NodeId) -> bytes:
        """Return the key that the record of `peer` must have, or `b""`."""
        return b"" if self._security is None else self._security.key_of(peer)

    def dial_faults(self) -> dict[str, str]:
        """Return the connection failures that an operator has to fix, by `host:port`."""
        return self._refusals.faults.all()

    def refusals(self) -> dict[str, str]:
        """Return the dial faults of the addresses at which a running process refuses this node."""
        return self._refusals.current()

    def _remember(
        self, known: OrderedDict[NodeId, tuple[int, int]], peer: NodeId, port: int, version: int
    ) -> None:
        known[peer] = (port, version)
        known.move_to_end(peer)
        if len(known) > self._limits.ports_max:
            known.popitem(last=False)

    def _known(self, peer: NodeId) -> tuple[int, int]:
        """Return a peer's data port (0 if unknown) and its newest protocol version."""
        return self._learned.get(peer) or self._heard.get(peer) or (0, self.versions[0])

    def send_control(self, to: NodeId, payload: bytes) -> None:
        """Queue one msgpack message, to be batched with the others of this turn.

        It is dropped and counted in `control_dropped_count` if it is too large, the queue is full,
        or no link is established within `establish_s`.
        """
        links = self._control
        assert links is not None, "open comes before send"
        outbox = None
        if not to.uid:
            links.close_if_old(to)
        if len(payload) <= self._limits.control_frame_bytes_max:
            outbox = links.outbox(to) or links.dial(to, to.port)
        if outbox is None or not outbox.push(payload):
            self.control_dropped_count += 1

    def side_lane(self) -> SharedLane:
        """Return the control lane for the use of one other thread. Call `open` first."""
        assert self._control is not None, "open comes before side_lane"
        return SharedLane(self._loop, self._listeners[Lane.CONTROL], self._control, self._security)

    def keep_links(self, peers: Iterable[NodeId]) -> None:
        """Keep control links with heartbeats open to exactly these peers."""
        links = self._control
        assert links is not None, "open comes before keep_links"
        links.keep({peer: peer.port for peer in peers})

    def data_link(self, to: NodeId) -> DataLink | None:
        """Return or dial the data link. None if the port is unknown or links are exhausted."""
        links = self._data
        assert links is not None, "open comes before send"
        outbox = links.outbox(to)
        if outbox is not None:
            return outbox
        port = self._known(to)[0]
        return links.dial(to, port) if port else None

    def counters(self) -> dict[str, int]:
        """Return the cumulative traffic and link counters."""
        counts = {"control_dropped": self.control_dropped_count}
        lanes = ((Lane.CONTROL, self._control), (Lane.DATA, self._data))
        for lane, links in lanes:
            if links is not None:
                counts[f"{lane.value}_frames_sent"] = links.frames_sent
                counts[f"{lane.value}_bytes_sent"] = links.bytes_sent
        if self._control is not None:
            counts["control_links_dialled"] = self._control.dialled_count
            counts["control_links_closed_idle"] = self._control.closed_idle_count
        for lane, listener in self._listeners.items():
            counts[f"{lane.value}_frames_received"] = listener.frames_received
            counts[f"{lane.value}_bytes_received"] = listener.bytes_received
        return counts

    def link_records(self) -> list[LinkRecord]:
        """Return the state of every outgoing link."""
        lanes = ((Lane.CONTROL, self._control), (Lane.DATA, self._data))
        return [
            LinkRecord(peer, lane, state, waiting_bytes)
            for lane, links in lanes
            if links is not None
            for peer, state, waiting_bytes in links.states()
        ]

    def close_links(self, peer: NodeId) -> None:
        """Drop the outgoing links to `peer` with their queues, without calling `link_lost`."""
        if self._control is not None:
            self._control.close(peer)
        self.close_data_link(peer)

    def close_data_link(self, peer: NodeId) -> None:
        """Like `close_links`, for the data lane only."""
        if self._data is not None:
            self._data.close(peer)

    async def dial(self, host: str, port: int, timeout_s: float) -> DialOutcome:
        return await probe(host, port, timeout_s)

    # Shutdown

    async def flush(self, timeout_s: float) -> None:
        """Wait at most `timeout_s` until all queued data is passed to ZeroMQ or dropped."""
        if self._control is None or self._data is None:
            return
        try:
            async with asyncio.timeout(timeout_s):
                await self._control.idle()
                await self._data.idle()
        except TimeoutError:
            return

    async def close(self) -> None:
        """Close all sockets, the control listener last, and drop queued data. Idempotent.

        Data that libzmq has accepted gets 200 ms per lane to be sent, which blocks the loop.
        """
        if self._closed:
            return
        self._closed = True
        self._refusals.close()
        for lane, links in ((Lane.DATA, self._data), (Lane.CONTROL, self._control)):
            if links is not None:
                links.end(_LINGER_MS)
            if lane in self._listeners:
                self._listeners[lane].close()
            if self._security is not None:
                self._security.close(lane)
            if lane in self._contexts:
                self._contexts[lane].term()
