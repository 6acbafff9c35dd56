"""Write the data of the latest release by running its code: `python -m tests.compat.record`.

This needs `etcd` on PATH, PostgreSQL, and a temporary directory that can hold a guard file. The
files are checked in and must not change, so the script refuses to overwrite them. To record a later
release, add it to `release.COMMITS`.
"""

from __future__ import annotations

import asyncio
import dataclasses
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
from functools import partial
from pathlib import Path

from bench.harness.etcd import EtcdCluster
from bench.harness.processes import Members
from lease import LeaseRecord, from_url
from node import ActorSystem, cli
from node.control.crash_guard import guard_file, proof
from node.control.discovery import record as discovery
from node.control.leases import membership_record
from node.entity_stores.urls import entity_store_of
from node.network.transport.cluster_key import ClusterKey, fingerprints
from node.persistence.hosting import last_journal
from tests.compat import billing_app, record_journal, record_work, release
from tests.support.servers.fake_apiserver import FakeApiServer
from tests.support.servers.postgresql import Postgresql

FOLDERS = {version: Path(__file__).with_name(f"v{version}") for version in release.COMMITS}
DATA = FOLDERS[release.LATEST]
SCHEMA = "release_stores"
PORTS = (25611, 25612, 25613)
ENTITIES = {
    ("cart", 0): {"c-1", "c/2", "größe-购物车", "nul\0inside", "x" * 256},
    ("cart", 10): {"c-1", "lone-surrogate-\ud800"},
    ("cart/1", 0): {"other-type"},
    ("cart", 2**31 - 1): {"last-shard"},
}


async def write_leases(url):
    """Store a new, a renewed and a released lease. Return what the release reads back."""
    store = from_url(url)
    found = {}
    for name, ttl_s, later_holder in (
        ("acquired", 15.0, None),
        ("tenure/singleton/Größe", 2.5, "10.0.0.1:25520#n1"),
        ("released", 3600.0, ""),
    ):
        record = LeaseRecord(
            name=name, holder="10.0.0.1:25520#n1", token=None, ttl_s=ttl_s, write_id="w1"
        )
        record = await store.write(record, if_version=None)
        if later_holder is not None:
            later = dataclasses.replace(record, holder=later_holder, write_id="w2")
            await store.write(later, if_version=record.version)
        found[name] = dataclasses.asdict(await store.read(name))
    await store.close()
    return found


async def write_entities(url):
    store = entity_store_of(url)
    for (type_name, shard), ids in ENTITIES.items():
        await store.update(type_name, shard, add=[*ids, "passivated"])
        await store.update(type_name, shard, remove=["passivated"])
    await store.close()


def etcd_call(url, path, body):
    """One request to the JSON gateway of the etcd at `url`."""
    request = urllib.request.Request(f"{url}/v3/{path}", json.dumps(body).encode())
    with urllib.request.urlopen(request, timeout=10) as response:
        return json.load(response)


async def write_stores(scratch, postgresql_url):
    expected = {"sqlite": await write_leases(f"sqlite://{DATA}/store.sqlite")}
    await write_entities(f"sqlite://{DATA}/store.sqlite")
    expected["postgresql"] = await write_leases(postgresql_url)
    await write_entities(postgresql_url)
    with EtcdCluster(scratch) as etcd:
        expected["etcd"] = await write_leases(etcd.store_url)
        await write_entities(etcd.store_url)
        everything = {"key": "AA==", "range_end": "AA=="}
        save("etcd.json", etcd_call(etcd.servers[0].url, "kv/range", everything)["kvs"])
    server = await FakeApiServer(scratch).start()
    expected["kubernetes"] = await write_leases(server.store_url)
    save("kubernetes.json", server.objects)
    await server.stop()
    save("expected-leases.json", expected)


def write_member_files(scratch):
    """Run three members under a lease and kill them. Keep the first one's state and history."""
    flags = ["--protection", "downing+lease", "--lease", f"sqlite://{DATA}/cluster-leases.sqlite"]
    with Members(scratch) as members:
        started = []
        for name, port in zip("abc", PORTS, strict=True):
            state = ["--state-dir", str(scratch / name)]
            started.append(members.start(name, port=port, seeds=PORTS[:1], arguments=flags + state))
            members.wait_all_up(started)
        members.host_of("counter")
        members.wait(
            "the first member saves its peers",
            lambda: any(str(PORTS[2]) in path.read_text() for path in scratch.glob("a/*.json")),
        )
        for member in started:
            members.end(member, signal.SIGSTOP)  # so that no member sees another one die
    shutil.copytree(scratch / "a", DATA / "state")
    shutil.copy(started[0].history_path, DATA / "history.jsonl")
    # The killed members left their last writes in the write-ahead log, which is kept too.
    (DATA / "cluster-leases.sqlite-shm").unlink()


async def write_last_journal(scratch):
    """What a state directory and a lease store remember of a journal that no longer exists."""
    lease = f"sqlite://{DATA}/last-journal.sqlite"
    settings = {"journal": f"sqlite://{scratch}/lost.db", "state_dir": str(scratch / "last")}
    async with ActorSystem(port=0, found=True, lease=lease, **settings) as system:
        await system.host(billing_app.Notebook, False)["lost"].note("lost")
        store = from_url(lease)
        async with asyncio.timeout(60):
            while not await last_journal.in_lease_store(store, system.settings.cluster_name):
                await asyncio.sleep(0.02)
        await store.close()
    (DATA / "last-journal").mkdir()
    (path,) = scratch.glob("last/journal-*.json")
    shutil.copy(path, DATA / "last-journal")


async def read_lease(url, name):
    store = from_url(url)
    try:
        return await store.read(name)
    finally:
        await store.close()


def is_published(url, cluster_name):
    stored = asyncio.run(read_lease(url, f"{cluster_name}/discovery"))
    return discovery.decode(stored).cluster_id != 0


def write_discovery(directory, url):
    """Leave the records of a killed cluster and of a stopped one. Return the clusters' ids."""
    directory.mkdir()
    found = {}
    for name, number in (("killed", signal.SIGKILL), ("stopped", signal.SIGTERM)):
        flags = ["--store", url, "--cluster-name", name]
        with Members(directory) as members:
            member = members.start(name, port=PORTS[0], seeds=None, arguments=flags)
            members.host_of("counter")
            members.wait("the record names the cluster", partial(is_published, url, name))
            members.end(member, number)
            members.wait_end(member)
        found[name] = member.seen("founded")[0].detail
    return found


def write_membership(directory, url):
    """Leave a record with an evicted member, a marked one and its marker. Return its fields."""

    def read():
        return membership_record.decode(asyncio.run(read_lease(url, "listed/membership")))

    directory.mkdir()
    flags = ["--lease", url, "--downing=store", "--cluster-name=listed"]
    with Members(directory) as members:
        started = []
        for name, port in zip("abc", PORTS, strict=True):
            started.append(members.start(name, port=port, seeds=PORTS[:1], arguments=flags))
            members.wait_all_up(started)
        members.end(started[2], signal.SIGSTOP)
        members.wait("the third member is evicted", lambda: read().evicted)
        members.end(started[1], signal.SIGSTOP)
        members.wait("the second member is marked", lambda: read().marks)
        members.end(started[0], signal.SIGKILL)
    fields = dataclasses.asdict(read())
    assert all(fields.values()), fields
    return fields


def write_cluster_key():
    """A test-only key file in the middle of a rotation, its fingerprints and its client key."""
    path = DATA / "cluster.key"
    assert cli.main(["keygen", "--cluster-key", str(path)]) == 0
    with path.open("a") as file:
        file.write("# the next secret\nnot-a-real-secret/only+for=the.tests\n")
    save("expected-fingerprints.json", fingerprints(ClusterKey(path).keys))
    flags = ["--cluster-key", str(path), "--client-key", str(DATA / "client.key")]
    assert cli.main(["keygen", *flags]) == 0


def write_keys():
    """Two test-only key directories that trust each other, and one for a client of the first."""
    for name, port in zip("ab", PORTS, strict=False):
        directory = str(DATA / "keys" / name)
        flags = ["--address", f"127.0.0.1:{port}", "--name", f"member {name}"]
        assert cli.main(["keygen", directory, *flags]) == 0
    for name, other in ("ab", "ba"):
        with (DATA / "keys" / name / "trusted").open("a") as trusted:
            trusted.write((DATA / "keys" / other / "public").read_text())
    assert cli.main(["keygen", str(DATA / "keys" / "client")]) == 0
    shutil.copy(DATA / "keys" / "client" / "public", DATA / "keys" / "a" / "clients")
    shutil.copy(DATA / "keys" / "a" / "public", DATA / "keys" / "client" / "trusted")


def read_guard_file(path):
    """Return what a guard finds in the file of an exited member, as JSON values."""
    descriptor = proof.claim(path)
    try:
        contents = guard_file.read_claimed(descriptor, "the store")
    finally:
        os.close(descriptor)
    return json.loads(json.dumps(dataclasses.asdict(contents), default=bytes.hex))


def write_guard_file(scratch):
    """Kill a member that has a peer, a key and a lease. Keep its guard file and its lease store."""
    folder = DATA / "guard"
    folder.mkdir()
    flags = ["--protection=downing+lease", "--downing=witness-majority"]
    flags += [f"--lease=sqlite://{folder}/leases.sqlite"]
    with Members(scratch) as members:
        started = []
        for name, port in zip("ab", PORTS, strict=False):
            own = [f"--keys={DATA}/keys/{name}", f"--crash-guard-dir={scratch / name}"]
            started.append(members.start(name, port=port, seeds=PORTS[:1], arguments=flags + own))
            members.wait_all_up(started)
        assert members.host_of("counter") is started[0]
        (path,) = scratch.glob("a/*.guard")
        members.wait("the file names the peer", lambda: f", {PORTS[1]}, " in path.read_text())
        for member in started:
            members.end(member, signal.SIGSTOP)  # so that no member sees another one die
    save("expected-guard-file.json", read_guard_file(path))
    shutil.copy(path, folder)
    (folder / "leases.sqlite-shm").unlink()


def save(name, value):
    (DATA / name).write_text(json.dumps(value, indent=1) + "\n")


def record(source):
    DATA.mkdir()
    asked = [sys.executable, "-c", "import node; print(node.__file__)"]
    assert subprocess.check_output(asked, text=True).startswith(source)
    with tempfile.TemporaryDirectory() as scratch, Postgresql(tcp=True) as server:
        urls = {
            "sqlite": f"sqlite://{DATA}/store.sqlite",
            "postgresql": server.url(f"schema={SCHEMA}"),
        }
        clusters = {kind: write_discovery(Path(scratch, kind), url) for kind, url in urls.items()}
        save("expected-clusters.json", clusters)
        listed = {
            kind: write_membership(Path(scratch, kind, "listed"), url) for kind, url in urls.items()
        }
        save("expected-membership.json", listed)
        asyncio.run(write_stores(Path(scratch), urls["postgresql"]))
        record_journal.dump(server, SCHEMA, DATA / "stores.sql")
        record_journal.record(server, DATA)
        record_work.record(server, DATA)
        save("recorded-at.json", time.time())
        write_member_files(Path(scratch))
        asyncio.run(write_last_journal(Path(scratch)))
    write_cluster_key()
    write_keys()
    with tempfile.TemporaryDirectory() as scratch:
        write_guard_file(Path(scratch))
    assert release.loaded_sources() == {source}


if __name__ == "__main__":
    if len(sys.argv) > 1:
        record(sys.argv[1])
    else:
        with tempfile.TemporaryDirectory() as temporary:
            sys.exit(release.rerun_on_release("tests.compat.record", Path(temporary)))
