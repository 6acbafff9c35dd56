"""A probe judges its peer, not the delays of its own event loop."""

import asyncio
import socket
import time

from gossip.events import DialOutcome
from node.network.zeromq.probe import probe
from tests.support.waiting import block_until

TIMEOUT_S = 0.02


async def test_a_greeting_that_arrived_while_the_loop_was_blocked_counts():
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(60)
        probing = asyncio.create_task(probe(*server.getsockname(), TIMEOUT_S))
        await asyncio.sleep(0)
        with server.accept()[0] as connection:
            greet_and_block(connection)
            assert await probing is DialOutcome.ANSWERED


def greet_and_block(connection):
    connection.sendall(b"\xff")
    expired_at = time.monotonic() + 2 * TIMEOUT_S
    block_until(lambda: time.monotonic() > expired_at)
