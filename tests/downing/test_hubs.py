"""Hubs carry grants in a large cluster, and a round's cost is bounded when they do not."""

from __future__ import annotations

import math
from collections import Counter
from dataclasses import replace

import pytest

from downing.links import LinkReports
from downing.messages import ContactPing, GrantsHeld, GrantsShared
from downing.settings import DowningSettings
from gossip.effects import Send
from gossip.events import CongestionChanged
from gossip.membership import Member, MembershipView, Status
from tests.downing.cases import node_of
from tests.downing.hubs import NAMES, A, C, D, exchange, hubs_of, share
from tests.downing.net import Net, Peer
from tests.downing.rounds import Asking
from tests.support.marks import slow_after_first


class Watched(Net):
    """Fails if one of `healthy` is without contact."""

    healthy = ""

    def check(self) -> None:
        super().check()
        for peer in self._peers(self.healthy):
            assert peer.machine.contact_until > peer.clock, f"{peer.id.host} at {self.now}"


@pytest.fixture
def sent(monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, Send]]:
    found, send = [], Peer._send
    monkeypatch.setattr(Peer, "_send", lambda p, s: (found.append((p.id.host, s)), send(p, s)))
    return found


def test_member_pings_the_hubs_and_one_peer_per_round(sent) -> None:
    net = Watched(NAMES, [], rates=(0.99, 1.01))
    net.run_for(0.9)
    net.healthy = NAMES
    sent.clear()
    net.run_for(1.2)
    rounds = Counter((by, s.message.seq) for by, s in sent if isinstance(s.message, ContactPing))
    assert max(rounds.values()) == 3


@pytest.mark.parametrize(
    "fault", slow_after_first([("pause", "ab", "9"), ("cut", "abcdef", "ghijkl")])
)
def test_late_replies_do_not_widen_a_round(sent, fault) -> None:
    net = Net("abcdefghijklmnopqr", [(1.0, *fault)])
    net.run_for(0.9)
    sent.clear()
    net.run_for(1.5)
    requests = (ContactPing, GrantsShared)
    rounds = Counter((by, s.message.seq) for by, s in sent if isinstance(s.message, requests))
    assert 5 < max(rounds.values()) <= 18


def congest(net: Net) -> None:
    for peer in net.peers.values():
        peer.take(CongestionChanged(is_congested=True))


def test_congested_member_keeps_contact_with_a_quarter_of_the_pings(sent) -> None:
    net = Watched(NAMES, [])
    net.run_for(0.9)
    net.healthy = NAMES
    congest(net)
    sent.clear()
    net.run_for(2.0)
    pinged, shared = (
        {(by, s.message.seq) for by, s in sent if isinstance(s.message, kind)}
        for kind in (ContactPing, GrantsShared)
    )
    assert len(pinged) == pytest.approx(len(shared) / 4, rel=0.2)


def test_congested_majority_downs_the_hubs() -> None:
    net = Net(NAMES, [(1.0, "cut", "ab", NAMES[2:]), (2.2, "lose", NAMES[2:], "ab")])
    net.run_for(0.9)
    congest(net)
    net.run_for(3.5)
    assert {node.host for node in net.marks} == set("ab")


def test_spare_hubs_keep_contact_for_more_members_than_can_be_pinged(monkeypatch) -> None:
    monkeypatch.setattr("downing.ping_budget.LATE_MAX", 0)
    net = Watched("abcdefghijklmn", [(1.0, "crash", "ab", "")])
    net.run_for(0.9)
    net.healthy = "cdefghijklmn"
    net.run_for(2.0)


@pytest.mark.parametrize("through", ["hubs", "spares"])
def test_grants_are_recorded_and_none_follows_a_promise(through) -> None:
    asking = Asking()
    members = tuple(Member(node_of(each), status=Status.UP, protocol_max=5) for each in NAMES)
    asking.show(members, agreed=True)
    asking.round(1.0)
    asking.promised.append(D)
    now = 1.3 if through == "spares" else 2.0  # no hub has answered the round of 1 s
    asking.round(now)
    shared = [each.message for each in asking.sent if isinstance(each.message, GrantsShared)]
    assert any(each.hub in asking.contact.hubs.chosen for each in shared) == (through == "hubs")
    assert {each.refused for each in shared} == {(D,)}
    given = {name: asking.contact.given[node_of(name)] for name in NAMES[1:]}
    assert given == dict.fromkeys(NAMES[1:], now) | {"d": 1.0}


def test_hub_counts_no_grant_that_it_holds_for_others() -> None:
    sent: list[Send] = []
    hub, grantor, refuser = (hubs_of(name, sent) for name in "acd")
    for now in (0.0, 0.5):
        share(hub, now)
        exchange(grantor, hub, sent, now, now)
        exchange(refuser, hub, sent, now, now, promised=[A])
    assert hub.held_for_us() == {C: pytest.approx(0.49)}


def test_partial_reports_of_a_cut_always_down_the_same_side() -> None:
    members = tuple(
        Member(node_of(name), status=Status.UP, up_number=number)
        for number, name in enumerate("aebfcgd", start=1)
    )
    links = [tuple(map(node_of, link)) for link in ["ae", "af", "ag", "be", "cf", "dg"]]
    reports = LinkReports(DowningSettings())
    for link in links:
        reports.reported(*link, 0.0)
    view = MembershipView(A, 1, members)
    assert {reports.end_to_down(link, view, lambda _: True).host for link in links} == set("efg")


@pytest.mark.parametrize("lost", slow_after_first(["a", "ab", "abcd"]))
def test_majority_keeps_contact_and_downs_the_hubs(lost: str) -> None:
    rest = NAMES[len(lost) :]
    net = Watched(NAMES, [(1.0, "cut", lost, rest), (2.2, "lose", rest, lost)])
    net.run_for(0.9)
    net.healthy = rest
    net.run_for(3.5)
    assert {node.host for node in net.marks} == set(lost)


@pytest.mark.parametrize("rates", [(1.0, 1.0, 1.0), (0.991, 1.009, 0.991), (1.009, 0.991, 1.009)])
def test_grant_never_looks_newer_than_it_is(rates: tuple[float, float, float]) -> None:
    sent: list[Send] = []
    hub, grantor, holder = (hubs_of(name, sent) for name in "acd")
    exchange(grantor, hub, sent, 100.0, 500.0)
    exchange(grantor, hub, sent, 100.0 + rates[0], 500.0 + 1.5 * rates[1])  # 0.5 s on its way
    grants = exchange(holder, hub, sent, 3.0 * rates[2], 500.0 + 3.0 * rates[1])
    assert grants.keys() == {C}
    assert rates[2] - 0.15 < grants[C] <= rates[2]


def test_hub_carries_no_grant_that_was_refused_or_has_expired() -> None:
    sent: list[Send] = []
    hub, grantor, refused, other = (hubs_of(name, sent) for name in "acde")
    exchange(grantor, hub, sent, 0.0, 0.0)
    assert exchange(grantor, hub, sent, 0.5, 0.5, promised=[D]) == {}  # nor one to itself
    assert exchange(refused, hub, sent, 0.6, 0.6) == {}
    assert exchange(other, hub, sent, 0.6, 0.6).keys() == {C}
    assert exchange(hubs_of("f", sent), hub, sent, 3.0, 3.0) == {}


def test_invalid_times_and_other_processes_are_ignored() -> None:
    sent: list[Send] = []
    hub, grantor, holder = (hubs_of(name, sent) for name in "acd")
    share(grantor, 0.0)
    share(holder, 0.0)
    shared = sent[0].message
    hub.serve(C, replace(shared, hub=A._replace(uid=A.uid + 1), hub_at=0.0), 0.1)
    for at in (math.nan, math.inf, -math.inf):
        hub.serve(C, replace(shared, hub_at=at), 0.1)
        assert holder.received(A, GrantsHeld(1, shared.roster, b"\1" * 10, 0.0, at), 0.0, 0.0) == {}
    assert holder.received(A, GrantsHeld(1, shared.roster, b"\1", 0.0, 2.5), 0.0, 0.0) == {}
    assert exchange(holder, hub, sent, 0.2, 0.2) == {}


@pytest.mark.slow
def test_carried_grants_count_only_from_peers_that_have_granted_a_ping() -> None:
    net = Net(NAMES, [(0.9, "cut", "j", "cdefghi")])
    net.run_for(0.95)
    contact = net.peers[node_of("j")].machine.contact
    net.run_for(0.3)
    assert contact.received[C] > net.peers[node_of("j")].clock - 0.3
    contact.direct_grantors.remove(C)
    del contact.received[C]
    contact._count_carried({C: 1e9})
    assert C not in contact.received


@pytest.mark.slow
def test_failed_link_between_two_other_members_downs_one_end() -> None:
    net = Net(NAMES, [(1.0, "cut", "e", "h")])
    net.run_for(11.0)
    assert [peer.id.host for peer in net.peers.values() if peer.ended] == ["h"]
