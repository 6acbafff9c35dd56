"""Detect a freeze of this virtual machine, during which the lease's clock stopped too.

After a thaw the wall clock is corrected sooner or later, and is then ahead of the boot clock.
`lease.keeper` suspends the lease until a renewal is confirmed. No local clock detects every freeze:
if the wall clock was set back by the same amount, only fencing helps.
"""

_WRITES_MAX = 64


class WallWatch:
    """`tolerance_s` is how far the wall clock may run ahead between two confirmed writes."""

    def __init__(self, tolerance_s: float) -> None:
        self._tolerance_s = tolerance_s
        self._sent: dict[str, float] = {}  # write id → wall clock minus clock when it was sent
        self._offset = 0.0  # of the last confirmed write

    def sent(self, write_id: str, now: float, wall_now: float) -> None:
        """Record both clocks when an acquisition or renewal is sent."""
        self._sent[write_id] = wall_now - now
        if len(self._sent) > _WRITES_MAX:
            del self._sent[next(iter(self._sent))]

    def confirmed(self, write_id: str) -> None:
        """Measure from this write from now on."""
        self._offset = self._sent.get(write_id, self._offset)

    def trusts(self, now: float, wall_now: float) -> bool:
        """Return False if the wall clock has run ahead since the confirmed write was sent."""
        ahead_s = wall_now - now - self._offset
        if ahead_s < 0.0:
            # The wall clock was set back. Rebase the offset, or the step could hide a freeze.
            self._offset += ahead_s
        return ahead_s <= self._tolerance_s
