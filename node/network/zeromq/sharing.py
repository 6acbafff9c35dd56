"""Share the sockets of the control lane with the thread that renews contact during a block.

ZeroMQ sockets are not thread-safe. **Each call of such a socket holds the lane's lock, and nothing
else runs under that lock.** The rest of the transport cannot break this, because a `SharedContext`
gives it only a `SharedSocket`. So the event loop may block or resume between any two calls:

- The thread keeps what it reads for the loop, which gets every frame once and in order.
- It neither reads nor sends in the middle of one of the loop's messages.
- It sends only after the link's Hello, and never touches a link that waits for room.
- It waits only briefly for the lock.
- It trusts only the connections and keys that the loop has accepted, and changes no table.

A socket is closed under the lock too. A forked child has no such thread, and uses no socket.
"""

from __future__ import annotations

import asyncio
import contextlib
import functools
import threading
from collections import deque
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any, cast

import zmq

from gossip.membership import NodeId
from node.network.transport.client_links import CLIENT_DATA, CLIENT_HELLO
from node.network.transport.lanes import Lane

if TYPE_CHECKING:
    from node.network.transport.outbox import ControlOutbox
    from node.network.zeromq.links import Links
    from node.network.zeromq.listener import Identity, Listener
    from node.network.zeromq.security import Security

UNREAD_BYTES_MAX = 32 * 1024 * 1024
_LOCK_S = 0.02
_PART_BYTES = 256  # the memory of an empty part
_NOBLOCK, _POLLIN, _POLLOUT = int(zmq.NOBLOCK), int(zmq.POLLIN), int(zmq.POLLOUT)


class SharedContext(zmq.Context[Any]):
    """A context whose sockets all have one lock."""

    _lock: threading.RLock  # pyzmq takes an attribute without an annotation for a socket option

    def __init__(self) -> None:
        super().__init__()
        self._lock = threading.RLock()

    def socket(self, *args: Any, **options: Any) -> Any:
        """Return a `SharedSocket`."""
        return SharedSocket(super().socket(*args, **options), self._lock)


class SharedSocket:
    """Stands in for a `zmq.Socket` on the event loop, and has a few methods for the thread."""

    def __init__(self, socket: zmq.Socket[bytes], lock: threading.RLock) -> None:
        self._socket = socket
        self._lock = lock
        self._unread: deque[zmq.Frame] = deque()  # the thread has read these parts for the loop
        self._unread_bytes = 0
        self._has_more = False  # the last part that the loop has received does not end its message
        self._has_sent = False  # the loop's last send has completed a message

    # The event loop

    def __getattr__(self, name: str) -> Any:
        with self._lock:
            value = getattr(self._socket, name)
        return functools.partial(self._call, value) if callable(value) else value

    def _call(self, method: Callable[..., object], *args: object, **options: object) -> object:
        with self._lock:
            return method(*args, **options)

    def recv(self, flags: int, *, copy: bool = True) -> bytes | zmq.Frame:
        """Return the next part, beginning with those that the thread has read."""
        with self._lock:
            if self._unread:
                part = self._unread.popleft()
                self._unread_bytes -= len(part) + _PART_BYTES
            else:
                part = self._socket.recv(flags, copy=False)
            self._has_more = part.more
        return part.bytes if copy else part

    def recv_multipart(self, flags: int) -> list[bytes | zmq.Frame]:
        """Return the next message."""
        parts = [self.recv(flags)]
        while self._has_more:
            parts.append(self.recv(flags))
        return parts

    def send(self, part: bytes, flags: int, *, copy: bool = True) -> None:
        """Send a part. Raises `zmq.Again` if the socket is full."""
        with self._lock:
            self._has_sent = False
            self._socket.send(part, flags, copy=copy)
            self._has_sent = not flags & zmq.SNDMORE

    def getsockopt(self, option: int) -> int | bytes:
        """Return an option, as if the thread had read nothing."""
        with self._lock:
            if option == zmq.RCVMORE:
                return self._has_more
            value = self._socket.getsockopt(option)
            return int(value) | _POLLIN if option == zmq.EVENTS and self._unread else value

    # The thread

    @contextlib.contextmanager
    def _briefly_locked(self) -> Iterator[None]:
        """Raise `zmq.Again` instead of waiting, because the alarm can hold the lock's owner."""
        if not self._lock.acquire(timeout=_LOCK_S):
            raise zmq.Again
        try:
            yield
        finally:
            self._lock.release()

    @property
    def has_unread(self) -> bool:
        """Whether something waits for the loop."""
        return bool(self._unread)

    @property
    def is_full(self) -> bool:
        """Whether so much waits for the loop that the thread reads no more."""
        return self._unread_bytes > UNREAD_BYTES_MAX

    def read_ahead(
        self, reply: Callable[[list[bytes]], list[bytes] | None] | None = None
    ) -> list[zmq.Frame] | None:
        """Return the next message, if any. It is kept for the loop, unless `reply` answers it."""
        with contextlib.suppress(zmq.ZMQError), self._briefly_locked():
            if self.is_full or self._socket.getsockopt(zmq.RCVMORE):
                return None
            parts = self._socket.recv_multipart(_NOBLOCK, copy=False)
            if reply is not None and (answer := reply([part.bytes for part in parts])):
                self._socket.send_multipart(answer, _NOBLOCK)
            else:
                self._unread += parts
                self._unread_bytes += sum(len(part) + _PART_BYTES for part in parts)
            return parts
        return None

    def has_room(self) -> bool:
        """Return whether `send_between` would send.

        Asking a full socket could consume the signal for which the loop is waiting.
        """
        with contextlib.suppress(zmq.ZMQError), self._briefly_locked():
            return self._has_sent and bool(int(self._socket.getsockopt(zmq.EVENTS)) & _POLLOUT)
        return False

    def send_between(self, frame: bytes) -> None:
        """Send a frame between two messages of the loop, or drop it."""
        with contextlib.suppress(zmq.ZMQError), self._briefly_locked():
            if self._has_sent:
                self._socket.send(frame, _NOBLOCK)


class SharedLane:
    """Implements `SideLane`. It only looks up single entries in the tables of the loop."""

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        listener: Listener,
        links: Links[ControlOutbox],
        security: Security | None,
    ) -> None:
        self._loop = loop
        self._listener = listener
        self._links = links
        self._security = security
        self._authenticator = None if security is None else security.authenticators[Lane.CONTROL]
        self._redialled: dict[bytes, Identity] = {}  # by routing id; the loop has no Hello yet
        self._is_waking = False

    def read_ahead(self, has_time: Callable[[], bool]) -> list[tuple[NodeId | None, bytes]]:
        """See `SideLane.read_ahead`."""
        socket = _shared(self._listener.socket)
        if socket is None:
            return []
        if not socket.has_unread:
            self._redialled.clear()
        found: list[tuple[NodeId | None, bytes]] = []
        try:
            # A newcomer may wait for its admission, or among the frames that no longer fit.
            if not self._admit_trusted(has_time) or socket.is_full:
                found.append((None, b""))
            while has_time() and (parts := socket.read_ahead()) is not None:
                if len(parts) == 2 and not parts[1].bytes.startswith((CLIENT_HELLO, CLIENT_DATA)):
                    found.append((self._sender_of(*parts), parts[1].bytes))
        finally:
            self._wake_loop()
        return found

    def _admit_trusted(self, has_time: Callable[[], bool]) -> bool:
        """Admit the trusted keys, as the loop would. False if a process with another one waits.

        Peers redial after a pause, and only its first frame tells a client from a newcomer.
        """
        security, authenticator = self._security, self._authenticator
        if security is None or authenticator is None:
            return True
        if (socket := _shared(authenticator.socket)) is None:
            return True
        admit = functools.partial(authenticator.admit, trusts=security.trusts)
        while has_time() and socket.read_ahead(admit) is not None:
            pass
        return not socket.has_unread

    def _sender_of(self, first: zmq.Frame, frame: zmq.Frame) -> NodeId | None:
        route = first.bytes
        known = self._listener.identity_of(route) or self._redialled.get(route)
        is_new = known is None
        known = known or self._listener.earlier_identity(route, frame.bytes)
        if known is None or (known.user_id and frame.get("User-Id") != known.user_id):
            return None
        if is_new:
            self._redialled[route] = known
        return known.sender

    def _wake_loop(self) -> None:
        """The descriptors are edge-triggered, and reading has consumed their signals."""
        if not self._is_waking:
            self._is_waking = True
            with contextlib.suppress(RuntimeError):  # the loop has been closed
                self._loop.call_soon_threadsafe(self._woken)

    def _woken(self) -> None:
        self._is_waking = False  # first, so that a later read wakes the loop again
        self._listener.read_soon()
        if self._authenticator is not None:
            self._authenticator.read_soon()

    def is_linked(self, peer: NodeId) -> bool:
        """See `SideLane.is_linked`."""
        socket = _shared(self._links.socket_to(peer))
        return socket is not None and self._listener.hears(peer) and socket.has_room()

    def send(self, to: NodeId, frame: bytes) -> None:
        """See `SideLane.send`."""
        if (socket := _shared(self._links.socket_to(to))) is not None:
            socket.send_between(frame)


def _shared(socket: zmq.Socket[bytes] | None) -> SharedSocket | None:
    return cast("SharedSocket | None", socket)
