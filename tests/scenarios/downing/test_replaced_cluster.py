"""A member is downed without noticing, and the members that downed it are then replaced.

The downed member must never run a singleton or an entity beside their successors. A crash on one
host must still cause an immediate failover whenever that is safe.
"""

from __future__ import annotations

import dataclasses

import pytest

from node import Settings
from node.testkit.campaigns.partition import PartitionWorld
from node.testkit.stores import SimStore
from tests.scenarios.downing.replaced import LEASE, DowningWithStore
from tests.support.marks import slow_after_first

REFEREE_A = "keep-referee:referee=127.0.0.1:25520"
QUORUM = "static-quorum:quorum_size=2"


@pytest.mark.parametrize("sharded", slow_after_first([False, True]), ids=["singleton", "entities"])
@pytest.mark.parametrize(
    "strategy", slow_after_first(["keep-majority", "keep-oldest", REFEREE_A, QUORUM])
)
def test_member_downed_by_an_operator_exits_when_the_others_crash(strategy, sharded):
    with DowningWithStore(
        "a b c d e", strategy, sharded=sharded, one_host=True, absent="c d e"
    ) as world:
        world.ready()
        world.join("c")
        world.run_for(s=1)
        world.cut("c")
        world.down("c", by="a")
        for joiner, crashed in ("db", "ea"):
            world.join(joiner)
            world.run_for(s=0.1)
            world.crash(crashed)
        world.heal_all()
        world.check_only("d e")
        assert world.codes("c") == {10}


def test_member_of_a_pair_that_was_downed_exits_when_the_other_crashes():
    with DowningWithStore("a b c", one_host=True, absent="c") as world:
        world.ready()
        world.cut("b")
        world.down("b", by="a")
        world.join("c")
        world.run_for(s=0.1)
        world.crash("a")
        world.check_only("c")


def test_joiner_admitted_by_a_downed_member_exits_with_it():
    with DowningWithStore("a b c d e", seeds="b c d", one_host=True, absent="a e") as world:
        world.ready()
        world.partition("a b | c d e")
        world.down("b", by="c")
        world.start("a")
        world.join("e")
        for name in "cd":
            world.run_for(s=0.3)
            world.crash(name)
        world.check_only("e")


@pytest.mark.parametrize(
    "one_host", slow_after_first([True, False]), ids=["one host", "several hosts"]
)
@pytest.mark.parametrize("absence", slow_after_first(["paused", "isolated"]))
def test_majority_downed_by_a_minority_with_the_lease_exits(absence, one_host):
    with DowningWithStore("a b c d", LEASE, sharded=True, one_host=one_host, absent="d") as world:
        world.ready()
        world.wake_entities()
        world.run_for(s=1)
        world.partition("a b | c d")
        if absence == "paused":
            world.pause("a b", s=40)
        else:
            world.store.cut_off = {"a", "b"}
        world.run_for(s=25)
        world.join("d")
        world.run_for(s=1)
        if one_host:
            world.crash("c")
        else:
            world.leave("c")
        world.run_for(s=10)
        world.store.heal()
        world.check_only("d", after_s=35)
        assert world.codes("a b") == {10}


@pytest.mark.parametrize("store_down_s", [0.0, 20.0])
def test_lease_majority_survives_a_member_that_hangs_and_is_killed(store_down_s):
    with DowningWithStore("a b c", LEASE, one_host=True) as world:
        host = world.ready()
        world.pause(host, s=60)
        world.run_for(s=4)
        world.store.down = store_down_s > 0
        world.crash(host)
        world.run_for(s=store_down_s)
        assert world.hosts == []
        world.store.heal()
        assert world.until_taken_over() <= (6.0 if store_down_s else 0.6)
        world.check_only(" ".join(name for name in "abc" if name != host), after_s=1)


@pytest.mark.parametrize(
    "strategy", slow_after_first(["keep-majority", "keep-oldest", REFEREE_A, LEASE, "down-all"])
)
@pytest.mark.parametrize("nodes", slow_after_first(["a b", "a b c d"]))
def test_hosts_killed_one_after_another_fail_over_at_once(nodes, strategy):
    with DowningWithStore(nodes, strategy, one_host=True) as world:
        host = world.ready()
        world.store.down = True
        for _ in nodes.split()[1:]:
            world.crash(host)
            assert world.until_taken_over() <= 0.2
            (host,) = world.hosts
        world.check_only(host, after_s=1)


@pytest.mark.slow
def test_downed_member_stops_after_a_long_partition_although_it_knows_no_member():
    """At level none, where a member does not exit for being isolated."""
    with DowningWithStore("a b c d e", "none", seeds="a b", absent="d e") as world:
        world.ready()
        world.cut("c")
        world.run_for(s=20)
        world.down("c", by="a")
        for joiner in "de":
            world.join(joiner)
        for leaver in "ab":
            world.leave(leaver)
        world.run_for(s=650)
        assert world.living == "c d e"
        world.heal_all()
        world.until_gone("c", within_s=15)
        assert world.living == "d e"
        assert len(world.hosts) == 1


class LeaseMajorityWorld(PartitionWorld):
    def __init__(self, seed):
        settings = Settings(protection="downing", downing=LEASE, lease="sqlite:simulated.db")
        super().__init__(seed, settings)
        self.arbiter = SimStore(self, seed)

    def settings_of(self, where):
        node = self[where]
        node.environment = dataclasses.replace(
            node.environment, open_store=lambda url: self.arbiter.door(node.name)
        )
        return super().settings_of(where)


@pytest.mark.slow
def test_random_faults_under_lease_majority(how_many):
    for seed in range(50, 50 + how_many(short=15, long=500)):
        with LeaseMajorityWorld(seed) as world:
            assert world.run_scenario().violations == [], f"seed {seed}"
