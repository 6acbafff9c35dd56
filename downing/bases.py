"""Track which voters the base of each peer can have, because a peer needs a quorum of those.

A base is a member list that all of its voters have held, and it contains the peer that has it. So
once this member is a voter of its own base, it holds every list that a later peer can have as a
base. A peer that names its base in a ping or a reply rules out all earlier ones.
"""

from __future__ import annotations

import math
from collections.abc import Collection

from downing.view import counted
from gossip.membership import Member, MembershipView, NodeId

ELECTORATES_MAX = 32
Electorate = tuple[Member, ...]


def ids_of(electorate: Electorate) -> list[NodeId]:
    """What identifies an electorate, whose records also change in other ways."""
    return [member.id for member in electorate]


class PeerBases:
    """The electorates of this member's views, numbered in order, and the first for each peer.

    Attributes:
        outdated: the other voters that are not known to have a base with the current voters.
    """

    def __init__(self) -> None:
        self.outdated: set[NodeId] = set()
        self._electorates: dict[int, Electorate] = {}
        self._newest = 0
        self._complete_from = math.inf  # before this member became a voter, it may have missed some
        self._numbers: dict[int, int] = {}  # by digest, for the current view and our base
        self._earliest: dict[NodeId, int] = {}
        self._members: Collection[NodeId] = ()

    def members_changed(self, view: MembershipView, base: Electorate, base_digest: int) -> None:
        """Apply a view with another member list. `base` is ours from before that view."""
        voters = counted(view.members)
        if not self._electorates or ids_of(voters) != ids_of(self._electorates[self._newest]):
            self._newest += 1
            self._electorates[self._newest] = voters
            self._electorates.pop(self._newest - ELECTORATES_MAX, None)
            self.outdated = set(ids_of(voters)) - {view.self_id}
            if view.self_id in ids_of(voters):
                self._complete_from = min(self._complete_from, self._newest)
        self._numbers = {each: n for each, n in self._numbers.items() if each == base_digest}
        self._numbers.setdefault(view.members_digest, self._newest)
        members = view.by_id
        self._earliest = {node: n for node, n in self._earliest.items() if node in members}
        if view.self_id in ids_of(base):
            self._earliest |= {node: self._newest for node in members if node not in self._members}
        self._members = members

    def heard(self, peer: NodeId, digest: int) -> None:
        """Record the base that a member has named in a ping or a reply."""
        if (number := self._numbers.get(digest)) is None:
            return
        self._earliest[peer] = max(number, self._earliest.get(peer, number))
        if number == self._newest:
            self.outdated.discard(peer)

    def are_current(self, peers: Collection[NodeId]) -> bool:
        """Whether the bases of `peers` can have no other voters than the current ones."""
        return all(self._earliest.get(peer) == self._newest for peer in peers)

    def electorates(self, peers: Collection[NodeId]) -> list[Electorate] | None:
        """The electorates that the bases of `peers` can have, or None if some are unknown."""
        first = min((self._earliest.get(peer, 0) for peer in peers), default=self._newest)
        if first < self._complete_from or first not in self._electorates:
            return None
        return [self._electorates[number] for number in range(first, self._newest + 1)]
