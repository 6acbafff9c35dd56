"""The `cluster` fixture."""

import pytest

from bench.harness.ports import free_port
from node.client import channels
from tests.node.client.support import LONG_S, LoopbackCluster


@pytest.fixture
async def cluster(monkeypatch):
    # A stall of a busy machine must not look like a paused member.
    monkeypatch.setattr(channels, "FRESH_S", LONG_S)
    monkeypatch.setattr(channels, "SILENCE_S", LONG_S)
    started = LoopbackCluster()
    async with started.stack:
        yield started


@pytest.fixture
def hidden_data_ports(monkeypatch):
    """Members advertise a data port that refuses connections, as seen from behind a balancer."""
    port = free_port()
    monkeypatch.setattr(
        channels, "_target", lambda m: channels.Target("127.0.0.1", port, m.id.uid, m.public_key)
    )
