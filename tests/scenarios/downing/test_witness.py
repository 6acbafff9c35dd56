"""`witness-majority`: a majority needs no store, and the store decides between two halves."""

from itertools import combinations, pairwise

import pytest

from downing.strategies import WitnessMajority
from gossip.membership import Member, NodeId, Status
from tests.scenarios.membership.replicas import Replicas, acting
from tests.support.marks import slow, slow_after_first

WITNESS = {"downing": "witness-majority"}


def longest_gap_s(world, since):
    times = [since, *(step.at_s for step in world.log.steps if step.at_s > since), world.now]
    return max(later - earlier for earlier, later in pairwise(times))


def names(world, node):
    return sorted(member.name for member in world[node].view.members)


def lose_a_standby(world):
    """Silence one member beside the host, and return the singleton's longest pause."""
    (host,) = world.hosts
    victim, since = next(n.name for n in world.running if n.name != host), world.now
    world.crash(victim, silent=True)
    world.run_until(lambda: victim not in names(world, host))
    world.run_for(s=1)
    return longest_gap_s(world, since)


@pytest.mark.parametrize("count", range(1, 7))
def test_a_side_with_the_lease_meets_every_side_that_needs_none(count):
    """Covers I-263."""
    rule = WitnessMajority()
    ids = [NodeId("h", port, 1) for port in range(count)]
    members = [Member(id=node, status=Status.UP, types=(rule.label,)) for node in ids]
    sides = [set(side) for size in range(count + 1) for side in combinations(ids, size)]
    winners = [side for side in sides if rule.survives(members, side)]
    holders = [side for side in sides if rule.survives_with_lease(members, side)]
    assert all(one & other for one in winners for other in holders)
    assert min(map(len, winners)) == count // 2 + 1
    assert min(map(len, holders)) == (count + 1) // 2


@pytest.mark.parametrize("nodes", ["a b c", slow("a b c d")])
def test_silent_member_does_not_pause_the_others_even_without_the_store(nodes):
    with Replicas(nodes=nodes, settings=WITNESS, hosts=True) as world:
        world.settle()
        world.lease_store.down = True
        assert lose_a_standby(world) < 1.1


@pytest.mark.parametrize("change", ["earlier failover", "join"])
def test_isolated_member_that_reaches_the_store_never_downs_the_majority(change):
    """Covers I-263."""
    with Replicas(nodes="a b c d", absent="c d", settings=WITNESS, hosts=True) as world:
        world.settle()
        if change == "earlier failover":  # a has held the lease
            world.crash("b", silent=True)
            world.move("b")
            world.settle()
        world.start("c")
        world.settle()
        world.cut("a")
        world.after(4, world.start, "d")
        world.run_until(lambda: world.exits)
        assert world.exits == [("a", 10)]
        assert acting(world) in (["b"], ["c"])
        assert world.log.overlaps("subject") == []


@pytest.mark.parametrize("victims", slow_after_first(["a b", "b a"]))
@pytest.mark.parametrize("is_host_lost", [True, slow(False)])
def test_two_replicas_survive_the_loss_of_either(victims, is_host_lost):
    with Replicas(nodes="a b", settings=WITNESS, hosts=True) as world:
        world.settle()
        for victim in victims.split():
            world.crash(victim, silent=is_host_lost)
            world.run_for(s=11)
            assert acting(world) == sorted({"a", "b"} - {victim})
            world.move(victim)
            world.settle()
        world.assert_undisturbed()


@pytest.mark.slow
@pytest.mark.parametrize(("winners", "losers"), [("a", "b"), ("c d", "a b")])
def test_half_that_reaches_the_store_survives_and_the_other_cannot_win_later(winners, losers):
    nodes = " ".join(sorted(f"{winners} {losers}".split()))
    with Replicas(nodes=nodes, settings=WITNESS, hosts=True) as world:
        world.settle()
        world.partition(f"{winners} | {losers}")
        world.lease_store.cut_off = set(losers.split())
        world.run_until(lambda: names(world, winners[0]) == winners.split())
        world.run_for(s=2)
        assert world.lease_store.holder("tenure/downing") is None
        world.lease_store.heal()
        world.run_until(lambda: len(world.exits) == len(losers.split()))
        assert sorted(world.exits) == [(name, 10) for name in losers.split()]
        assert acting(world)[0] in winners
        assert world.log.overlaps("subject") == []


@pytest.mark.parametrize(
    ("old", "new"), [("lease-majority", "witness-majority"), ("witness-majority", "lease-majority")]
)
def test_rolling_restart_changes_between_the_two_lease_strategies(old, new):
    with Replicas(settings={"downing": old}, hosts=True) as world:
        world.settle()
        for name in "abc":
            world.leave(name)
            world.overrides[name] = {"downing": new}
            world.move(name)
            world.settle()
        assert (lose_a_standby(world) < 1.1) is (new == "witness-majority")
        world.assert_undisturbed()


def test_majority_yields_to_a_lease_majority_member_that_can_win_alone():
    """Covers I-263."""
    with Replicas(settings=WITNESS, absent="b c", hosts=True) as world:
        world.overrides["a"] = {"downing": "lease-majority"}
        world.settle()
        world.start("b c")
        world.settle()
        world.cut("a")
        world.lease_store.cut_off = {"b", "c"}
        world.run_for(s=25)
        world.run_until(lambda: names(world, "a") == ["a"])
        assert acting(world) == ["a"]
        assert len(world.log.instances) == 1
