"""The receiving half of a lane: one bound ROUTER socket, which sends only to clients.

The sender of a frame is the process named in its connection's Hello. Other frames are reported to
`Inbox.frame_refused` with one of these reasons:

- "no-hello", "bad-hello", "wire-version": the connection has no valid Hello;
- "wrong-uid": it is meant for an earlier process at this address;
- "superseded": its process has opened a newer connection on this lane;
- "second-hello": it tried to change its identity (a Hello may only renew its credentials);
- "unknown-key", "wrong-key", "revoked-key": its key is refused, and it is closed;
- "malformed": an empty frame, or a message with too many parts;
- "half-open", "handshake", "foreign": see `HandshakeTracker`.

A frame above `frame_bytes_max` is not reported: libzmq closes its connection without reading it.

This is the hot path: two receives and one lookup per frame, with keys two. One callback reads a
limited batch, runs the actors that it woke and flushes what they sent.
"""

from __future__ import annotations

import asyncio
import os
import time
from collections import OrderedDict
from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

import zmq

from gossip.membership import NodeId
from node.base.addresses import endpoint
from node.base.forks import keep_port, stop_keeping
from node.network.transport.client_links import CLIENT_HELLO, AcceptClient
from node.network.transport.handshake import MAGIC, Hello, HelloRefusal, unpack_hello
from node.network.transport.interface import Inbox, LinkMemory
from node.network.transport.lanes import Lane
from node.network.zeromq.auth import ZAP_DOMAIN
from node.network.zeromq.binding import listening_socket
from node.network.zeromq.client_table import CLIENT_OPTIONS, ClientTable
from node.network.zeromq.half_open import HandshakeTracker
from node.network.zeromq.limits import TransportLimits
from node.network.zeromq.monitor import HANDSHAKE_FAILED, SocketMonitor
from node.network.zeromq.sharing import SharedContext
from node.network.zeromq.tcp_connections import TcpConnection, hang_up, identify

if TYPE_CHECKING:
    import socket as sockets

_EVENTS = (
    zmq.EVENT_ACCEPTED
    | zmq.EVENT_ACCEPT_FAILED
    | zmq.EVENT_DISCONNECTED
    | zmq.EVENT_HANDSHAKE_SUCCEEDED
    | HANDSHAKE_FAILED
)
_NOBLOCK, _POLLIN = int(zmq.NOBLOCK), int(zmq.POLLIN)  # operations on flags run Python code
_SPARSE_BYTES = 512
_ALONE_MIN = 8  # after this many single frames in a row, expect another single frame
_REKEY_RETRY_S = 0.5
_FORGET_AFTER_S = 1.0  # time to read what a closed connection had sent


class _Source(NamedTuple):
    """The proven key (if any) and the TCP connection of a frame.

    If `is_known` is true and `tcp` is None, the connection has already ended.
    """

    public_key: bytes
    tcp: TcpConnection | None
    is_known: bool = True


class Identity(NamedTuple):
    """The process behind an accepted connection, and its key in hex, if it has one."""

    sender: NodeId
    user_id: str


class _Connection:
    """A connection with an accepted Hello. Its identity never changes.

    Only connections with the same `key` supersede each other. A seed is dialled first with uid 0
    and later with its own uid, and both links stay valid.
    """

    __slots__ = ("hello", "key", "memory", "sender", "source", "user_id")

    def __init__(self, hello: Hello, memory: LinkMemory, source: _Source) -> None:
        self.hello = hello
        self.memory = memory
        self.source = source
        self.sender = hello.sender
        self.user_id = source.public_key.hex()  # empty without keys
        self.key = (hello.sender, hello.meant_uid)


class Listener:
    """Binds one lane and delivers frames to an `Inbox`, together with their sender.

    It remembers `connections_max` accepted connections and evicts the least recently active, whose
    frames are then refused as "no-hello". Refused connections have a separate table of that size,
    so a flood of them displaces no member. Entries expire soon after their connection ends.

    `authorise(hello, key)` returns why a key is refused for a Hello; it is None without keys.
    `on_hello` receives each accepted Hello before any frame of its connection is delivered.
    """

    def __init__(
        self,
        lane: Lane,
        context: zmq.Context[zmq.Socket[bytes]],
        loop: asyncio.AbstractEventLoop,
        *,
        versions: tuple[int, int],
        limits: TransportLimits,
        message_bytes_max: int,
        turn_begin: Callable[[], None],
        turn_end: Callable[[], None],
        on_hello: Callable[[Hello], None],
        authorise: Callable[[Hello, bytes], HelloRefusal | None] | None,
        has_had_other_keys: Callable[[], bool] = lambda: False,
    ) -> None:
        self._lane = lane
        self._is_shared = isinstance(context, SharedContext)
        self._context = context
        self._loop = loop
        self._versions = versions
        self._connections_max = limits.connections_max
        self._drain_frames_max = limits.drain_frames_max
        self._drain_bytes_max = limits.drain_bytes_max
        self._drain_s_max = limits.drain_s_max
        self._message_bytes_max = message_bytes_max
        self._turn_begin = turn_begin
        self._turn_end = turn_end
        self._on_hello = on_hello
        self._authorise = authorise
        self._handshakes = HandshakeTracker(
            loop,
            limits,
            self._refuse,
            has_keys=authorise is not None,
            has_had_other_keys=has_had_other_keys,
        )
        self._port = 0
        self._introduced: OrderedDict[bytes, _Connection] = OrderedDict()
        self._refused: OrderedDict[bytes, HelloRefusal] = OrderedDict()
        self._current: dict[tuple[NodeId, int], bytes] = {}
        # Known connections by descriptor. There can be several, because the frames of a closed
        # connection may be read after its descriptor has been reused.
        self._routes: dict[int, list[tuple[bytes, TcpConnection]]] = {}
        self._to_check: list[tuple[bytes, TcpConnection | None]] = []
        self._ended_early: set[int] = set()  # descriptors that closed before a Hello was read
        self._check_timer: asyncio.TimerHandle | None = None
        self.frames_received = 0
        self.bytes_received = 0
        self._alone_count = 0
        self._skipped_poll = False
        self._skipping = False
        self._scheduled = False
        self._self_uid = 0
        self._inbox: Inbox | None = None
        self._socket: zmq.Socket[bytes] | None = None
        self._descriptor = -1
        self._monitor: SocketMonitor | None = None
        self._clients: ClientTable | None = None
        self._listening: sockets.socket | None = None  # outlives libzmq's listeners; see `rekey`
        self._rekey_timer: asyncio.TimerHandle | None = None
        self._options: dict[int, int | bytes] = {}

    def bind(
        self, number: str, port: int, options: dict[int, int | bytes], *, can_rekey: bool = False
    ) -> int:
        """Bind to a numeric address and return the port.

        It closes itself before it raises `zmq.ZMQError` or OSError.
        """
        self._options = dict(options)
        socket = self._socket = self._context.socket(zmq.ROUTER)
        try:
            for option, value in (options | CLIENT_OPTIONS).items():
                socket.setsockopt(option, value)
            # With a domain libzmq turns away what does not speak ZMTP 3; without one it takes
            # any bytes (an HTTP request) for a peer of ZMTP 1 and keeps the connection.
            socket.setsockopt_string(zmq.ZAP_DOMAIN, ZAP_DOMAIN)
            self._monitor = SocketMonitor(
                self._context,
                socket,
                self._loop,
                name="listener",
                events=_EVENTS,
                on_event=self._on_event,
            )
            if can_rekey:
                self._listening = listening_socket(number, port)
                socket.setsockopt(zmq.USE_FD, os.dup(self._listening.fileno()))
            socket.bind(endpoint(number, port))
            bound = socket.getsockopt(zmq.LAST_ENDPOINT)
        except zmq.ZMQError, OSError:
            self.close()
            raise
        self._port = int(bytes(bound).rstrip(b"\0").rpartition(b":")[2])
        keep_port(self, number, self._port)
        return self._port

    def rekey(self, options: dict[int, int | bytes]) -> None:
        """Apply CURVE options that have changed, if bound with `can_rekey`. All connections end.

        libzmq reads the options when it binds. The kernel's socket stays open meanwhile, because
        peers would take a refused connection for a crash.
        """
        if self._rekey_timer is not None:
            self._rekey_timer.cancel()
        socket, listening = self._socket, self._listening
        if socket is None or listening is None or options.items() <= self._options.items():
            return
        try:
            descriptor = os.dup(listening.fileno())  # libzmq closes it
        except OSError:
            self._rekey_timer = self._loop.call_later(_REKEY_RETRY_S, self.rekey, options)
            return
        self._options |= options
        bound = socket.getsockopt_string(zmq.LAST_ENDPOINT)
        socket.unbind(bound)
        for option, value in {**options, zmq.USE_FD: descriptor}.items():
            socket.setsockopt(option, value)
        socket.bind(bound)
        # libzmq reports no disconnect for these, and the calls above consumed the edge signal.
        routes, self._routes = self._routes, {}
        for route in (route for each in routes.values() for route in each):
            self._check_later(*route)
        self.read_soon()

    def open(self, self_uid: int, inbox: Inbox) -> None:
        """Start delivering frames to `inbox`."""
        assert self._socket is not None, "bind comes before open"
        self._self_uid = self_uid
        self._inbox = inbox
        self._descriptor = int(self._socket.getsockopt(zmq.FD))
        self._loop.add_reader(self._descriptor, self._drain)
        # The descriptor is edge-triggered and does not signal frames that arrived earlier.
        self.read_soon()

    def serve_clients(self, accept: AcceptClient, trusts: Callable[[bytes], bool] | None) -> None:
        """Accept the connections of clients too; see `ClientTable`."""
        assert self._socket is not None, "bind comes before serve_clients"
        is_data_lane = self._lane is Lane.DATA
        self._clients = ClientTable(
            self._socket, accept, is_data_lane=is_data_lane, wake=self.read_soon, trusts=trusts
        )

    def rename(self, self_uid: int) -> None:
        """Adopt a new uid, and refuse the connections that are meant for the old one."""
        self._self_uid = self_uid
        for routing_id, connection in list(self._introduced.items()):
            sender, meant_uid = connection.key
            if meant_uid not in (0, self_uid):
                del self._introduced[routing_id]
                del self._current[connection.key]
                self._remember_refused(routing_id, _wrong_uid(sender, meant_uid, self_uid))

    def drop_distrusted(self) -> None:
        """Refuse and close the connections that `authorise` no longer accepts."""
        if self._clients is not None:
            self._clients.drop_distrusted()
        for routing_id, connection in list(self._introduced.items()):
            self._keep_if_trusted(routing_id, connection)

    def _keep_if_trusted(self, routing_id: bytes, connection: _Connection) -> bool:
        authorise, source = self._authorise, connection.source
        refusal = None if authorise is None else authorise(connection.hello, source.public_key)
        if refusal is None:
            return True
        del self._introduced[routing_id]
        del self._current[connection.key]
        self._remember_refused(routing_id, refusal)
        self._refuse(refusal.reason, refusal.detail)
        if source.tcp is not None:
            hang_up(source.tcp)
        return False

    def close(self) -> None:
        """Stop listening and drop all connections. Idempotent."""
        stop_keeping(self)
        self._handshakes.close()
        if self._check_timer is not None:
            self._check_timer.cancel()
            self._check_timer = None
        if self._rekey_timer is not None:
            self._rekey_timer.cancel()
        if self._listening is not None:
            self._listening.close()
        if self._monitor is not None:
            self._monitor.close()
            self._monitor = None
        if self._socket is not None:
            if self._descriptor >= 0:
                self._loop.remove_reader(self._descriptor)
                self._descriptor = -1
            self._socket.close(0)
            self._socket = None
        self._inbox = None

    @property
    def socket(self) -> zmq.Socket[bytes] | None:
        """The socket, from `bind` until `close`. Any thread may ask."""
        return self._socket

    def hears(self, peer: NodeId) -> bool:
        """Return whether a connection of this peer is accepted. Any thread may ask."""
        return (peer, self._self_uid) in self._current

    def identity_of(self, routing_id: bytes) -> Identity | None:
        """Return the identity of a connection, if it is accepted. Any thread may ask."""
        connection = self._introduced.get(routing_id)
        return None if connection is None else Identity(connection.sender, connection.user_id)

    def earlier_identity(self, routing_id: bytes, frame: bytes) -> Identity | None:
        """Like `identity_of`, for the connection that this frame would supersede as a Hello."""
        hello = unpack_hello(frame, self._versions, self._lane)
        if isinstance(hello, HelloRefusal) or not _is_generated(routing_id):
            return None
        return self.identity_of(self._current.get((hello.sender, hello.meant_uid), b""))

    def read_soon(self) -> None:
        """Read without a signal of the descriptor."""
        if not self._scheduled:
            self._scheduled = True
            self._loop.call_soon(self._drain_again)

    def _drain_again(self) -> None:
        self._scheduled = False
        socket = self._socket
        if socket is not None and (self._is_shared or zmq.zmq_poll([(socket, _POLLIN)], 0)):
            self._drain()
        else:  # cheaper than a turn whose receive raises
            self._nothing_left(0)

    def _drain(self) -> None:
        drained = False
        self._turn_begin()
        try:
            drained = self._receive()
        finally:
            # out of budget, or the inbox raised; the descriptor will not signal again
            if not drained:
                self.read_soon()
            self._turn_end()

    def _receive(self) -> bool:
        """Read one batch of frames. Return True if none is left."""
        introduced = self._introduced
        is_data = self._lane is Lane.DATA
        left_bytes = self._drain_bytes_max
        until = time.monotonic() + self._drain_s_max
        taken = 0
        for _ in range(self._drain_frames_max):
            socket = self._socket
            if socket is None:
                return True
            if left_bytes <= 0:
                return False
            try:
                first = socket.recv(_NOBLOCK)
            except zmq.Again:
                self._nothing_left(taken)
                return True
            if self._skipped_poll:
                self._alone_count = 0  # the last frame was not alone after all
                self._skipped_poll = False
            if self._skipping:
                self._skipping = bool(socket.getsockopt(zmq.RCVMORE))
                continue
            connection = introduced.get(first)
            # A Frame object has the connection's metadata, which a Hello needs. Its `more` is also
            # faster than the socket option.
            whole = socket.recv(_NOBLOCK, copy=False)
            frame = whole.bytes
            size = len(frame)
            left_bytes -= size
            self.frames_received += 1
            self.bytes_received += size
            if connection and connection.user_id and whole.get("User-Id") != connection.user_id:
                # A peer can choose the routing id of a connection that has just ended.
                self._skipping = whole.more
                self._refuse("wrong-key", f"another key uses the connection of {connection.sender}")
                continue
            if whole.more:
                if connection is None or not is_data:
                    self._skipping = True
                    self._refuse("malformed", "a message of several parts")
                else:
                    left_bytes -= self._take_piece(socket, connection, frame)
                continue
            if connection is not None and frame and not frame.startswith(MAGIC):
                introduced.move_to_end(first)
                inbox = self._inbox
                assert inbox is not None
                if is_data:
                    inbox.data_frame(connection.sender, frame, connection.memory)
                else:
                    inbox.control_frame(connection.sender, frame)
            elif connection or self._clients is None or not self._clients.take(first, frame):
                self._take_irregular(first, frame, connection, whole)
                continue
            taken += 1
            if self._alone_count >= _ALONE_MIN and size < _SPARSE_BYTES:
                # The socket is probably empty. Checking takes as long as replying, so reply first.
                self._skipped_poll = True
                return False
            # Gossip is read on, because a timer that runs before a waiting ack suspects its sender.
            if (is_data or connection is None) and time.monotonic() >= until:
                return False
        return False

    def _nothing_left(self, taken: int) -> None:
        """Track whether frames arrive one at a time."""
        if taken == 1:
            self._alone_count += 1
        elif taken > 1:
            self._alone_count = 0
        self._skipped_poll = False

    def _take_piece(self, socket: zmq.Socket[bytes], connection: _Connection, header: bytes) -> int:
        """Receive the chunk in the second part of a message, and return its size."""
        piece = socket.recv(_NOBLOCK, copy=False)
        if piece.more:
            self._skipping = True
            self._refuse("malformed", "a message of several parts")
            return len(piece)
        if self._inbox is not None:
            self.bytes_received += len(piece)
            self._inbox.data_piece(connection.sender, header, piece.buffer, connection.memory)
        return len(piece)

    def _source_of(self, frame: zmq.Frame) -> _Source:
        """Read the connection's metadata from a frame."""
        try:
            key = bytes.fromhex(str(frame.get("User-Id"))) if self._authorise is not None else b""
            return _Source(key, identify(int(frame.get("__fd")), self._port))
        except zmq.ZMQError, ValueError:
            return _Source(b"", None, is_known=False)

    def _take_irregular(
        self,
        routing_id: bytes,
        frame: bytes,
        known: _Connection | None,
        whole: zmq.Frame,
    ) -> None:
        """Handle a Hello, an empty frame, or a frame of an unaccepted connection."""
        if not frame:
            self._refuse("malformed", "an empty frame")
            return
        if known is not None:
            self._renew_credentials(routing_id, known, frame)
            return
        if self._clients is not None and frame.startswith(CLIENT_HELLO):
            source = self._source_of(whole)
            self._clients.open(routing_id, frame, source.public_key, source.tcp)
            return
        refusal = self._refused.get(routing_id)
        if refusal is None:
            hello = unpack_hello(frame, self._versions, self._lane)
            if isinstance(hello, HelloRefusal):
                refusal = hello
            else:
                source = self._source_of(whole)
                refusal = self._introduce(routing_id, hello, source)
                tcp = source.tcp
                if tcp is not None and tcp.descriptor not in self._ended_early:
                    self._routes.setdefault(tcp.descriptor, []).append((routing_id, tcp))
                elif source.is_known:
                    self._check_later(routing_id, tcp)
                    if tcp is not None:
                        self._ended_early.discard(tcp.descriptor)
        if refusal is not None:
            self._remember_refused(routing_id, refusal)
            self._refuse(refusal.reason, refusal.detail)

    def _renew_credentials(self, routing_id: bytes, connection: _Connection, frame: bytes) -> None:
        hello = unpack_hello(frame, self._versions, self._lane)
        if (
            isinstance(hello, HelloRefusal)
            or not hello.credentials
            or hello != connection.hello._replace(credentials=hello.credentials)
        ):
            self._refuse("second-hello", f"on the connection of {connection.sender}")
            return
        connection.hello = hello
        if self._keep_if_trusted(routing_id, connection):
            self._on_hello(hello)

    def _introduce(self, routing_id: bytes, hello: Hello, source: _Source) -> HelloRefusal | None:
        """Accept a connection, or return why it is refused."""
        if not _is_generated(routing_id):
            # libzmq never reuses the ids that it generates. A peer could reuse an id of its own
            # choice on another connection, which would inherit this identity.
            return HelloRefusal("bad-hello", f"{hello.sender} chose its own routing id")
        if self._authorise is not None:
            refusal = self._authorise(hello, source.public_key)
            if refusal is not None:
                if source.tcp is not None:
                    hang_up(source.tcp)
                return refusal
        if hello.meant_uid not in (0, self._self_uid):
            return _wrong_uid(hello.sender, hello.meant_uid, self._self_uid)
        superseded = HelloRefusal("superseded", f"{hello.sender} has a later connection")
        former_id = self._current.get((hello.sender, hello.meant_uid))
        if former_id is not None:
            former = self._introduced[former_id]
            # The Hellos may be read in either order. Accept only the newer connection, or frames of
            # one sender could be reordered.
            if former.hello.link_number >= hello.link_number:
                return superseded
            del self._introduced[former_id]
            self._remember_refused(former_id, superseded)
        elif len(self._introduced) >= self._connections_max:
            _, forgotten = self._introduced.popitem(last=False)
            del self._current[forgotten.key]
        connection = _Connection(hello, LinkMemory(self._message_bytes_max), source)
        self._introduced[routing_id] = connection
        self._current[connection.key] = routing_id
        self._on_hello(hello)
        return None

    def _remember_refused(self, routing_id: bytes, refusal: HelloRefusal) -> None:
        if refusal.reason == "no-hello":
            return  # it may still send a Hello
        self._refused[routing_id] = refusal
        self._refused.move_to_end(routing_id)
        if len(self._refused) > self._connections_max:
            self._refused.popitem(last=False)

    def _refuse(self, reason: str, detail: str) -> None:
        if self._inbox is not None:
            self._inbox.frame_refused(self._lane, reason, detail)

    def _on_event(self, event: int, value: int) -> None:
        if event == zmq.EVENT_DISCONNECTED:
            ended = self._routes.pop(value, None)
            if ended is not None:
                for one in ended:
                    self._check_later(*one)
            else:
                self._ended_early.add(value)
        self._handshakes.on_event(event, value, self._port)

    def _check_later(self, routing_id: bytes, tcp: TcpConnection | None) -> None:
        self._to_check.append((routing_id, tcp))
        if self._check_timer is None:
            self._check_timer = self._loop.call_later(_FORGET_AFTER_S, self._forget_ended)

    def _forget_ended(self) -> None:
        """Forget the connections that have ended.

        Frames and monitor events are not ordered: a disconnect may be reported before its Hello,
        and the descriptor may have been reused. The kernel's view therefore decides.
        """
        self._check_timer = None
        entries, self._to_check = self._to_check, []
        for routing_id, tcp in entries:
            if self._scheduled:  # unread frames may belong to this connection
                self._check_later(routing_id, tcp)
            elif tcp is not None and identify(tcp.descriptor, self._port) == tcp:
                self._routes.setdefault(tcp.descriptor, []).append((routing_id, tcp))
            else:
                connection = self._introduced.pop(routing_id, None)
                if connection is not None:
                    del self._current[connection.key]
                self._refused.pop(routing_id, None)


def _is_generated(routing_id: bytes) -> bool:
    return len(routing_id) == 5 and routing_id[0] == 0


def _wrong_uid(sender: NodeId, meant_uid: int, self_uid: int) -> HelloRefusal:
    return HelloRefusal(
        "wrong-uid", f"{sender} expects uid {meant_uid:016x}, this is {self_uid:016x}"
    )
