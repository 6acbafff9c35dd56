"""Under a strategy, only a side with a member that stays may drop silent leavers and joiners."""

import pytest

from gossip.events import LeaveRequested, MembersAgreed, MembersDoomed, MembersDowned
from gossip.membership import Cause, Status
from gossip.settings import GossipSettings
from tests.gossip.cluster import GossipNetwork

B = "10.0.0.2:25520"


def formed(names):
    settings = GossipSettings(downing=True, leave_timeout_s=60.0)
    net = GossipNetwork(settings=settings)
    for name in names.split():
        net.start(name, "a")
    net.wait(net.all_up(names), 10)
    net.wait(lambda: all(node.view.agreed for node in net.nodes.values()), 5)
    for name, node in net.nodes.items():  # as the downing machine does
        net.feed(name, MembersAgreed(frozenset(node.view.by_id)))
    return net


@pytest.mark.parametrize(("leavers", "drops"), [("b", True), ("a b c", False)])
def test_silent_leaver_is_dropped_only_beside_a_member_that_stays(leavers, drops):
    """Covers I-943."""
    net = formed("a b c")
    a = net.nodes["a"]
    net.mute("a c", "b")  # b announces its leave, but never reports another view
    for name in leavers.split():
        net.feed(name, LeaveRequested())
    net.after(0.01, net.cut, "a c", "b")
    before = len(a.facts)
    net.run_until(lambda: B not in a.statuses(), within_s=20)
    assert (B not in a.statuses()) is drops
    if not drops:
        assert a.view.unreachable
        assert not any(getattr(fact, "agreed", False) for fact in a.facts[before:])
        assert Status.DOWN not in a.statuses().values()


def test_leaving_leader_keeps_a_silent_joiner_without_spinning():
    net = formed("a c")
    net.cut("a b d", "c")  # nothing converges any more
    net.start("b", "a")
    net.wait(lambda: B in net.nodes["a"].statuses(), 1)
    net.crash("b", sockets_close=False)
    net.start("d", "a")  # a does not exit while it reaches a peer
    net.wait(lambda: net.nodes["d"].view is not None, 1)
    assert not net.nodes["a"].view.unreachable
    net.feed("a", LeaveRequested())
    net.run_until(lambda: False, within_s=30)
    assert net.nodes["a"].statuses()[B] < Status.UP


@pytest.mark.parametrize("is_finished", [True, False])
def test_member_announces_no_leave_until_the_subject_of_its_promise_is_removed(is_finished):
    net = formed("a b c")
    b, c = net.nodes["b"], net.nodes["c"]
    net.feed("b", MembersDoomed(frozenset([c.id])))
    net.feed("b", LeaveRequested())
    net.run_until(lambda: False, within_s=5)
    assert b.statuses()[B] is Status.UP
    if is_finished:
        net.feed("a", MembersDowned((c.id,), Cause.DOWNED))
    net.wait(lambda: b.exit is not None, 15)
    assert b.exit.code == 0
    assert b.exit.reason.startswith("left" if is_finished else "stopped without a leave")
    seen = [m for view in c.facts for m in getattr(view, "members", ()) if m.id == b.id]
    assert max(member.status for member in seen) is Status.UP


def test_promise_stays_open_while_its_subject_is_down_but_not_removed():
    net = formed("a b c d")
    b, c = net.nodes["b"], net.nodes["c"]
    net.feed("b", MembersDoomed(frozenset([c.id])))
    net.cut("a b c", "d")  # nothing converges, so c is not removed
    net.feed("b", MembersDowned((c.id,), Cause.DOWNED))
    net.feed("b", MembersDoomed(frozenset()))  # the downing machine forgets a member that is down
    net.feed("b", LeaveRequested())
    assert b.statuses()[c.id.address] is Status.DOWN
    assert b.statuses()[B] is Status.UP
