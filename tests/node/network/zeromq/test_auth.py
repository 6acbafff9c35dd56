"""The ZAP authenticator, with requests in libzmq's format."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest
import zmq

from node.network.zeromq.auth import ZAP_DOMAIN, ZAP_ENDPOINT, Authenticator
from tests.node.network.zeromq.stage import HOST, on_both_loops
from tests.support.waiting import until

KEY = b"\1" * 32
FAILING_KEY = b"\3" * 32
DOMAIN = ZAP_DOMAIN.encode()


class Asker:
    """An authenticator that trusts one key, and a client socket."""

    def __init__(self, socket: zmq.Socket[bytes], asked: list[tuple[bytes, str]]) -> None:
        self._socket = socket
        self.asked = asked

    def ask(self, *request: bytes) -> None:
        """Send one request."""
        self._socket.send_multipart([b"", *request], zmq.NOBLOCK)

    async def answer(self) -> list[bytes]:
        """Wait for the next reply."""
        await until(lambda: self._socket.poll(0))
        return self._socket.recv_multipart()[1:]


@asynccontextmanager
async def asker() -> AsyncIterator[Asker]:
    """Yield the fixture and close it afterwards."""
    asked: list[tuple[bytes, str]] = []

    def is_trusted(key: bytes, host: str) -> bool:
        asked.append((key, host))
        if key == FAILING_KEY:
            raise LookupError("injected")
        return key == KEY

    context: zmq.Context[zmq.Socket[bytes]] = zmq.Context()
    authenticator = Authenticator(context, asyncio.get_running_loop(), is_trusted)
    socket = context.socket(zmq.DEALER)
    socket.setsockopt(zmq.LINGER, 0)
    socket.connect(ZAP_ENDPOINT)
    try:
        yield Asker(socket, asked)
    finally:
        socket.close()
        authenticator.close()
        authenticator.close()
        context.term()


@on_both_loops
async def test_only_a_trusted_key_is_accepted() -> None:
    """200 with the key in hex for a trusted one, 400 for any other; both echo the request's id."""
    async with asker() as client:
        client.ask(b"1.0", b"7", DOMAIN, HOST.encode(), b"", b"CURVE", KEY)
        assert await client.answer() == [b"1.0", b"7", b"200", b"", KEY.hex().encode(), b""]
        client.ask(b"1.0", b"8", DOMAIN, HOST.encode(), b"", b"CURVE", b"\2" * 32)
        assert (await client.answer())[:3] == [b"1.0", b"8", b"400"]
        assert client.asked == [(KEY, HOST), (b"\2" * 32, HOST)]


@pytest.mark.parametrize(
    "request_parts",
    [
        [b"1.0"],
        [b"1.0", b"1", DOMAIN, HOST.encode(), b"", b"NULL"],
        [b"1.0", b"1", DOMAIN, HOST.encode(), b"", b"NULL", KEY],
        [b"1.0", b"1", DOMAIN, HOST.encode(), b"", b"PLAIN", b"user", b"password"],
        [b"2.0", b"1", DOMAIN, HOST.encode(), b"", b"CURVE", KEY],
        [b"1.0", b"1", DOMAIN, HOST.encode(), b"", b"CURVE", KEY[:31]],
        [b"1.0", b"1", DOMAIN, HOST.encode(), b"", b"CURVE", KEY, b""],
    ],
)
@on_both_loops
async def test_malformed_request_is_refused(request_parts: list[bytes]) -> None:
    """Another mechanism, another version or a short key gets 400 without a trust check."""
    async with asker() as client:
        client.ask(*request_parts)
        assert (await client.answer())[2] == b"400"
        assert client.asked == []


@on_both_loops
async def test_requests_beyond_one_batch_are_answered() -> None:
    """The descriptor is edge-triggered and signals only once."""
    async with asker() as client:
        numbers = [b"%d" % number for number in range(500)]
        for number in numbers:
            client.ask(b"1.0", number, DOMAIN, HOST.encode(), b"", b"CURVE", KEY)
        assert [(await client.answer())[1] for _ in numbers] == numbers


@on_both_loops
async def test_a_failing_trust_check_refuses_one_client_and_serves_the_next() -> None:
    """An unanswered request would block the REP socket, and every later handshake, for good."""
    errors: list[object] = []
    asyncio.get_running_loop().set_exception_handler(
        lambda _loop, context: errors.append(context["exception"])
    )
    async with asker() as client:
        client.ask(b"1.0", b"1", DOMAIN, HOST.encode(), b"", b"CURVE", FAILING_KEY)
        client.ask(b"1.0", b"2", DOMAIN, HOST.encode(), b"", b"CURVE", KEY)
        assert (await client.answer())[1:3] == [b"1", b"500"]
        assert (await client.answer())[1:3] == [b"2", b"200"]
    assert [type(error) for error in errors] == [LookupError]
