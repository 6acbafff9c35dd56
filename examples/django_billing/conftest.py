"""A real member for each test."""

import asyncio

import pytest
from anyio.from_thread import start_blocking_portal

from node import BlockingClient, Settings, Workers, embed
from proj import member


@pytest.fixture
def cluster(transactional_db, monkeypatch, tmp_path):
    lease = f"sqlite:{tmp_path}/leases.db"  # the source of fencing tokens
    settings = Settings(port=0, found=True, journal="memory:", lease=lease)
    monkeypatch.setattr(Workers, "run", staticmethod(asyncio.to_thread))  # for the test database
    setup = [getattr(member, name) for name in member.__all__]
    with (
        start_blocking_portal() as portal,
        portal.wrap_async_context_manager(embed(settings, setup=setup)) as system,
        BlockingClient(seeds=[f"127.0.0.1:{system.cluster.self_id.port}"]) as client,
    ):
        monkeypatch.setattr("proj.cluster.client", client)
        yield client
