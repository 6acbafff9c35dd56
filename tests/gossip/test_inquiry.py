"""An inquiry finds silence only with a quorum of a bounded panel."""

import random

import pytest

from gossip.effects import Publish, Send
from gossip.events import Dial, Dialled, DialOutcome, Inquire, Inquired
from gossip.inquiry import PANEL_MAX, Inquiries
from gossip.membership import Member, NodeId, Status
from gossip.messages import PingRequest
from gossip.settings import GossipSettings
from gossip.state import GossipState


class Widened:
    """An inquiry into the last of `count` members, whose ping has had no ack."""

    def __init__(self, count):
        members = [Member(id=NodeId("h", n, n), status=Status.UP) for n in range(1, count + 1)]
        self.state = state = GossipState(members[0], "c", GossipSettings(), random.Random(1))
        for member in members[1:]:
            state.table.put_member(member)
        self.peer, self.inquiries = members[-1].id, Inquiries(state)
        for _ in range(2):
            self.inquiries.begin(Inquire(self.peer), 0.0)
        self.inquiries.tick(self.inquiries.deadline)
        (self.seq,) = [each.attempt for each in state.out if type(each) is Dial]
        sends = [each for each in state.out if type(each) is Send]
        self.helpers = [each.to for each in sends if type(each.message) is PingRequest]

    def result(self, nacks):
        for helper in self.helpers[:nacks]:
            self.inquiries.nacked(helper, self.seq)
        for _ in range(2):
            self.inquiries.tick(self.inquiries.deadline)
        (result,) = [each.fact for each in self.state.out if type(each) is Publish]
        return result


@pytest.mark.parametrize(("count", "needed"), [(3, 1), (4, 1), (5, 2), (13, 6), (500, 7)])
def test_half_of_a_bounded_panel_must_reply(count, needed):
    inquiry = Widened(count)
    assert len(inquiry.state.out) <= PANEL_MAX + 2
    assert len(inquiry.result(needed).witnesses) == needed + 1
    assert Widened(count).result(needed - 1) == Inquired(inquiry.peer)


@pytest.mark.parametrize("outcome", DialOutcome)
def test_a_blocked_loop_whose_io_thread_answers_is_not_silent(outcome):
    inquiry = Widened(3)
    inquiry.inquiries.dialled(Dialled(inquiry.peer, inquiry.seq, outcome, None))
    assert bool(inquiry.result(1).witnesses) == (outcome is not DialOutcome.ANSWERED)


def test_a_member_that_is_late_itself_reads_its_socket_first():
    inquiry = Widened(2)
    inquiry.inquiries.tick(inquiry.inquiries.deadline + 0.2)
    inquiry.inquiries.acked(inquiry.peer, inquiry.seq)
    assert inquiry.result(0) == Inquired(inquiry.peer, has_answered=True)


def test_a_pause_of_this_member_ends_its_inquiries():
    inquiry = Widened(2)
    inquiry.inquiries.paused()
    assert inquiry.result(0) == Inquired(inquiry.peer)


@pytest.mark.parametrize("outcome", [DialOutcome.ANSWERED, DialOutcome.UNKNOWN])
def test_a_busy_member_waits_for_the_result_of_its_own_dial(outcome):
    inquiry = Widened(2)
    inquiry.inquiries.tick(inquiry.inquiries.deadline)
    inquiry.inquiries.dialled(Dialled(inquiry.peer, inquiry.seq, outcome, None))
    (result,) = [each.fact for each in inquiry.state.out if type(each) is Publish]
    assert bool(result.witnesses) == (outcome is DialOutcome.UNKNOWN)
