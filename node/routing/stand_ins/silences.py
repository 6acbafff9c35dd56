"""Decide from the results of inquiries which members count as silent. It is pure.

One inquiry is enough, unless the member has caused several false alarms recently. It then takes
one inquiry in a row for each of them, so a member that often stalls keeps its actors.
"""

from __future__ import annotations

import enum
from dataclasses import dataclass

from gossip.events import Inquired
from gossip.membership import NodeId

ROUNDS_MAX = 8
ALARMS_KEPT_S = 300.0  # from a member's last false alarm
WATCHED_S = 10.0  # from the last ask that needed a stand-in


class Change(enum.Enum):
    """What an inquiry has changed."""

    NOTHING = enum.auto()
    FELL_SILENT = enum.auto()
    FALSE_ALARM = enum.auto()


@dataclass(slots=True)
class _Watched:
    needed_at: float
    rounds: int = 0
    witnesses: frozenset[NodeId] = frozenset()  # of the last round


class Silences:
    """`silent` has the members that were seen alive during each silent member's last inquiries."""

    def __init__(self) -> None:
        self.silent: dict[NodeId, frozenset[NodeId]] = {}
        self._watched: dict[NodeId, _Watched] = {}
        self._alarms: dict[NodeId, tuple[int, float]] = {}  # their number, and the last one's time

    def inquired(self, result: Inquired, now: float) -> Change:
        """Apply the result of an inquiry."""
        node = result.peer
        was_silent = self.silent.pop(node, None) is not None
        self._alarms = {n: a for n, a in self._alarms.items() if now - a[1] < ALARMS_KEPT_S}
        alarms, _ = self._alarms.get(node, (0, now))
        watched = self._watched.setdefault(node, _Watched(now))
        if not result.witnesses or now - watched.needed_at >= WATCHED_S:
            del self._watched[node]
            if not (was_silent and result.has_answered):
                return Change.NOTHING
            self._alarms[node] = alarms + 1, now
            return Change.FALSE_ALARM
        earlier = watched.witnesses  # one late reply must not move a member's stand-ins
        watched.witnesses = result.witnesses
        watched.rounds += 1
        if watched.rounds < min(alarms, ROUNDS_MAX):
            return Change.NOTHING
        self.silent[node] = result.witnesses | earlier
        return Change.NOTHING if was_silent else Change.FELL_SILENT

    def needed(self, node: NodeId, now: float) -> None:
        """Keep watching a member, because an ask depends on it."""
        if watched := self._watched.get(node):
            watched.needed_at = now

    @property
    def watched(self) -> set[NodeId]:
        """The members that need further inquiries."""
        return set(self._watched)
