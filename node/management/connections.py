"""Limit the descriptors and the memory that HTTP connections can take from a member.

A new connection displaces the least recently used one. Refusing it instead would let idle
connections shut out the health probes.
"""

import asyncio
import contextlib
from collections.abc import Callable, Iterator
from typing import cast

from node.base.descriptors import share_of_descriptors

CONNECTIONS_MAX = 128  # and at most an eighth of the process's file descriptors
REQUEST_BYTES_MAX = 64 * 1024
_LAST_RESPONSE_S = 1.0  # for the error that an oversized request gets


class Connections:
    """The open connections of one server, the least recently used first."""

    def __init__(self) -> None:
        self._open: dict[object, _Connection] = {}  # by transport
        self._kept: set[object] = set()

    def limited(self, serve: Callable[[], asyncio.Protocol]) -> Callable[[], asyncio.Protocol]:
        """Return a protocol factory that applies the limits to the protocols of `serve`."""
        return lambda: _Connection(self, serve())

    def used(self, transport: object) -> None:
        """Record that a connection has sent a complete request."""
        connection = self._open.pop(transport, None)
        if connection is not None:
            self._open[transport] = connection
            connection.request_bytes = 0
            connection.extra_bytes = None

    def allow(self, transport: object, extra_bytes: int) -> None:
        """Say, once its headers are known, by how much a request may exceed the limit."""
        if (connection := self._open.get(transport)) is not None:
            connection.allow(extra_bytes)

    @contextlib.contextmanager
    def keeping(self, transport: object) -> Iterator[None]:
        """Keep a connection from being displaced, while an operator waits for a result."""
        self._kept.add(transport)
        try:
            yield
        finally:
            self._kept.discard(transport)

    def opened(self, connection: _Connection) -> None:
        """Add a connection, and close one if there are too many."""
        self._open[connection.transport] = connection
        if len(self._open) > share_of_descriptors(8, CONNECTIONS_MAX):
            oldest = next(each for each in self._open if each not in self._kept)
            self._open.pop(oldest).transport.abort()  # `close` would wait for a slow reader

    def closed(self, connection: _Connection) -> None:
        """Forget a connection."""
        self._open.pop(connection.transport, None)


class _Connection(asyncio.Protocol):
    """Passes a connection's events to `inner`, until a request exceeds `REQUEST_BYTES_MAX`."""

    transport: asyncio.Transport

    def __init__(self, connections: Connections, inner: asyncio.Protocol) -> None:
        self.request_bytes = 0
        self.extra_bytes: int | None = None  # until the request's handler has decided
        self._excess = b""  # of one read, which has overtaken that decision
        self._connections = connections
        self._inner = inner
        self._closer: asyncio.TimerHandle | None = None

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = cast(asyncio.Transport, transport)
        self._inner.connection_made(transport)
        self._connections.opened(self)

    def data_received(self, data: bytes) -> None:
        if self._closer is not None:
            self._excess = b""  # the request now has a gap
            return
        room = REQUEST_BYTES_MAX + (self.extra_bytes or 0) - self.request_bytes
        self.request_bytes += min(len(data), room)
        if len(data) > room:
            loop = asyncio.get_running_loop()
            self._closer = loop.call_later(_LAST_RESPONSE_S, self.transport.abort)
        self._inner.data_received(data[:room])
        if len(data) > room and self.extra_bytes is None:
            self._excess = data[room:]
            self.transport.pause_reading()

    def allow(self, extra_bytes: int) -> None:
        self.extra_bytes = extra_bytes
        excess, self._excess = self._excess, b""
        if excess and self._closer is not None:
            self._closer.cancel()
            self._closer = None
            self.transport.resume_reading()
            self.data_received(excess)

    def eof_received(self) -> bool | None:
        return self._inner.eof_received()

    def pause_writing(self) -> None:
        self._inner.pause_writing()

    def resume_writing(self) -> None:
        self._inner.resume_writing()

    def connection_lost(self, exc: Exception | None) -> None:
        if self._closer is not None:
            self._closer.cancel()
        self._connections.closed(self)
        self._inner.connection_lost(exc)
