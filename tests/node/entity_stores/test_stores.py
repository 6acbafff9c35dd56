"""The entity store contract for memory, SQLite and etcd, then each store's own behaviour.

Tests that need an etcd server run only with `--etcd`.
"""

from __future__ import annotations

import asyncio
import base64
import contextlib
import json
import socket
import sqlite3
import subprocess
import sys
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest

from bench.harness.etcd import EtcdCluster
from bench.harness.ports import free_ports
from lease import sqlite_file
from node.entity_stores import etcd as remembered_etcd
from node.entity_stores import sqlite as remembered_sqlite
from node.entity_stores import store as remembered
from node.entity_stores.etcd import EtcdEntityStore
from node.entity_stores.sqlite import SqliteEntityStore
from node.entity_stores.store import EntityStore, MemoryEntityStore
from node.entity_stores.urls import entity_store_of
from node.errors import (
    EntityStoreFullError,
    EntityStoreUnavailableError,
    SettingsError,
    TenureError,
)
from node.settings.model import Settings
from tests.node.entity_stores.contract import KIND, ODD_IDS, SHARD, EntityStoreContract
from tests.support.marks import slow_after_first
from tests.support.patience import open_urls_patiently
from tests.support.waiting import PATIENCE_S

ROOT = Path(__file__).resolve().parents[3]


class TestMemoryEntityStore(EntityStoreContract):
    module = remembered
    shared: MemoryEntityStore | None = None

    def new_store(self) -> EntityStore:
        self.shared = self.shared or MemoryEntityStore()
        return self.shared

    async def test_down_store_fails_without_effect(self) -> None:
        store = MemoryEntityStore()
        await store.update(KIND, SHARD, add=["a"])
        store.is_down = True
        with pytest.raises(EntityStoreUnavailableError, match="is down"):
            await store.update(KIND, SHARD, add=["b"])
        with pytest.raises(EntityStoreUnavailableError):
            await store.load(KIND, SHARD)
        store.is_down = False
        assert await store.load(KIND, SHARD) == {"a"}


class TestSqliteEntityStore(EntityStoreContract):
    module = remembered_sqlite

    def new_store(self) -> EntityStore:
        return SqliteEntityStore(self.folder / "entities.db", request_timeout_s=PATIENCE_S)


@pytest.fixture(scope="module")
def etcd(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdCluster]:
    with EtcdCluster(tmp_path_factory.mktemp("etcd")) as cluster:
        yield cluster


@pytest.mark.etcd
class TestEtcdEntityStore(EntityStoreContract):
    module = remembered_etcd
    cluster: EtcdCluster

    @pytest.fixture(autouse=True)
    def _server(self, etcd: EtcdCluster, monkeypatch: pytest.MonkeyPatch) -> None:
        open_urls_patiently(monkeypatch)
        self.cluster = etcd

    def new_store(self) -> EtcdEntityStore:
        # Tests share the server: each has a prefix of its own.
        store = entity_store_of(f"{self.cluster.store_url}/{self.folder.name}")
        assert isinstance(store, EtcdEntityStore)
        return store

    async def test_closed_store_is_unavailable(self) -> None:
        store = self.new_store()
        await store.update(KIND, SHARD, add=["a"])
        await store.close()
        with pytest.raises(EntityStoreUnavailableError, match="was closed"):
            await store.load(KIND, SHARD)

    async def test_ids_survive_a_server_restart(self) -> None:
        store = self.new_store()
        await store.update(KIND, SHARD, add=ODD_IDS)
        await asyncio.get_running_loop().run_in_executor(None, self.cluster.restart)
        assert await store.load(KIND, SHARD) == set(ODD_IDS)
        await store.close()

    @pytest.mark.parametrize("how_often", [1, 3])
    async def test_compaction_between_pages_restarts_the_read(
        self, how_often: int, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(remembered_etcd, "PAGE_KEYS", 4)
        store, writer = self.new_store(), self.new_store()
        await store.update(KIND, SHARD, add=list("abcdefghi"))
        call, left = store._client.call, how_often

        async def compacted_after_a_page(
            path: str, body: Mapping[str, Any], *, refusals: Collection[int] = ()
        ) -> dict[str, Any]:
            nonlocal left
            answer = await call(path, body, refusals=refusals)
            if left and answer.get("more"):
                left -= 1
                await writer.update(KIND, SHARD, add=[f"z{left}"])
                revision = (await call("kv/range", {"key": "AA=="}))["header"]["revision"]
                await call("kv/compaction", {"revision": revision, "physical": True})
            return answer

        monkeypatch.setattr(store._client, "call", compacted_after_a_page)
        if how_often == 3:
            with pytest.raises(EntityStoreUnavailableError, match="compacted during each of 3"):
                await store.load(KIND, SHARD)
        else:
            assert await store.load(KIND, SHARD) == {*"abcdefghi", "z0"}
        await store.close()
        await writer.close()

    async def test_pages_form_one_snapshot(self, monkeypatch: pytest.MonkeyPatch) -> None:
        """An id that is replaced during the read is seen exactly once."""
        monkeypatch.setattr(remembered_etcd, "PAGE_KEYS", 2)
        store, writer = self.new_store(), self.new_store()
        await store.update(KIND, SHARD, add=list("bcdefg"))

        async def move() -> None:
            while True:
                await writer.update(KIND, SHARD, add=["a"], remove=["z"])
                await writer.update(KIND, SHARD, add=["z"], remove=["a"])

        await writer.update(KIND, SHARD, add=["z"])
        moving = asyncio.create_task(move())
        try:
            for _ in range(30):
                assert len(await store.load(KIND, SHARD)) == 7
        finally:
            moving.cancel()
            await asyncio.wait([moving])
            await store.close()
            await writer.close()

    async def test_invalid_id_is_reported(self) -> None:
        store = self.new_store()
        key = store._start(KIND, SHARD) + b"\xff"
        await store._client.call("kv/put", {"key": base64.b64encode(key).decode()})
        with pytest.raises(EntityStoreUnavailableError, match="another program wrote under"):
            await store.load(KIND, SHARD)
        await store.close()


# -- SQLite: processes, locks and external edits

_WRITER = """
import asyncio, sys
from node.entity_stores.sqlite import SqliteEntityStore

async def main():
    store = SqliteEntityStore(sys.argv[1])
    batch = lambda turn: [f"{turn}/{number}" for number in range(2000)]
    turn = 0
    while True:
        turn += 1
        await store.update("t", 0, add=batch(turn), remove=batch(turn - 1))
        print(turn, flush=True)

asyncio.run(main())
"""


@pytest.mark.parametrize("turns", slow_after_first(range(1, 6)))
def test_a_killed_process_leaves_whole_updates(turns: int, tmp_path: Path) -> None:
    """After SIGKILL each update is applied fully or not at all, and confirmed ones are applied."""
    file = tmp_path / "entities.db"
    with subprocess.Popen(
        [sys.executable, "-c", _WRITER, str(file)], cwd=ROOT, stdout=subprocess.PIPE, text=True
    ) as writer:
        assert writer.stdout is not None
        for _ in range(turns):
            writer.stdout.readline()
        writer.kill()
        confirmed = [turns, *(int(line) for line in writer.stdout)][-1]

    async def load() -> frozenset[str]:
        store = SqliteEntityStore(file, request_timeout_s=PATIENCE_S)
        try:
            return await store.load("t", 0)
        finally:
            await store.close()

    found = asyncio.run(load())
    assert len(found) == 2000
    (turn,) = {int(each.partition("/")[0]) for each in found}
    assert turn in (confirmed, confirmed + 1)


async def test_a_failure_in_the_middle_of_an_update_undoes_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    store = SqliteEntityStore(tmp_path / "entities.db", request_timeout_s=PATIENCE_S)
    await store.update(KIND, SHARD, add=["a"])
    monkeypatch.setattr(remembered_sqlite, "_DELETE", "DELETE FROM no_such_table")
    with pytest.raises(EntityStoreUnavailableError, match="no_such_table"):
        await store.update(KIND, SHARD, add=["b"], remove=["a"])
    assert await store.load(KIND, SHARD) == {"a"}
    await store.close()


async def test_locked_file_times_out_updates_and_allows_reads(
    tmp_path: Path,
) -> None:
    file = tmp_path / "entities.db"
    store = SqliteEntityStore(file, request_timeout_s=0.3)
    store._timeout_s = PATIENCE_S  # until the file is locked; SQLite's own wait stays short
    await store.update(KIND, SHARD, add=["a"])
    store._timeout_s = 0.3
    with contextlib.closing(sqlite3.connect(file, isolation_level=None)) as lock:
        lock.execute("BEGIN IMMEDIATE")
        async with asyncio.timeout(PATIENCE_S / 2):
            with pytest.raises(EntityStoreUnavailableError, match=r"entities\.db"):
                await store.update(KIND, SHARD, add=["b"])
        lock.execute("ROLLBACK")
    store._timeout_s = PATIENCE_S
    await store.update(KIND, SHARD, add=["c"])
    assert await store.load(KIND, SHARD) - {"b"} == {"a", "c"}
    await store.close()
    with pytest.raises(EntityStoreUnavailableError, match="was closed by this process"):
        await store.load(KIND, SHARD)


def delete(file: Path) -> None:
    for suffix in ("", "-wal", "-shm"):
        Path(f"{file}{suffix}").unlink(missing_ok=True)


async def test_replaced_file_is_reopened(tmp_path: Path) -> None:
    file = tmp_path / "entities.db"
    store = SqliteEntityStore(file, request_timeout_s=PATIENCE_S)
    await store.update(KIND, SHARD, add=["a"])
    delete(file)
    assert await store.load(KIND, SHARD) == frozenset()
    await store.update(KIND, SHARD, add=["b"])
    other = SqliteEntityStore(file, request_timeout_s=PATIENCE_S)
    assert await other.load(KIND, SHARD) == {"b"}
    assert (await store.losses(), await other.losses()) == (1, 0)
    await other.close()
    await store.close()


async def test_each_store_counts_a_lost_file_once(tmp_path: Path) -> None:
    """The file is deleted, renamed, emptied or replaced, and this is detected without a request."""
    file, older = tmp_path / "entities.db", tmp_path / "older.db"
    stores = [SqliteEntityStore(file, request_timeout_s=PATIENCE_S) for _ in range(3)]

    async def losses() -> list[int]:
        return [await store.losses() for store in stores]

    assert await losses() == [0, 0, 0]
    for store in stores:
        await store.update(KIND, SHARD, add=["a"])
    assert await losses() == [0, 0, 0]
    with contextlib.closing(sqlite3.connect(file)) as hand, hand:
        hand.execute(f"VACUUM INTO '{older}'")
    file.rename(tmp_path / "elsewhere.db")
    assert await losses() == await losses() == [1, 1, 1]
    await stores[0].update(KIND, SHARD, add=["a"])
    await stores[1].load(KIND, SHARD)
    assert await losses() == await losses() == [1, 1, 1]
    delete(file)
    older.rename(file)
    await stores[2].load(KIND, SHARD)
    # the last store never opened the intermediate file
    assert await losses() == await losses() == [2, 2, 1]
    for store in stores:
        await store.load(KIND, SHARD)
    await stores[0].close()
    await stores[1].close()
    with contextlib.closing(sqlite3.connect(file)) as hand, hand:
        for table in ("", "_counts", "_format"):
            hand.execute(f"DROP TABLE tenure_entities{table}")
    with contextlib.suppress(EntityStoreUnavailableError):
        await stores[2].load(KIND, SHARD)
    assert await stores[2].load(KIND, SHARD) == frozenset()
    assert await stores[2].losses() == 2
    await stores[2].close()


async def test_invalid_id_or_format_is_reported(tmp_path: Path) -> None:
    file = tmp_path / "entities.db"
    store = SqliteEntityStore(file, request_timeout_s=PATIENCE_S)
    await store.update(KIND, SHARD, add=["a"])
    with contextlib.closing(sqlite3.connect(file)) as hand, hand:
        hand.execute("INSERT INTO tenure_entities SELECT type, shard, x'ff' FROM tenure_entities")
    with pytest.raises(EntityStoreUnavailableError, match="invalid entity id"):
        await store.load(KIND, SHARD)
    await store.close()
    with contextlib.closing(sqlite3.connect(file)) as hand, hand:
        hand.execute("UPDATE tenure_entities_format SET format = 2")
    store = SqliteEntityStore(file, request_timeout_s=PATIENCE_S)
    with pytest.raises(EntityStoreUnavailableError, match="has format 2"):
        await store.update(KIND, SHARD, add=["b"])
    await store.close()
    store = SqliteEntityStore(tmp_path / "x.db", request_timeout_s=PATIENCE_S)
    (tmp_path / "x.db").write_bytes(b"no database" * 1000)
    with pytest.raises(EntityStoreUnavailableError, match="not a database"):
        await store.load(KIND, SHARD)
    await store.close()


async def test_externally_deleted_rows_free_capacity(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The stored count is corrected."""
    monkeypatch.setattr(remembered_sqlite, "IDS_MAX", 3)
    file = tmp_path / "entities.db"
    store = SqliteEntityStore(file, request_timeout_s=PATIENCE_S)
    await store.update(KIND, SHARD, add=list("abc"))
    with pytest.raises(EntityStoreFullError):
        await store.update(KIND, SHARD, add=["d"])
    with contextlib.closing(sqlite3.connect(file)) as hand, hand:
        hand.execute("DELETE FROM tenure_entities WHERE id = x'61'")
    await store.update(KIND, SHARD, add=["d"])
    assert await store.load(KIND, SHARD) == set("bcd")
    with pytest.raises(EntityStoreFullError):
        await store.update(KIND, SHARD, add=["a"])
    await store.close()


async def test_file_can_be_shared_with_leases(tmp_path: Path) -> None:
    from lease import LeaseRecord, SqliteStore

    file = tmp_path / "tenure.db"
    leases, entities = (
        SqliteStore(file, request_timeout_s=PATIENCE_S),
        SqliteEntityStore(file, request_timeout_s=PATIENCE_S),
    )
    wish = LeaseRecord(name="x", holder="o#1", token=None, ttl_s=15.0, write_id="w")
    stored = await leases.write(wish, if_version=None)
    await entities.update(KIND, SHARD, add=["a"])
    assert await leases.read("x") == stored
    assert await entities.load(KIND, SHARD) == {"a"}
    await entities.close()
    await leases.close()


# -- etcd without a server


async def fails_in_time(store: EntityStore) -> str:
    """Check that both requests fail in time with the same message."""
    async with asyncio.timeout(PATIENCE_S / 2):
        with pytest.raises(EntityStoreUnavailableError) as update:
            await store.update(KIND, SHARD, add=["a"], remove=["b"])
        with pytest.raises(EntityStoreUnavailableError) as load:
            await store.load(KIND, SHARD)
    assert isinstance(update.value, TenureError)
    await store.close()
    assert str(update.value) == str(load.value)
    return str(load.value)


async def test_refused_connection_is_unavailable() -> None:
    port, other = free_ports(2)
    said = await fails_in_time(entity_store_of(f"etcd://127.0.0.1:{port},127.0.0.1:{other}/shop"))
    assert said.startswith("the entity store etcd://127.0.0.1:")
    assert "/shop failed: http://127.0.0.1:" in said


@pytest.mark.slow
async def test_silent_server_times_out() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        endpoint = f"http://127.0.0.1:{server.getsockname()[1]}"
        said = await fails_in_time(EtcdEntityStore([endpoint], request_timeout_s=0.3))
    assert "no answer within 0.3 s" in said


async def test_chunked_reply_is_read_completely() -> None:
    """The reply exceeds the client's buffer and arrives with pauses."""
    ids = [f"entity {number}" for number in range(3_000)]
    start = EtcdEntityStore(["http://h:1"])._start(KIND, SHARD)
    body = json.dumps(
        {
            "header": {"revision": "5"},
            "kvs": [{"key": base64.b64encode(start + each.encode()).decode()} for each in ids],
        }
    ).encode()

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n" % len(body))
        for begin in range(0, len(body), 50_000):
            writer.write(body[begin : begin + 50_000])
            await writer.drain()
            await asyncio.sleep(0.01)
        writer.close()
        await writer.wait_closed()
        served.set()

    served = asyncio.Event()
    server = await asyncio.start_server(serve, "127.0.0.1", 0)
    async with server:
        port = server.sockets[0].getsockname()[1]
        store = EtcdEntityStore([f"http://127.0.0.1:{port}"])
        try:
            assert await store.load(KIND, SHARD) == set(ids)
        finally:
            await store.close()
        await served.wait()


# -- URLs


def test_a_url_names_a_store(tmp_path: Path) -> None:
    first, second = entity_store_of("memory:"), entity_store_of("memory:")
    assert isinstance(first, MemoryEntityStore)
    assert first.identity != second.identity
    file = entity_store_of(f"sqlite://{tmp_path}/entities.db")
    assert isinstance(file, SqliteEntityStore)
    assert file.identity == f"sqlite://{tmp_path}/entities.db"
    assert not file.path.exists()


@pytest.mark.parametrize(
    ("url", "identity"),
    [
        ("etcd://b:1,a:1", "etcd://a:1,b:1/tenure"),
        ("etcd://a:1/", "etcd://a:1/tenure"),
        ("etcd://a:1/shop", "etcd://a:1/shop"),
        ("etcd://a:1/shop/carts/", "etcd://a:1/shop/carts"),
        ("etcd://a:1?prefix=shop", "etcd://a:1/shop"),
        ("etcd://u:p%40ss%2Fw@a:1/shop?tls=true", "etcd://a:1/shop"),
    ],
)
def test_etcd_prefix_is_a_path_or_a_parameter(url: str, identity: str) -> None:
    store = entity_store_of(url)
    assert store.identity == identity


@pytest.mark.parametrize(
    ("url", "says"),
    [
        ("redis://h", "unknown entity store 'redis': expected memory:"),
        ("kubernetes://ns", "unknown entity store 'kubernetes'"),
        ("/var/lib/x.db", "not an entity store URL: expected memory:"),
        ("memory:shared", "pass the store object"),
        ("sqlite://x.db", "write sqlite:///x.db for the absolute file"),
        ("sqlite:", "names no file"),
        ("sqlite:////no/such/folder/x.db", "there is no folder /no/such/folder"),
        ("etcd:h:1", "not an entity store URL"),
        ("etcd://h", "'h' is not host:port"),
        ("etcd://h/x", "'h' is not host:port"),
        ("etcd://h:1/x?prefix=y", "the prefix is given twice"),
        ("etcd://h:1/x?color=red", "unknown parameter 'color'"),
        (f"etcd://h:1/{'x' * 257}", "must have 1 to 256 bytes"),
        ("etcd://u:SECRET@h", "is not host:port"),
        ("etcd://u:SE/CRET@h:1", "write user and password once"),
        ("etcd://u:SECRET@h:1/x?y", "unknown parameter"),
    ],
)
def test_invalid_url_is_refused(url: str, says: str) -> None:
    """The error has the key, the value and a fix, and never the password."""
    with pytest.raises(SettingsError, match=says) as refused:
        entity_store_of(url)
    assert str(refused.value).startswith(f"remember_entities='{url.partition(':')[0]}")
    assert "CRET" not in str(refused.value)
    with pytest.raises(SettingsError, match=r"^carts="):
        entity_store_of(url, key="carts")


def test_unusable_path_is_refused_with_key_value_and_fix(tmp_path: Path) -> None:
    file = tmp_path / "x.db"
    file.write_bytes(b"no database")
    for path, says in ((tmp_path, "it is a folder; name a file"), (file, "use another file")):
        with pytest.raises(SettingsError, match=says) as refused:
            entity_store_of(f"sqlite://{path}", key="remember")
        assert str(refused.value).startswith(f"remember='sqlite://{path}': the entity store ")
        with pytest.raises(SettingsError, match=says) as refused:
            Settings(lease=f"sqlite://{path}")
        assert str(refused.value).startswith(f"lease='sqlite://{path}': the lease store ")


@pytest.mark.parametrize("kind", ["nfs4", "fuse.sshfs"])
def test_network_file_systems_are_refused(
    kind: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sqlite_file, "file_system_of", lambda file: kind)
    with pytest.raises(SettingsError, match=rf"is on a {kind} file system"):
        entity_store_of(f"sqlite://{tmp_path}/x.db")
