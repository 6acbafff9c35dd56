"""The lease store's part in a decision: the arbiter lease and the list of downed members.

Under most strategies it has none (`Arbitration`). Otherwise the decider of a side that needs the
lease requests it. If it is granted, the side survives. If it is denied, the side exits. If the
store does not reply, the side stays suspended and the request is repeated.
"""

import math
from collections.abc import Callable, Collection

from downing.events import AskArbiter, ReleaseArbiter, UpdateDownedList, WatchArbiter
from downing.strategies import LeaseMajority, Proposal, Strategy, WitnessMajority
from gossip.membership import MembershipView, NodeId


def arbitration_for(
    strategy: Strategy | None, emit: Callable[[object], None], *, has_store: bool
) -> Arbitration:
    """Choose the arbitration that `strategy` needs."""
    if isinstance(strategy, LeaseMajority):
        return LeaseArbitration(strategy, emit, keeps_list=has_store)
    return Arbitration(emit)


class Arbitration:
    """The members decide by themselves, and the lease is never requested."""

    uses_lease = False

    def __init__(self, emit: Callable[[object], None]) -> None:
        self.keeps_list = False
        self.downed_list = DownedList(emit)
        self.is_held = False
        self.status = ""  # the last reply, for explanations
        self.ask_at = self.release_at = math.inf

    def watch(self, *, wanted: bool) -> None:
        """Start or stop watching the lease, as a partition begins or ends."""

    def ask(self, proposal: Proposal, stable_at: float, now: float) -> None:
        """Request the lease for `proposal` when that is due, unless it is held or requested."""

    def answered(self, attempt: int) -> bool:
        """Record a reply. Return False unless it belongs to the latest request."""
        return False

    def release(self, view: MembershipView, now: float, *, is_settled: bool) -> bool:
        """Cancel a request now, or release the lease when that is due. Return True on release.

        `is_settled` says that all members have agreed on `view`, and that none is to be downed.
        """
        return False

    def give_up(self) -> None:
        """Release the lease that this member holds."""

    def record(self, subjects: frozenset[NodeId]) -> bool:
        """List the members that the lease's holder downs. Return True once that is confirmed."""
        if not self.keeps_list:
            return True
        self.downed_list.add(subjects)
        return all(node in self.downed_list for node in subjects)


class LeaseArbitration(Arbitration):
    """This member's requests for the arbiter lease."""

    uses_lease = True

    def __init__(
        self, strategy: LeaseMajority, emit: Callable[[object], None], *, keeps_list: bool
    ) -> None:
        super().__init__(emit)
        self.keeps_list = keeps_list
        self._strategy = strategy
        self._emit = emit
        self._attempt = 0
        self._is_pending = False  # a reply is outstanding
        self._is_wanted = False  # requested, and not released yet

    def watch(self, *, wanted: bool) -> None:
        self._emit(WatchArbiter(wanted))

    def ask(self, proposal: Proposal, stable_at: float, now: float) -> None:
        if self.is_held or self._is_pending:
            return
        if self.ask_at == math.inf:
            delay_s = self._strategy.minority_delay_s if proposal.delay == "minority" else 0.0
            self.ask_at = max(now, stable_at + delay_s)
        if now >= self.ask_at:
            self.ask_at = math.inf
            self._attempt += 1
            self._is_pending = self._is_wanted = True
            self._emit(AskArbiter(self._attempt))

    def answered(self, attempt: int) -> bool:
        self._is_pending &= attempt != self._attempt
        return attempt == self._attempt

    def release(self, view: MembershipView, now: float, *, is_settled: bool) -> bool:
        self.ask_at = math.inf
        if not self.is_held:
            self.release_at = math.inf
            if self._is_wanted:
                self._is_wanted = self._is_pending = False
                self._attempt += 1
                self._emit(ReleaseArbiter())
            return False
        strategy = self._strategy
        # A witness's lease that stayed held could deny both halves of the next tie.
        is_witness = isinstance(strategy, WitnessMajority) and not strategy.is_mixed(view.members)
        after_s = 0.0 if is_witness and is_settled else strategy.release_after_s
        self.release_at = min(self.release_at, now + after_s)
        if now < self.release_at:
            return False
        self.give_up()
        return True

    def give_up(self) -> None:
        """Release the lease now, whatever `release_after_s` says."""
        self.release_at = math.inf
        self.is_held = self._is_wanted = False
        self._emit(ReleaseArbiter())


class DownedList:
    """Requests to the store's list, to which the winner adds members before it marks them down."""

    def __init__(self, emit: Callable[[object], None]) -> None:
        self._emit = emit
        self._stored: dict[NodeId, bool] = {}  # False while the write is outstanding
        self._verifying: frozenset[NodeId] = frozenset()

    @property
    def is_writing(self) -> bool:
        """True while an addition is not confirmed."""
        return not all(self._stored.values())

    def __contains__(self, node: NodeId) -> bool:
        return self._stored.get(node, False)

    def add(self, nodes: frozenset[NodeId]) -> None:
        """Write the members that have not been sent to the store yet."""
        if new := nodes.difference(self._stored):
            self._stored.update(dict.fromkeys(new, False))
            self._emit(UpdateDownedList(add=new))

    def confirmed(self, nodes: frozenset[NodeId]) -> None:
        """Record a successful write."""
        self._stored.update(dict.fromkeys(nodes & self._stored.keys(), True))

    def verify(self, crashed: frozenset[NodeId]) -> None:
        """Read the list to learn whether these members downed us before they crashed."""
        if crashed - self._verifying:
            self._verifying = crashed
            self._emit(UpdateDownedList(crashed=crashed))

    def keep_only(self, members: Collection[NodeId]) -> None:
        """Forget every other member."""
        self._stored = {node: done for node, done in self._stored.items() if node in members}
