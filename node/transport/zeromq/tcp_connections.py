"""Inspect and close TCP connections that libzmq has accepted, for which it has no API.

libzmq may close a descriptor, and its number may be reused, before we are notified. Each operation
therefore duplicates the descriptor and verifies that it is still the same connection.
"""

from __future__ import annotations

import contextlib
import os
import socket
import sys
from collections.abc import Iterator
from typing import NamedTuple

# struct tcp_info of Linux: tcpi_bytes_received, 64 bits.
_RECEIVED_AT = 128
_INFO_BYTES = _RECEIVED_AT + 8


class TcpConnection(NamedTuple):
    """An accepted connection. `peer` is the remote `host:port`."""

    descriptor: int
    local_port: int
    peer: str


def identify(descriptor: int, local_port: int) -> TcpConnection | None:
    """Return the connection to `local_port` that has this descriptor now, or None."""
    with _pinned(descriptor) as found:
        if found is None:
            return None
        tcp = _describe(found, descriptor)
        return tcp if tcp is not None and tcp.local_port == local_port else None


def hang_up(tcp: TcpConnection) -> bool:
    """Shut a connection down, which libzmq sees as a disconnect. Return False if it is gone."""
    with _pinned(tcp.descriptor) as found:
        if found is None or _describe(found, tcp.descriptor) != tcp:
            return False
        with contextlib.suppress(OSError):  # the peer closed it first
            found.shutdown(socket.SHUT_RDWR)
        return True


def bytes_received(tcp: TcpConnection) -> int | None:
    """Return the bytes received on a connection, or None if unknown. Linux only."""
    if sys.platform != "linux":
        return None
    with _pinned(tcp.descriptor) as found:
        if found is None or _describe(found, tcp.descriptor) != tcp:
            return None
        try:
            info = found.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, _INFO_BYTES)
        except (AttributeError, OSError):  # some Python builds lack TCP_INFO
            return None
        if len(info) < _INFO_BYTES:
            return None
        return int.from_bytes(info[_RECEIVED_AT:_INFO_BYTES], sys.byteorder)


@contextlib.contextmanager
def _pinned(descriptor: int) -> Iterator[socket.socket | None]:
    """Yield a socket on a duplicate of the descriptor, or None if it is not a socket."""
    found = None
    with contextlib.suppress(OSError):
        duplicate = os.dup(descriptor)
        try:
            found = socket.socket(fileno=duplicate)
        except OSError:
            os.close(duplicate)
    if found is None:
        yield None
    else:
        with found:
            yield found


def _describe(found: socket.socket, descriptor: int) -> TcpConnection | None:
    """Return None for a socket that is not connected, such as a listener."""
    try:
        local, peer = found.getsockname(), found.getpeername()
        host, port = peer[:2]
        return TcpConnection(descriptor, local[1], f"{host}:{port}")
    except (OSError, ValueError, IndexError, TypeError):
        return None
