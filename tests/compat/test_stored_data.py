"""Data written by each release opens whole. `record.py` wrote the files in `v0.1/` and so on."""

from __future__ import annotations

import asyncio
import base64
import dataclasses
import json
import re

import pytest
from aiohttp import web

from bench.harness.etcd import EtcdCluster
from bench.harness.ports import free_port, ports_in_a_row
from bench.harness.processes import Line
from examples.counter import Add, Counter
from lease import from_url
from node import ActorSystem, Client
from node.control.discovery import record as discovery
from node.control.leases import membership_record
from node.entity_stores.urls import entity_store_of
from node.network.transport.cluster_key import ClusterKey, fingerprints
from node.network.transport.keys import KeyDirectory
from sharding.settings import shard_of
from tests.compat.record import ENTITIES, FOLDERS, PORTS, SCHEMA, etcd_call, read_lease
from tests.compat.record_journal import restore
from tests.compat.stored_data import data as data
from tests.compat.stored_data import recorded
from tests.support.servers.fake_apiserver import FakeApiServer

pytestmark = pytest.mark.core

since_0_2 = pytest.mark.parametrize("data", list(FOLDERS)[1:], indirect=True)
since_0_3 = pytest.mark.parametrize("data", list(FOLDERS)[2:], indirect=True)
since_0_7 = pytest.mark.parametrize("data", list(FOLDERS)[6:], indirect=True)


@pytest.fixture
def ports(data):
    """Replace the recorded port numbers with free ones, so that test runs cannot collide."""
    free = ports_in_a_row(len(PORTS))

    def replaced(text):
        pattern = r"(?<=[:/_])(" + "|".join(map(str, PORTS)) + r")\b"
        return re.sub(pattern, lambda port: str(free[PORTS.index(int(port[0]))]), text)

    for path in [*data.glob("state/*"), *data.glob("keys/*/*")]:
        path.write_text(replaced(path.read_text()))
        path.rename(path.with_name(replaced(path.name)))
    return free


async def check_leases(url, expected, *, take_over=True):
    """Every field is what the release read, and the next holder gets a greater token."""
    store = from_url(url)
    try:
        for name, fields in expected.items():
            record = await store.read(name)
            assert {field: getattr(record, field) for field in fields} == fields
            assert record.free is (name == "released")
            if take_over:
                wanted = dataclasses.replace(record, holder="next#n2", token=None, write_id="w3")
                written = await store.write(wanted, if_version=record.version)
                assert written.token > record.token
    finally:
        await store.close()


async def check_entities(url, *, update=True):
    store = entity_store_of(url)
    try:
        assert await store.load("cart", 1) == set()
        for (type_name, shard), ids in ENTITIES.items():
            assert await store.load(type_name, shard) == ids
            if update:
                await store.update(type_name, shard, add=["new"], remove=[min(ids)])
                assert await store.load(type_name, shard) == ids - {min(ids)} | {"new"}
    finally:
        await store.close()


async def test_sqlite_leases(data):
    await check_leases(f"sqlite://{data}/store.sqlite", recorded(data, "expected-leases")["sqlite"])


async def test_sqlite_remembered_entities(data):
    await check_entities(f"sqlite://{data}/store.sqlite")


@since_0_2
@pytest.mark.postgresql
async def test_postgresql_leases_and_remembered_entities(data, server):
    url = restore(server, SCHEMA, data / "stores.sql")
    await check_leases(url, recorded(data, "expected-leases")["postgresql"])
    await check_entities(url)


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def kind(request):
    return request.param


@pytest.fixture
def url(data, kind, request):
    """A copy of the recorded lease store."""
    if kind == "postgresql":
        return restore(request.getfixturevalue("server"), SCHEMA, data / "stores.sql")
    return f"sqlite://{data}/store.sqlite"


@since_0_7
async def test_membership_record_keeps_every_field(data, kind, url):
    record = membership_record.decode(await read_lease(url, "listed/membership"))
    fields = json.loads(json.dumps(dataclasses.asdict(record)))
    assert fields.items() >= recorded(data, "expected-membership")[kind].items()


@since_0_7
@pytest.mark.slow
async def test_new_cluster_evicts_the_recorded_members_before_it_acts(data, kind, url):
    old = recorded(data, "expected-membership")[kind]
    settings = {"lease": url, "downing": "store", "cluster_name": "listed"}
    async with ActorSystem(port=0, found=True, **settings) as system:
        counter = system.cluster.singleton.start(type_name="counter", actor=Counter)
        assert await counter.ask(Add(1), timeout_s=120) == 1
        record = membership_record.decode(await read_lease(url, "listed/membership"))
        assert record.members == (system.cluster.self_id.uid,)
        assert set(record.evicted) == {*old["members"], *old["evicted"]}
        assert record.revision > old["revision"]


@since_0_2
async def test_discovery_records_are_read_and_a_stopped_cluster_is_succeeded(data, kind, url):
    ids = {name: int(text, 16) for name, text in recorded(data, "expected-clusters")[kind].items()}
    store = from_url(url)
    try:
        killed = discovery.decode(await store.read("killed/discovery"))
        assert (killed.cluster_id, killed.members) == (ids["killed"], (f"127.0.0.1:{PORTS[0]}",))
        assert not killed.is_stopped
        stopped = discovery.decode(await store.read("stopped/discovery"))
        assert (stopped.cluster_id, stopped.is_stopped) == (ids["stopped"], True)
        system = ActorSystem(port=0, store=url, cluster_name="stopped")
        async with system, asyncio.timeout(30):
            await system.cluster.up(1)
            successor = stopped
            while successor.cluster_id != system.cluster.view.cluster_id:
                await asyncio.sleep(0.01)
                successor = discovery.decode(await store.read("stopped/discovery"))
            assert successor.replaced == (ids["stopped"],)
    finally:
        await store.close()


@since_0_2
def test_cluster_key_file_gives_the_same_keys(data):
    keys = ClusterKey(data / "cluster.key").keys
    assert fingerprints(keys) == recorded(data, "expected-fingerprints")


def test_remembered_ids_still_belong_to_the_same_shards():
    ids = ("c-1", "c-42", "größe-购物车")
    assert [shard_of(each, 256) for each in ids] == [190, 53, 190]


async def test_singleton_continues_the_lease_of_a_killed_cluster(data):
    """The record is only in the write-ahead log, and its token is the one in the history."""
    url = f"sqlite://{data}/cluster-leases.sqlite"
    lines = [json.loads(line) for line in (data / "history.jsonl").read_text().splitlines()]
    (token,) = (int(line["token"]) for line in lines if line["event"] == "started")
    store = from_url(url)
    try:
        old = await store.read("tenure/singleton/counter")
        assert (old.owner, old.token, old.ttl_s) == (f"127.0.0.1:{PORTS[0]}", token, 15.0)
        # Release it as an operator would, instead of waiting for its TTL.
        await store.write(dataclasses.replace(old, holder=""), if_version=old.version)
        async with ActorSystem(port=0, found=True, protection="downing+lease", lease=url) as system:
            counter = system.cluster.singleton.start(type_name="counter", actor=Counter)
            assert await counter.ask(Add(1), timeout_s=30) == 1
            new = await store.read("tenure/singleton/counter")
            assert new.owner == system.cluster.self_id.address
            assert new.token > token
    finally:
        await store.close()


async def test_kubernetes_leases(data, tmp_path):
    server = await FakeApiServer(tmp_path).start()
    try:
        server.objects.update(recorded(data, "kubernetes"))
        versions = [each["metadata"]["resourceVersion"] for each in server.objects.values()]
        server.revision = max(map(int, versions))
        # A version is derived from the object, not stored, and never leaves the process.
        expected = {
            name: {field: value for field, value in fields.items() if field != "version"}
            for name, fields in recorded(data, "expected-leases")["kubernetes"].items()
        }
        await check_leases(server.store_url, expected)
    finally:
        await server.stop()


async def test_etcd_encodings_without_a_server(data):
    """Serves the recorded keys read-only, so that the quick suite covers them too."""
    keys = recorded(data, "etcd")

    async def read_range(request):
        body = await request.json()
        first = base64.b64decode(body["key"])
        end = base64.b64decode(body.get("range_end", "")) or first + b"\0"
        found = [each for each in keys if first <= base64.b64decode(each["key"]) < end]
        return web.json_response({"header": {"revision": "100"}, "kvs": found})

    application = web.Application()
    application.router.add_post("/v3/kv/range", read_range)
    runner, port = web.AppRunner(application), free_port()
    await runner.setup()
    try:
        await web.TCPSite(runner, "127.0.0.1", port).start()
        await check_leases(
            f"etcd://127.0.0.1:{port}", recorded(data, "expected-leases")["etcd"], take_over=False
        )
        await check_entities(f"etcd://127.0.0.1:{port}", update=False)
    finally:
        await runner.cleanup()


@pytest.mark.slow
@pytest.mark.etcd
def test_etcd_leases_and_remembered_entities(data, tmp_path):
    keys = recorded(data, "etcd")
    with EtcdCluster(tmp_path) as etcd:
        # Tokens are revisions, so each key is restored at its recorded revision.
        for revision in range(2, max(int(each["mod_revision"]) for each in keys) + 1):
            puts = [
                {"key": each["key"], "value": each.get("value", "")}
                for each in keys
                if int(each["mod_revision"]) == revision
            ]
            puts.append({"key": base64.b64encode(b"padding").decode()})
            transaction = {"success": [{"request_put": put} for put in puts]}
            etcd_call(etcd.servers[0].url, "kv/txn", transaction)
        asyncio.run(check_leases(etcd.store_url, recorded(data, "expected-leases")["etcd"]))
        asyncio.run(check_entities(etcd.store_url))


@pytest.mark.parametrize("survivor", [1, 2])
async def test_seed_with_an_old_state_directory_rejoins_its_cluster(data, ports, survivor):
    """The seed lists only itself, so the old directory is its only way to find the survivor."""
    seeds = [f"127.0.0.1:{ports[0]}"]
    async with ActorSystem(port=ports[survivor], found=True) as running:
        await running.cluster.up(1)
        async with ActorSystem(port=ports[0], seeds=seeds, state_dir=data / "state") as seed:
            await asyncio.wait_for(seed.cluster.up(2), 30)
            assert seed.cluster.view.cluster_id == running.cluster.view.cluster_id


async def test_seed_without_the_state_directory_bootstraps_a_second_cluster(ports):
    """The control for the test above: nothing but the directory makes the seed join."""
    async with ActorSystem(port=ports[1], found=True) as running:
        await running.cluster.up(1)
        async with ActorSystem(port=ports[0], seeds=[f"127.0.0.1:{ports[0]}"]) as seed:
            await asyncio.wait_for(seed.cluster.up(1), 30)
            assert seed.cluster.view.cluster_id != running.cluster.view.cluster_id


def test_key_files_keep_every_value(data):
    public = {name: (data / "keys" / name / "public").read_text().split()[0] for name in "ab"}
    for name in "ab":
        keys = KeyDirectory(data / "keys" / name)
        assert keys.pair.public.hex() == public[name]
        assert keys.pair.secret.hex() == (data / "keys" / name / "secret").read_text().split()[-1]
        assert {(each.key.hex(), each.host, each.port, each.name) for each in keys.trusted} == {
            (public["a"], "127.0.0.1", PORTS[0], "member a"),
            (public["b"], "127.0.0.1", PORTS[1], "member b"),
        }


async def test_members_with_old_key_files_exchange_messages(data, ports):
    seeds = [f"127.0.0.1:{ports[0]}"]
    async with (
        ActorSystem(port=ports[0], seeds=seeds, keys=data / "keys/a") as a,
        ActorSystem(port=ports[1], seeds=seeds, keys=data / "keys/b") as b,
    ):
        a.spawn(Counter, 40, name="counter")
        await asyncio.wait_for(b.cluster.up(2), 30)
        assert await b.resolve(f"{seeds[0]}/user/counter").ask(Add(2), timeout_s=30) == 42


@since_0_3
@pytest.mark.parametrize(
    ("of_member", "of_client"),
    [("cluster_key=cluster.key", "client_key=client.key"), ("keys=keys/a", "keys=keys/client")],
)
async def test_client_with_an_old_client_key_calls_a_member(data, ports, of_member, of_client):
    def setting(text):
        name, path = text.split("=")
        return {name: data / path}

    async with ActorSystem(port=ports[0], found=True, **setting(of_member)) as system:
        system.cluster.singleton.start(type_name="counter", actor=Counter, args=(40,))
        await system.cluster.up(1)
        async with Client(seeds=[f"127.0.0.1:{ports[0]}"], **setting(of_client)) as client:
            assert await client.singleton("counter").ask(Add(2), timeout_s=30) == 42


async def test_member_appends_to_an_old_history_in_the_same_format(data):
    path = data / "history.jsonl"
    before = path.read_bytes()
    async with ActorSystem(port=0, found=True, history=path) as system:
        counter = system.cluster.singleton.start(type_name="counter", actor=Counter)
        await counter.ask(Add(1), timeout_s=30)
    after = path.read_bytes()
    assert after.startswith(before)
    old, new = (
        {line.event: line for line in (Line(**json.loads(each)) for each in part.splitlines())}
        for part in (before, after.removeprefix(before))
    )
    assert (old["started"].singleton, old["started"].node) == ("counter", f"127.0.0.1:{PORTS[0]}")
    for event in ("bound", "founded", "member_up", "starting", "started"):
        assert new[event].singleton == old[event].singleton
        assert type(new[event].instance_id) is type(old[event].instance_id)
        assert len(new[event].detail.split()) >= len(old[event].detail.split())
