"""A real member for each test."""

import asyncio
import uuid

import pytest
from anyio.from_thread import start_blocking_portal

from node import BlockingClient, Settings, Workers, embed
from proj import member


@pytest.fixture
def cluster(transactional_db, monkeypatch, tmp_path):
    lease = f"sqlite:{tmp_path}/leases.db"  # the source of fencing tokens
    name = uuid.uuid4().hex  # a fresh journal needs fresh tables, and each cluster has its own
    settings = Settings(port=0, found=True, journal="memory:", lease=lease, cluster_name=name)
    monkeypatch.setattr(Workers, "run", staticmethod(asyncio.to_thread))  # for the test database
    with (
        start_blocking_portal() as portal,
        portal.wrap_async_context_manager(embed(settings, setup=member.setup)) as system,
        BlockingClient(seeds=[system.cluster.self_id.address], cluster_name=name) as client,
    ):
        monkeypatch.setattr("proj.cluster.client", client)
        yield client
