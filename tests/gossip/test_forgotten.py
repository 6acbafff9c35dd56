"""A process that a member does not know is introduced again only if it cannot have been removed.

`tests/scenarios/downing/test_forgotten_member.py` has the whole clusters.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from gossip.events import MembersDowned
from gossip.membership import Cause
from gossip.messages import Invite, JoinRequest
from gossip.settings import GossipSettings
from tests.gossip.cluster import GossipNetwork

TTL_S = 30.0


class Pruning(GossipNetwork):
    """The floor in messages of the type `unchecked` is replaced by one that always passes."""

    def __init__(self, unchecked=None):
        super().__init__(settings=GossipSettings(tombstone_ttl_s=TTL_S))
        self.unchecked = unchecked
        for name in "abc":
            self.start(name, "a")
        self.wait(self.all_up("a b c"), within_s=10)

    def send_frame(self, name, to, frame):
        floor = 0 if self.unchecked is Invite else 2**62
        sent = (replace(m, floor=floor) if type(m) is self.unchecked else m for m in frame.messages)
        super().send_frame(name, to, replace(frame, messages=tuple(sent)))

    def forget(self, name):
        """Isolate and down a member, and wait until its tombstone is pruned."""
        node = self.nodes[name].id
        self.cut(name, "a b")
        self.run_for(10)
        self.feed("a", MembersDowned((node,), Cause.ORDERED))
        self.run_for(TTL_S + 10)
        view = self.nodes["a"].view
        assert node not in {*view.by_id, *view.gone}

    def is_listed(self, name, by):
        return any(self.nodes[name].id in self.nodes[each].view.by_id for each in by.split())


@pytest.mark.parametrize("unchecked", [None, Invite, JoinRequest])
def test_forgotten_member_exits_if_either_end_checks_the_floor(unchecked):
    cluster = Pruning(unchecked)
    cluster.forget("c")
    cluster.heal()
    cluster.wait(lambda: cluster.nodes["c"].exit or cluster.is_listed("c", by="a b"), within_s=30)
    assert not cluster.is_listed("c", by="a b")
    assert cluster.nodes["c"].exit.code == 12


def test_joiner_admitted_by_a_forgotten_member_does_not_bring_it_back():
    cluster = Pruning()
    cluster.forget("c")
    cluster.cut("d", "a b")
    joiner = cluster.start("d", "c")
    cluster.wait(lambda: cluster.is_listed("d", by="c"), within_s=5)
    cluster.crash("c", sockets_close=False)
    cluster.heal()
    cluster.wait(lambda: joiner.exit or cluster.is_listed("d", by="a b"), within_s=30)
    assert not cluster.is_listed("c", by="a b")
    assert joiner.exit.code == 12


def test_unknown_joiner_is_introduced_to_a_cluster_that_has_pruned_before():
    cluster = Pruning()
    cluster.forget("c")
    cluster.crash("c")
    cluster.cut("a", "b d")
    cluster.run_for(10)
    joiner = cluster.start("d", "b")
    cluster.run_for(12)
    cluster.crash("b", sockets_close=False)
    cluster.heal()
    cluster.wait(lambda: cluster.is_listed("d", by="a"), within_s=10)
    assert joiner.exit is None


def test_invitation_that_was_sent_before_the_join_ends_no_member():
    cluster = Pruning()
    cluster.say("a", "c", Invite("test"), Invite("test"))
    cluster.run_for(10)
    assert cluster.all_up("a b c")()
    assert cluster.nodes["c"].exit is None


def test_join_request_that_follows_the_welcome_ends_no_member():
    cluster = Pruning()
    cluster.forget("c")
    cluster.cut("b", "a d")
    joiner = cluster.start("d", "a")
    cluster.wait(lambda: joiner.view is not None, within_s=5)
    cluster.log = []
    cluster.say(joiner.id, "b", JoinRequest(joiner.view.by_id[joiner.id], "test", (), ()))
    assert cluster.log == []
