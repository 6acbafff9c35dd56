"""Inspect and close TCP connections that libzmq has accepted, for which it has no API.

libzmq may close a descriptor, and its number may be reused, before we are notified. A shutdown
therefore duplicates the descriptor and verifies that it is still the same connection.
"""

import _socket
import contextlib
import fcntl
import os
import socket
import struct
import sys
import termios
from collections.abc import Iterator
from typing import NamedTuple

# struct tcp_info of Linux: tcpi_bytes_acked and tcpi_bytes_received.
_TRAFFIC = struct.Struct("=120xQQ")
_TCP_INFO = 11  # some Python builds lack socket.TCP_INFO
# With any other type, a default timeout would make the descriptor non-blocking for its owner.
_UNTOUCHED = socket.SOCK_STREAM | getattr(socket, "SOCK_NONBLOCK", 0)


class _Borrowed(_socket.socket):
    """A socket that never closes its descriptor, even if a signal handler raises before it is
    assigned. Its base is not `socket.SocketType`, which gevent replaces."""

    __del__ = _socket.socket.detach


class TcpConnection(NamedTuple):
    """An accepted connection. `peer` is the remote `host:port`."""

    descriptor: int
    local_port: int
    peer: str


class Traffic(NamedTuple):
    """The bytes that the remote end of a connection has acknowledged, and those it has sent."""

    acknowledged: int
    received: int


def identify(descriptor: int, local_port: int) -> TcpConnection | None:
    """Return the connection to `local_port` that has this descriptor now, or None.

    It makes no duplicate. That fails if the process has no descriptor left, and None would tell the
    listener to forget a connection that its peer goes on using.
    """
    found = _borrow(descriptor)
    tcp = None if found is None else _describe(found, descriptor)
    return tcp if tcp is not None and tcp.local_port == local_port else None


def hang_up(tcp: TcpConnection) -> bool:
    """Shut a connection down, which libzmq sees as a disconnect. Return False if it is gone."""
    with _pinned(tcp.descriptor) as found:
        if found is None or _describe(found, tcp.descriptor) != tcp:
            return False
        with contextlib.suppress(OSError):  # the peer closed it first
            found.shutdown(socket.SHUT_RDWR)
        return True


def hang_up_early(descriptor: int, local_port: int, acknowledged_max: int) -> TcpConnection | None:
    """Shut a connection to `local_port` down and return it, unless it has acknowledged more."""
    with _pinned(descriptor) as found:
        if found is None:
            return None
        tcp, traffic = _describe(found, descriptor), traffic_of(found.fileno())
        if tcp is None or tcp.local_port != local_port:
            return None
        if traffic is None or traffic.acknowledged > acknowledged_max:
            return None
        with contextlib.suppress(OSError):  # the peer closed it first
            found.shutdown(socket.SHUT_RDWR)
        return tcp


def bytes_received(tcp: TcpConnection) -> int | None:
    """Return the bytes received on a connection, or None if unknown. Linux only."""
    traffic = traffic_of(tcp.descriptor)
    is_same = identify(tcp.descriptor, tcp.local_port) == tcp
    return traffic.received if traffic is not None and is_same else None


def traffic_of(descriptor: int) -> Traffic | None:
    """Return the counts of whichever connection has this descriptor now, or None. Linux only.

    It only reads, so it does without a duplicate. It is cheap, and works when none can be made.
    """
    if sys.platform != "linux" or (found := _borrow(descriptor)) is None:
        return None
    try:
        info = found.getsockopt(socket.IPPROTO_TCP, _TCP_INFO, _TRAFFIC.size)
        return Traffic(*_TRAFFIC.unpack(info))
    except OSError, struct.error:
        return None


def bytes_unread(descriptor: int) -> int | None:
    """Return the received bytes that the kernel still holds, or None if the descriptor is gone."""
    try:
        count = fcntl.ioctl(descriptor, termios.FIONREAD, bytes(4))
    except OSError:
        return None
    return int.from_bytes(count, sys.byteorder)


def _borrow(descriptor: int) -> _Borrowed | None:
    """Return None if the descriptor is not a socket."""
    try:
        return _Borrowed(-1, _UNTOUCHED, 0, descriptor)
    except OSError, ValueError:
        return None


@contextlib.contextmanager
def _pinned(descriptor: int) -> Iterator[_Borrowed | None]:
    """Yield a socket on a duplicate of the descriptor, or None if it is not a socket."""
    duplicate = None
    with contextlib.suppress(OSError):
        duplicate = os.dup(descriptor)
    if duplicate is None:
        yield None
        return
    try:
        yield _borrow(duplicate)
    finally:
        os.close(duplicate)


def _describe(found: _Borrowed, descriptor: int) -> TcpConnection | None:
    """Return None for a socket that is not connected, such as a listener."""
    try:
        local, peer = found.getsockname(), found.getpeername()
        host, port = peer[:2]
        return TcpConnection(descriptor, local[1], f"{host}:{port}")
    except OSError, ValueError, IndexError, TypeError:
        return None
