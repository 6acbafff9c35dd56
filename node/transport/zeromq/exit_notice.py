"""Send one control frame in the name of a process that has exited, without binding a port."""

from __future__ import annotations

import contextlib
from collections.abc import Iterable

import zmq

from gossip.membership import NodeId
from node.addresses import endpoint, without_brackets
from node.transport.handshake import Hello, pack_hello
from node.transport.interface import Lane
from node.transport.keys import KeyPair
from node.transport.wire import DATA_VERSION_MAX, DATA_VERSION_MIN
from node.transport.zeromq.auth import ZAP_DOMAIN

TIMEOUT_S = 2.0
LAST_LINK_NUMBER = 2**64 - 1  # supersedes every connection that the process opened

Curve = tuple[KeyPair, bytes]
"""Our key pair, and the public key that the peer must prove."""


def send_as(
    sender: NodeId, data_port: int, frame: bytes, peers: Iterable[tuple[NodeId, Curve | None]]
) -> None:
    """Send `frame` to each peer over a new connection, blocking for at most `TIMEOUT_S`.

    Delivery is not confirmed. A process with another uid than the peer's drops the frame.
    """
    versions = (DATA_VERSION_MIN, DATA_VERSION_MAX)
    with zmq.Context() as context:  # its end waits for the sockets to send
        for peer, curve in peers:
            hello = Hello(sender, Lane.CONTROL, data_port, peer.uid, LAST_LINK_NUMBER, *versions)
            # A send fails if the connection has already been refused.
            with context.socket(zmq.DEALER) as socket, contextlib.suppress(zmq.ZMQError):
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
