"""Decide when to warn that a limit may be deadlocked. This is pure, and nothing of it is stored.

A holder is *blocked* while its step waits for another permit or for a job.
"""

# The member warns when all holders have awaited another permit or a job for this long.
BLOCKED_S = 60.0


class Deadlocks:
    """Since when the holders of one limit have been blocked, by their slots."""

    def __init__(self) -> None:
        self._since: dict[str, float] = {}
        self._reported: set[frozenset[str]] = set()

    def note(self, slot: str, asked_at: float, is_unblocked: bool) -> None:
        """Record a holder's reply."""
        if is_unblocked:
            self._since.pop(slot, None)
        else:
            self._since.setdefault(slot, asked_at)

    def has_new(self, groups: list[frozenset[str]], now: float) -> bool:
        """Return whether one more group has been blocked as a whole for `BLOCKED_S`.

        Each of the `groups` holds all the permits that some waiting step could get.
        """
        holders = frozenset[str]().union(*groups)
        self._since = {slot: since for slot, since in self._since.items() if slot in holders}
        blocked = {slot for slot, since in self._since.items() if now - since >= BLOCKED_S}
        earlier, self._reported = self._reported, {each for each in groups if each <= blocked}
        return not self._reported <= earlier
