"""Slow the protocol down while a large cluster is overloaded.

Lifeguard's local health misses an overload in which every reply arrives, but late. Each false
suspicion then costs every member a view and several frames, which causes the next one.
"""

SLOWDOWN_MAX = 4.0
SLOWDOWN_KEPT = 0.9  # by each quick reply


class Congestion:
    """`slowdown` multiplies the intervals of probes, gossip and reports to the leader."""

    def __init__(self) -> None:
        self.slowdown = 1.0

    @property
    def is_lasting(self) -> bool:
        """True after several signs of overload. One is not enough, because any peer may pause."""
        return self.slowdown > 2

    def worse(self) -> None:
        """Record a slow reply, a refuted suspicion, or a delay or pause of this process."""
        self.slowdown = min(SLOWDOWN_MAX, self.slowdown + 1)

    def better(self) -> None:
        """Record a quick reply."""
        self.slowdown = max(1.0, self.slowdown * SLOWDOWN_KEPT)
