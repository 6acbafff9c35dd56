"""The ZAP authenticator (ZeroMQ RFC 27) of one lane.

libzmq sends a request after a client has proven its secret key, and holds the connection until the
reply. The reply comes from the event loop. While that is blocked, a thread admits the trusted keys
(`sharing`), and other processes dial again after `handshake_s`.
"""

import asyncio
from collections.abc import Callable

import zmq

from node.network.zeromq.monitor import EdgeReader

ZAP_ENDPOINT = "inproc://zeromq.zap.01"
ZAP_DOMAIN = "tenure"

_VERSION = b"1.0"
_MECHANISM = b"CURVE"
_KEY_BYTES = 32
_REQUESTS_PER_TURN_MAX = 64


class Authenticator:
    """Authenticates the clients of all CURVE listeners in a context.

    `is_trusted(key, host)` receives the client's public key (32 bytes) and numeric address. An
    untrusted key gets status 400: libzmq tells the client and disconnects it before reading a
    frame. A trusted key is attached to each of the client's frames as "User-Id", in hex.
    """

    def __init__(
        self,
        context: zmq.Context[zmq.Socket[bytes]],
        loop: asyncio.AbstractEventLoop,
        is_trusted: Callable[[bytes, str], bool],
    ) -> None:
        self._is_trusted = is_trusted
        # Unlike a REP socket, this one lets a later request be answered before an earlier one.
        self.socket: zmq.Socket[bytes] | None = context.socket(zmq.ROUTER)
        self.socket.setsockopt(zmq.LINGER, 0)
        self.socket.bind(ZAP_ENDPOINT)
        self._edge = EdgeReader(loop, self.socket, self._answer_requests)
        self.read_soon = self._edge.read_soon

    def close(self) -> None:
        """Stop replying; pending handshakes fail. Idempotent. Close the listeners first."""
        if self.socket is not None:
            self._edge.close()
            self.socket.close(0)
            self.socket = None

    def _answer_requests(self) -> bool:
        """Reply to a limited number of requests. Return True when none is left."""
        for _ in range(_REQUESTS_PER_TURN_MAX):
            if self.socket is None:
                return True
            try:
                route, request = _split(self.socket.recv_multipart(zmq.NOBLOCK))
            except zmq.Again:
                return True
            request_id = request[1] if len(request) > 1 else b""
            reply = [_VERSION, request_id, b"500", b"internal error", b"", b""]
            try:
                reply = self._reply(request_id, request)
            finally:
                self.socket.send_multipart([*route, *reply], zmq.NOBLOCK)
        return False

    def _reply(self, request_id: bytes, request: list[bytes]) -> list[bytes]:
        """Build the reply to one request. libzmq drops it if the client has disconnected."""
        if not _is_curve(request):
            return [_VERSION, request_id, b"400", b"only CURVE is supported", b"", b""]
        host, key = request[3].decode("ascii", "replace"), request[6]
        if len(key) != _KEY_BYTES or not self._is_trusted(key, host):
            return [_VERSION, request_id, b"400", b"key not trusted", b"", b""]
        return _admission(request_id, key)

    @staticmethod
    def admit(message: list[bytes], trusts: Callable[[bytes], bool]) -> list[bytes] | None:
        """Return the reply that admits a trusted key, or None for any other request."""
        route, request = _split(message)
        is_known = _is_curve(request) and trusts(request[6])
        return [*route, *_admission(request[1], request[6])] if is_known else None


def _split(message: list[bytes]) -> tuple[list[bytes], list[bytes]]:
    """A routing id and an empty part precede each request."""
    return message[:2], message[2:]


def _is_curve(request: list[bytes]) -> bool:
    return len(request) == 7 and request[0] == _VERSION and request[5] == _MECHANISM


def _admission(request_id: bytes, key: bytes) -> list[bytes]:
    return [_VERSION, request_id, b"200", b"", key.hex().encode(), b""]
