"""Tell which joiners cannot influence a partition, so that a crash loop does not block a decision.

A member that is joining here may already be up in the other side's view. That is why an unreachable
joiner normally counts against this side, and is downed by promises like a voter.
"""

from __future__ import annotations

from collections.abc import Callable

from downing.bases import Electorate, PeerBases
from downing.view import COUNTED, MAYBE_UP
from gossip.membership import MembershipView, NodeId, Status


class Joiners:
    """The joiners in one member's views.

    Attributes:
        blocked: the joiners that this member has seen only in views with an unreachable member.
            A promotion needs every voter's report of a view without one, so they are up nowhere.
        bases: what is known about the bases of all peers.
    """

    def __init__(self) -> None:
        self.blocked: frozenset[NodeId] = frozenset()
        self.bases = PeerBases()
        self._all: frozenset[NodeId] = frozenset()
        self._voters: frozenset[NodeId] = frozenset()
        self._older: frozenset[NodeId] = frozenset()  # these may have a base with other voters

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

    def without_vote(
        self, lost: frozenset[NodeId], base: Electorate | None, wins: Callable[[Electorate], bool]
    ) -> frozenset[NodeId]:
        """The joiners that cannot help the `lost` members to survive.

        A lost member needs a quorum of its base, and no promotion changes that. This side rules
        that out if it needs a quorum of the same voters, or if it `wins` among those voters.
        """
        if self._all == self.blocked or not base:
            return self.blocked
        is_current = self._voters == {each.id for each in base}
        if is_current and lost <= self._all:
            return self._all
        electorates = self.bases.electorates(lost - self.blocked)
        if electorates is not None and all(map(wins, electorates)):
            return self._all
        is_shared = is_current and self.bases.are_current(lost - self._all)
        return self._all - self._older if is_shared else self.blocked
