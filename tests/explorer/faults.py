"""What happens after a partition has begun. Each function lists the faults of one kind."""

import math
from dataclasses import dataclass

from gossip.membership import Status
from tests.explorer import lists

QUICK_S, SLOW_S = 2.0, 6.0
SUCCESSOR = "t"


@dataclass
class Fault:
    """A lasting partition, which the first side and the second notice after `detection_s`."""

    detection_s: tuple = (QUICK_S, QUICK_S)
    has_hubs: bool = False
    horizon_s: float = 18.0

    def lost_at(self, cluster, observer, entry):
        """When `observer` finds a member of the other side unreachable."""
        return (cluster.cut_at or 0.0) + self.detection_s[observer in cluster.sides[1]]

    def carries(self, cluster, one, other):
        """Whether messages of downing pass between these members of different sides."""
        return False

    def step(self, cluster):
        """Called twice per second."""


@dataclass
class Staggered(Fault):
    """Joiners are found unreachable `later_s` after the other members, or before them."""

    later_s: float = 0.0

    def lost_at(self, cluster, observer, entry):
        delay_s = self.later_s if entry.status < Status.UP else -self.later_s
        return super().lost_at(cluster, observer, entry) + max(0.0, delay_s)


@dataclass
class Straggler(Fault):
    """One member keeps answering the other side's pings until a promise round begins."""

    name: str = ""
    dropped_at: float = math.inf

    def lost_at(self, cluster, observer, entry):
        if entry.name == self.name:
            return self.dropped_at + QUICK_S
        return super().lost_at(cluster, observer, entry)

    def carries(self, cluster, one, other):
        return self.name in (one, other) and not cluster.has_proposed

    def step(self, cluster):
        if cluster.has_proposed:
            self.dropped_at = min(self.dropped_at, cluster.now)


@dataclass
class Healing(Fault):
    """The partition heals at `healed_at`, and may return `for_s` later."""

    healed_at: float = 0.0
    for_s: float = math.inf

    def step(self, cluster):
        if cluster.now >= self.healed_at + self.for_s:
            cluster.cut_at = self.healed_at + self.for_s
        elif cluster.now >= self.healed_at:
            cluster.cut_at = None


@dataclass
class Crash(Fault):
    """The crash of `names` is proven to all at `at`."""

    names: frozenset = frozenset()
    at: float = 0.0

    def step(self, cluster):
        if self.at <= cluster.now < self.at + 0.5:
            cluster.crash(self.names)


@dataclass
class CrashAfterTakeover(Fault):
    """A side writes the other off and admits a successor. Then its crash is proven to both."""

    names: frozenset = frozenset()

    def step(self, cluster):
        holders = cluster.holders()
        if any(process.name == SUCCESSOR for process in holders):
            cluster.crash(self.names)
        elif SUCCESSOR not in cluster.side_of:
            winners = [p for p in holders if lists.alive(p.entries) <= self.names]
            if winners:
                cluster.admit(SUCCESSOR, winners[0])


def partitions(situation):
    return [Fault((QUICK_S, SLOW_S)), Fault((SLOW_S, QUICK_S))]


def with_hubs(situation):
    return [Fault(fault.detection_s, has_hubs=True) for fault in partitions(situation)]


def staggered(situation):
    has_lost_joiner = any(lists.joiners(side.view) - side.names for side in situation.sides)
    return [Staggered(later_s=later_s) for later_s in (3.0, -4.5) if has_lost_joiner]


def stragglers(situation):
    groups = [side.names for side in situation.sides if len(side.names) > 1]
    return [Straggler(horizon_s=14.0, name=max(names)) for names in groups]


def healing(situation):
    """For the side that is quick, just after it drops leavers, promises and drops joiners."""
    return [
        Healing(fault.detection_s, horizon_s=at + 12.0, healed_at=at, for_s=for_s)
        for fault in partitions(situation)
        for at, for_s in ((2.0, 0.5), (7.0, 0.5), (7.0, math.inf), (9.0, math.inf))
    ]


def crashes(situation):
    """The member that was lost with the partition, or a whole side, with and without valid grants.

    The other side takes long to notice the partition, as if it had been paused.
    """
    one, other = situation.sides
    lost = situation.lost.names
    return [
        *(Crash(names=lost, at=at) for at in (0.0, 3.0) if lost),
        CrashAfterTakeover((QUICK_S, 15.0), horizon_s=24.0, names=one.names | lost),
        CrashAfterTakeover((15.0, QUICK_S), horizon_s=24.0, names=other.names | lost),
    ]


KINDS = {
    kind.__name__: kind for kind in (partitions, with_hubs, staggered, stragglers, healing, crashes)
}
