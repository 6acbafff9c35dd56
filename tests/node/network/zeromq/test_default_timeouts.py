"""A member's default timeouts end the links to a peer that says nothing. Other tests lengthen them.

A stall can only delay these results, so the waits are short and the lower bounds are safe.
"""

from __future__ import annotations

import asyncio
import socket
import time

import pytest
import zmq

from gossip.membership import NodeId
from node import Settings
from node.network.transport.lanes import Lane
from node.system.assembly import build_environment
from tests.node.network.zeromq.stage import HOST, RecordingInbox, process, send_data
from tests.support.waiting import until

STALL_S = 10.0


@pytest.fixture
def patient_members():
    """Replace the fixture that passes longer timeouts."""


@pytest.mark.slow
async def test_default_timeouts_end_a_mute_dial_a_mute_connection_and_a_frozen_link():
    transport = (await build_environment(Settings(port=0, found=True))).transport
    inbox = RecordingInbox()
    await transport.bind()
    transport.open(NodeId(HOST, transport.control_port, 1), inbox)

    async def expect(timeout_s, fact):
        async with asyncio.timeout(timeout_s + STALL_S):
            await inbox.until(fact)
        return time.monotonic() - began

    try:
        with process() as child, socket.create_server((HOST, 0)) as listener:
            frozen = child.id(5)
            transport.keep_links([frozen])
            await until(lambda: transport._control.has_heartbeat(frozen))
            child.stop()

            began = time.monotonic()
            mute = NodeId(HOST, listener.getsockname()[1], 6)  # accepts, but never sends a greeting
            transport.learn(mute, mute.port, 2)
            send_data(transport, mute, b"waits for the link")
            wire = transport._data._links[mute].wire.socket
            # Loopback cannot lose a packet, so these two are checked where libzmq reads them.
            assert wire.getsockopt(zmq.CONNECT_TIMEOUT) == 1000
            assert wire.getsockopt(zmq.TCP_MAXRT) == 10_000
            with socket.create_connection((HOST, transport.control_port)):
                dropped_s, refused_s, _ = await asyncio.gather(
                    expect(2.0, lambda: inbox.dropped == [(mute, b"waits for the link")]),
                    expect(2.0, lambda: inbox.refused[Lane.CONTROL, "handshake"]),
                    expect(1.0 + 3.0, lambda: (frozen, Lane.CONTROL) in inbox.lost),
                )
        assert min(dropped_s, refused_s) > 1.9
    finally:
        await transport.close()
