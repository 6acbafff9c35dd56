"""Which files of a state directory a starting member uses, and what it concludes from them."""

import fcntl
import json
import os

import pytest

from gossip.lineage import Lineage, Memory
from gossip.membership import NodeId
from node.control.discovery import state_file
from node.control.discovery.state_dir import FileStateStore, state_key

A, B, C = (NodeId(f"10.0.0.{number}", 25520, number) for number in (1, 2, 3))
MOVED = NodeId("10.0.0.9", 25520, 9)
ON_ONE_HOST = [NodeId("127.0.0.1", 25520 + number, number + 1) for number in range(4)]


@pytest.fixture
def open_store(tmp_path):
    stores = []

    def open_store(node, cluster="c", port=None):
        key = state_key(cluster, node.host, node.port if port is None else port, node.port)
        stores.append(FileStateStore(tmp_path, key))
        return stores[-1]

    yield open_store
    for store in stores:
        store.close()


def save(store, writer, members, *, removals=0, former=(), stop=True):
    lineage = Lineage(7, removals, tuple(node.uid for node in members), (writer, *former))
    store.save(tuple(node.address for node in members), lineage)
    if stop:
        store.close()
    return store


def test_own_file_round_trips(open_store):
    save(open_store(A), A, [A, B], removals=3)
    expected = Memory((A.address, B.address), Lineage(7, 3, (1, 2), (A,)))
    assert open_store(A).recall() == expected


@pytest.mark.parametrize("moved", [MOVED, A._replace(port=7), NodeId("::1", 7, 9)])
def test_state_survives_repeated_changes_of_address(open_store, moved):
    save(open_store(A), A, [A, B])
    store = open_store(moved)
    assert store.recall().members() == [A, B]
    assert store.recall().lineage.former == (A,)
    save(store, moved, [B, moved], former=[A])
    again = open_store(NodeId("10.0.0.10", 8, 0)).recall()
    assert (again.members(), again.lineage.former) == (sorted([B, moved]), (moved, A))


def test_file_of_an_earlier_host_is_deleted_only_after_the_first_save(open_store, tmp_path):
    old = save(open_store(A), A, [A, B])
    store = open_store(MOVED)
    store.recall()
    assert list(tmp_path.iterdir()) == [old.path]
    save(store, MOVED, [B, MOVED], former=[A])
    assert list(tmp_path.iterdir()) == [store.path]


def test_running_member_keeps_its_file_and_its_identity(open_store):
    running = save(open_store(A), A, [A], stop=False)
    store = open_store(B)
    memory = store.recall()
    assert (memory.members(), memory.lineage.former) == ([A], ())
    save(store, B, [A, B])
    assert running.path.exists()


def test_member_that_returns_before_the_save_keeps_its_file(open_store):
    save(open_store(A), A, [A])
    store = open_store(B)
    store.recall()
    returned = open_store(A)
    returned.recall()
    save(store, B, [A, B])
    assert returned.path.exists()


def test_shared_directory_accounts_for_stopped_members_and_finds_their_successors(open_store):
    a, b, c, d = ON_ONE_HOST
    save(open_store(a), a, [a, b])
    save(open_store(b), b, [b, c], removals=1)
    save(open_store(c), c, [c, d], removals=2, stop=False)
    memory = open_store(a).recall()
    assert (memory.members(), set(memory.lineage.former)) == ([c, d], {a, b})


def test_member_at_a_new_port_finds_its_cluster_in_a_shared_directory(open_store):
    a, b, c, d = ON_ONE_HOST
    save(open_store(a), a, [a, b, c])
    for node in (b, c):
        save(open_store(node), node, [b, c], removals=1, stop=False)
    memory = open_store(d).recall()
    assert (memory.members(), memory.lineage.former) == ([b, c], (a,))


def test_clusters_with_different_names_can_share_a_directory(open_store):
    a, b, *_ = ON_ONE_HOST
    save(open_store(a), a, [a, b])
    for name in ("other", "c/other", "c/127.0.0.1"):
        assert open_store(b, cluster=name).recall() == Memory()


def test_members_with_chosen_ports_get_a_file_each(open_store, tmp_path):
    a, b, c, _ = ON_ONE_HOST
    save(open_store(a, port=0), a, [a, b])
    running = save(open_store(b, port=0), b, [a, b], stop=False)
    store = open_store(c, port=0)
    assert store.recall().lineage.former == (a,)
    save(store, c, [b, c], former=[a])
    assert sorted(tmp_path.iterdir()) == [running.path, store.path]


def test_newest_file_of_release_0_1_is_taken_over_and_none_is_deleted(open_store, tmp_path):
    for age, node in enumerate((A, C)):
        key = f"c/{node.host}/{node.port}"
        path = tmp_path / state_file.file_name(key)
        path.write_text(json.dumps({"format": 1, "key": key, "members": [node.address, B.address]}))
        os.utime(path, (100 - age, 100 - age))
    store = open_store(MOVED)
    memory = store.recall()
    assert (memory.addresses, memory.lineage.former) == (
        (A.address, B.address),
        (A._replace(uid=0),),
    )
    save(store, MOVED, [B, MOVED])
    assert len(list(tmp_path.iterdir())) == 3
    assert open_store(NodeId("10.0.0.10", 25520, 0)).recall().members() == [B, MOVED]


@pytest.mark.parametrize("starts_as", [A, MOVED])
@pytest.mark.parametrize("damage", ["truncated", "directory", "dangling link", "newer format"])
def test_unreadable_state_is_not_the_same_as_no_state(open_store, starts_as, damage):
    path = save(open_store(A), A, [A, B]).path
    content = path.read_bytes()
    path.unlink()
    if damage == "directory":
        path.mkdir()
    elif damage == "dangling link":
        path.symlink_to("unmounted")
    else:
        newer = content.replace(b'"format": 1', b'"format": 2')
        path.write_bytes(content[:20] if damage == "truncated" else newer)
    store = open_store(starts_as)
    assert store.recall().lineage.is_incomplete
    save(store, starts_as, [B, starts_as])
    assert not open_store(starts_as).recall().lineage.is_incomplete
    assert os.path.lexists(path.with_suffix(".damaged"))


def test_file_system_without_locks_never_proves_that_a_member_has_stopped(open_store, monkeypatch):
    def unsupported(*_):
        raise OSError(37, "No locks available")

    monkeypatch.setattr(fcntl, "flock", unsupported)
    save(open_store(A), A, [A, B])
    memory = open_store(MOVED).recall()
    assert (memory.members(), memory.lineage.former) == ([A, B], ())
