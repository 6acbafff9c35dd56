"""Read ZeroMQ sockets and their monitor events on the event loop."""

import asyncio
import struct
from collections.abc import Callable

import zmq

HANDSHAKE_FAILED = (
    zmq.EVENT_HANDSHAKE_FAILED_NO_DETAIL
    | zmq.EVENT_HANDSHAKE_FAILED_PROTOCOL
    | zmq.EVENT_HANDSHAKE_FAILED_AUTH
)
_EVENT = struct.Struct("=Hi")
_EVENTS_PER_TURN_MAX = 256


class EdgeReader:
    """Calls `read()` until it returns True (nothing left) whenever `socket` may have input.

    A ZeroMQ descriptor is edge-triggered: it does not signal input that is already waiting.
    """

    __slots__ = ("_descriptor", "_loop", "_read", "_scheduled")

    def __init__(
        self, loop: asyncio.AbstractEventLoop, socket: zmq.Socket[bytes], read: Callable[[], bool]
    ) -> None:
        self._loop = loop
        self._read = read
        self._descriptor = int(socket.getsockopt(zmq.FD))
        loop.add_reader(self._descriptor, self._drain)
        self._scheduled = True
        loop.call_soon(self._drain_again)

    def close(self) -> None:
        """Stop watching the socket. A call of `read` that is already scheduled still happens."""
        self._loop.remove_reader(self._descriptor)

    def _drain_again(self) -> None:
        self._scheduled = False
        self._drain()

    def _drain(self) -> None:
        drained = False
        try:
            drained = self._read()
        finally:
            if not drained:
                self.read_soon()

    def read_soon(self) -> None:
        """Read without a signal of the descriptor."""
        if not self._scheduled:
            self._scheduled = True
            self._loop.call_soon(self._drain_again)


class SocketMonitor:
    """Calls `on_event(event, value)` for each event of `socket` in the mask `events`.

    Create it before the socket binds or connects, and close it before the socket: libzmq's I/O
    thread blocks forever on a monitor without a reader. `name` must be unique within `context`.
    """

    __slots__ = ("_edge", "_on_event", "_reader", "_watched")

    def __init__(
        self,
        context: zmq.Context[zmq.Socket[bytes]],
        socket: zmq.Socket[bytes],
        loop: asyncio.AbstractEventLoop,
        *,
        name: str,
        events: int,
        on_event: Callable[[int, int], None],
    ) -> None:
        self._on_event = on_event
        self._watched: zmq.Socket[bytes] | None = socket
        address = f"inproc://{name}"
        self._reader = context.socket(zmq.PAIR)
        try:
            # Without a high-water mark, the I/O thread never waits for us.
            self._reader.setsockopt(zmq.RCVHWM, 0)
            self._reader.setsockopt(zmq.LINGER, 0)
            socket.monitor(address, events)
            self._reader.connect(address)
        except zmq.ZMQError:
            socket.monitor(None, 0)
            self._reader.close()
            raise
        self._edge = EdgeReader(loop, self._reader, self._read_events)

    def close(self) -> None:
        """Stop delivering events. Idempotent."""
        if self._watched is None:
            return
        self._edge.close()
        self._watched.monitor(None, 0)
        self._watched = None
        self._reader.close()

    def _read_events(self) -> bool:
        for _ in range(_EVENTS_PER_TURN_MAX):
            if self._watched is None:
                return True
            try:
                packed = self._reader.recv(zmq.NOBLOCK)
            except zmq.Again:
                return True
            self._reader.recv(zmq.NOBLOCK)  # the endpoint
            event, value = _EVENT.unpack(packed)
            self._on_event(event, value)
        return False
