"""The lease store's part in `lease-majority`: the arbiter lease and the list of downed members.

The decider of each side requests the lease. If it is granted, the side survives. If it is denied,
the side exits. If the store does not reply, the side stays suspended and the request is repeated.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection

from downing.events import AskArbiter, ReleaseArbiter, UpdateDownedList
from gossip.membership import NodeId


class LeaseArbitration:
    """This member's requests for the arbiter lease."""

    def __init__(self, emit: Callable[[object], None]) -> None:
        self.is_held = False
        self.status = ""  # the last reply, for explanations
        self.ask_at = self.release_at = math.inf
        self._emit = emit
        self._attempt = 0
        self._is_pending = False  # a reply is outstanding
        self._is_wanted = False  # requested, and not released yet

    def ask(self, not_before: float, now: float) -> None:
        """Request the lease when that is due, unless it is held or being requested."""
        if self.is_held or self._is_pending:
            return
        if self.ask_at == math.inf:
            self.ask_at = max(now, not_before)
        if now >= self.ask_at:
            self.ask_at = math.inf
            self._attempt += 1
            self._is_pending = self._is_wanted = True
            self._emit(AskArbiter(self._attempt))

    def answered(self, attempt: int) -> bool:
        """Record a reply. Return False if it belongs to an earlier request."""
        self._is_pending &= attempt != self._attempt
        return attempt == self._attempt

    def release(self, after_s: float, now: float) -> bool:
        """Cancel a request now, or release the lease after a delay. Return True on release."""
        self.ask_at = math.inf
        if not self.is_held:
            self.release_at = math.inf
            if self._is_wanted:
                self._is_wanted = self._is_pending = False
                self._attempt += 1
                self._emit(ReleaseArbiter())
            return False
        self.release_at = min(self.release_at, now + after_s)
        if now < self.release_at:
            return False
        self.release_at = math.inf
        self.is_held = self._is_wanted = False
        self._emit(ReleaseArbiter())
        return True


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
