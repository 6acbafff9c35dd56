"""Speak a gateway's protocol without a client, and keep a gateway under load."""

from __future__ import annotations

import asyncio
import itertools

import msgpack
import pytest
import zmq
import zmq.asyncio

from node.client import protocol
from node.network.transport.client_links import CLIENT_DATA, CLIENT_HELLO
from node.serialization.messages import message_class
from node.serialization.schema import ANSWERS
from node.serialization.shapes import SHAPES
from tests.node.client.app import Wait, Where
from tests.node.client.support import LONG_S, address

HELLO = CLIENT_HELLO + msgpack.packb([1, 1, "tenure", 0])


def record(*values):
    data = b"".join(map(msgpack.packb, values))
    return CLIENT_DATA + len(data).to_bytes(4, "big") + data


def request(path, tag, body, corr=1, timeout_s=LONG_S):
    """Return a frame that defines a class, and asks with it."""
    cls = message_class(tag) or Where
    definition = record([protocol.DEFINE, 0, tag, SHAPES[cls], SHAPES[ANSWERS[cls]]])
    batch = record([protocol.REQUESTS], [0, corr, path, timeout_s, None, None], body)
    return definition + batch.removeprefix(CLIENT_DATA)


@pytest.fixture
def raw():
    """Connects plain sockets, which send no pings."""
    context = zmq.asyncio.Context()

    async def connect(member, *frames):
        socket = context.socket(zmq.DEALER)
        socket.setsockopt(zmq.RECONNECT_IVL, -1)
        socket.connect(f"tcp://{address(member)}")
        sockets.append(socket)
        for frame in frames:
            await socket.send(frame)
        return socket

    sockets = []
    yield connect
    context.destroy(linger=0)


def dropped(member, reason):
    return member.counters().get(f"client connections dropped: {reason}", 0)


async def under_load(client, change, seen=None):
    """Run `change` while asks without a key flow, and return the addresses that replied."""
    refs = [client.singleton("counter"), *(client.entities("till")[str(n)] for n in range(5))]
    seen, is_done = set() if seen is None else seen, False

    async def call(ref):
        for delay_s in itertools.cycle([0.0, 0.03]):
            seen.add(await ref.ask(Wait(delay_s), LONG_S))
            if is_done:
                return

    await asyncio.gather(*(ref.ask(Where(), LONG_S) for ref in refs))
    calls = asyncio.gather(*map(call, refs * 2))
    try:
        await change()
    finally:
        is_done = True
        await calls
    return seen | {await refs[0].ask(Where(), LONG_S)}
