"""Joining and bootstrapping, with bare machines (I-71, I-74, I-75, I-82, I-83)."""

from __future__ import annotations

import random
from functools import partial

import pytest

from gossip.events import (
    ClusterFounded,
    Dialled,
    DialOutcome,
    Exit,
    IslandMet,
    LeaveRequested,
    PeerFrame,
    Started,
    TakeIdentity,
)
from gossip.machine import GossipMachine
from gossip.membership import Cause, Member, NodeId, Status, Tombstone
from gossip.messages import (
    Gossip,
    Head,
    JoinChallenge,
    JoinRefused,
    JoinRequest,
    LookingToo,
    RefusalKind,
    Welcome,
    WhoAreYou,
)
from gossip.settings import GossipSettings
from tests.gossip.cluster import GossipNetwork


def founders(cluster: GossipNetwork) -> list[str]:
    return [
        name
        for name, node in cluster.nodes.items()
        if any(isinstance(fact, ClusterFounded) for fact in node.facts)
    ]


def formed(cluster: GossipNetwork, names: str, seeds: str) -> GossipNetwork:
    for name in names.split():
        cluster.start(name, seeds)
    cluster.wait(cluster.all_up(names), within_s=5)
    return cluster


def test_sole_seed_bootstraps_at_once() -> None:
    cluster = GossipNetwork()
    cluster.start("a", "a")
    assert cluster.nodes["a"].statuses() == {"10.0.0.1:25520": Status.UP}


def test_joiners_are_numbered_by_age() -> None:
    cluster = formed(GossipNetwork(), "a b c", "a")
    view = cluster.nodes["c"].view
    assert view is not None
    assert sorted(member.up_number for member in view.members) == [1, 2, 3]
    assert founders(cluster) == ["a"]


@pytest.mark.parametrize("seed", range(30))
def test_a_symmetric_seed_list_forms_exactly_one_cluster(seed: int) -> None:
    """I-82: started within 0.3 s in any order."""
    cluster = GossipNetwork(seed)
    for name in "abcde":
        cluster.after(cluster.rng.uniform(0, 0.3), partial(cluster.start, name, "a b c d e"))
    cluster.run_for(0.31)
    cluster.wait(cluster.all_up("a b c d e"), within_s=8)
    assert len(cluster.clusters()) == 1
    assert len(founders(cluster)) == 1


def test_silence_never_allows_a_bootstrap() -> None:
    cluster = GossipNetwork()
    cluster.cut("a", "b")
    cluster.start("a", "a b")
    cluster.run_for(60)
    assert cluster.clusters() == set()
    assert "10.0.0.2:25520" in cluster.nodes["a"].machine.explain(cluster.now)


def test_process_that_is_not_a_seed_does_not_bootstrap() -> None:
    """The seed's port on this host is closed, because the seed starts a moment later."""
    cluster = GossipNetwork()
    seed = NodeId("10.0.0.1", 25520, 0)
    cluster.start("d", "a")
    cluster.feed("d", Dialled(seed, 0, DialOutcome.REFUSED, None))
    cluster.run_for(3)
    assert cluster.clusters() == set()
    cluster.start("a", "a")
    cluster.wait(cluster.all_up("a d"), within_s=3)


def test_processes_that_name_only_each_other_form_one_cluster() -> None:
    cluster = GossipNetwork()
    cluster.start("a", "b")
    cluster.start("b", "a")
    cluster.wait(cluster.all_up("a b"), within_s=3)
    assert len(cluster.clusters()) == 1


def test_operator_can_force_a_bootstrap() -> None:
    cluster = GossipNetwork()
    cluster.start("a", "a b", found=True)
    assert len(cluster.clusters()) == 1


def test_seed_restarted_behind_a_partition_does_not_bootstrap() -> None:
    """It is its own seed, but it remembers the other members."""
    cluster = formed(GossipNetwork(), "a b c", "a")
    remembered = cluster.nodes["a"].remembered
    assert len(remembered) == 3
    cluster.cut("a", "b c")
    cluster.crash("a", sockets_close=False)
    cluster.run_for(1)
    cluster.start("a", "a", remembered=remembered)
    cluster.run_for(60)
    assert not cluster.nodes["a"].statuses()
    cluster.heal()
    cluster.wait(cluster.all_up("a b c"), within_s=10)
    assert len(cluster.clusters()) == 1


def test_all_seeds_restarted_on_one_side_do_not_bootstrap() -> None:
    """Every seed replies that it has no cluster, but the remembered members are silent."""
    cluster = formed(GossipNetwork(), "a b c d e", "a b")
    remembered = cluster.nodes["a"].remembered
    cluster.cut("a b", "c d e")
    for name in "ab":
        cluster.crash(name, sockets_close=False)
        cluster.start(name, "a b", remembered=remembered if name == "a" else ())
    cluster.run_for(60)
    # b remembers nothing, and learns from a's reply which members to wait for.
    assert not cluster.nodes["a"].statuses()
    assert not cluster.nodes["b"].statuses()
    cluster.heal()
    cluster.wait(cluster.all_up("a b c d e"), within_s=20)
    assert len(cluster.clusters()) == 1


def test_restarted_first_seed_joins_the_running_cluster() -> None:
    """It joins even though it remembers nothing."""
    cluster = formed(GossipNetwork(), "a b c", "a b")
    cluster.crash("a")
    cluster.run_for(0.2)
    cluster.start("a", "a b")
    cluster.wait(cluster.all_up("a b c"), within_s=5)
    assert founders(cluster) == []  # the previous run of a bootstrapped the cluster
    assert len(cluster.clusters()) == 1


def test_seed_without_a_cluster_is_invited() -> None:
    """The remaining member is not a seed, and asks the seeds outside its view."""
    cluster = formed(GossipNetwork(), "a b c", "a b")
    for name in "ab":
        cluster.feed(name, LeaveRequested())
    cluster.run_for(3)
    assert cluster.nodes["a"].exit == Exit(0, "left: removed from the cluster")
    cluster.start("a", "a b")  # b is gone and never answers
    cluster.wait(cluster.all_up("a c"), within_s=8)


def test_process_that_heard_of_a_cluster_does_not_bootstrap() -> None:
    """It waits for 10 s, even if no peer has a cluster."""
    cluster = GossipNetwork()
    cluster.start("a", "a b")
    b, c = NodeId("10.0.0.2", 25520, 2), NodeId("10.0.0.3", 25520, 3)
    cluster.feed("a", PeerFrame(c, Head(9), (WhoAreYou("test", 9, 1, 1),)))
    cluster.feed("a", PeerFrame(b, Head(), (LookingToo("test", ()),)))
    cluster.run_for(9)
    cluster.feed("a", PeerFrame(b, Head(), (LookingToo("test", ()),)))
    assert cluster.clusters() == set()
    cluster.run_for(2)
    assert len(cluster.clusters()) == 1


def test_join_at_the_address_of_a_running_member_is_refused() -> None:
    """I-131: the established identity is never displaced."""
    cluster = formed(GossipNetwork(), "a b c", "a")
    twin = NodeId("10.0.0.2", 25520, 4711)
    cluster.log = []
    # The twin is driven directly, because frames to its address reach the old member.
    cluster.feed("a", PeerFrame(twin, Head(), (JoinRequest(Member(twin), "test", (), ()),)))
    cluster.run_for(1)
    answers = [message for _, to, message in cluster.log if to == twin]
    refusals = [answer for answer in answers if isinstance(answer, JoinRefused)]
    assert len(refusals) == 1
    assert "in use by a running member" in refusals[0].reason
    assert not any(isinstance(answer, JoinChallenge) for answer in answers)
    assert cluster.nodes["a"].statuses()["10.0.0.2:25520"] is Status.UP


def test_restart_before_failure_detection_supersedes_the_old_member() -> None:
    """The cause shows that this is not a proof, so a hand-over keeps waiting."""
    cluster = formed(GossipNetwork(), "a b c", "a")
    old = cluster.nodes["b"].id
    cluster.crash("b", sockets_close=False)
    cluster.start("b", "a")
    cluster.wait(cluster.all_up("a b c"), within_s=5)
    view = cluster.nodes["a"].view
    assert view is not None
    assert view.gone[old] is Cause.SUPERSEDED
    assert not view.gone[old].is_proof


def test_a_one_way_joiner_never_enters_the_view() -> None:
    cluster = formed(GossipNetwork(), "a b", "a")
    cluster.cuts |= {("a", "c"), ("b", "c")}  # c can send but not receive
    cluster.start("c", "a")
    cluster.run_for(30)
    assert set(cluster.nodes["a"].statuses()) == {"10.0.0.1:25520", "10.0.0.2:25520"}


def test_stale_join_request_after_a_partition_is_not_admitted() -> None:
    """The requester has stopped since, so it never echoes the challenge."""
    cluster = formed(GossipNetwork(), "a b", "a")
    ghost = NodeId("10.0.0.3", 25520, 99)
    cluster.feed("a", PeerFrame(ghost, Head(), (JoinRequest(Member(ghost), "test", (), ()),)))
    cluster.run_for(30)
    assert "10.0.0.3:25520" not in cluster.nodes["a"].statuses()


def test_a_member_ignores_every_other_welcome() -> None:
    cluster = formed(GossipNetwork(), "a b", "a")
    b = cluster.nodes["b"]
    before = b.machine.head.cluster_id
    stranger = NodeId("10.0.0.9", 25520, 9)
    welcome = Welcome(77, Gossip(members=(Member(b.id), Member(stranger, status=Status.UP))))
    cluster.feed("b", PeerFrame(stranger, Head(cluster_id=77), (welcome,)))
    assert b.machine.head.cluster_id == before
    assert "10.0.0.9:25520" not in b.statuses()


@pytest.mark.parametrize(
    ("cluster_name", "agreement", "words"),
    [
        ("other", (), ("'other'", "'test'")),
        ("test", (("protection", "downing"),), ("protection=downing", "protection=None")),
    ],
)
def test_refusal_names_both_values(
    cluster_name: str, agreement: tuple[tuple[str, str], ...], words: tuple[str, ...]
) -> None:
    """I-104: a joiner is refused explicitly and never partly admitted."""
    cluster = formed(GossipNetwork(), "a", "a")
    node = cluster.start("b", "a", cluster_name=cluster_name, agreement=agreement)
    cluster.run_for(1)
    assert node.exit is not None
    assert node.exit.code == 3
    for word in words:
        assert word in node.exit.reason
    assert set(cluster.nodes["a"].statuses()) == {"10.0.0.1:25520"}


def test_joiner_with_a_removed_uid_rejoins_with_a_new_one() -> None:
    cluster = formed(GossipNetwork(), "a b", "a")
    old = cluster.nodes["a"].machine
    node = cluster.start("c", "a")
    first = node.id
    # It was removed while its welcome was lost.
    cluster.feed(
        "a",
        PeerFrame(
            cluster.nodes["b"].id,
            old.head,
            (Gossip(tombstones=(Tombstone(first, 1, Cause.NEVER_UP),)),),
        ),
    )
    cluster.wait(cluster.all_up("a b c"), within_s=5)
    assert cluster.nodes["c"].id != first


def test_new_identity_is_passed_to_the_driver() -> None:
    me = NodeId("10.0.0.3", 25520, 3)
    machine = GossipMachine(
        Member(me, name="c"), cluster_name="t", settings=GossipSettings(), rng=random.Random(3)
    )
    machine.handle(Started((("10.0.0.1", 25520),)), 0.0)
    refused = JoinRefused(RefusalKind.TOMBSTONE, "spent")
    effects = machine.handle(PeerFrame(NodeId("10.0.0.1", 25520, 1), Head(5), (refused,)), 1.0)
    taken = [effect for effect in effects if isinstance(effect, TakeIdentity)]
    assert len(taken) == 1
    assert machine.self_id == taken[0].new_id != me


def test_two_clusters_meet_and_do_not_merge() -> None:
    """I-75: both report it, and every member of the smaller one stops."""
    cluster = GossipNetwork()
    cluster.cut("a b c", "d e")
    for name in "abc":
        cluster.start(name, "a d", found=name == "a")
    cluster.start("d", "d a", found=True)
    cluster.start("e", "d a")
    cluster.wait(cluster.all_up("a b c"), within_s=5)
    cluster.wait(cluster.all_up("d e"), within_s=5)
    assert len(cluster.clusters()) == 2
    cluster.heal()
    cluster.run_for(8)
    for name in "de":
        gone = cluster.nodes[name].exit
        assert gone is not None
        assert gone.code == 12
        # Members that only received Dissolve also remember the other cluster.
        assert set(cluster.nodes[name].remembered) & {f"10.0.0.{n}:25520" for n in (1, 2, 3)}
    assert all(cluster.nodes[name].exit is None for name in "abc")
    assert len(cluster.nodes["a"].statuses()) == 3
    met = [f for n in "ad" for f in cluster.nodes[n].facts if isinstance(f, IslandMet)]
    assert {fact.we_stop for fact in met} == {True, False}


def test_later_of_two_equal_clusters_stops() -> None:
    """A restarted seed that bootstraps again must not stop its running cluster."""
    for seed in range(10):
        cluster = GossipNetwork(seed)
        cluster.cut("a", "b")
        cluster.start("b", "b a", found=True)
        cluster.run_for(2)
        cluster.start("a", "a", found=True)  # later, and with no remembered members
        cluster.run_for(1)
        cluster.heal()
        cluster.run_for(8)
        assert cluster.nodes["b"].exit is None
        gone = cluster.nodes["a"].exit
        assert gone is not None
        assert gone.code == 12
        # Its remembered members now lead it to the other cluster.
        assert "10.0.0.2:25520" in cluster.nodes["a"].remembered
        cluster.start("a", "a", remembered=cluster.nodes["a"].remembered)
        cluster.wait(cluster.all_up("a b"), within_s=5)


def test_gracefully_stopped_cluster_restarts_as_one() -> None:
    """Each member remembers those that left after it, so only the last one bootstraps."""
    cluster = formed(GossipNetwork(), "a b c", "a")
    for name in "bca":
        cluster.feed(name, LeaveRequested())
        cluster.run_for(2)
    remembered = {name: cluster.nodes[name].remembered for name in "abc"}
    assert [len(remembered[name]) for name in "bca"] == [3, 2, 1]
    for name in "bca":
        cluster.start(name, "a", remembered=remembered[name])
        cluster.run_for(0.5)
    cluster.wait(cluster.all_up("a b c"), within_s=10)
    assert len(cluster.clusters()) == 1


def test_downed_process_that_still_runs_is_notified() -> None:
    """I-71: any member that hears from it notifies it, and it exits."""
    cluster = formed(GossipNetwork(), "a b c", "a")
    victim = cluster.nodes["c"].id
    member = Member(victim, status=Status.DOWN, cause=Cause.DOWNED)
    cluster.cut("c", "a b")
    cluster.feed(
        "a",
        PeerFrame(
            cluster.nodes["b"].id,
            cluster.nodes["b"].machine.head,
            (Gossip(members=(member,)),),
        ),
    )
    cluster.wait(lambda: "10.0.0.3:25520" not in cluster.nodes["b"].statuses(), within_s=5)
    cluster.heal()
    cluster.run_for(3)
    gone = cluster.nodes["c"].exit
    assert gone is not None
    assert gone.code == 10
