"""When a member that is cut off restarts its instances, so that their cleanup precedes successors.

Part of `downing.machine`. A wrong choice costs a restart or delays cleanup, and never affects who
has contact.
"""

import math

from downing.events import Retreat
from downing.state import DowningState

RETREAT_SHARE = 0.6  # of the grace period; parked handlers are cancelled then too


class RetreatTimer:
    """Emits `Retreat` at most once for each loss of contact."""

    def __init__(self, state: DowningState) -> None:
        self.due_at = math.inf
        self._state = state

    def start(self, now: float) -> None:
        """Begin the wait, because contact has changed."""
        self.due_at = now + RETREAT_SHARE * self._state.settings.grace_s

    def paused(self, now: float) -> None:
        """Begin a running wait again, because the member has had no chance to renew its contact."""
        if self.due_at < math.inf:
            self.start(now)

    def check(self, now: float) -> None:
        """End the wait if contact is back, or retreat if that is due."""
        if self._state.contact.until > now:
            self.due_at = math.inf
        elif now >= self.due_at and self._may_be_replaced(now):
            self.due_at = math.inf
            self._state.emit(Retreat())

    def _may_be_replaced(self, now: float) -> bool:
        """True if the peers that give no grant are a quorum. A blocked one decides nothing."""
        state = self._state
        since, received = now - state.settings.contact_s, state.contact.received
        silent = {
            node
            for node in state.alive - {state.self_id}
            if received.get(node, -math.inf) <= since and not state.is_blocked(node, now)
        }
        return state.contact.survives(silent)
