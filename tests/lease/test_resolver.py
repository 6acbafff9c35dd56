"""Names resolve while the application's threads fill the default executor."""

import asyncio
import socket
import threading

import pytest
from aiohttp import test_utils, web

from lease.connections.http_pool import HttpPool
from lease.connections.resolver import look_up
from node.base import addresses
from node.control.discovery import seeds
from tests.support.executors import run_with_full_executor


@pytest.mark.parametrize("resolve", [addresses.resolve, seeds.resolve])
def test_members_and_seeds_are_resolved(resolve):
    assert run_with_full_executor(resolve("localhost"))[0] == "127.0.0.1"


def test_error_of_a_lookup_reaches_its_caller():
    with pytest.raises(socket.gaierror):
        run_with_full_executor(look_up("localhost", None, flags=socket.AI_NUMERICHOST))


def test_a_lookup_without_a_thread_fails_like_any_other_and_can_be_repeated():
    async def twice():
        usual = threading.stack_size(1 << 50)  # No thread can start with such a stack.
        try:
            with pytest.raises(socket.gaierror) as raised:
                await seeds.resolve("localhost")
        finally:
            threading.stack_size(usual)
        assert raised.value.errno == socket.EAI_AGAIN
        return await seeds.resolve("localhost")

    assert run_with_full_executor(twice())[0] == "127.0.0.1"


def test_lookup_that_hangs_cannot_delay_the_exit(monkeypatch):
    monkeypatch.setattr(socket, "getaddrinfo", lambda *_, **__: [threading.current_thread()])
    (thread,) = run_with_full_executor(look_up("localhost", None))
    assert thread.daemon


def test_a_replaced_getaddrinfo_gets_the_arguments_that_asyncio_passes(monkeypatch):
    async def both():
        options = {"family": socket.AF_INET, "flags": socket.AI_ADDRCONFIG}
        stock = asyncio.get_running_loop().getaddrinfo
        expected = await stock("localhost", 80, type=socket.SOCK_STREAM, **options)
        assert await look_up("localhost", 80, **options) == expected

    monkeypatch.setattr(socket, "getaddrinfo", lambda *arguments: arguments)
    with asyncio.Runner(loop_factory=asyncio.SelectorEventLoop) as runner:
        runner.run(both())


def test_http_store_is_reached_by_name():
    async def status():
        pool = HttpPool()
        async with test_utils.TestServer(web.Application()) as server:
            try:
                async with pool.open("GET", f"http://localhost:{server.port}/") as reply:
                    return reply.status
            finally:
                await pool.close()

    assert run_with_full_executor(status()) == 404
