"""The electorates that a member has held since its base. A quorum must be one in each of them.

A *base* is a member list that all of its up members have held. Of the bases of two members, both
have therefore held the newer one, and so their quorums overlap whatever else they have missed.
`docs/internals/downing.md` has the whole argument.
"""

from collections.abc import Iterator, Sequence

from downing.view import counted
from gossip.membership import Member

Electorate = tuple[Member, ...]


class Electorates:
    """Iterates from the base, or from the first view if there is none, to the current view."""

    def __init__(self) -> None:
        self.base: Electorate | None = None
        self._held: dict[object, Electorate] = {}

    def __iter__(self) -> Iterator[Electorate]:
        return iter(self._held.values())

    def hold(self, members: Sequence[Member]) -> bool:
        """Add the electorate of a view, and return whether it is new. Most changes keep it."""
        electorate = counted(members)
        # A strategy counts by these, and by what never changes in a record.
        key = tuple((m.id, m.up_number) for m in electorate)
        is_new = key not in self._held
        self._held.setdefault(key, electorate)
        return is_new

    def rebase(self, members: Sequence[Member]) -> None:
        """Start again from a view that all up members have held."""
        self.base = counted(members)
        self._held.clear()
        self.hold(members)
