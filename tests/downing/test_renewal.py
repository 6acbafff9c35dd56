"""The requests and the deadline of a member whose event loop is blocked."""

import math

import pytest

from downing.block_deadline import BlockDeadline
from downing.messages import BLOCKED_SEQ, ContactAck, ContactPing, Grant, PromiseDown, ProposeDown
from downing.renewal import Renewal
from downing.settings import DowningSettings
from gossip.effects import PeerMessage
from tests.downing.cases import node_of
from tests.downing.driven import Driven

SETTINGS = DowningSettings()
BLOCKED = ContactPing(BLOCKED_SEQ + 1, 0)


def begin(picture, **options):
    side = Driven(picture, **options)
    renewal = Renewal(side.machine, grants_for_s=12.0)
    [first, *_] = renewal.tick(side.view, lambda _peer: True, side.now)
    return side, renewal, first.message.seq


def reply(renewal, names, seq, now, grant=Grant.GIVEN):
    for name in names:
        renewal.handle(PeerMessage(node_of(name), ContactAck(seq, grant, 0)), 1.0, now)


def test_contact_counts_from_the_ping_and_needs_a_quorum():
    side, renewal, seq = begin("a b c d e")
    reply(renewal, "b", seq, side.now + 1)
    reply(renewal, "d", seq, side.now + 1, Grant.PROMISED)
    reply(renewal, "e", seq + 1, side.now + 1)
    assert renewal.until() == -math.inf
    reply(renewal, "c", seq, side.now + 2)
    assert renewal.until() == side.now + SETTINGS.contact_s
    assert side.machine.contact_until == -math.inf


def test_grants_are_counted_by_the_latest_electorates():
    side, renewal, seq = begin("a b c")
    reply(renewal, "b", seq, side.now)
    assert renewal.until() > side.now
    side.see("a b c d e")
    assert renewal.until() == -math.inf


def test_a_promise_reports_a_grant_of_the_thread_and_ends_its_grants():
    """Covers I-1874."""
    side, renewal, _ = begin("a b c", me="b")
    ping = PeerMessage(node_of("c"), BLOCKED)
    [granted] = renewal.handle(ping, 1.0, side.now + 1)
    assert granted.message.grant is Grant.GIVEN
    side.hear("c", ContactPing(7, 0))  # the loop has read its clock before the thread
    side.now += 3
    side.hear("a", ProposeDown(1, (node_of("c"),)))
    assert side.sent(PromiseDown)[0].promises == ((node_of("c"), pytest.approx(2.0)),)
    [refused] = renewal.handle(ping, 1.0, side.now)
    assert refused.message.grant is Grant.PROMISED


def test_a_blocked_member_grants_only_to_blocked_peers_and_not_for_ever():
    side, renewal, _ = begin("a b c")
    assert renewal.handle(PeerMessage(node_of("b"), ContactPing(7, 0)), 1.0, side.now) == []
    assert renewal.handle(PeerMessage(node_of("b"), BLOCKED), 12.0, side.now) == []


def test_an_unreachable_member_gets_one_grant_when_it_wakes():
    side = Driven("a b c")
    side.see("a b | c")
    for ping in (ContactPing(7, 0), BLOCKED, BLOCKED):
        side.hear("c", ping)
    grants = [ack.grant for ack in side.sent(ContactAck, "c")]
    assert grants == [Grant.UNREACHABLE, Grant.GIVEN, Grant.UNREACHABLE]


def exit_time(*, stalls=(), can_hold=True, blocks=True):
    """Contact ends at 2.5. The thread does not run between the ends of each stall."""
    rule, now = BlockDeadline(SETTINGS, 0.0, can_hold=can_hold), 0.0
    while now < 60:
        now += rule.wait_s
        now = next((end for start, end in stalls if start <= now < end), now)
        if rule.check(2.5, lambda: blocks, now):
            return now
    return math.inf


def test_the_exit_and_its_log_end_within_the_grace_period():
    assert 3.7 <= exit_time() < 3.75
    assert 3.75 + BlockDeadline(SETTINGS, 0.0, can_hold=True).ahead_s / 2 < 2.5 + SETTINGS.grace_s
    assert exit_time(blocks=False) == math.inf


def test_only_held_code_waits_for_new_grants_and_only_once():
    assert exit_time(stalls=[(1, 20)]) == pytest.approx(22.5, abs=0.03)
    assert exit_time(stalls=[(1, 20)], can_hold=False) == pytest.approx(20.25, abs=0.03)
    assert exit_time(stalls=[(1, 20), (21, 30)]) == 30
    assert exit_time(stalls=[(1, 3)]) < 3.75


def test_cleanup_gets_its_time_after_contact_has_ended_early():
    """A sole member's contact ends at once when a second one is promoted."""
    rule = BlockDeadline(SETTINGS, 0.0, can_hold=True)
    assert not any(rule.check(math.inf, lambda: False, tenths / 10) for tenths in range(100))
    ends = [rule.check(-math.inf, lambda: True, tenths / 10) for tenths in range(100, 113)]
    assert not any(ends[:10])
    assert ends[-1]
