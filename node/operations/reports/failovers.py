"""Time the failovers that end on this member, so that the cluster counts each one once.

No member can know when a host really failed. A failover therefore begins with the first sign that
this member saw: a suspicion, a report of a crash, or the start of a hand-over.
"""

from collections import deque
from collections.abc import Callable
from typing import NamedTuple

from gossip.events import MemberChanged, MemberRemoved
from gossip.membership import Cause, MembershipView, NodeId, Status
from node.actors.events import EventStream
from node.actors.reporting.meters import Histogram
from node.placement.stand_ins.events import StandInStarted
from sharding.events import ShardsFreed
from singleton.events import SingletonStateChanged
from singleton.state import State

BOUNDS_S = (0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 20.0, 30.0, 60.0, 120.0, 300.0)
RECENT_MAX = 30
DEPARTED_MAX = 256
SAME_SILENCE_S = 60.0  # the stand-ins of one type for one host share an entry for this long
HANDED_OVER, UNREACHABLE, STAND_IN = "handed over", "unreachable", "stand-in"


class Failover(NamedTuple):
    """A singleton or some shards that another member had. `at` is when the failover ended.

    With the cause `STAND_IN`, nothing has moved, and `at` is when the first stand-in started.
    """

    number: int
    at: float
    name: str
    shards: int  # 0 for a singleton
    former: str
    cause: str
    took_s: float
    entities: int = 0  # the stand-ins that have started for a sharded type


class Failovers:
    """The `recent` failovers, and the `durations` of all by kind and cause."""

    def __init__(self, events: EventStream, clock: Callable[[], float]) -> None:
        self.recent: deque[Failover] = deque(maxlen=RECENT_MAX)
        self.durations = {
            labels: Histogram(BOUNDS_S)
            for labels in (
                ("singleton", "failure"),
                ("singleton", "hand_over"),
                ("shards", "failure"),
            )
        }
        self._clock = clock
        self._count = 0
        self._troubled: dict[NodeId, float] = {}  # since when a member is suspect or unreachable
        self._departed: dict[NodeId, tuple[float, Cause]] = {}
        self._hosts: dict[str, NodeId] = {}  # the latest known host of each singleton
        self._vacant_since: dict[str, float] = {}
        events.subscribe(MembershipView, self._view_changed)
        events.subscribe(MemberChanged, self._member_changed)
        events.subscribe(MemberRemoved, lambda event: self._depart(event.id, event.cause))
        events.subscribe(SingletonStateChanged, self._singleton_changed)
        events.subscribe(ShardsFreed, self._shards_freed)
        events.subscribe(StandInStarted, self._stand_in_started)

    def troubled_s(self, node: NodeId) -> float | None:
        """Return for how long a member has been suspect or unreachable, if it is."""
        return self._clock() - self._troubled[node] if node in self._troubled else None

    def _view_changed(self, view: MembershipView) -> None:
        troubled = view.suspects | view.unreachable
        for node in self._troubled.keys() - troubled:
            member = view.by_id.get(node)
            if member is None or member.status >= Status.DOWN:
                self._depart(node, member.cause if member else view.gone.get(node, Cause.DOWNED))
        now = self._clock() if troubled else 0.0
        self._troubled = {node: self._troubled.get(node, now) for node in troubled}

    def _member_changed(self, event: MemberChanged) -> None:
        if event.member.status is Status.DOWN:
            self._depart(event.member.id, event.member.cause)

    def _depart(self, node: NodeId, cause: Cause) -> None:
        since = self._troubled.get(node, self._clock())
        self._departed[node] = (self._departed.get(node, (since,))[0], cause)
        if len(self._departed) > DEPARTED_MAX:
            del self._departed[next(iter(self._departed))]

    def _singleton_changed(self, event: SingletonStateChanged) -> None:
        name, host = event.type_name, event.host
        if host is None:
            self._vacant_since.setdefault(name, self._clock())
            return
        former, since = self._hosts.get(name), self._vacant_since.pop(name, self._clock())
        self._hosts[name] = host
        if event.state == State.RUNNING and former is not None and former != host:
            self._record(name, 0, former, since)

    def _shards_freed(self, event: ShardsFreed) -> None:
        self._record(event.type_name, event.count, event.node, self._clock())

    def _stand_in_started(self, event: StandInStarted) -> None:
        _, _, name, *entity = event.path.split("/")
        now, former = self._clock(), event.host.address
        for index, each in enumerate(self.recent):
            same = (each.cause, each.name, each.former, bool(each.entities))
            if same == (STAND_IN, name, former, bool(entity)) and now - each.at < SAME_SILENCE_S:
                self.recent[index] = each._replace(entities=each.entities + len(entity))
                return
        self._count += 1
        self.recent.append(Failover(self._count, now, name, 0, former, STAND_IN, 0.0, len(entity)))

    def _record(self, name: str, shards: int, former: NodeId, since: float) -> None:
        now, cause = self._clock(), HANDED_OVER
        departed_at, why = self._departed.get(former, (now, Cause.NONE))
        if why not in (Cause.NONE, Cause.LEFT):
            since, cause = min(since, departed_at), why.name.lower()
        elif why is Cause.NONE and former in self._troubled:
            since, cause = min(since, self._troubled[former]), UNREACHABLE
        labels = ("shards" if shards else "singleton", "failure")
        if cause == HANDED_OVER:
            if shards:
                return  # a member that left had stopped them itself
            labels = ("singleton", "hand_over")
        self._count += 1
        self.durations[labels].observe(now - since)
        self.recent.append(
            Failover(self._count, now, name, shards, former.address, cause, now - since)
        )
