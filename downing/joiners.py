"""Tell which joiners cannot influence a partition, so that a crash loop does not block a decision.

A member that is joining here may already be up in the other side's view. That is why an unreachable
joiner normally counts against this side, and is downed by promises like a voter.
"""

from __future__ import annotations

from downing.view import COUNTED, MAYBE_UP
from gossip.membership import Member, MembershipView, NodeId, Status


class Joiners:
    """The joiners in one member's views.

    Attributes:
        blocked: the joiners that this member has seen only in views with an unreachable member.
            A promotion needs every voter's report of a view without one, so they are up nowhere.
    """

    def __init__(self) -> None:
        self.blocked: frozenset[NodeId] = frozenset()
        self._all: frozenset[NodeId] = frozenset()
        self._voters: frozenset[NodeId] = frozenset()
        self._older: frozenset[NodeId] = frozenset()  # these may have a base with other voters
        self._bases: dict[NodeId, int] = {}  # the digest of each peer's base, as last heard

    def view_changed(self, view: MembershipView) -> None:
        """Apply a view. It must be called for every change of the members or their reachability."""
        members = view.by_id
        joiners = frozenset(member.id for member in view.members if member.status in MAYBE_UP)
        is_voter = view.self_id in members and members[view.self_id].status is Status.UP
        cannot_converge = any(members[node].status < Status.LEAVING for node in view.unreachable)
        maybe_up = self._all - self.blocked
        self.blocked = joiners - maybe_up if is_voter and cannot_converge else frozenset()
        self._all = joiners
        voters = frozenset(member.id for member in view.members if member.status in COUNTED)
        if voters != self._voters:
            self._voters = voters
            self._older = maybe_up
        self._bases = {node: digest for node, digest in self._bases.items() if node in members}

    def delay_smaller_base(self, view: MembershipView) -> bool:
        """Whether a voter is down, and only `blocked` joiners keep the rest from agreeing on that.

        All voters have then reported this view to us as their leader, so it can be the base.
        """
        if view.leader != view.self_id or not view.blocked_by:
            return False
        has_lost_voter = any(m.status is Status.DOWN and m.up_number > 0 for m in view.members)
        return has_lost_voter and self.blocked.issuperset(view.blocked_by)

    def without(self, members: frozenset[NodeId]) -> frozenset[NodeId]:
        """The `members` that are not joiners."""
        return members - self._all

    def ignored(self, lost: frozenset[NodeId]) -> frozenset[NodeId]:
        """The lost joiners that the decision about the other `lost` members leaves out."""
        return frozenset() if lost <= self.blocked else lost & self.blocked

    def base_heard(self, peer: NodeId, digest: int) -> None:
        """Record the base that a member has named in a ping or a reply."""
        self._bases[peer] = digest

    def without_vote(
        self, lost: frozenset[NodeId], base: tuple[Member, ...] | None, base_digest: int
    ) -> frozenset[NodeId]:
        """The joiners that cannot help the `lost` members to survive.

        If those are known to have our base, they need a quorum of the same voters as we do, and no
        promotion changes that.
        """
        if self._all == self.blocked or not base or self._voters != {each.id for each in base}:
            return self.blocked
        if lost <= self._all:
            return self._all
        is_shared = all(self._bases.get(node) == base_digest for node in lost - self._all)
        return self._all - self._older if is_shared else self.blocked
