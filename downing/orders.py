"""An operator's orders to down members, and the decider's requests that members stop.

A reachable member that is to be downed is asked to stop gracefully. It is marked down when it
confirms that its singletons and entities have stopped, or when promises have ended its contact.
"""

import math
from collections.abc import Callable, Collection

from downing.messages import OrderDown
from downing.settings import DowningSettings
from gossip.effects import Send
from gossip.membership import NodeId


class ManualDowning:
    """Open orders, by subject, with the time at which each was given."""

    def __init__(self, settings: DowningSettings, emit: Callable[[Send], None]) -> None:
        self.accepted: dict[NodeId, float] = {}  # to carry out as the decider
        self.forwarded: dict[NodeId, float] = {}  # to send to the decider
        self.deadline = math.inf
        self._settings = settings
        self._emit = emit

    def add(self, subject: NodeId, now: float, *, leads: bool) -> None:
        """Take an order."""
        if leads:
            self.accepted.setdefault(subject, now)
        else:
            self.forwarded[subject] = self.deadline = now

    def expire(self, now: float) -> None:
        """Drop the accepted orders that are older than `order_kept_s`."""
        self.accepted = self._current(self.accepted, now)

    def _current(self, orders: dict[NodeId, float], now: float) -> dict[NodeId, float]:
        return {node: at for node, at in orders.items() if now < at + self._settings.order_kept_s}

    def forward(self, deciders: list[NodeId], now: float, *, leads: bool) -> None:
        """Send the orders to `deciders` periodically, or accept them if this member leads now."""
        if not leads and (begun := self.accepted.keys() - self.forwarded.keys()):
            self.forwarded.update({node: self.accepted[node] for node in begun})
            self.deadline = now
        self.forwarded = self._current(self.forwarded, now)
        if not self.forwarded:
            self.deadline = math.inf
        elif now >= self.deadline:
            self.deadline = now + self._settings.ack_timeout_s
            for node, since in sorted(self.forwarded.items()):
                if leads:
                    self.accepted.setdefault(node, since)
                else:
                    for decider in deciders:
                        self._emit(Send(decider, OrderDown(node)))

    def keep_only(self, members: Collection[NodeId]) -> None:
        """Drop the orders about every other member."""
        self.accepted = {node: at for node, at in self.accepted.items() if node in members}
        self.forwarded = {node: at for node, at in self.forwarded.items() if node in members}


class StopRequests:
    """The members that were sent a `StopOrder`, and those that confirmed it."""

    def __init__(self, resend_s: float) -> None:
        self.asked: set[NodeId] = set()
        self.stopped: set[NodeId] = set()
        self.deadline = math.inf
        self._resend_s = resend_s

    def due(self, subjects: list[NodeId], now: float) -> list[NodeId]:
        """Return the subjects to send a `StopOrder` to now: new ones, and periodically all."""
        due = [node for node in subjects if now >= self.deadline or node not in self.asked]
        self.asked.update(due)
        if due or not subjects:
            self.deadline = now + self._resend_s if due else math.inf
        return due
