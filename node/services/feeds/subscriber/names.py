"""The names of one process in a feed, and its copy of a non-durable feed's roster.

Both travel as changes, so that a join costs the same however many are present. After any doubt
about what the other side has, the next request has all names, and the host sends the whole roster.
"""

from node.services.feeds.protocol import NameChange, Update


class NameCopy:
    """`roster` is what the process brings to the feed's next host after a crash."""

    __slots__ = ("_base", "_changed", "_counts", "_is_in_doubt", "roster", "roster_serial")

    def __init__(self) -> None:
        self.roster: set[str] = set()
        self.roster_serial = 0  # of the update that last changed it
        self._counts: dict[str, int] = {}  # the number of readers with each name
        self._changed: dict[str, None] = {}  # since the last request
        self._base = 0  # the version whose names the host has confirmed; 0 for none
        self._is_in_doubt = False  # since the last request

    def own(self) -> list[str]:
        """Return the names of this process's readers."""
        return sorted(self._counts)

    def add(self, name: str) -> None:
        """Count a reader."""
        self._counts[name] = self._counts.get(name, 0) + 1
        self._changed[name] = None

    def remove(self, name: str) -> None:
        """Reverse `add`."""
        self._counts[name] -= 1
        if not self._counts[name]:
            del self._counts[name]
            self._changed[name] = None

    def take_change(self, version: int) -> NameChange | None:
        """Begin a request. Return its change, or None if it must have all names."""
        base, changed = self._base, self._changed
        self._base = 0
        self._changed = {}
        self._is_in_doubt = False
        if not base:
            return None
        added = [name for name in changed if name in self._counts]
        removed = [name for name in changed if name not in self._counts]
        return NameChange(base, version, added, removed)

    def confirm(self, version: int) -> None:
        """Note that a host which takes changes has applied a request."""
        if not self._is_in_doubt:
            self._base = version

    def start_over(self) -> None:
        """Have the next request send all names."""
        self._base = 0
        self._is_in_doubt = True

    def updated(self, update: Update) -> None:
        """Take the host's news of the roster."""
        if update.serial <= self.roster_serial:
            return
        if update.roster is not None:
            self.roster = set(update.roster)
            self.roster_serial = update.serial
        for name, is_present in (update.roster_changes or {}).items():
            (self.roster.add if is_present else self.roster.discard)(name)
