"""Send one control frame in the name of a process that has exited, without binding a port."""

import contextlib
import threading
from collections.abc import Iterable

import zmq

from gossip.membership import NodeId
from node.base.addresses import endpoint, without_brackets
from node.network.transport.handshake import Hello, pack_hello
from node.network.transport.keys import KeyPair
from node.network.transport.lanes import Lane
from node.network.transport.wire import DATA_VERSION_MAX, DATA_VERSION_MIN
from node.network.zeromq.auth import ZAP_DOMAIN

TIMEOUT_S = 2.0
LAST_LINK_NUMBER = 2**64 - 1  # supersedes every connection that the process opened

Curve = tuple[KeyPair, bytes]
"""Our key pair, and the public key that the peer must prove."""


class NoticeSender:
    """Starts its threads at once, because libzmq aborts a process in which it cannot start one,
    and a shortage of threads is a likely time for an exit."""

    def __init__(self) -> None:
        self._context = zmq.Context()
        self._context.socket(zmq.DEALER).close()  # the first socket starts the threads
        self._has_sent = False

    def send_as(
        self,
        sender: NodeId,
        data_port: int,
        frame: bytes,
        peers: Iterable[tuple[NodeId, Curve | None]],
    ) -> None:
        """Send `frame` to each peer over a new connection, in the background.

        Delivery is not confirmed. A process with another uid than the peer's drops the frame.
        Raises OSError if no socket can be opened.
        """
        self._has_sent = True
        versions = (DATA_VERSION_MIN, DATA_VERSION_MAX)
        for peer, curve in peers:
            hello = Hello(sender, Lane.CONTROL, data_port, peer.uid, LAST_LINK_NUMBER, *versions)
            # A send fails if the connection has already been refused.
            with self._socket() as socket, contextlib.suppress(zmq.ZMQError):
                socket.setsockopt(zmq.LINGER, int(TIMEOUT_S * 1000))
                socket.setsockopt(zmq.RECONNECT_IVL, -1)
                socket.setsockopt(zmq.MAXMSGSIZE, 1024)
                socket.setsockopt(zmq.IPV6, int(":" in peer.host))
                socket.setsockopt_string(zmq.ZAP_DOMAIN, ZAP_DOMAIN)  # require ZMTP 3
                if curve is not None:
                    own, server_key = curve
                    socket.setsockopt(zmq.CURVE_PUBLICKEY, own.public)
                    socket.setsockopt(zmq.CURVE_SECRETKEY, own.secret)
                    socket.setsockopt(zmq.CURVE_SERVERKEY, server_key)
                socket.connect(endpoint(without_brackets(peer.host), peer.port))
                socket.send(pack_hello(hello), zmq.NOBLOCK)
                socket.send(frame, zmq.NOBLOCK)

    def _socket(self) -> zmq.Socket[bytes]:
        try:
            return self._context.socket(zmq.DEALER)
        except zmq.ZMQError as error:
            raise OSError(error.errno, error.strerror) from error

    def close(self) -> None:
        """End the threads. A silent peer delays the process's exit by at most `TIMEOUT_S`."""
        if self._has_sent:
            with contextlib.suppress(RuntimeError):  # without a thread, the caller has to wait
                threading.Thread(target=self._context.term, name="tenure-exit-report").start()
                return
        self._context.term()
