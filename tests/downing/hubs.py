"""A cluster that is large enough for hubs, and the exchange of its grants."""

from __future__ import annotations

from downing.hubs import Hubs
from downing.settings import DowningSettings
from gossip.effects import Send
from gossip.membership import Member, MembershipView, Status
from tests.downing.cases import node_of

NAMES = "abcdefghij"
A, C, D = map(node_of, "acd")


def hubs_of(name: str, sent: list[Send]) -> Hubs:
    members = tuple(Member(node_of(each), status=Status.UP, protocol_max=5) for each in NAMES)
    hubs = Hubs(DowningSettings(), sent.append)
    hubs.view_changed(MembershipView(node_of(name), 1, members))
    return hubs


def share(member: Hubs, now: float, promised=()) -> None:
    member.share(member.begin_round(1, now), 1, promised, now)


def exchange(member: Hubs, hub: Hubs, sent: list[Send], now: float, hub_now: float, promised=()):
    sent.clear()
    share(member, now, promised)
    hub.serve(member._view.self_id, sent[0].message, hub_now)
    return member.received(A, sent[-1].message, now, now)
