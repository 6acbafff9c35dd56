"""The etcd store against real servers: the contract, and server failures."""

from __future__ import annotations

import asyncio
import base64
import os
import signal
from collections.abc import Iterator
from pathlib import Path

import aiohttp
import pytest

from bench.harness.etcd import EtcdCluster
from examples import fenced_etcd
from lease import LeaseStore, LeaseUnavailableError, from_url
from lease.conformance import Contender, LeaseStoreContract
from lease.etcd import EtcdStore
from lease.etcd_client import REQUEST_TIMEOUT_S, text
from lease.settings import LeaseSettings
from tests.lease.membership_record import MembershipRecordTests
from tests.lease.races import small_or_whole
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.etcd

URL = "TENURE_TEST_ETCD"
TTL_S = 15.0
"""Long enough to outlast several leader elections on a busy machine."""


@pytest.fixture(scope="module")
def etcd(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdCluster]:
    with EtcdCluster(tmp_path_factory.mktemp("etcd")) as cluster:
        os.environ[URL] = cluster.store_url
        yield cluster
        del os.environ[URL]


@small_or_whole
@pytest.mark.core
class TestEtcdStore(MembershipRecordTests, LeaseStoreContract):
    cluster: EtcdCluster

    @pytest.fixture(autouse=True)
    def _server(self, etcd: EtcdCluster) -> None:
        self.cluster = etcd

    async def make_store(self) -> LeaseStore:
        return from_url(os.environ[URL])

    async def restart_server(self) -> None:
        await asyncio.get_running_loop().run_in_executor(None, self.cluster.restart)

    async def delete_record(self, name: str) -> None:
        await self.raw("kv/deleterange", {"key": name_key(name)})

    async def damage_record(self, name: str) -> None:
        await self.raw(
            "kv/put", {"key": name_key(name), "value": base64.b64encode(b"\xff{").decode()}
        )

    async def raw(self, path: str, body: dict[str, object]) -> dict[str, object]:
        """Call etcd directly, as etcdctl would."""
        async with (
            aiohttp.ClientSession() as session,
            session.post(f"{self.cluster.servers[0].url}/v3/{path}", json=body) as response,
        ):
            assert response.status == 200, await response.text()
            answer: dict[str, object] = await response.json()
            return answer


def name_key(name: str) -> str:
    return base64.b64encode(f"tenure/leases/{name}".encode()).decode()


def contender(cluster: EtcdCluster, owner: str, ttl_s: float = TTL_S) -> Contender:
    """With several servers the store has its usual timeout, after which it tries the next one."""
    timeout_s = REQUEST_TIMEOUT_S if len(cluster.servers) > 1 else PATIENCE_S
    store = EtcdStore([server.url for server in cluster.servers], request_timeout_s=timeout_s)
    renewal_s = min(1.0, ttl_s / 3)
    return Contender(
        store, LeaseSettings(name="demo", owner=owner, ttl_s=ttl_s, renewal_s=renewal_s)
    )


async def test_fenced_write_is_refused_after_release_or_takeover(
    etcd: EtcdCluster,
) -> None:
    store = from_url(etcd.store_url)
    assert isinstance(store, EtcdStore)
    place = etcd.servers[0].url

    async def guarded(token: int, value: str) -> bool:
        return await fenced_etcd.put(place, store, "demo", token, "guarded", value)

    a, b = contender(etcd, "a"), contender(etcd, "b")
    token = await a.hold()
    assert await guarded(token, "by a")
    renewed = a.lease.valid_until
    await until(lambda: a.lease.valid_until != renewed)
    assert await guarded(token, "by a again"), "a renewal changes nothing of it"
    await a.lease.release()
    assert not await guarded(token, "by a, released")
    later = await b.hold()
    assert not await guarded(token, "by a, late")
    assert await guarded(later, "by b")
    await b.lease.release()
    for each in (a, b):
        await each.lease.close()
        await each.connection.store.close()
    await store.close()


async def test_closed_store_is_unavailable(etcd: EtcdCluster) -> None:
    store = from_url(etcd.store_url)
    await store.read("demo")
    await store.close()
    with pytest.raises(LeaseUnavailableError, match="closed"):
        await store.read("demo")


async def renewals(holder: Contender, count: int) -> None:
    """Wait for further renewals, and check that the lease is held all the time."""
    goal = holder.lease.counts["renewals"] + count
    await until(lambda: not holder.lease.check_alive() or holder.lease.counts["renewals"] >= goal)
    assert holder.lease.check_alive(), holder.lost


@pytest.mark.parametrize("fault", ["killed", "stopped"])
async def test_holder_survives_loss_of_the_etcd_leader(fault: str, tmp_path: Path) -> None:
    """The store fails over to another endpoint within the ttl."""
    with EtcdCluster(tmp_path, 3) as cluster:
        a, b = contender(cluster, "a"), contender(cluster, "b")
        token = await a.hold()
        b.lease.watch()
        loop = asyncio.get_running_loop()
        leader = await loop.run_in_executor(None, cluster.leader)
        leader.signal(signal.SIGKILL if fault == "killed" else signal.SIGSTOP)
        await renewals(a, 3)
        if fault == "stopped":
            leader.signal(signal.SIGCONT)
            await renewals(a, 2)
        assert a.lease.token == token
        assert not a.lost
        valid_until = a.lease.valid_until
        a.connection.silent = True
        assert await b.hold() > token
        assert a.clock() >= valid_until
        for each in (a, b):
            each.connection.silent = False
            await each.lease.close()
            await each.connection.store.close()


async def test_store_without_a_quorum_is_unavailable(tmp_path: Path) -> None:
    """Reads are linearizable, so no stale reply is accepted."""
    with EtcdCluster(tmp_path, 3) as cluster:
        a = contender(cluster, "a", ttl_s=3.0)
        await a.hold()
        for server in cluster.servers[1:]:
            server.kill()
        await until(lambda: a.lost)
        with pytest.raises(LeaseUnavailableError):
            await a.connection.store.read("demo")
        for server in cluster.servers[1:]:
            cluster.start_one(server)
        await a.hold()
        await a.lease.close()
        await a.connection.store.close()


async def test_server_lease_removes_records_of_a_stopped_cluster(
    etcd: EtcdCluster,
) -> None:
    a = contender(etcd, "a", ttl_s=1.0)
    await a.hold()
    await a.lease.close()
    store = a.connection.store
    async with asyncio.timeout(PATIENCE_S):
        while await store.read("demo") is not None:
            await asyncio.sleep(0.1)
    await store.close()


async def test_record_with_the_longest_ttl_has_no_server_lease(etcd: EtcdCluster) -> None:
    a = contender(etcd, "a", ttl_s=3600.0)
    await a.hold()
    store = a.connection.store
    answer = await store._client.call("kv/range", {"key": text(store.record_key("demo"))})
    await a.lease.release()
    await a.lease.close()
    await store.close()
    assert "lease" not in answer["kvs"][0]


async def test_revoked_server_lease_is_granted_again(etcd: EtcdCluster) -> None:
    a = contender(etcd, "a")
    first = await a.hold()
    store = a.connection.store
    assert isinstance(store, EtcdStore)
    (lease,) = store._server_leases.values()
    await store._client.call("lease/revoke", {"ID": lease.id})
    await until(lambda: a.lost)  # its record was deleted with the server lease
    assert await a.hold() > first
    await a.lease.release()
    await a.lease.close()
    await store.close()


async def test_user_and_password(etcd: EtcdCluster) -> None:
    """A wrong password fails with a hint. An expired token causes a new login."""
    store = from_url(etcd.store_url)
    assert isinstance(store, EtcdStore)
    await store._client.call("auth/user/add", {"name": "root", "password": "secret"})
    await store._client.call("auth/user/grant", {"user": "root", "role": "root"})
    await store._client.call("auth/enable", {})
    place = etcd.store_url.removeprefix("etcd://")
    good = from_url(f"etcd://root:secret@{place}")
    assert isinstance(good, EtcdStore)
    try:
        with pytest.raises(LeaseUnavailableError, match="a login, as in etcd://user:password@"):
            await store.read("demo")
        bad = from_url(f"etcd://root:wrong@{place}")
        with pytest.raises(LeaseUnavailableError, match="user 'root' is refused"):
            await bad.read("demo")
        await bad.close()
        await good.read("demo")
        good._client.auth_token = "no.such.token"
        await good.read("demo")
    finally:
        await good._client.call("auth/disable", {})
        await good.close()
        await store.close()
