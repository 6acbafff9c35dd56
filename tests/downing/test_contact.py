"""Contact: which grants count, and until when a node may run singletons.

By default a grant lasts 2.5 s, pings are sent every 0.5 s, and they are relayed after 0.25 s.
"""

from __future__ import annotations

import math
from dataclasses import replace

import pytest

from downing.contact import Contact
from downing.messages import ContactAck, ContactPing, Grant
from downing.settings import DowningSettings
from downing.strategies import parse
from gossip.effects import Send
from gossip.membership import Member, MembershipView, NodeId, Status
from tests.downing.cases import node_of
from tests.downing.rounds import Asking

CONTACT_S = 2.5
ROUND_S = 0.5


def test_a_grant_is_valid_from_the_instant_its_ping_was_sent() -> None:
    for answered_at in (0.001, 0.4, 2.4):
        node = Asking()
        node.round(0.0)
        node.answer("b c", answered_at)
        assert node.until(answered_at) == CONTACT_S


def test_late_reply_gives_no_contact() -> None:
    """The reply was buffered while this process was paused."""
    node = Asking()
    node.round(0.0)
    node.answer("b c d e", 9.0)
    assert node.until(9.0) == -math.inf


def test_the_newest_surviving_set_counts() -> None:
    """c has answered two rounds and b only the first, so contact ends with b's grant."""
    node = Asking()
    node.round(0.0)
    node.answer("b c", 0.01)
    node.round(ROUND_S)
    node.answer("c", ROUND_S + 0.01)
    assert node.until(0.6) == CONTACT_S
    node.answer("d", 0.7)
    assert node.until(0.7) == CONTACT_S + ROUND_S


def test_too_few_grants_give_no_contact() -> None:
    node = Asking()
    node.round(0.0)
    node.answer("b", 0.01)
    assert node.until(0.01) == -math.inf
    assert [n.host for n in node.contact.missing(0.01)] == ["c", "d", "e"]


@pytest.mark.parametrize("grant", [Grant.UNREACHABLE, Grant.PROMISED, Grant.GONE])
def test_only_a_given_grant_counts(grant: Grant) -> None:
    node = Asking()
    node.round(0.0)
    node.answer("b c d e", 0.01, grant)
    assert node.until(0.01) == -math.inf
    assert node.contact.refusals == {node_of(name): grant for name in "bcde"}
    node.round(ROUND_S)
    node.answer("b c d e", 0.51)
    assert node.contact.refusals == {}
    assert node.until(0.51) == CONTACT_S + ROUND_S


def test_refusal_does_not_revoke_an_earlier_grant() -> None:
    """A promise accounts for the earlier grant."""
    node = Asking()
    node.round(0.0)
    node.answer("b c", 0.01)
    node.round(ROUND_S)
    node.answer("b c", 0.51, Grant.PROMISED)
    assert node.until(0.51) == CONTACT_S


def test_unsolicited_reply_is_ignored() -> None:
    node = Asking()
    node.round(0.0)
    for sender, seq in (("b", 99), ("b", 0), ("z", 1)):
        assert not node.contact.answered(node_of(sender), ContactAck(seq, Grant.GIVEN, 0), 0.1)
    assert node.until(0.1) == -math.inf


def test_joining_members_are_pinged_but_down_members_are_not() -> None:
    """A promotion then adds voters that have already granted."""
    node = Asking("a b c- d! e? fx")
    assert sorted(node.round(0.0)) == ["b", "c", "d", "e"]


def test_view_change_triggers_a_rate_limited_round() -> None:
    node = Asking("a b c")
    node.round(0.0)
    node.see("a b c d", 0.2)
    assert node.contact.deadline == 0.2
    assert sorted(node.round(0.2)) == ["b", "c", "d"]
    node.see("a b c d e", 0.201)
    assert 0.2 < node.contact.deadline <= 0.26


def test_grant_lasts_five_rounds() -> None:
    node = Asking()
    at = [node.contact.deadline]
    while at[-1] < CONTACT_S:
        node.round(at[-1])
        node.answer("b c d e", at[-1])
        node.contact.tick(at[-1] + 0.25)
        at.append(node.contact.deadline)
    assert at == pytest.approx([0.0, 0.5, 1.0, 1.5, 2.0, 2.5])


def test_unanswered_ping_is_relayed_through_up_to_three_members() -> None:
    node = Asking("a b c d e f")
    node.round(0.0)
    node.answer("b c d e", 0.01)
    node.sent.clear()
    node.contact.tick(0.25)
    vias = [send.via for send in node.sent if send.to == node_of("f")]
    assert len(vias) == len(set(vias)) == 3
    assert all(via is not None and via.host in "bcde" for via in vias)
    assert all(send.to == node_of("f") for send in node.sent)


def test_single_helper_relays_to_all_other_members() -> None:
    node = Asking()
    node.round(0.0)
    node.answer("b", 0.01)
    node.sent.clear()
    node.contact.tick(0.25)
    assert {(s.to.host, s.via.host) for s in node.sent if s.via} == {
        ("c", "b"), ("d", "b"), ("e", "b")
    }  # fmt: skip
    for name in "cd":
        node.contact.answered(node_of(name), ContactAck(1, Grant.GIVEN, 0), 0.3)
    assert node.until(0.3) == CONTACT_S


def test_nothing_is_relayed_when_no_member_replies() -> None:
    node = Asking()
    node.round(0.0)
    node.sent.clear()
    node.contact.tick(0.25)
    assert node.sent == []


@pytest.fixture
def _without_hubs(monkeypatch) -> None:
    """As for a member of a large cluster that reaches no other up member."""
    monkeypatch.setattr("downing.hubs.HUBS", 0)


@pytest.mark.usefixtures("_without_hubs")
def test_relayed_pings_are_bounded() -> None:
    members = tuple(Member(NodeId(f"n{i:03}", 1, 1), status=Status.UP, up_number=i + 2)
                    for i in range(100))  # fmt: skip
    node = Asking("a", relays_max=10, pinged_max=1000)
    node.show((Member(node_of("a"), status=Status.UP, up_number=1), *members))
    node.round(0.0)
    for member in members[:3]:
        node.contact.answered(member.id, ContactAck(1, Grant.GIVEN, 0), 0.01)
    node.sent.clear()
    node.contact.tick(0.25)
    assert len(node.sent) == 10


@pytest.mark.usefixtures("_without_hubs")
def test_large_cluster_pings_a_rotating_quorum() -> None:
    """51 of 101 plus three, or all while a member is unreachable."""
    members = (
        Member(node_of("a"), status=Status.UP, up_number=1),
        *(Member(NodeId(f"n{i:03}", 1, 1), status=Status.UP, up_number=i + 2) for i in range(100)),
    )
    node = Asking("a")
    node.show(members, agreed=True)
    seen: set[str] = set()
    for number in range(101):
        asked = node.round(ROUND_S * number)
        assert len(asked) == 53
        seen |= set(asked)
        node.contact.tick(ROUND_S * number + 0.25)
    assert len(seen) == 100
    node.contact.ask(60.0, wanted=True, all_members=True)
    assert len(node.round(60.0)) == 100


def test_leaving_member_does_not_count_itself() -> None:
    node = Asking("a- b c")
    node.round(0.0)
    node.answer("b", 0.01)
    assert node.until(0.01) == -math.inf
    node.answer("c", 0.01)
    assert node.until(0.01) == CONTACT_S


def test_single_member_always_has_contact() -> None:
    assert Asking("a").until(0.0) == math.inf


def test_departed_members_stay_in_the_base_until_convergence() -> None:
    node = Asking()
    node.see("a b c dx ex", 1.0)
    node.contact.tick(1.0)
    node.round(1.5)
    node.answer("b", 1.51)
    assert node.until(1.51) == -math.inf
    node.see("a b c", 2.0, agreed=True)
    assert node.until(2.0) == 1.5 + CONTACT_S


def test_grant_of_a_departed_member_lasts_its_full_time() -> None:
    """Five of eight can leave without suspending the rest."""
    node = Asking("a b c d e f g h")
    node.round(0.0)
    node.answer("b c d e f g h", 0.01)
    node.see("a b c", 0.4)
    node.round(0.5)
    node.answer("b c", 0.51)
    assert node.until(0.52) == CONTACT_S
    assert node.until(CONTACT_S) == -math.inf
    node.see("a b c", CONTACT_S, agreed=True)
    assert node.until(CONTACT_S) == 0.5 + CONTACT_S


def test_grants_of_departed_members_do_not_count_in_the_current_view() -> None:
    """The remaining members may have agreed on a view without us."""
    node = Asking("a b c d e f g h")
    node.round(0.0)
    node.answer("d e f g h", 0.01)
    assert node.until(0.02) == CONTACT_S
    node.see("a b c", 0.4)
    assert node.until(0.41) == -math.inf


def test_base_is_adopted_from_a_ping_or_a_reply() -> None:
    for by_ping in (True, False):
        node = Asking("a b c")
        node.see("a b c d e", 0.1)
        digest = node.contact._view.members_digest  # type: ignore[union-attr]
        node.round(0.2)
        if by_ping:
            node.contact.asked(node_of("b"), ContactPing(1, digest), None, Grant.GIVEN, 0.2)
        else:
            node.contact.answered(node_of("b"), ContactAck(1, Grant.GIVEN, digest), 0.2)
        assert node.contact.base is not None
        assert len(node.contact.base) == 5
        other = Asking("a b c")
        other.see("a b c d e", 0.1)
        other.contact.asked(node_of("b"), ContactPing(1, digest + 1), None, Grant.GIVEN, 0.2)
        assert other.contact.base is not None
        assert len(other.contact.base) == 3


def test_reply_takes_the_route_of_the_ping() -> None:
    node = Asking()
    node.contact.asked(node_of("e"), ContactPing(7, 0), node_of("b"), Grant.GIVEN, 1.0)
    send = node.sent[-1]
    assert (send.to, send.via) == (node_of("e"), node_of("b"))
    assert send.message == ContactAck(7, Grant.GIVEN, node.contact.base_digest)


def test_last_grant_is_remembered_after_a_member_departs() -> None:
    node = Asking("a b c")
    node.contact.asked(node_of("b"), ContactPing(1, 0), None, Grant.GIVEN, 1.0)
    node.contact.asked(node_of("b"), ContactPing(2, 0), None, Grant.UNREACHABLE, 2.0)
    assert node.contact.given == {node_of("b"): 1.0}
    node.see("a c", 2.5)
    assert node.contact.given == {node_of("b"): 1.0}
    node.see("a c d", 9.0)
    assert node.contact.given == {}


def test_arbiter_lease_gives_contact_while_it_is_held() -> None:
    node = Asking(strategy="lease-majority")
    node.contact.arbiter_until = 7.0
    assert node.until(1.0) == 7.0
    node.round(6.0)
    node.answer("b c d e", 6.01)
    assert node.until(6.01) == 6.0 + CONTACT_S


def test_lease_majority_needs_all_grants_or_the_lease() -> None:
    node = Asking(strategy="lease-majority")
    node.round(0.0)
    node.answer("b c d", 0.01)
    assert node.until(0.01) == -math.inf
    node.answer("e", 0.02)
    assert node.until(0.02) == CONTACT_S


def test_pings_stop_when_unwanted_and_resume_at_once() -> None:
    node = Asking()
    node.round(0.0)
    node.contact.ask(0.1, wanted=False, all_members=False)
    assert node.contact.deadline == math.inf
    node.contact.ask(5.0, wanted=True, all_members=False)
    assert node.contact.deadline == 5.0


def test_member_that_refuses_is_still_known() -> None:
    node = Asking()
    node.round(0.0)
    node.answer("b", 0.1)
    node.answer("c", 0.1, Grant.UNREACHABLE)
    assert node.contact.known_since(0.0) == {node_of("b"), node_of("c")}
    assert node.contact.known_since(0.05) == set()
    node.round(ROUND_S)
    node.answer("d", 0.6, seq=1)
    assert node.contact.known_since(0.3) == set()


def test_without_a_base_there_is_no_contact() -> None:
    settings = DowningSettings()
    sent: list[Send] = []
    chosen = parse("keep-majority")
    assert chosen is not None
    contact = Contact(chosen, settings, sent.append)
    me = Member(node_of("a"), status=Status.UP, up_number=1)
    other = replace(me, id=node_of("b"), up_number=2)
    members = (me, other, replace(me, id=node_of("c"), up_number=3))
    contact.view_changed(
        MembershipView(me.id, 1, members=members, leader=me.id, members_digest=5), 0.0
    )
    contact.ask(0.0, wanted=True, all_members=False)
    contact.tick(0.0)
    contact.answered(other.id, ContactAck(1, Grant.GIVEN, 0), 0.01)
    contact.refresh(0.01)
    assert contact.until == -math.inf
    contact.answered(other.id, ContactAck(1, Grant.GIVEN, 5), 0.02)
    contact.refresh(0.02)
    assert contact.until == CONTACT_S
