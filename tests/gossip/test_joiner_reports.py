"""A joiner can belong to a side that was removed, and that has dropped its successor."""

import pytest

from gossip.events import MembersAgreed
from gossip.membership import Cause
from gossip.messages import YouAreGone
from gossip.settings import GossipSettings
from tests.gossip.cluster import GossipNetwork


@pytest.mark.parametrize(
    ("cause", "is_agreed", "exits"),
    [(Cause.NEVER_UP, True, False), (Cause.NEVER_UP, False, True), (Cause.DOWNED, True, True)],
)
def test_joiner_cannot_end_an_agreed_member_as_never_up(cause, is_agreed, exits):
    cluster = GossipNetwork(settings=GossipSettings(downing=True))
    member = cluster.start("a", "a")
    cluster.start("b", "a")
    cluster.wait(cluster.all_up("a b"), within_s=10)
    cluster.feed("a", MembersAgreed(frozenset([member.id] if is_agreed else [])))
    cluster.crash("b", sockets_close=False)  # so that k is not promoted
    joiner = cluster.start("k", "a")
    cluster.wait(lambda: joiner.view and member.view.unreachable, within_s=20)
    cluster.say("k", "a", YouAreGone(member.id.uid, int(cause)))
    cluster.run_for(0.1)
    assert (member.exit is not None) is exits
