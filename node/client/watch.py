"""Notice a lost member within a quarter of a second, for the asks that a stand-in can answer.

A connection that carries such an ask and has been quiet for `OVERDUE_S` is pinged. It is *late*
once the pong has taken `LATE_S` and two round trips. That proves nothing: the asks merely go to
another member as well, which decides whether a stand-in is needed. Prompt replies cause no traffic.

A subscriber's poll waits by design, so it relies on the regular pings.
"""

import math
from dataclasses import dataclass, field
from typing import NamedTuple

OVERDUE_S, LATE_S = 0.07, 0.14
PING_S = 1.0


class Watched(NamedTuple):
    """A keyed ask, a query or a poll that has no outcome yet."""

    kind: str
    sent_at: float
    is_poll: bool = False


@dataclass(slots=True, eq=False)
class Watch:
    """The watch on one connection. `asks` are by serial, oldest first."""

    asks: dict[int, Watched] = field(default_factory=dict)
    heard_at: float = -math.inf
    late_at: float | None = None
    _pinged_at: float | None = None  # of the first ping since the last pong
    _round_trips_s: tuple[float, ...] = ()  # two, so that one pause does not raise the threshold

    @property
    def is_late(self) -> bool:
        """Whether the asks that have stand-ins avoid the connection."""
        return self.late_at is not None

    @property
    def deadline(self) -> float:
        """When `tick` is due."""
        if not self.asks or self.is_late:
            return math.inf
        if self._pinged_at is None:
            for each in self.asks.values():
                if not each.is_poll:
                    return max(each.sent_at, self.heard_at) + OVERDUE_S
            return self.heard_at + PING_S
        # A busy member's pong may wait behind its replies.
        quiet_since = max(self._pinged_at, self.heard_at)
        return quiet_since + LATE_S + 2 * min(self._round_trips_s, default=0.0)

    def tick(self, now: float) -> bool:
        """Become late if that is due. Return whether a ping must be sent."""
        if now < self.deadline:
            return False
        if self._pinged_at is not None:
            self.late_at = now
        return not self.is_late

    def pinged(self, now: float) -> None:
        """Record a ping, whatever it was sent for."""
        if self._pinged_at is None:
            self._pinged_at = now

    def confirmed(self, sent_at: float, now: float) -> None:
        """Record the pong, or the welcome, for what was sent at `sent_at`."""
        self.heard_at = now
        self.late_at = self._pinged_at = None
        self._round_trips_s = (*self._round_trips_s[-1:], now - sent_at)
