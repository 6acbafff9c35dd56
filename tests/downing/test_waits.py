"""No grant looks newer than it is, and no takeover skips a wait that applies to its subject."""

import functools
from dataclasses import replace

import pytest

from downing.events import ArbiterGranted, AskArbiter, DownedListUpdated, UpdateDownedList
from downing.machine import DowningMachine
from downing.messages import ContactAck, Grant, GrantsShared
from downing.settings import DowningSettings
from downing.stability import Stability
from gossip.events import PortRefused
from gossip.membership import Member, Status
from tests.downing import driven
from tests.downing.cases import node_of
from tests.downing.hubs import NAMES, exchange, hubs_of
from tests.downing.rounds import Asking, leased

B = node_of("b")
C = node_of("c")


def test_a_hub_rounds_every_age_towards_the_past():
    sent = []
    hub, grantor = hubs_of("a", sent), hubs_of("c", sent)
    exchange(grantor, hub, sent, 0.0, 0.0)
    exchange(grantor, hub, sent, 0.0, 0.0)
    for step in range(70):
        now = 0.001 * 1.115**step  # up to 1.8 s
        assert -0.06 < exchange(hubs_of("d", sent), hub, sent, now, now)[C] <= 0.0


def test_a_grant_through_a_hub_is_waited_for_like_a_direct_one():
    asking = Asking()
    members = tuple(Member(node_of(each), status=Status.UP, protocol_max=5) for each in NAMES)
    asking.show(members, agreed=True)
    for now in (1.0, 2.0):
        asking.round(now)
        assert any(isinstance(send.message, GrantsShared) for send in asking.sent)
        assert {asking.contact.given.get(member.id) for member in members[1:]} == {now}


@pytest.mark.parametrize(("recorded_s", "until"), [(1.0, 1.0), (1e6, 20.0)])
def test_a_peers_report_of_the_store_counts_from_the_ping_and_is_bounded(recorded_s, until):
    asking = Asking(run_without_store_s=20.0)
    seq = asking.round(0.0)["b"].seq
    for peer in (B, C):
        ack = ContactAck(seq, Grant.GIVEN, asking.contact.base_digest, recorded_s)
        assert asking.contact.answered(peer, ack, 0.2)
    assert asking.contact.recorded_until == until
    assert asking.contact.until == min(until, asking.settings.contact_s)


@pytest.mark.parametrize(("refusing", "early"), [("", ""), ("d", ""), ("de", "d e")])
def test_the_wait_for_a_stable_view_is_short_only_if_every_lost_port_refuses(refusing, early):
    side = driven.Driven("a b c d e")
    side.see("a b c | d e")
    for name in refusing:
        side.handle(PortRefused(node_of(name)))
    side.go(side.settings.down_after_s - 0.1)
    assert side.marked == early
    side.go(0.5)
    assert side.marked == "d e"


@pytest.mark.parametrize(
    ("silent_s", "has_kept_contact", "wait_s"),
    [(4.9, False, 0.5), (5.1, False, 5.0), (9.9, True, 0.5), (10.1, True, 5.0)],
)
def test_an_old_grant_earns_the_whole_wait(silent_s, has_kept_contact, wait_s):
    stability = Stability(DowningSettings())
    stability.lost, stability.changed_at = frozenset({B}), 100.0
    stability.dialled(B, is_taken=False)
    contact_from = 0.0 if has_kept_contact else 99.0
    assert stability.early_at({B: 100.0 - silent_s}, contact_from) == 100.0 + wait_s


def test_a_minority_with_the_lease_downs_only_members_that_the_store_has_listed(monkeypatch):
    monkeypatch.setattr(driven, "DowningMachine", functools.partial(DowningMachine, has_store=True))
    side = leased()
    side.go(2.0)
    side.handle(ArbiterGranted(side.of(AskArbiter)[-1].attempt, side.now + 10.0))
    side.go(1.0)
    (request,) = side.of(UpdateDownedList)
    side.handle(DownedListUpdated(replace(request, add=frozenset({C})), lists_us=False))
    side.go(1.0)
    assert side.marked == ""
    side.handle(DownedListUpdated(request, lists_us=False))
    side.go(0.1)
    assert side.marked == "c d e"
