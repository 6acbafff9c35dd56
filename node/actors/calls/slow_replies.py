"""Keep the asks that wait in a backlog from adding to it.

A keyed ask or query checks its route while it waits, and is repeated if it stays unanswered. Both
take the CPU time that would clear the backlog, so without a limit one stall becomes a lasting
overload.
"""

from gossip.membership import NodeId

CHECK_S = 0.25  # how often a pending ask checks its route
CHECKS_PER_S_MAX = 4000  # of all asks together
MARGIN = 3.0  # a reply is expected until this many times the mean wait has passed
WEIGHT = 0.1  # of the latest reply in that mean
RECENT_S = 2.0  # a mean is forgotten one to two such periods after its last reply

_Means = dict[tuple[NodeId, type], float]


class Backlog:
    """The number of a runtime's pending asks, and how long replies have recently taken.

    The mean is per member and message class, so that a slow handler or member does not delay the
    repeats of the others.
    """

    __slots__ = ("_earlier", "_ends_at", "_means", "_slow_until", "is_slow", "pending")

    def __init__(self) -> None:
        self.pending = 0
        self.is_slow = False  # a recent reply was slow; only then are prompt ones noted too
        self._slow_until = 0.0
        self._means: _Means = {}  # of the period until `_ends_at`
        self._earlier: _Means = {}  # of the period before
        self._ends_at = 0.0

    def check_s(self) -> float:
        """Return the seconds until an ask should check its route again."""
        shared_s = self.pending / CHECKS_PER_S_MAX
        return shared_s if shared_s > CHECK_S else CHECK_S

    def replied(self, node: NodeId, cls: type, waited_s: float, now: float) -> None:
        """Note the reply to a copy that was sent to `node` `waited_s` ago."""
        if waited_s >= CHECK_S:
            self._slow_until = now + 2 * RECENT_S
        self.is_slow = now < self._slow_until
        mean_s = self._mean_wait_s(node, cls, now)
        self._means[node, cls] = mean_s + WEIGHT * (waited_s - mean_s)

    def explains(self, node: NodeId, cls: type, waited_s: float, now: float) -> bool:
        """Return whether a copy is probably still queued, because replies are about as late."""
        return waited_s < MARGIN * self._mean_wait_s(node, cls, now)

    def _mean_wait_s(self, node: NodeId, cls: type, now: float) -> float:
        if now >= self._ends_at:
            self._earlier = self._means if now < self._ends_at + RECENT_S else {}
            self._means = {}
            self._ends_at = now + RECENT_S
        return self._means.get((node, cls)) or self._earlier.get((node, cls), 0.0)
