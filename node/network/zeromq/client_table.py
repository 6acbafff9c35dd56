"""The connections of clients to one listener, which also sends their replies."""

from collections.abc import Callable

import zmq

from node.network.transport.client_links import (
    CLIENT_DATA,
    CLIENT_HELLO,
    AcceptClient,
    ClientSession,
)
from node.network.zeromq.tcp_connections import TcpConnection, hang_up

_FIRST_PART = int(zmq.NOBLOCK | zmq.SNDMORE)
_LAST_PART = int(zmq.NOBLOCK)
_READABLE = int(zmq.POLLIN)

CLIENT_OPTIONS: dict[int, int | bytes] = {
    zmq.ROUTER_MANDATORY: 1,  # report a send to an ended connection
    zmq.SNDHWM: 0,  # the gateway limits what clients have not read, in bytes
}


class ClientTable:
    """Passes the frames of clients to their sessions, which decide when a connection ends.

    `wake()` makes the listener read: a send can consume the signal of its edge-triggered socket.
    `trusts(key)` is None without keys.
    """

    def __init__(
        self,
        socket: zmq.Socket[bytes],
        accept: AcceptClient,
        *,
        is_data_lane: bool,
        wake: Callable[[], None],
        trusts: Callable[[bytes], bool] | None,
    ) -> None:
        self.is_data_lane = is_data_lane
        self._socket = socket
        self._accept = accept
        self._wake = wake
        self._trusts = trusts
        self._sessions: dict[bytes, tuple[ClientSession, bytes]] = {}  # with the proven key

    def take(self, routing_id: bytes, frame: bytes) -> bool:
        """Deliver a frame if it continues a client's session, and return whether it did."""
        if not frame.startswith(CLIENT_DATA):
            return False
        known = self._sessions.get(routing_id)
        if known is not None:  # otherwise the session has ended since the frame was sent
            known[0].receive(frame[len(CLIENT_DATA) :])
        return True

    def open(self, routing_id: bytes, frame: bytes, key: bytes, tcp: TcpConnection | None) -> None:
        """Open a session for a frame that begins with `CLIENT_HELLO`."""
        if tcp is None or routing_id in self._sessions:
            return
        # libzmq never reuses the ids that it generates, unlike those that a peer chooses.
        is_generated = len(routing_id) == 5 and routing_id[0] == 0
        if not is_generated or (self._trusts is not None and not self._trusts(key)):
            hang_up(tcp)
            return
        session = self._accept(_Link(self, routing_id, tcp), frame[len(CLIENT_HELLO) :])
        self._sessions[routing_id] = (session, key)

    def drop_distrusted(self) -> None:
        """End the sessions whose key has been revoked."""
        for session, key in list(self._sessions.values()):
            if self._trusts is not None and not self._trusts(key):
                session.close("revoked-key")

    def send(self, routing_id: bytes, frame: bytes) -> bool:
        """Queue a frame for a client. Return False if its connection has ended."""
        socket = self._socket
        if socket.closed:
            return False
        try:
            socket.send(routing_id, _FIRST_PART)
            socket.send(frame, _LAST_PART)
        except zmq.ZMQError:
            self._wake()
            return False
        if int(socket.getsockopt(zmq.EVENTS)) & _READABLE:
            self._wake()
        return True

    def forget(self, routing_id: bytes) -> None:
        """Ignore the further frames of a connection."""
        self._sessions.pop(routing_id, None)


class _Link:
    """Implements `ClientLink`."""

    def __init__(self, table: ClientTable, routing_id: bytes, tcp: TcpConnection) -> None:
        self.is_data_lane = table.is_data_lane
        self._table = table
        self._routing_id = routing_id
        self._tcp = tcp

    def send(self, frame: bytes) -> bool:
        return self._table.send(self._routing_id, frame)

    def close(self) -> None:
        self._table.forget(self._routing_id)
        hang_up(self._tcp)
