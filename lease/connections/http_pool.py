"""HTTP connections for the etcd and Kubernetes stores, with capacity reserved for renewals."""

import asyncio
import contextlib
import email.utils
import enum
import functools
import json
import socket
import ssl
import time
from collections.abc import AsyncIterator
from typing import Any

import aiohttp
from aiohttp.abc import AbstractResolver, ResolveResult

from lease.connections.resolver import look_up, numeric_host, resolves_in_executor
from lease.record import LeaseRecord

BODY_BYTES_MAX = 4_000_000
ABANDONED_MAX = 32
LINGER_S = 3.0
"""How many requests may continue without a caller, and for how long past their time limit."""
TLS_SHUTDOWN_S = 0.1
RETRY_AFTER_MAX_S = 3600.0

_Reply = tuple[aiohttp.ClientResponse, bytes]


class Priority(enum.Enum):
    """A request waits only for requests of its own priority."""

    HOLDER = enum.auto()  # renewals and releases, and the requests that they need
    OTHER = enum.auto()  # reads and acquisitions

    @classmethod
    def of(cls, record: LeaseRecord) -> Priority:
        """Return the priority of a write. Only a holder has a token."""
        return cls.OTHER if record.token is None else cls.HOLDER


REQUESTS_MAX = {Priority.HOLDER: 16, Priority.OTHER: 8}
"""Concurrent requests. Holders get the larger share of a saturated server."""


class TransportError(Exception):
    """No complete reply arrived. The server may have applied the request."""


class _Slots:
    """A semaphore that serves the newest waiter first.

    Under overload, a first-in-first-out queue sends each request just before its caller gives up,
    so every reply is late. The newest request still has most of its time.
    """

    def __init__(self, count: int) -> None:
        self._free = count
        self._waiters: dict[asyncio.Future[None], None] = {}

    async def acquire(self) -> None:
        if self._free:
            self._free -= 1
            return
        waiter = asyncio.get_running_loop().create_future()
        self._waiters[waiter] = None
        try:
            await waiter
        except asyncio.CancelledError:
            self._waiters.pop(waiter, None)
            if waiter.done() and not waiter.cancelled():
                self.release()
            raise

    def release(self) -> None:
        while self._waiters:
            waiter, _ = self._waiters.popitem()
            if not waiter.done():
                waiter.set_result(None)
                return
        self._free += 1


@functools.lru_cache(maxsize=32)  # aiohttp reuses a connection only for the same context
def _as_instance_of(kind: type[ssl.SSLContext], context: ssl.SSLContext) -> ssl.SSLContext:
    """Wrap a context that was made before gevent or truststore replaced `ssl.SSLContext`.

    aiohttp would not recognize it, and would connect without verifying the server. Both event loops
    start TLS through `wrap_bio`.
    """
    wrapper = kind(ssl.PROTOCOL_TLS_CLIENT)
    wrapper.wrap_bio = context.wrap_bio  # type: ignore[method-assign]
    return wrapper


class HttpPool:
    """One store's connections. It ignores proxy variables and `.netrc`, and follows no redirect."""

    def __init__(self) -> None:
        self.closed = False
        self._session: aiohttp.ClientSession | None = None
        self._used_tls = False
        self._requests: set[asyncio.Task[_Reply]] = set()
        self._abandoned: dict[asyncio.Task[_Reply], None] = {}  # oldest first
        self._slots = {priority: _Slots(n) for priority, n in REQUESTS_MAX.items()}

    @contextlib.asynccontextmanager
    async def slot(self, priority: Priority, timeout_s: float) -> AsyncIterator[None]:
        """Reserve capacity for one request. Raises `TransportError` after `timeout_s`."""
        slots = self._slots[priority]
        try:
            async with asyncio.timeout(timeout_s):
                await slots.acquire()
        except TimeoutError:
            raise TransportError(
                f"earlier requests occupied all connections for {timeout_s:g} s"
            ) from None
        try:
            yield
        finally:
            slots.release()

    @contextlib.asynccontextmanager
    async def open(
        self, method: str, url: str, **options: Any
    ) -> AsyncIterator[aiohttp.ClientResponse]:
        """Send a request, with no time limit. Connection failures raise `TransportError`."""
        if self.closed:
            raise TransportError("the store is closed")
        self._used_tls |= url.startswith("https:")
        tls: Any = options.get("ssl")
        if hasattr(tls, "wrap_bio") and not isinstance(tls, ssl.SSLContext):
            options["ssl"] = _as_instance_of(ssl.SSLContext, tls)
        if self._session is None:
            resolver = _Resolver() if resolves_in_executor() else None
            self._session = aiohttp.ClientSession(
                connector=aiohttp.TCPConnector(limit=0, resolver=resolver),
                timeout=aiohttp.ClientTimeout(total=None),
                headers={"User-Agent": "tenure", "Accept": "application/json"},
            )
        try:
            async with self._session.request(
                method, url, allow_redirects=False, **options
            ) as response:
                yield response
        except (aiohttp.ClientError, OSError) as error:
            name = type(error).__name__
            raise TransportError(f"{name}: {error}" if str(error) else name) from error

    async def fetch(self, method: str, url: str, timeout_s: float, **options: Any) -> _Reply:
        """Return the response and its whole body. Raises `TransportError`.

        A request that times out or is cancelled may finish in the background. Aborting it would
        close its connection, and the TLS handshakes of the replacements would slow an overloaded
        server further, until no request finishes in time.
        """
        request = asyncio.create_task(self._fetch(method, url, timeout_s + LINGER_S, options))
        self._requests.add(request)
        request.add_done_callback(self._finished)
        try:
            await asyncio.wait([request], timeout=timeout_s)
        finally:
            if not request.done():
                self._abandoned[request] = None
                if len(self._abandoned) > ABANDONED_MAX:
                    oldest = next(iter(self._abandoned))
                    del self._abandoned[oldest]
                    oldest.cancel()
        if not request.done():
            raise TransportError(f"no answer within {timeout_s:.2g} s")
        if request.cancelled():
            raise TransportError("the store is closed")
        return request.result()

    async def close(self) -> None:
        """Close all connections. Later requests fail."""
        self.closed = True
        for request in self._requests:
            request.cancel()
        if self._requests:
            await asyncio.wait(self._requests)
        session, self._session = self._session, None
        if session is not None:
            await session.close()
            if self._used_tls:
                # aiohttp does not wait for the TLS shutdown of an aborted request's connection,
                # and a loop that ended now would find that connection open.
                await asyncio.sleep(TLS_SHUTDOWN_S)

    async def _fetch(
        self, method: str, url: str, timeout_s: float, options: dict[str, Any]
    ) -> _Reply:
        try:
            async with asyncio.timeout(timeout_s), self.open(method, url, **options) as response:
                return response, await whole_body(response)
        except TimeoutError:
            raise TransportError(f"no answer within {timeout_s:.2g} s") from None

    def _finished(self, request: asyncio.Task[_Reply]) -> None:
        self._requests.discard(request)
        self._abandoned.pop(request, None)
        if not request.cancelled():
            request.exception()  # an abandoned request has no caller to retrieve it


async def whole_body(response: aiohttp.ClientResponse) -> bytes:
    """Read the body to its end. Raises `TransportError` above `BODY_BYTES_MAX`."""
    body = bytearray()
    async for chunk in response.content.iter_any():
        body += chunk
        if len(body) > BODY_BYTES_MAX:
            raise TransportError(f"the reply has more than {BODY_BYTES_MAX} bytes")
    return bytes(body)


class JsonLines:
    """Iterates over a streamed body that has one JSON object per line."""

    def __init__(self, response: aiohttp.ClientResponse) -> None:
        self._response = response
        self._buffer = bytearray()

    def __aiter__(self) -> JsonLines:
        return self

    async def __anext__(self) -> dict[str, Any]:
        while (end := self._buffer.find(b"\n")) < 0:
            if len(self._buffer) > BODY_BYTES_MAX:
                raise TransportError(f"an event has more than {BODY_BYTES_MAX} bytes")
            chunk = await self._response.content.readany()
            if not chunk:
                raise StopAsyncIteration
            self._buffer += chunk
        line = bytes(self._buffer[:end])
        del self._buffer[: end + 1]
        found = json_object(line)
        if found is None:
            raise TransportError(f"cannot parse the event {line[:80]!r}")
        return found


def json_object(raw: bytes) -> dict[str, Any] | None:
    """Parse `raw`. Return None unless it is one complete JSON object."""
    try:
        found = json.loads(raw)
    except ValueError, RecursionError:
        return None
    return found if isinstance(found, dict) else None


def retry_after_s(response: aiohttp.ClientResponse) -> float | None:
    """Return the delay in the `Retry-After` header, which holds seconds or a date."""
    value = response.headers.get("Retry-After", "").strip()
    try:
        if value.isdecimal():
            seconds = float(value)
        else:
            seconds = email.utils.parsedate_to_datetime(value).timestamp() - time.time()
    except ValueError, OverflowError:
        return None
    return min(max(0.0, seconds), RETRY_AFTER_MAX_S)


class _Resolver(AbstractResolver):
    """Replaces aiohttp's resolver where that would wait for the default executor."""

    async def resolve(
        self, host: str, port: int = 0, family: socket.AddressFamily = socket.AF_INET
    ) -> list[ResolveResult]:
        found = await look_up(host, port, family=family, flags=socket.AI_ADDRCONFIG)
        return [
            ResolveResult(
                hostname=host,
                host=numeric_host(address),
                port=port,
                family=found_family,
                proto=protocol,
                flags=socket.AI_NUMERICHOST | socket.AI_NUMERICSERV,
            )
            for found_family, _, protocol, _, address in found
        ]

    async def close(self) -> None:
        """Each lookup's thread ends by itself."""
