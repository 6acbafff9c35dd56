"""A late or replayed frame changes nothing, in any order (I-68, I-77, I-80, I-81)."""

from __future__ import annotations

import itertools
import random
from dataclasses import replace

import pytest

from gossip.events import Exit, LeaveRequested, MemberChanged, MemberRemoved
from gossip.membership import MembershipView, Status
from gossip.messages import Gossip, Suspicion
from tests.gossip.cluster import GossipNetwork
from tests.gossip.subject import ME, OTHER, PEER, Subject
from tests.support.marks import slow_after_first


def eventful(seed: int) -> GossipNetwork:
    """Run joins, a refuted suspicion, a crash, a restart and a leave, and then settle."""
    cluster = GossipNetwork(seed)
    for name in "abcde":
        cluster.start(name, "a")
    cluster.wait(cluster.all_up("a b c d e"), within_s=10)
    cluster.nodes["c"].pause(3.0)
    cluster.run_for(6)
    cluster.crash("d")
    cluster.run_for(1)
    cluster.start("d", "a")
    cluster.wait(cluster.all_up("a b c d e"), within_s=20)
    cluster.feed("e", LeaveRequested())
    cluster.wait(cluster.all_up("a b c d"), within_s=20)
    cluster.run_for(5)
    return cluster


def snapshots(cluster: GossipNetwork) -> dict[str, object]:
    """Return the state of each running member, without its current suspects."""
    found: dict[str, object] = {}
    for name, node in cluster.nodes.items():
        view = node.view
        if node.is_running and view is not None:
            members = [(m.id, m.status, m.up_number, m.types) for m in view.members]
            found[name] = (view.cluster_id, members, view.gone, view.unreachable, view.leader)
    return found


@pytest.mark.parametrize("seed", slow_after_first(range(4)))
def test_replaying_every_frame_changes_nothing(seed: int) -> None:
    """I-77: frames from running and departed members are replayed in any order. No member is
    revived, removed, made older or stopped.
    """
    cluster = eventful(seed)
    before = snapshots(cluster)
    facts = {name: len(node.facts) for name, node in cluster.nodes.items()}
    frames = cluster.frames[:]
    assert len(frames) > 300
    if seed % 2:
        random.Random(seed).shuffle(frames)
    for number, (target, frame) in enumerate(frames):
        cluster.feed(target, frame)
        if number % 50 == 0:
            cluster.run_for(0.05)
    cluster.run_for(20)
    assert snapshots(cluster) == before
    for name, node in cluster.nodes.items():
        assert not isinstance(node.exit, Exit) or name == "e"
        if name != "e":
            moved = [
                fact
                for fact in node.facts[facts[name] :]
                if isinstance(fact, MemberChanged | MemberRemoved)
            ]
            assert moved == []


def test_further_status_wins_in_either_order() -> None:
    """I-68: concurrent valid reports of weakly up and up give the same record everywhere."""
    member = replace(Subject().machine._state.table.members[OTHER], id=OTHER)
    words = [
        replace(member, status=Status.WEAKLY_UP, up_number=0, incarnation=9),
        replace(member, status=Status.UP, up_number=4, incarnation=9),
    ]
    seen = []
    for order in itertools.permutations(words):
        subject = Subject()
        for word in order:
            subject.tell(Gossip(members=(word,)))
        held = subject.machine._state.table.members[OTHER]
        assert (held.status, held.incarnation) == (Status.UP, 9)
        seen.append((held, subject.machine.head.members_digest))
    assert seen[0] == seen[1]


def test_a_promotion_leaves_our_own_incarnation_alone() -> None:
    """I-80: the leader's record of us predates our last refutation."""
    subject = Subject()
    subject.tell(Gossip(suspicions=(Suspicion(ME, 0, OTHER),)))
    subject.tell(Gossip(suspicions=(Suspicion(ME, 1, OTHER),)))
    mine = subject.machine._state.me
    assert mine.incarnation == 2
    promoted = replace(mine, status=Status.UP, up_number=5, incarnation=0)
    subject.tell(Gossip(members=(promoted,)), sender=PEER)
    assert subject.machine._state.me == replace(mine, status=Status.UP, up_number=5)


def test_late_joiner_gets_the_current_members() -> None:
    """I-81: its first view has the current statuses and no departed member."""
    cluster = eventful(5)
    gone = set(_view(cluster, "a").gone)
    assert len(gone) == 2
    cluster.start("f", "a")
    cluster.wait(lambda: cluster.nodes["f"].view is not None, within_s=5)
    first = next(f for f in cluster.nodes["f"].facts if isinstance(f, MembershipView))
    assert not gone & first.by_id.keys()
    assert {first.by_id[cluster.nodes[name].id].status for name in "abcd"} == {Status.UP}
    assert first.by_id[cluster.nodes["f"].id].status is Status.JOINING
    assert sorted(first.by_id) == sorted(cluster.nodes[name].id for name in "abcdf")


def _view(cluster: GossipNetwork, name: str) -> MembershipView:
    view = cluster.nodes[name].view
    assert view is not None
    return view
