"""Who is present in one feed, and what its actor has yet to be told. One change takes O(1).

There are three sets of names. The *live* ones have a subscription. The *expected* ones were on the
roster of the former host, and count as present until they return or the grace period ends. The
*roster* has those whose last report to the actor is `Joined`.
"""

from collections.abc import Iterable

SEPARATOR_BYTES = 4  # what a name takes in a message besides its text


def size_of_names(names: Iterable[str]) -> int:
    """Return the bytes that these names take in a message."""
    return sum(len(name.encode()) + SEPARATOR_BYTES for name in names)


class Presence:
    """`size` is that of the present names, and `changed` has those that the roster gets wrong."""

    __slots__ = ("_present", "changed", "roster", "size")

    def __init__(self) -> None:
        self.roster: set[str] = set()
        self.changed: set[str] = set()
        self.size = 0
        self._present: dict[str, int] = {}  # the number of subscriptions; 0 if only expected

    def __contains__(self, name: str) -> bool:
        return name in self._present

    def __len__(self) -> int:
        return len(self._present)

    def names(self) -> list[str]:
        """Return the present names, sorted."""
        return sorted(self._present)

    def add(self, name: str) -> None:
        """Count a further subscription with a name."""
        if name not in self._present:
            self._enter(name)
        self._present[name] += 1

    def remove(self, name: str) -> None:
        """Reverse `add`."""
        self._present[name] -= 1
        if not self._present[name]:
            self._leave(name)

    def expect(self, names: Iterable[str]) -> None:
        """Take over the roster of the former host."""
        for name in names:
            if name not in self._present:
                self._enter(name)
            self.roster.add(name)
            self.changed.discard(name)

    def end_grace(self) -> None:
        """Give up the expected names that have not returned."""
        for name in [name for name, count in self._present.items() if not count]:
            self._leave(name)

    def replace_roster(self, roster: set[str]) -> None:
        """Go back to the roster that the journal has."""
        self.roster = roster
        self.changed = self._present.keys() ^ roster

    def take_changes(self, limit: int) -> list[tuple[str, bool]]:
        """Correct the roster for up to `limit` names. Return each, and whether it has joined."""
        names = sorted(self.changed)
        self.changed = set(names[limit:])  # a new set, because an emptied one is slow to iterate
        self.roster.symmetric_difference_update(names[:limit])
        return [(name, name in self._present) for name in names[:limit]]

    def _enter(self, name: str) -> None:
        self._present[name] = 0
        self.size += size_of_names([name])
        self.changed ^= {name}

    def _leave(self, name: str) -> None:
        del self._present[name]
        self.size -= size_of_names([name])
        self.changed ^= {name}
