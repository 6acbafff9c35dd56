"""A process of another cluster, with the same name and key, takes a crashed member's address."""

import pytest

from gossip.agreement import Agreement
from node.control.leases.store_names import same_store
from tests.scenarios.membership.replicas import Replicas

OTHER = "sqlite:other.db"
NO_STORE = {"store": None, "lease": None, "discovery": "seeds", "found": True}


def on_store(url):
    return {"store": url, "lease": url, "journal": url}


@pytest.mark.parametrize(
    ("stranger", "after_s"),
    [
        (on_store(OTHER), 0.1),
        pytest.param(on_store(OTHER), 15, marks=pytest.mark.slow),
        pytest.param(NO_STORE, 0.1, marks=pytest.mark.slow),
    ],
    ids=["at once", "after the removal", "without a store"],
)
def test_cluster_with_another_store_is_neither_stopped_nor_delayed(stranger, after_s):
    with Replicas() as world:
        world.settle()
        ours = world["a"].view.cluster_id
        world.crash("c")
        world.run_for(s=after_s)
        world.overrides["c"] = stranger
        world["c"].state.save(())
        world.start("c")
        world.run_for(s=1)
        world.run_until(lambda: world["c"].view is not None, within_s=5)
        world.run_for(s=15)
        assert world.exits == []
        assert [len(node.view.members) for node in world.running] == [2, 2, 1]
        assert [node.view.cluster_id == ours for node in world.running] == [True, True, False]


@pytest.mark.parametrize(
    ("theirs", "is_recorded", "is_unrelated"),
    [
        ("etcd://c:2379/tenure", True, True),
        ("etcd://b:2379,c:2379/tenure", True, False),  # the same etcd cluster
        ("", True, False),  # an earlier release
        ("etcd://c:2379/tenure", False, False),  # through seeds, only the name identifies a cluster
    ],
)
def test_only_a_recorded_cluster_is_identified_by_its_store(theirs, is_recorded, is_unrelated):
    pairs = (("lease", "etcd://a:2379,b:2379/tenure"),)
    ours = Agreement(pairs, same_store, is_recorded=is_recorded)
    assert ours.is_unrelated(theirs) is is_unrelated
