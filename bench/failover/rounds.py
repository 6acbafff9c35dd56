"""The faults of the failover benchmark and the figures that each round yields."""

from __future__ import annotations

import itertools
import random
import signal
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from bench.harness.cluster import Cluster
from bench.harness.judging import Handled, Instance, both_s
from bench.harness.stores import Store
from node.system.history import boottime_s

FAULTS = (
    "leave", "crash", "crash-unproven", "partition", "partition-store", "one-way", "pause",
    "pause-short", "pause-mid", "store-outage", "store-cut-host", "blocked",
)  # fmt: skip
SPLITS = ("partition", "partition-store", "one-way")
WARNING = "is not proven"
"""Logged by a member that takes over from a silent one at level none."""
ACTED_S = 5.0
"""A partition lasts until the new instance has run this long."""
PARTITION_MAX_S = 60.0
OUTCOME_S = 150.0
AFTER_S = 2.0
LEVEL_PAUSE_TTL_S = 15.0
"""Pauses are multiples of the TTL, or of this value at levels without a lease."""
PAUSES = {"pause": 3.0, "pause-short": 0.5, "pause-mid": 1.5}
OUTAGE_TTLS = 1.5
SILENCE_S = 0.5
LEAST_OVERLAP_S = 0.001
"""The smallest overlap reported when steps interleave, so that 0 means that they did not."""


@dataclass(frozen=True, slots=True)
class Mark:
    """Something the bench did, for the picture."""

    at_s: float
    what: str


@dataclass
class Picture:
    """The timeline of one round, in seconds since the fault: steps, authority and actions."""

    node_of: dict[str, str] = field(default_factory=dict)
    spans: list[tuple[str, float, float]] = field(default_factory=list)  # instance, from, to
    held: list[tuple[str, float, float]] = field(default_factory=list)
    marks: list[Mark] = field(default_factory=list)


@dataclass(eq=False)
class Samples:
    """What the rounds of a cell measured, by metric, and why some of it is missing."""

    values: dict[str, list[float]] = field(default_factory=dict)
    failures: list[str] = field(default_factory=list)
    proofs: Counter[str] = field(default_factory=Counter)
    picture: Picture | None = None

    def add(self, metric: str, value: float) -> None:
        """One sample."""
        self.values.setdefault(metric, []).append(value)


class Rounds:
    """Rounds of one fault on one cluster.

    store: of the leases, None without one. sent: the file of what customers sent. sharded: the
    subject is an entity; the lease is its coordinator's, so it goes on without.
    """

    def __init__(
        self,
        cluster: Cluster,
        fault: str,
        ttl_s: float,
        store: Store | None,
        sent: Path,
        rng: random.Random,
        samples: Samples,
        *,
        sharded: bool = False,
    ) -> None:
        self._sharded = sharded
        self._cluster = cluster
        self._fault = fault
        self._ttl_s = ttl_s
        self._store = store
        self._sent = sent
        self._rng = rng
        self._samples = samples
        self._marks: list[Mark] = []
        self._faults: dict[str, Callable[[Instance], None]] = {
            "leave": self._leave,
            "crash": self._crash,
            "crash-unproven": self._crash,
            "partition": self._partition,
            "partition-store": self._partition,
            "one-way": self._partition,
            "pause": self._pause,
            "pause-short": self._pause,
            "pause-mid": self._pause,
            "store-outage": self._store_outage,
            "store-cut-host": self._store_cut_host,
            "blocked": self._blocked,
        }

    def run(self) -> None:
        """One round. Raises `NotSeenError` when something did not happen."""
        cluster, samples = self._cluster, self._samples
        old = cluster.settle()
        # The moment of a fault must not keep step with probes or renewals.
        cluster.wait_until(boottime_s() + 1.0 + self._rng.random() * min(5.0, self._ttl_s))
        old = cluster.acting() or old
        self._marks = []
        self._begun_s = boottime_s()
        self._faults[self._fault](old)
        cluster.settle(OUTCOME_S)
        cluster.wait_until(boottime_s() + AFTER_S)
        over_s = boottime_s()
        cluster.look()
        steps = cluster.steps
        samples.add("unavailable_s", self._longest_silence_s(over_s))
        in_turns = steps.overlap_s(self._begun_s) > 0
        acted = [spans_of(one.steps_from(self._begun_s)) for one in steps.instances.values()]
        samples.add("acting_overlap_s", max(both_s(acted), LEAST_OVERLAP_S) if in_turns else 0.0)
        samples.add("authoritative_overlap_s", steps.authoritative_overlap_s(self._begun_s, over_s))
        samples.add("overrun_s", cluster.steps.overrun_s(self._begun_s))
        self._count_messages(over_s)
        proven = len(cluster.proven_crashes(self._begun_s))
        samples.proofs["crash proven by the kernel" if proven else "no crash proven"] += 1
        if samples.picture is None:
            samples.picture = self._draw(over_s)

    def _leave(self, old: Instance) -> None:
        life = self._cluster.life_of(old)
        self._mark("SIGTERM")
        at_s = self._cluster.signal(life, signal.SIGTERM)
        first_s = self._await_another(old, at_s)
        self._samples.add("hand_over_s", first_s - old.steps[-1])

    def _crash(self, old: Instance) -> None:
        """SIGKILL of the host; it is started again when another one acts."""
        cluster = self._cluster
        life = cluster.life_of(old)
        cluster.restarts = False
        self._mark("SIGKILL")
        at_s = old.ended_at_s = cluster.signal(life, signal.SIGKILL)
        expires_at_s = None if self._store is None else self._store.expiry_s()
        first_s = self._await_another(old, at_s)
        if expires_at_s is not None and not cluster.guarded and not self._sharded:
            self._samples.add("after_expiry_s", first_s - expires_at_s)
            self._marks.append(Mark(expires_at_s - self._begun_s, "ttl over"))
        cluster.wait("its process is gone", lambda: not life.running, OUTCOME_S)
        cluster.restarts = True
        cluster.start_one(life.host)

    def _partition(self, old: Instance) -> None:
        """Isolate the host, from the store too for `partition-store`. `one-way` drops its
        output."""
        cluster = self._cluster
        host = cluster.life_of(old).host
        others = [one for one in cluster.hosts if one != host]
        if self._fault == "partition-store":
            assert self._store is not None
            assert self._store.host is not None
            others.append(self._store.host)
        ways = [(host, other) for other in others]
        if self._fault != "one-way":
            ways += [(other, host) for other in others]
        warnings = self._warnings()
        self._mark("cut")
        at_s = boottime_s()
        for way in ways:
            cluster.network.cut(*way)
        self._until_acted(old, at_s)
        if (first_s := cluster.steps.first_of_another(old, at_s)) is not None:
            self._samples.add("takeover_s", first_s - at_s)
        self._samples.add("not_warned", float(self._warnings() == warnings))
        healed_s = boottime_s()
        for way in ways:
            cluster.network.heal(*way)
        self._mark("healed")
        self._until_one_acts()
        *gone, _ = sorted(one.steps[-1] for one in cluster.steps.acting(at_s))
        self._samples.add("after_heal_s", max([healed_s, *gone]) - healed_s)

    def _pause(self, old: Instance) -> None:
        """SIGSTOP of the host for a multiple of the ttl, SIGCONT."""
        cluster = self._cluster
        life = cluster.life_of(old)
        ttl_s = self._ttl_s if self._store is not None else LEVEL_PAUSE_TTL_S
        self._mark("SIGSTOP")
        at_s = cluster.signal(life, signal.SIGSTOP)
        try:
            cluster.wait_until(at_s + PAUSES[self._fault] * ttl_s)
        finally:
            woken_s = cluster.signal(life, signal.SIGCONT)
            self._mark("SIGCONT")
        self._until_one_acts()
        replaced = cluster.steps.first_of_another(old, at_s) is not None
        steps = old.steps_from(woken_s) if replaced else []
        self._samples.add("steps_after_pause", float(len(steps)))

    def _store_outage(self, old: Instance) -> None:
        assert self._store is not None
        cluster = self._cluster
        with self._store.outage():
            self._mark("store away")
            at_s = boottime_s()
            cluster.wait_until(at_s + OUTAGE_TTLS * self._ttl_s)
            last_s = max((one.steps[-1] for one in cluster.steps.acting(at_s)), default=at_s)
        back_s = boottime_s()
        self._mark("store back")
        if self._sharded:
            return  # `unavailable_s` covers this case.
        self._samples.add("acts_without_store_s", last_s - at_s)
        first_s: float = cluster.wait(
            "it acts again",
            lambda: min(
                (one.steps_from(back_s)[0] for one in cluster.steps.acting(back_s)), default=None
            ),
            OUTCOME_S,
        )
        self._samples.add("return_s", first_s - back_s)

    def _store_cut_host(self, old: Instance) -> None:
        """Partition the host from the store only."""
        assert self._store is not None
        assert self._store.host is not None
        cluster, store = self._cluster, self._store.host
        host = cluster.life_of(old).host
        self._mark("cut")
        at_s = cluster.cut_apart([host], [store])
        self._until_acted(old, at_s)
        first_s = cluster.steps.first_of_another(old, at_s)
        if first_s is not None:
            self._samples.add("return_s", first_s - at_s)
        cluster.network.heal(host, store)
        cluster.network.heal(store, host)
        self._mark("healed")
        self._until_one_acts()

    def _blocked(self, old: Instance) -> None:
        """Block the host's event loop in a plain handler for longer than any timeout."""
        cluster = self._cluster
        self._mark("handler blocks")
        cluster.signal(cluster.life_of(old), signal.SIGUSR2)
        cluster.wait_until(boottime_s() + PAUSES["pause-mid"] * self._ttl_s + 1.0)
        self._until_one_acts()

    def _mark(self, what: str) -> None:
        self._marks.append(Mark(boottime_s() - self._begun_s, what))

    def _warnings(self) -> int:
        return sum(life.member.log().count(WARNING) for life in self._cluster.lives)

    def _await_another(self, old: Instance, at_s: float) -> float:
        found: float = self._cluster.wait(
            "another instance acts",
            lambda: self._cluster.steps.first_of_another(old, at_s),
            OUTCOME_S,
        )
        return found

    def _until_acted(self, old: Instance, at_s: float) -> None:
        """Wait until another instance has run for `ACTED_S`, or for `PARTITION_MAX_S` if none
        does."""
        cluster = self._cluster
        while boottime_s() < at_s + PARTITION_MAX_S:
            first_s = cluster.steps.first_of_another(old, at_s)
            if first_s is not None:
                cluster.wait_until(first_s + ACTED_S)
                return
            cluster.wait_until(boottime_s() + 0.05)

    def _until_one_acts(self) -> None:
        """Until there is one instance again, watched for a while."""
        cluster = self._cluster

        def one() -> bool:
            now_s = boottime_s()
            return len(cluster.steps.acting(now_s - 1.0)) == 1

        cluster.wait("one instance acts", one, OUTCOME_S)

    def _longest_silence_s(self, over_s: float) -> float:
        """Return the longest time in which no instance started a step."""
        steps = sorted(
            at_s
            for one in self._cluster.steps.instances.values()
            for at_s in one.steps_from(self._begun_s - 1.0)
            if at_s <= over_s
        )
        edges = [self._begun_s, *(at_s for at_s in steps if at_s > self._begun_s), over_s]
        return max(later - earlier for earlier, later in itertools.pairwise(edges))

    def _count_messages(self, over_s: float) -> None:
        """Count the round's messages that have had time to arrive."""
        handled = self._cluster.steps.handled
        # Messages queued behind the coroutine are not lost, so wait for a later one.
        earlier = {number for _, number in self._read_sent()}
        self._cluster.wait(
            "a new order is handled",
            lambda: handled and handled[-1].number not in earlier,
            OUTCOME_S,
        )
        sent = self._read_sent()
        try:
            counts = count_messages(sent, handled, self._begun_s, over_s - AFTER_S / 2)
        except ValueError as error:
            self._samples.failures.append(f"the counts do not add up: {error}")
            return
        for metric, value in counts.items():
            self._samples.add(metric, float(value))

    def _read_sent(self) -> list[tuple[float, int]]:
        *lines, _half_written = self._sent.read_text().split("\n")
        return [(float(at_s), int(number)) for at_s, number in map(str.split, lines)]

    def _draw(self, over_s: float) -> Picture:
        picture = Picture(marks=list(self._marks))
        for one in self._cluster.steps.instances.values():
            steps = [at_s for at_s in one.steps_from(self._begun_s - 3.0) if at_s <= over_s]
            if not steps:
                continue
            picture.node_of[one.name] = one.node
            picture.spans += [
                (one.name, begin - self._begun_s, end - self._begun_s)
                for begin, end in spans_of(steps)
            ]
            picture.held += [
                (one.name, begin - self._begun_s, end - self._begun_s)
                for begin, end in one.held_within(steps[0], over_s)
            ]
        return picture


def count_messages(
    sent: Sequence[tuple[float, int]], handled: Sequence[Handled], since_s: float, until_s: float
) -> dict[str, int]:
    """Classify the (time, number) messages sent in an interval.

    Raises ValueError if the senders' and the subject's records contradict each other.
    """
    sent_at_s = {number: at_s for at_s, number in sent}
    if len(sent_at_s) != len(sent):
        raise ValueError("two orders have one number")
    times = {number: 0 for at_s, number in sent if since_s <= at_s <= until_s}
    if not times:
        raise ValueError("nothing was sent")
    fenced_off, highest = 0, -1
    for one in handled:
        if one.number not in sent_at_s or one.at_s < sent_at_s[one.number]:
            raise ValueError(f"order {one.number} was handled and had not been sent")
        if one.token is not None:
            fenced_off += one.token < highest and one.at_s >= since_s
            highest = max(highest, one.token)
        if one.number in times:
            times[one.number] += 1
    return {
        "sent": len(times),
        "handled_once": sum(count == 1 for count in times.values()),
        "handled_twice": sum(count > 1 for count in times.values()),
        "lost": sum(count == 0 for count in times.values()),
        "fenced_off": fenced_off,
    }


def spans_of(steps: list[float]) -> list[tuple[float, float]]:
    """From when to when an instance acted: a longer silence ends a span."""
    spans: list[tuple[float, float]] = []
    for at_s in steps:
        if spans and at_s - spans[-1][1] <= SILENCE_S:
            spans[-1] = (spans[-1][0], at_s)
        else:
            spans.append((at_s, at_s))
    return spans


def metrics_of(level: str, fault: str, *, sharded: bool = False) -> list[str]:
    """Return the metrics that every round of this level and fault must yield."""
    metrics = [
        "unavailable_s", "acting_overlap_s", "authoritative_overlap_s", "overrun_s", "sent",
        "handled_once", "handled_twice", "lost", "fenced_off",
    ]  # fmt: skip
    if level == "none":
        metrics.remove("overrun_s")  # Level none never stops an old instance.
    if fault == "leave":
        metrics.append("hand_over_s")
    if fault in SPLITS:
        metrics.append("takeover_s")
    if fault in SPLITS and level == "none":
        metrics += ["after_heal_s", "not_warned"]
    if fault == "store-outage" and not sharded:
        metrics.append("acts_without_store_s")
    if fault == "crash" and level == "lease" and not sharded:
        metrics.append("after_expiry_s")
    if fault in PAUSES:
        metrics.append("steps_after_pause")
    if fault in ("store-outage", "store-cut-host") and not sharded:
        metrics.append("return_s")
    return metrics
