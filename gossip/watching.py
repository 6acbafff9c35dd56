"""Choose the members that this node monitors closely, and decide when to quarantine one.

Each member watches the next few reachable members on the ring of uids, and a voter skips joiners.
A member that flaps or rarely replies is quarantined (*held*): it stays unreachable until it has
answered nearly every ping for `HOLD_S`. The ring and the share of failed probes follow Rapid (ATC
2018). The penalty follows route flap damping (RFC 2439), without its decay.
"""

import math
from bisect import bisect_right, insort
from collections import deque
from collections.abc import Container

from gossip.membership import NodeId

WINDOW = 16  # probes remembered per watched member
MISSES_MIN = 10  # missed probes in the window that lead to a quarantine
SAVED_MIN = 3  # consecutive probes with only indirect acks that mark our link as failed
SAVED_MAX = 256
LOSS_MAX = 0.2  # above this general loss, one member's misses are not evidence
FLAP_WINDOW_S = 120.0  # a member that is lost again within this time is quarantined
SETTLING_S = 5.0  # just after a partition heals, old records may still arrive
HOLD_S = 24.0
HELD_PINGS = 24  # one per second
HELD_ACKS_MIN = 22
FLAPS_MAX = 4096

RingKey = tuple[int, NodeId]


class Watch:
    """The ring, the probe histories and the quarantines of one node."""

    def __init__(self, count: int) -> None:
        self.subjects: tuple[NodeId, ...] = ()
        self._count = count
        self._ring: list[RingKey] = []
        self._turn = 0
        self._histories: dict[NodeId, deque[bool]] = {}  # True for each missed probe
        self._indirect_only: dict[NodeId, int] = {}  # consecutive probes with only indirect acks
        self._returned_at: dict[NodeId, float] = {}
        self._held: dict[NodeId, deque[bool]] = {}

    # the ring

    def add(self, node: NodeId) -> None:
        """Add a member to the ring."""
        insort(self._ring, (node.uid, node))

    def remove(self, node: NodeId) -> None:
        """Forget a member that is down or removed."""
        key = (node.uid, node)
        if key in self._ring:
            self._ring.remove(key)
        self._returned_at.pop(node, None)
        self._held.pop(node, None)
        self._indirect_only.pop(node, None)
        self._histories.pop(node, None)

    def follow(self, self_id: NodeId, skipped: Container[NodeId]) -> bool:
        """Choose the members to watch; return True if the choice has changed."""
        ring, found = self._ring, []
        start = bisect_right(ring, (self_id.uid, self_id))
        for step in range(len(ring)):
            node = ring[(start + step) % len(ring)][1]
            if node not in skipped:
                found.append(node)
                if len(found) == self._count:
                    break
        chosen = tuple(found)
        if chosen == self.subjects:
            return False
        for node in set(self.subjects) - set(chosen):
            self._histories.pop(node, None)
        self.subjects = chosen
        return True

    def next_subject(self) -> NodeId | None:
        """Return the member to probe: one with a doubtful link or a missed probe, or the next."""
        for node, count in self._indirect_only.items():
            if count < SAVED_MIN:
                return node
        for node in self.subjects:
            history = self._histories.get(node)
            if history and history[-1]:
                return node
        if not self.subjects:
            return None
        self._turn += 1
        return self.subjects[self._turn % len(self.subjects)]

    # probe results

    def linked(self, node: NodeId, directly: bool) -> bool | None:
        """Record an answered probe. Return whether our link works if that has changed, or None."""
        before = self._indirect_only.get(node, 0)
        if directly:
            self._indirect_only.pop(node, None)
            return True if before >= SAVED_MIN else None
        if node in self._indirect_only or len(self._indirect_only) < SAVED_MAX:
            self._indirect_only[node] = before + 1
        return False if before + 1 == SAVED_MIN else None

    @property
    def failing_links(self) -> list[NodeId]:
        """The members that answer only indirect probes, sorted."""
        return sorted(node for node, count in self._indirect_only.items() if count >= SAVED_MIN)

    def probed(self, node: NodeId, missed: bool, loss: float) -> bool:
        """Record a probe of a watched member; return True if it is alive but rarely replies.

        `missed` means that neither we nor most helpers got an ack. `loss` is `LocalHealth.loss`.
        """
        if node not in self.subjects:
            return False
        history = self._histories.setdefault(node, deque(maxlen=WINDOW))
        history.append(missed)
        # A member that replies now may have just been reconnected. One that never replies is left
        # to the suspicion timeout.
        return (
            missed
            and len(history) == WINDOW
            and MISSES_MIN <= history.count(True) < WINDOW
            and loss <= LOSS_MAX
        )

    # quarantine

    def returned(self, node: NodeId, now: float) -> None:
        """Record that a member is reachable again."""
        if len(self._returned_at) >= FLAPS_MAX:
            del self._returned_at[next(iter(self._returned_at))]
        self._returned_at[node] = now

    def is_flapping(self, node: NodeId, now: float) -> bool:
        """Return True if the member returned recently, so that losing it again is a flap."""
        return SETTLING_S <= now - self._returned_at.get(node, -math.inf) < FLAP_WINDOW_S

    def hold(self, node: NodeId) -> None:
        """Quarantine a member."""
        self._held.setdefault(node, deque(maxlen=HELD_PINGS))

    def is_held(self, node: NodeId) -> bool:
        """Return True if the member is quarantined."""
        return node in self._held

    @property
    def held(self) -> list[NodeId]:
        """The quarantined members, sorted."""
        return sorted(self._held)

    def pinged_held(self, node: NodeId, acked: bool) -> None:
        """Record whether a quarantined member answered its last ping."""
        if node in self._held:
            self._held[node].append(acked)

    def may_return(self, node: NodeId) -> bool:
        """Return True if the member has answered enough pings to leave quarantine."""
        pings = self._held.get(node)
        return pings is None or (len(pings) == HELD_PINGS and sum(pings) >= HELD_ACKS_MIN)

    def release(self, node: NodeId) -> None:
        """End a member's quarantine."""
        self._held.pop(node, None)
