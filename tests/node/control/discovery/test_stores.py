"""Real systems find each other through each kind of real store, without seeds."""

import asyncio

import pytest

from bench.harness.etcd import EtcdCluster
from gossip.events import ClusterFounded
from lease import from_url
from node import ActorSystem
from node.control.discovery.lookup import recorded_members
from node.control.discovery.record import decode, record_name
from tests.support.servers.apiserver import ApiServer
from tests.support.servers.postgresql import Postgresql

PATIENCE_S = 90.0
SERVERS = ("postgresql", "etcd", "kubernetes")


@pytest.fixture(
    params=["sqlite", *(pytest.param(kind, marks=getattr(pytest.mark, kind)) for kind in SERVERS)]
)
def url(request, tmp_path):
    if request.param == "postgresql":
        with Postgresql(tcp=True) as server:
            yield server.url("schema=discovery")
    elif request.param == "etcd":
        with EtcdCluster(tmp_path) as cluster:
            yield cluster.store_url
    elif request.param == "kubernetes":
        with ApiServer(tmp_path) as api:  # its service account has the documented role
            yield api.store_url(api.token_file("member", api.service_token()))
    else:
        yield f"sqlite://{tmp_path}/store.db"


@pytest.mark.slow
async def test_cluster_starts_stops_and_starts_at_new_addresses(url, monkeypatch):
    for name in ("REQUEST_TIMEOUT_MIN_S", "REQUEST_TIMEOUT_MAX_S", "CLOSE_TIMEOUT_S"):
        monkeypatch.setattr(f"node.control.discovery.driver.{name}", PATIENCE_S)
    founded, store = [], from_url(url)

    async def start():
        system = ActorSystem(port=0, store=url, cluster_name="tenure", seed_stable_s=0.1)
        await system.open(
            before_join=lambda: system.events.subscribe(ClusterFounded, founded.append) and None
        )
        return system

    try:
        for starts in (1, 2):
            systems = await asyncio.gather(start(), start(), start())
            try:
                for system in systems:
                    await system.cluster.up(3, timeout_s=PATIENCE_S)
                addresses = {system.cluster.self_id.address for system in systems}
                async with asyncio.timeout(PATIENCE_S):
                    while set(await recorded_members(store, "tenure")) != addresses:
                        await asyncio.sleep(0.1)
            finally:
                for system in systems:
                    await system.leave()
            assert len(founded) == starts
            assert decode(await store.read(record_name("tenure"))).is_stopped
            assert await recorded_members(url, "tenure") == ()
    finally:
        await store.close()
