"""A client's end of its connection to a member: one DEALER socket that never reconnects."""

import asyncio
from collections.abc import Callable

import zmq

from node.network.transport.shared_keys import DialKeys
from node.network.zeromq.dialer import Dialer, Wire
from node.network.zeromq.limits import LinkTiming
from node.network.zeromq.monitor import HANDSHAKE_FAILED

_FRAMES_PER_TURN_MAX = 64
_FRAME_BYTES_MAX = 1024 * 1024
_LINGER_MS = 100
_NOBLOCK = int(zmq.NOBLOCK)
_READABLE = int(zmq.POLLIN)


class ClientSockets:
    """The ZeroMQ context of one client."""

    def __init__(self, loop: asyncio.AbstractEventLoop, timing: LinkTiming | None = None) -> None:
        options: dict[int, int | bytes] = {
            zmq.LINGER: 0,
            zmq.RECONNECT_IVL: -1,
            zmq.SNDHWM: 0,  # the connection limits what the member has not confirmed, in bytes
            zmq.MAXMSGSIZE: _FRAME_BYTES_MAX,
        }
        self.loop = loop
        self._context: zmq.Context[zmq.Socket[bytes]] = zmq.Context()
        self.dialer = Dialer(self._context, loop, timing or LinkTiming(), options)

    def socket(
        self, receive: Callable[[bytes], None], ended: Callable[[str, bool], None]
    ) -> ClientSocket:
        """Return a socket that is not connected yet."""
        return ClientSocket(self, receive, ended)

    def close(self) -> None:
        """Release the context. Close every socket first."""
        self._context.term()


class ClientSocket:
    """Calls `receive(frame)` for each frame, and `ended(why, is_refusal)` if the connection ends.

    A refusal is a failure that repeats until an operator changes the configuration.
    """

    def __init__(
        self,
        sockets: ClientSockets,
        receive: Callable[[bytes], None],
        ended: Callable[[str, bool], None],
    ) -> None:
        self._sockets = sockets
        self._loop = sockets.loop
        self._receive = receive
        self._ended = ended
        self._wire: Wire | None = None
        self._own_key = b""
        self._is_up = False
        self._is_scheduled = False

    def connect(self, number: str, port: int, keys: DialKeys | None) -> None:
        """Start connecting to a numeric address. Frames can be sent at once."""
        self._own_key = b"" if keys is None else keys.own.public
        wire = self._wire = self._sockets.dialer.connect(number, port, keys, False, self._on_event)
        if wire is None:
            self._loop.call_soon(self._ended, "no socket could be opened", False)
        else:
            self._loop.add_reader(wire.descriptor, self._read)

    def send(self, frame: bytes) -> None:
        """Queue a frame. It is dropped if the connection has ended, which `ended` reports."""
        if self._wire is None:
            return
        socket = self._wire.socket
        try:
            socket.send(frame, _NOBLOCK)
        except zmq.Again:
            return
        # A send can consume the signal of the edge-triggered descriptor.
        if int(socket.getsockopt(zmq.EVENTS)) & _READABLE:
            self._read_soon()

    def close(self) -> None:
        """Close the socket without calling `ended`. Idempotent."""
        wire, self._wire = self._wire, None
        if wire is not None:
            self._loop.remove_reader(wire.descriptor)
            wire.close(_LINGER_MS if self._is_up else 0)

    def _read_soon(self) -> None:
        if not self._is_scheduled:
            self._is_scheduled = True
            self._loop.call_soon(self._read)

    def _read(self) -> None:
        self._is_scheduled = False
        for _ in range(_FRAMES_PER_TURN_MAX):
            wire = self._wire
            if wire is None or not int(wire.socket.getsockopt(zmq.EVENTS)) & _READABLE:
                return
            self._receive(wire.socket.recv(_NOBLOCK))
        self._read_soon()

    def _on_event(self, _wire: Wire, event: int, value: int) -> None:
        if event == zmq.EVENT_HANDSHAKE_SUCCEEDED:
            self._is_up = True
            return
        self._read()
        if self._wire is None:
            return
        why, is_refusal = "the connection ended", False
        if not self._is_up:
            why, is_refusal = _dial_fault(event, value, self._own_key)
        self._is_up = False
        self.close()
        self._ended(why, is_refusal)


def _dial_fault(event: int, value: int, own_key: bytes) -> tuple[str, bool]:
    if event == zmq.EVENT_HANDSHAKE_FAILED_AUTH:
        return (
            f"it does not trust this client's key: add {own_key.hex()} to the members' trusted "
            "file or clients file, or use a current client_key"
        ), True
    is_protocol = event == zmq.EVENT_HANDSHAKE_FAILED_PROTOCOL
    if is_protocol and value == zmq.PROTOCOL_ERROR_ZMTP_MECHANISM_MISMATCH:
        if own_key:
            return (
                "it has no keys but this client does: omit keys, client_key and cluster_key",
                True,
            )
        return "it requires keys but this client has none: set client_key or keys", True
    if not event & HANDSHAKE_FAILED and event != zmq.EVENT_DISCONNECTED:
        return "it does not accept connections", False
    aborted = "it aborted the handshake: it may be a proxy with no member behind it"
    if own_key:
        return (
            f"{aborted}, or have no keys, another cluster_key than this "
            "client's key is for, or a key that this client's trusted file lacks"
        ), False
    return f"{aborted}, require keys, or not be a member", False
