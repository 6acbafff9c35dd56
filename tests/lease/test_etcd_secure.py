"""The etcd stores against real servers with TLS and authentication, and under administration."""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal

import pytest

from bench.harness.etcd import EtcdCluster
from lease import LeaseUnavailableError, from_url
from lease.conformance import LeaseStoreContract
from lease.connections.http_pool import HttpPool
from lease.etcd import EtcdStore
from lease.etcd_client import encoded, text
from node.entity_stores.urls import entity_store_of
from tests.lease import http_stores
from tests.lease.etcd_servers import started
from tests.lease.http_stores import PATIENCE_S, record, renew
from tests.lease.races import small_or_whole
from tests.support.waiting import until

pytestmark = pytest.mark.etcd

URL = "TENURE_TEST_SECURE_ETCD"


@pytest.fixture(scope="module")
def etcd(tmp_path_factory):
    with started(tmp_path_factory.mktemp("etcd")) as cluster:
        yield cluster


@pytest.fixture
def logins(monkeypatch):
    """The logins that clients have sent."""
    sent, fetch = [], HttpPool.fetch

    def counting(pool, method, url, *arguments, **options):
        if url.endswith("auth/authenticate"):
            sent.append(url)
        return fetch(pool, method, url, *arguments, **options)

    monkeypatch.setattr(HttpPool, "fetch", counting)
    return sent


@small_or_whole
class TestSecureEtcdStore(LeaseStoreContract):
    ttl_s = 2.5

    @pytest.fixture(autouse=True)
    def _server(self, etcd, monkeypatch):
        self.etcd = etcd
        monkeypatch.setenv(URL, etcd.store_url)

    async def make_store(self):
        return from_url(os.environ[URL])

    async def restart_server(self):
        await asyncio.to_thread(self.etcd.restart)

    async def delete_record(self, name):
        await asyncio.to_thread(self.etcd.call, "kv/deleterange", key=text(f"tenure/leases/{name}"))

    async def damage_record(self, name):
        key = text(f"tenure/leases/{name}")
        await asyncio.to_thread(self.etcd.call, "kv/put", key=key, value=encoded(b"\xff{"))


async def test_concurrent_requests_share_one_login(etcd, opened, logins):
    store = opened.store(etcd.store_url)
    leases = [opened.lease(store, f"storm-{n}") for n in range(64)]
    for lease in leases:
        lease.want()
    await until(lambda: all(lease.check_alive() for lease in leases))
    assert len(logins) == 1
    kvs = etcd.call(
        "kv/range", key=text("tenure/leases/storm-"), range_end=text("tenure/leases/storm.")
    )
    assert len({kv["lease"] for kv in kvs["kvs"]}) <= 2, "records share a server lease"
    store._client.auth_token = "expired.1"
    await asyncio.gather(*(store.read(f"storm-{n}") for n in range(64)))
    assert len(logins) == 2


async def test_a_login_outlives_the_request_that_started_it(etcd, opened, logins):
    store = opened.store(etcd.store_url)
    reading = opened.task(store.read("any"))
    await until(lambda: logins)
    reading.cancel()
    assert await store.read("any") is None
    assert len(logins) == 1


async def test_a_wrong_password_is_not_sent_for_every_request(etcd, opened, logins, monkeypatch):
    monkeypatch.setattr("lease.etcd_client.REFUSED_LOGIN_S", PATIENCE_S)
    wrong = etcd.folder / "wrong"
    wrong.write_text("not-the-password")
    store = opened.store(etcd.store_url.replace(str(etcd.password_file), str(wrong)))
    for _ in range(5):
        with pytest.raises(LeaseUnavailableError, match="user 'app' is refused"):
            await store.read("any")
    assert len(logins) == 1
    wrong.write_text(etcd.password_file.read_text())
    assert await store.read("any") is None


async def test_a_watch_logs_in_again(etcd, opened):
    store, writer = opened.store(etcd.store_url), opened.store(etcd.store_url)
    held = await writer.write(record("watched"), if_version=None)
    store._client.auth_token = "expired.1"
    async with contextlib.aclosing(store._client.events("tenure/leases/")) as events:
        assert await anext(events) is None
        later = await renew(writer, held)
        async with asyncio.timeout(PATIENCE_S):
            while (event := await anext(events)) is None:
                pass
    assert event[:2] == (text("tenure/leases/watched"), int(later.version))


async def test_a_user_who_may_not_watch_the_prefix_polls(etcd, opened, caplog):
    for key in ("narrow/leases/job", "narrow/fences/job"):
        etcd.call("auth/role/grant", name="app", perm={"permType": "READWRITE", "key": text(key)})
    store = opened.store(f"{etcd.store_url}&prefix=narrow")
    held = await store.write(record("job"), if_version=None)
    watch = opened.task(store.changed("job", held.version))
    await until(lambda: "leases are polled" in caplog.text or watch.done())
    assert not watch.done()
    await renew(store, held)
    await asyncio.wait_for(watch, PATIENCE_S)


async def test_a_common_name_in_the_client_certificate_is_explained(etcd, opened):
    etcd.authority.issue("named", "/CN=app")
    store = opened.store(etcd.store_url.replace("client.", "named."))
    with pytest.raises(LeaseUnavailableError, match="use a certificate without one"):
        await store.read("any")


async def test_compaction_does_not_end_a_watch(etcd, opened):
    store = opened.store(etcd.store_url)
    held = await store.write(record("compacted", ttl_s=600.0), if_version=None)
    for _ in range(3):
        revision = etcd.call("kv/put", key=text("other"))["header"]["revision"]
    etcd.call("kv/compaction", revision=revision, physical=True)
    before = store.requests
    watch = opened.task(store.changed("compacted", held.version))
    done, _ = await asyncio.wait([watch], timeout=1.5)
    assert not done
    assert store.requests - before <= 2
    await renew(store, held)
    await asyncio.wait_for(watch, PATIENCE_S)


async def test_many_watches_leave_room_for_renewals(etcd, opened):
    await http_stores.check_many_watches_leave_room_for_renewals(opened, etcd.store_url)


async def test_a_watch_delivers_records_without_reads(etcd, opened):
    async def delete(name):
        etcd.call("kv/deleterange", key=text(f"tenure/leases/{name}"))

    await http_stores.check_a_watch_delivers_records_without_reads(opened, etcd.store_url, delete)


async def test_200_leases_on_three_members(etcd, opened):
    await http_stores.check_200_leases_on_three_members(opened, etcd.store_url)


async def test_contention_with_the_latest_release(tmp_path):
    with EtcdCluster(tmp_path) as cluster:
        await http_stores.check_contention_with_the_latest_release(cluster.store_url, tmp_path)


@pytest.mark.parametrize("jwt", [False, True], ids=["simple", "jwt"])
async def test_both_stores_survive_the_administration_of_etcd(tmp_path, opened, jwt):
    with started(tmp_path, auth=False, jwt=jwt) as etcd:
        store, entities = opened.store(etcd.store_url), entity_store_of(etcd.store_url)
        held = await store.write(record("job", ttl_s=600.0), if_version=None)

        def change_password():
            etcd.password_file.write_text("another")
            etcd.call("auth/user/changepw", name="app", password="another")

        def replace_certificates():
            etcd.replace_certificates()
            etcd.restart()

        steps = {
            "enable authentication": etcd.enable_auth,
            "add an unrelated role": lambda: etcd.call("auth/role/add", name="unrelated"),
            "change the password": change_password,
            "replace the CA and certificates": replace_certificates,
            "disable authentication": lambda: etcd.enable_auth(False),
        }
        try:
            for name, step in steps.items():
                await asyncio.to_thread(step)
                held = await renew(store, held)
                await entities.update("cart", 0, add=[name])
            assert await entities.load("cart", 0) == set(steps)
        finally:
            await entities.close()


@pytest.mark.parametrize("limit", ["--max-txn-ops=7", "--max-request-bytes=4000"])
async def test_entity_updates_fit_the_limits_of_the_server(tmp_path, limit):
    with EtcdCluster(tmp_path, options=[limit]) as etcd:
        entities = entity_store_of(etcd.store_url)
        ids = [f"{n:0100}" for n in range(200)]
        try:
            await entities.update("cart", 0, add=ids[:150])
            await entities.update("cart", 0, add=ids[150:], remove=ids[:100])
            assert await entities.load("cart", 0) == set(ids[100:])
        finally:
            await entities.close()


async def test_a_watch_leaves_an_endpoint_that_is_paused(tmp_path, opened):
    with EtcdCluster(tmp_path, 3) as cluster:
        leader = cluster.leader()
        follower = next(server for server in cluster.servers if server is not leader)
        writer = opened.store(f"etcd://127.0.0.1:{leader.client_port}")
        store = EtcdStore([follower.url, leader.url], request_timeout_s=8.0)  # 4 s for each
        try:
            held = await writer.write(record("job", ttl_s=600.0), if_version=None)
            watch = opened.task(store.changed("job", held.version))
            await until(lambda: store.requests)
            held = await renew(writer, held)
            await asyncio.wait_for(watch, PATIENCE_S)
            follower.signal(signal.SIGSTOP)
            held = await renew(writer, held)
            assert (await store.read("job")).version == held.version
            # Well below the limit on a silent stream.
            await asyncio.wait_for(store.changed("job", held.version), 20.0)
            watch = opened.task(store.changed("job", held.version))
            await renew(writer, held)
            await asyncio.wait_for(watch, 20.0)
        finally:
            await store.close()
