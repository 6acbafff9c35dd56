"""The electorates that a member has held since its base. A quorum must be one in each of them.

A *base* is a member list that all of its up members have held. Of the bases of two members, both
have therefore held the newer one, and so their quorums overlap whatever else they have missed.
`docs/internals/downing.md` has the whole argument.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from downing.view import CHAIN_FROM_PROTOCOL, MAYBE_UP, counted, voting
from gossip.membership import NUMBER_MAX, Member, NodeId, Status

Electorate = tuple[Member, ...]


class Electorates:
    """Iterates from the base, or from the first view if there is none, to the current view."""

    def __init__(self, role: str = "") -> None:
        self.base: Electorate | None = None
        self._role = role
        self._held: dict[object, Electorate] = {}

    def __iter__(self) -> Iterator[Electorate]:
        return iter(self._held.values())

    def hold(self, members: Sequence[Member]) -> bool:
        """Add the electorate of a view, and return whether it is new. Most changes keep it."""
        electorate = counted(members)
        # A strategy counts by these, and by what never changes in a record.
        key = tuple((m.id, m.up_number) for m in electorate), _ids(voting(electorate, self._role))
        is_new = key not in self._held
        self._held.setdefault(key, electorate)
        return is_new

    def rebase(self, members: Sequence[Member]) -> None:
        """Start again from a view that all up members have held."""
        self.base = counted(members)
        self._held.clear()
        self.hold(members)


def lists_ahead(
    members: Sequence[Member], side: Collection[NodeId], blocked: Collection[NodeId]
) -> list[list[Member]]:
    """The lists that a member of release 0.5 outside `side` can count instead of ours.

    It counts only its base and its current view, which can be a step of the leader ahead: its
    joiners may be up, and the leavers gone. The `blocked` joiners are up nowhere.
    """
    absent = [m for m in members if m.id not in side]
    # Even one that is down here: a leaver that we have dropped can still decide for its side.
    has_older = any(m.protocol_max < CHAIN_FROM_PROTOCOL for m in absent)
    if not has_older or not any(m.counts for m in absent):
        return []
    staying = [m for m in members if m.status is Status.UP]
    staying += [
        replace(m, status=Status.UP, up_number=NUMBER_MAX)
        for m in absent
        if m.status in MAYBE_UP and m.id not in blocked
    ]
    return [staying, staying + [m for m in absent if m.status is Status.LEAVING]]


def _ids(members: Electorate) -> tuple[NodeId, ...]:
    return tuple(member.id for member in members)
