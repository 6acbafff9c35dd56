"""Decide from the results of inquiries which members count as silent. It is pure.

One inquiry is enough, unless the member has caused several false alarms recently. It then takes
one inquiry in a row for each of them, so a member that often stalls keeps its actors.
"""

import enum
import math
from dataclasses import dataclass

from gossip.events import Inquired
from gossip.membership import NodeId

ROUNDS_MAX = 8
ALARMS_KEPT_S = 300.0  # from a member's last false alarm
WATCHED_S = 10.0  # from the last ask or routine inquiry that needed a stand-in
LASTING_S = 0.55  # from the inquiry that found the silence, and so about a second from its start
ECHO_S = 0.2  # an answer may arrive this long after its process has ended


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
    silent_since: float = math.inf


class Silences:
    """`silent` has the members that were seen alive during each silent member's last inquiries.

    `lasting` has the silent members whose stand-ins are promoted. `ended_at` is when a member
    closed a connection, if it has not answered since. An ending process does, a lost machine not.
    """

    def __init__(self) -> None:
        self.silent: dict[NodeId, frozenset[NodeId]] = {}
        self.lasting: set[NodeId] = set()
        self.ended_at: dict[NodeId, float] = {}
        self._watched: dict[NodeId, _Watched] = {}
        self._alarms: dict[NodeId, tuple[int, float]] = {}  # their number, and the last one's time

    def inquired(self, result: Inquired, now: float) -> Change:
        """Apply the result of an inquiry."""
        node = result.peer
        was_silent = self.silent.pop(node, None) is not None
        self._alarms = {n: a for n, a in self._alarms.items() if now - a[1] < ALARMS_KEPT_S}
        alarms, _ = self._alarms.get(node, (0, now))
        watched = self._watched.setdefault(node, _Watched(now))
        is_over = now - watched.needed_at >= WATCHED_S
        if is_over or (result.has_answered and now - self.ended_at.get(node, now) > ECHO_S):
            self.ended_at.pop(node, None)
        if not result.witnesses or is_over:
            del self._watched[node]
            self.lasting.discard(node)
            if node in self.ended_at:
                self._watched[node] = _Watched(watched.needed_at)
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
        watched.silent_since = min(now, watched.silent_since)
        return Change.NOTHING if was_silent else Change.FELL_SILENT

    def ripen(self, now: float) -> bool:
        """Update `lasting`, and return whether it has grown."""
        ripe = {n for n, each in self._watched.items() if now - each.silent_since >= LASTING_S}
        has_grown = not ripe <= self.lasting
        self.lasting = ripe
        return has_grown

    def disconnected(self, node: NodeId, now: float) -> bool:
        """Return whether a closed connection is news. Those to a lost machine time out later."""
        watched = self._watched.setdefault(node, _Watched(now))
        if watched.rounds or now - self.ended_at.get(node, -math.inf) <= ECHO_S:
            return False
        self.ended_at[node] = now
        return True

    def trusts_dial(self, node: NodeId) -> bool:
        """Return False if another process may be listening at the member's address by now."""
        return node not in self.ended_at and node not in self.silent

    def watch(self, node: NodeId, now: float) -> None:
        """Add a member to `watched`, until it answers."""
        self._watched.setdefault(node, _Watched(now))

    def needed(self, node: NodeId, now: float) -> None:
        """Keep watching a member, because an ask depends on it."""
        if watched := self._watched.get(node):
            watched.needed_at = now

    @property
    def watched(self) -> set[NodeId]:
        """The members that need further inquiries."""
        return set(self._watched)
