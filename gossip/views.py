"""Publish the membership view, and explain what keeps it from converging."""

import math
import shlex

from gossip.convergence import Convergence
from gossip.events import ConvergenceBlocked
from gossip.leadership import Leadership
from gossip.membership import MembershipView, NodeId
from gossip.state import GossipState
from gossip.suspicion import Suspicions

BLOCKED_REPEAT_S = 60.0


class ViewPublisher:
    """Publishes a `MembershipView` whenever its contents change."""

    def __init__(
        self, state: GossipState, convergence: Convergence, suspicions: Suspicions,
        leadership: Leadership,
    ) -> None:  # fmt: skip
        self._state = state
        self._convergence = convergence
        self._suspicions = suspicions
        self._leadership = leadership
        self.view: MembershipView | None = None
        self._view_key: object = None
        self._view_version = 0
        self.deadline = math.inf  # when to publish `ConvergenceBlocked`

    def publish(self, now: float) -> None:
        """Publish the view if it has changed, and schedule the warning if it is blocked."""
        state, table = self._state, self._state.table
        convergence = self._convergence
        if not convergence.undecided:
            self.deadline = math.inf
        elif self.deadline == math.inf:
            self.deadline = now + state.settings.weakly_up_after_s
        if state.leader == state.self_id:
            converged = convergence.is_complete
        else:
            converged = not convergence.undecided and convergence.is_acked
        suspects = self._suspicions.suspects
        unresponsive = self._suspicions.unresponsive & suspects
        agreed = self._leadership.agreed_digest == table.members_digest
        # Downing reads from the leader's `blocked_by` that only joiners are missing.
        is_reported = state.leader == state.self_id and convergence.is_reported
        key = (
            table.version, state.unreachable, suspects, unresponsive, state.leader, converged,
            convergence.undecided, agreed, is_reported,
        )  # fmt: skip
        if key == self._view_key:
            return
        self._view_key = key
        self._view_version += 1
        self.view = MembershipView(
            self_id=state.self_id,
            cluster_id=state.cluster_id,
            members=tuple(table.members[node] for node in table.nodes),
            unreachable=state.unreachable,
            suspects=suspects,
            unresponsive=unresponsive,
            gone=table.gone,
            leader=state.leader,
            converged=converged,
            blocked_by=self.blocked_by,
            version=self._view_version,
            records=self.records(),
            members_digest=table.members_digest,
            agreed=agreed,
            held=frozenset(
                node for node in state.unreachable if any(r.held for r in table.standing(node))
            ),
        )
        state.publish(self.view)

    @property
    def blocked_by(self) -> tuple[NodeId, ...]:
        """The members that currently block convergence, sorted."""
        convergence = self._convergence
        if self._state.leader != self._state.self_id:
            return convergence.undecided
        return tuple(sorted({*convergence.undecided, *convergence.silent}))

    def records(self) -> tuple[tuple[NodeId, NodeId], ...]:
        """Return the (observer, subject) pairs that make members unreachable, sorted."""
        table = self._state.table
        return tuple(
            sorted((by, node) for node in table.unreachable for by in table.accusers(node))
        )

    def tick(self, now: float) -> None:
        """Publish `ConvergenceBlocked` if it is due."""
        if now >= self.deadline:
            self.deadline = now + BLOCKED_REPEAT_S
            self._state.publish(ConvergenceBlocked(self._convergence.undecided, self.explain(now)))

    def explain(self, now: float) -> str:
        """Describe what blocks convergence."""
        view = self.view
        if self._suspicions.is_isolated(now):
            silent_s = self._suspicions.silent_s(now)
            return f"no messages from any member for {silent_s:.0f} s; this node may be isolated"
        if view is None:
            return "converged"
        if view.converged:
            return f"converged{self._advice_for_joiner(view)}"
        blocked_by = self.blocked_by
        if not blocked_by:
            return "waiting for the member that manages the membership to acknowledge this view"
        undecided = [node.address for node in blocked_by if node in view.unreachable]
        if undecided:
            has_strategy = self._state.settings.downing
            downing = ", is downed" if has_strategy else ""
            advice = "" if has_strategy else _removal_advice(undecided)
            return (
                f"convergence waits for {', '.join(undecided)}, unreachable until it returns, "
                f"restarts{downing} or is proven to have exited{advice}"
            )
        silent = ", ".join(node.address for node in blocked_by)
        return f"convergence waits for the report of {silent}"

    def _advice_for_joiner(self, view: MembershipView) -> str:
        """A joiner that has missed the end of the last full members has nobody to promote it."""
        full = [member.id for member in view.members if member.counts]
        if self._state.settings.downing or not full or not view.unreachable.issuperset(full):
            return ""
        return _removal_advice([node.address for node in full])


def _removal_advice(addresses: list[str]) -> str:
    others = ", and do the same for the others" if addresses[1:] else ""
    return (
        f"; level none removes no lost member: make sure that its process has stopped, then run "
        f"`tenure down {shlex.quote(addresses[0])}`{others}"
    )
