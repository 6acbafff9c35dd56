"""Find members that were removed but may still be running.

A member that is downed during a partition may know none of the current members when the partition
heals, so it cannot ask them. The leader therefore contacts every removed member whose exit is not
proven, for as long as its tombstone is kept. `gossip.admission` handles the reply.
"""

import math
from bisect import bisect_right

from gossip.membership import NOBODY, NodeId
from gossip.state import GossipState

INTERVAL_S = 5.0
PER_ROUND_MAX = 8


class SurvivorSearch:
    """Chooses the removed members to contact, a few per round and each in turn."""

    def __init__(self, state: GossipState) -> None:
        self.deadline = math.inf
        self._state = state
        self._last = NOBODY

    def member_removed(self, now: float) -> None:
        """Start searching, if the search is idle."""
        self.deadline = min(self.deadline, now + INTERVAL_S)

    def due(self, now: float) -> list[NodeId]:
        """The processes to contact now. Their ids keep the uid, so that an unrelated process
        that reuses an address does not reply."""
        if now < self.deadline:
            return []
        state = self._state
        unproven = [node for node, cause in state.table.gone.items() if not cause.is_proof]
        self.deadline = now + INTERVAL_S if unproven else math.inf
        if state.leader != state.self_id:
            return []
        in_use = {node.address for node in state.table.members}
        nodes = sorted(node for node in unproven if node.address not in in_use)
        start = bisect_right(nodes, self._last)
        chosen = [*nodes[start:], *nodes[:start]][:PER_ROUND_MAX]
        if chosen:
            self._last = chosen[-1]
        return chosen
