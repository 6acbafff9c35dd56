"""Keep shards away from new members while earlier ones keep dying, as in a crash loop.

A pod returns with another uid, and often another address and name, so one early death puts all
newcomers on *probation*. Every member follows its own views, so a new coordinator knows that too.
"""

import math

from gossip.membership import Cause, MembershipView, NodeId, Status

FORMING_S = 5.0  # members that appear this soon after the first view have started with this one
YOUNG_S = 120.0  # a later death is no sign of a crash loop
PROBATION_MIN_S = 30.0  # Above this, probation lasts twice as long as the dead member had run.
FORGET_S = 360.0  # longer than Kubernetes waits before it restarts a container


class Newcomers:
    """When each member appeared here, and how long the ones that died early had lived."""

    def __init__(self) -> None:
        self._formed_at = math.inf
        self._arrived_at: dict[NodeId, float] = {}
        self._died_at = -math.inf  # the latest early death
        self._probation_s = 0.0

    def view_changed(self, view: MembershipView, now: float) -> None:
        """Note arrivals and deaths. A graceful leave is no death."""
        self._formed_at = min(self._formed_at, now + FORMING_S)
        self._expire(now)
        before, arrival = self._arrived_at, now if now >= self._formed_at else -math.inf
        present = (member.id for member in view.members if member.status < Status.LEAVING)
        self._arrived_at = {node: before.get(node, arrival) for node in present}
        for node in before.keys() - self._arrived_at.keys():
            if (lived_s := now - before[node]) < YOUNG_S and _has_died(view, node):
                self._died_at = now
                self._probation_s = max(self._probation_s, PROBATION_MIN_S, 2 * lived_s)

    def on_probation(self, now: float) -> set[NodeId]:
        """Return the members that should get shards only if no other can take them."""
        self._expire(now)
        if not self._probation_s:
            return set()
        return {node for node, at in self._arrived_at.items() if now - at < self._probation_s}

    def forget(self) -> None:
        """End all probation until the next early death."""
        self._probation_s = 0.0

    def _expire(self, now: float) -> None:
        """The loop is over once a later member has passed its probation, or none has come."""
        if self._probation_s:
            later = [at for at in self._arrived_at.values() if at >= self._died_at]
            if now >= (min(later) + self._probation_s if later else self._died_at + FORGET_S):
                self.forget()


def _has_died(view: MembershipView, node: NodeId) -> bool:
    member = view.by_id.get(node)
    if member is None:
        return view.gone.get(node) is not Cause.LEFT
    return member.status is Status.DOWN and member.cause is not Cause.LEFT
