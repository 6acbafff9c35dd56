"""Downing machines that ask for grants, directly or through hubs, or for the lease."""

from __future__ import annotations

from downing.contact import Contact
from downing.messages import ContactAck, ContactPing, Grant
from downing.settings import DowningSettings
from downing.strategies import parse
from gossip.effects import Send
from gossip.membership import Member, MembershipView
from tests.downing.cases import node_of
from tests.downing.driven import Driven, leader_of
from tests.downing.pictures import parts_of

LEASE = "lease-majority"


def leased(picture: str = "a b | c d e", me: str = "a") -> Driven:
    """A side under lease-majority whose leader has requested the lease."""
    side = Driven("a b c d e", me=me, strategy=LEASE, wanted=True)
    side.see(picture)
    side.go(5.01)
    return side


class Asking:
    """The `Contact` of member `a`, with replies under the test's control."""

    def __init__(
        self, picture: str = "a b c d e", strategy: str = "keep-majority", **settings: float
    ) -> None:
        self.promised = []
        self.sent: list[Send] = []
        chosen = parse(strategy)
        assert chosen is not None
        self.settings = DowningSettings(**settings)  # type: ignore[arg-type]
        self.contact = Contact(chosen, self.settings, self.sent.append, promised=self.promised.copy)
        self.see(picture, agreed=True)
        self.contact.ask(0.0, wanted=True, all_members=False)

    def see(self, picture: str, now: float = 0.0, *, agreed: bool = False) -> None:
        """Apply a view."""
        members = tuple(sorted((m for p in parts_of(picture) for m in p), key=lambda m: m.id))
        self.show(members, now, agreed=agreed)

    def show(self, members: tuple[Member, ...], now: float = 0.0, *, agreed: bool = False) -> None:
        """Apply a view in which these members are reachable."""
        digest = hash(tuple((m.id, m.status) for m in members))
        leader = leader_of(members, {m.id for m in members})
        self.contact.view_changed(
            MembershipView(node_of("a"), 1, members=members, leader=leader, agreed=agreed,
                           members_digest=digest), now)  # fmt: skip

    def round(self, now: float) -> dict[str, ContactPing]:
        """Begin the next round and return the pinged members."""
        self.sent.clear()
        self.contact.tick(now)
        return self.asked

    @property
    def asked(self) -> dict[str, ContactPing]:
        """The members pinged directly in the last round."""
        return {
            send.to.host: send.message
            for send in self.sent
            if isinstance(send.message, ContactPing) and send.via is None
        }

    def answer(self, names: str, now: float, grant: Grant = Grant.GIVEN, seq: int = 0) -> None:
        """Reply to the newest ping, or to the given one."""
        seq = seq or max(ping.seq for ping in self.asked.values())
        for name in names.split():
            ack = ContactAck(seq, grant, self.contact.base_digest)
            assert self.contact.answered(node_of(name), ack, now)

    def until(self, now: float) -> float:
        """Recompute and return the end of contact."""
        self.contact.refresh(now)
        return self.contact.until
