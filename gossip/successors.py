"""After a pause, find the peers whose addresses now belong to newer members of the cluster.

A process drops the frames that are meant for its predecessor, but it answers dials. The predecessor
therefore looks alive and busy, and gets the longest suspicion. A cluster that has pruned this
member's tombstone does not contact it either. So a silent peer's address gets a ping for any uid,
which only a process of the same cluster answers.
"""

import math

from gossip.membership import NodeId
from gossip.messages import Ping
from gossip.probing import Prober
from gossip.state import GossipState

PER_ROUND_MAX = 8


class SuccessorSearch:
    """Marks replaced peers as unreachable. `gossip.admission` then questions their successors."""

    def __init__(self, state: GossipState, prober: Prober) -> None:
        self.deadline = math.inf
        self._state = state
        self._prober = prober
        self._seq: int | None = None  # of all pings since the last pause
        self._replaced: set[NodeId] = set()

    @property
    def replaced(self) -> list[NodeId]:
        """The unreachable members at whose addresses a successor has replied, sorted."""
        return sorted(self._replaced & self._state.unreachable)

    def paused(self, now: float) -> None:
        """Begin a search, whose first round leaves the peers time to reply as usual."""
        state = self._state
        state.unheard = set(state.peers())
        self._seq = None
        self._replaced &= state.unreachable
        self.deadline = now + state.settings.redial_interval_s

    def tick(self, now: float) -> None:
        """Ping the addresses of the peers without a message since the pause, once one is missed."""
        if now < self.deadline:
            return
        state = self._state
        silent = [n for n in state.peers() if n in state.unheard and n not in self._replaced]
        is_over = state.unreachable.issuperset(silent)
        self.deadline = math.inf if is_over else now + state.settings.redial_interval_s
        is_missed = any(n in self._prober.suspicions or n in state.unreachable for n in silent)
        if state.is_confirmed and not is_missed:
            return
        if state.is_confirmed and state.is_large:
            # Most peers in a large cluster have had no reason to send anything.
            silent = [node for node in silent if node in self._prober.suspicions]
        for node in state.sample(silent, PER_ROUND_MAX):
            if self._seq is None:
                self._seq = state.next_seq()
            any_process = NodeId(node.host, node.port, 0)
            state.send(any_process, Ping(self._seq, any_process))

    def acked(self, sender: NodeId, seq: int, now: float) -> bool:
        """Handle an ack from a process of this cluster; return True if the ping was ours."""
        if seq != self._seq:
            return False
        member = self._state.member_at(sender[:2])
        if member is not None and member.id in self._state.unheard:
            self._replaced.add(member.id)
            self._prober.unreachable.mark(member.id, member.incarnation, now)
        return True
