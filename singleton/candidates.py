"""Track which members host a singleton or may host it, and run the election on that data.

A *claim* records that a member hosts, or that the host named it as successor. It expires after
`claim_timeout_s`. Losing a claim is safe, because an elected member asks before it starts.
"""

import math
from collections.abc import Collection, Sequence
from dataclasses import replace

from gossip.frozen import frozen
from gossip.membership import Member, MembershipView, NodeId, Status
from singleton.election import elected, eligible, hosted, in_reach, referee
from singleton.events import TermsDiffer
from singleton.settings import differing, without_ttl
from singleton.state import Context


@frozen
class _Claim:
    epoch: int
    until: float
    is_promised: bool  # made by the previous host, for its successor


class Candidates:
    """The membership view, combined with the peers' notices about one type."""

    def __init__(self, context: Context) -> None:
        self.view: MembershipView | None = None
        self.up_number = 0  # of this member
        self.reachable: frozenset[NodeId] = frozenset()  # the other members that are not down
        self.doubted: frozenset[NodeId] = frozenset()  # suspect or unreachable, under a strategy
        self.claims: dict[NodeId, _Claim] = {}
        self.differs: tuple[NodeId | None, str] = (None, "")  # see `TermsDiffer`
        self.terms: dict[NodeId, str] = {}  # of the electorate's offers, oldest first
        self.is_mixed = False  # they differ
        self._context = context
        self._members: tuple[Member, ...] = ()  # the result of `in_reach`
        self._rivals: set[NodeId] = set()  # sent a claim while they were unreachable
        self._withdrawn: dict[NodeId, float] = {}  # sent `WITHDRAWN`; valid until this time
        self._resigned: set[NodeId] = set()  # removed the type from their records
        self._election: tuple[object, NodeId | None] = (None, None)  # the last inputs and result

    def view_changed(self, view: MembershipView) -> frozenset[NodeId]:
        """Apply a new view. Return the members that became reachable."""
        before, known = self.view.by_id if self.view is not None else {}, view.by_id
        self.view = view
        self.up_number = known[view.self_id].up_number if view.self_id in known else 0
        self.refresh()
        alive = frozenset(member.id for member in view.members if member.status < Status.DOWN)
        reachable = alive - view.unreachable - {view.self_id}
        arrived = reachable - self.reachable
        self.reachable = reachable
        self._rivals -= reachable
        self.doubted = self.undecided | view.suspects if self._has_strategy else frozenset()
        self.claims = {peer: claim for peer, claim in self.claims.items() if peer in known}
        self._withdrawn = {peer: at for peer, at in self._withdrawn.items() if peer in known}
        self._resigned.intersection_update(known)
        for member in view.members:
            if (old := before.get(member.id)) is not None and old.types != member.types:
                self._record_changed(old, member)
        return arrived

    def _record_changed(self, old: Member, new: Member) -> None:
        offered = hosted(old, self._context.type_name) is not None
        if hosted(new, self._context.type_name) is not None:
            self._resigned.discard(new.id)
            if not offered:
                self._withdrawn.pop(new.id, None)
        elif offered:
            # Only removing the type cancels a move. A record that never showed it may be stale.
            self._resigned.add(new.id)
            if self.is_successor(new.id):
                del self.claims[new.id]

    def refresh(self) -> None:
        """Recompute the electorate after a change of view or settings."""
        if self.view is not None:
            self._members = in_reach(self.view, undecided=self._has_strategy)
            records = ((m.id, hosted(m, self._context.type_name)) for m in self._members)
            self.terms = {node: record.terms for node, record in records if record}
            self.is_mixed = len(set(self.terms.values())) > 1

    @property
    def _has_strategy(self) -> bool:
        return self._context.settings.downing

    @property
    def undecided(self) -> frozenset[NodeId]:
        """The unreachable members that await a downing decision. Their claims do not expire."""
        return self.view.unreachable if self.view and self._has_strategy else frozenset()

    def claim(self, peer: NodeId, epoch: int, now: float, *, is_promised: bool) -> None:
        """Record that `peer` hosts or, with `is_promised`, was named as successor."""
        if is_promised and peer in self._resigned:
            return
        self._withdrawn.pop(peer, None)
        self._resigned.discard(peer)
        self.claims[peer] = _Claim(epoch, now + self._context.settings.claim_timeout_s, is_promised)

    def retract(self, peer: NodeId) -> None:
        """Drop the claim of `peer`, if it has one."""
        self.claims.pop(peer, None)

    def is_successor(self, peer: NodeId) -> bool:
        """True from a move to `peer` until it takes over."""
        return peer in self.claims and self.claims[peer].is_promised

    def note_rival(self, peer: NodeId) -> None:
        """Count a second host in the election without waiting until it is reachable again."""
        if self.view is not None and peer in self.view.unreachable:
            self._rivals.add(peer)

    def withdraw(self, peer: NodeId, now: float) -> None:
        """Exclude `peer` from elections until its record has had time to spread."""
        self._withdrawn[peer] = now + self._context.settings.withdrawn_kept_s

    def readmit(self, peer: NodeId) -> None:
        """Undo `withdraw`."""
        self._withdrawn.pop(peer, None)

    def paused(self, gap_s: float) -> None:
        """Extend the claims by the time for which this process was paused."""
        self.claims = {peer: replace(c, until=c.until + gap_s) for peer, c in self.claims.items()}

    def expire(self, now: float) -> None:
        """Drop expired claims and withdrawals."""
        kept = self.undecided
        self.claims = {p: c for p, c in self.claims.items() if c.until > now or p in kept}
        self._withdrawn = {peer: until for peer, until in self._withdrawn.items() if until > now}

    @property
    def deadline(self) -> float:
        """When `expire` is due."""
        claims = (claim.until for peer, claim in self.claims.items() if peer not in self.undecided)
        return min((*claims, *self._withdrawn.values()), default=math.inf)

    def _eligible(
        self, members: Sequence[Member], holders: Collection[NodeId], without_self: bool
    ) -> list[Member]:
        name, me = self._context.type_name, self._context.self_id
        out = {*self._withdrawn, me} if without_self else self._withdrawn
        return eligible(members, name, holders=holders, withdrawn=out)

    def _members_and_rivals(self) -> tuple[Member, ...]:
        if self.view is None or not (rivals := self._rivals & self.claims.keys()):
            return self._members
        ids = rivals.union(member.id for member in self._members)
        return tuple(member for member in in_reach(self.view, undecided=True) if member.id in ids)

    def elected(self, *, is_host: bool, is_withdrawn: bool) -> NodeId | None:
        """The member that should host. The arguments describe this member."""
        holders = {*self.claims, self._context.self_id} if is_host else self.claims.keys()
        members = self._members_and_rivals()
        # The manager asks several times per event, and few events change the result.
        inputs = (members, self._context.self_id, {*holders}, {*self._withdrawn}, is_withdrawn)
        if inputs != self._election[0]:
            member = elected(self._eligible(members, holders, is_withdrawn), holders)
            self._election = (inputs, None if member is None else member.id)
        return self._election[1]

    def movable(self, *, is_withdrawn: bool) -> list[NodeId]:
        """The reachable members that may host, oldest first."""
        found = self._eligible(self._members, self.claims, is_withdrawn)
        return [m.id for m in found if self.view and m.id not in self.view.unreachable]

    def next_two(self) -> list[NodeId]:
        """The two members most likely to host after this one."""
        return [member.id for member in self._eligible(self._members, (), without_self=True)[:2]]

    def elder(self) -> NodeId | None:
        """The oldest eligible member, if it is older than this one, which hosts."""
        me = self._context.self_id
        found = eligible(self._members, self._context.type_name, holders={me})
        return found[0].id if found and found[0].id != me else None

    def needs_notices(self) -> bool:
        """True if a peer that does not know that this member hosts could elect another one."""
        if not self.is_mixed:
            return self.elder() is not None
        preferred = referee(self._members, self._context.type_name)
        return {next(iter(self.terms)), preferred and preferred.id} != {self._context.self_id}

    def another_reaches_store(self) -> bool:
        """True if a healthy peer that could take over the lease shows that it reaches the store."""
        healthy = self.reachable - self.doubted - self._withdrawn.keys()
        ours = without_ttl(self._context.settings.terms)
        records = (hosted(m, self._context.type_name) for m in self._members if m.id in healthy)
        return any(r and r.reaches_store and without_ttl(r.terms) == ours for r in records)

    def compare_terms(self, *, is_waiting: bool) -> None:
        """Publish whether the configuration of this member, if it waits to host, excludes it."""
        name = self._context.type_name
        differs: tuple[NodeId | None, str] = (None, "")
        if is_waiting and {*self.terms.values()} != {self._context.settings.terms}:
            other = referee(self._members, name, holders=self.claims, withdrawn=self._withdrawn)
            if other and other.id != self._context.self_id and (record := hosted(other, name)):
                text = differing(self._context.settings.terms, record.terms)
                differs = (other.id, text) if text else differs
        if differs != self.differs:
            self.differs = differs
            self._context.publish(TermsDiffer(name, *differs))

    def explain(self, host: NodeId | None) -> str:
        """Describe why `host` is elected, or why no member is."""
        if self.view is None:
            return "not a member of a cluster yet"
        if host in self.claims:
            return f"{host.address} {'is taking over' if self.is_successor(host) else 'hosts'}"
        if host is not None:
            if host in self.view.unreachable:
                return f"{host.address} is the oldest eligible member, but is unreachable"
            return f"{host.address} is the oldest reachable eligible member"
        me, role = self.view.by_id.get(self.view.self_id), self._context.settings.role
        if me is None or me.status is not Status.UP:
            status = "not a member" if me is None else me.status.name.lower()
            return f"this node is {status}, and no eligible member is reachable"
        return f"no reachable member{f' with role {role!r}' if role else ''} hosts this type"
