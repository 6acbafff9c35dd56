"""The faults of the failover benchmark and the figures that each round yields."""

from __future__ import annotations

import itertools
import random
import signal
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from bench.harness.cluster import Cluster, links_between
from bench.harness.facts import boottime_s
from bench.harness.rounds import Rounds
from bench.harness.steps import Handled, Instance, spans_of, total_overlap_s
from bench.harness.stores import Store
from bench.reporting.report import Samples

FAULTS = (
    "leave", "crash", "crash-unproven", "partition", "partition-store", "one-way", "pause",
    "pause-short", "pause-mid", "store-outage", "store-cut-host", "blocked",
)  # fmt: skip
SPLITS = ("partition", "partition-store", "one-way")
WARNING = "silent_peers"
"""A field of the warning about a takeover from a silent member at level none."""
ACTED_S = 5.0
"""A partition lasts until the new instance has run this long."""
PARTITION_MAX_S = 60.0
OUTCOME_S = 150.0
AFTER_S = 2.0
LEVEL_PAUSE_TTL_S = 15.0
"""Pauses are multiples of the TTL, or of this value at levels without a lease."""
PAUSES = {"pause": 3.0, "pause-short": 0.5, "pause-mid": 1.5}
OUTAGE_TTLS = 1.5
LEAST_OVERLAP_S = 0.001
"""The smallest overlap reported when steps interleave, so that 0 means that they did not."""


@dataclass
class Picture:
    """The timeline of one round, in seconds since the fault: steps, authority and actions."""

    node_of: dict[str, str] = field(default_factory=dict)
    spans: list[tuple[str, float, float]] = field(default_factory=list)  # instance, from, to
    held: list[tuple[str, float, float]] = field(default_factory=list)
    marks: list[tuple[float, str]] = field(default_factory=list)


@dataclass(eq=False)
class CellSamples(Samples):
    """The samples of one level and fault, with the timeline of the first round."""

    picture: Picture | None = None


class FailoverRounds(Rounds):
    """`sent` is the file of sent messages.

    With `sharded` the subject is an entity, which keeps running without the coordinator's lease.
    """

    samples: CellSamples

    def __init__(
        self,
        cluster: Cluster,
        rng: random.Random,
        samples: CellSamples,
        fault: str,
        ttl_s: float,
        store: Store | None,
        sent: Path,
        sharded: bool,
    ) -> None:
        super().__init__(cluster, rng, samples, OUTCOME_S)
        self._sharded = sharded
        self._fault = fault
        self._ttl_s = ttl_s
        self._store = store
        self._sent = sent
        self._marks: list[tuple[float, str]] = []
        self._faults: dict[str, Callable[[Instance], None]] = {
            "leave": self._leave,
            "crash": self._crash,
            "crash-unproven": self._crash,
            **dict.fromkeys(SPLITS, self._partition),
            **dict.fromkeys(PAUSES, self._pause),
            "store-outage": self._store_outage,
            "store-cut-host": self._store_cut_host,
            "blocked": self._blocked,
        }

    def run(self) -> None:
        cluster, samples = self.cluster, self.samples
        old = self.prepare(min(5.0, self._ttl_s))
        self._marks = []
        self._begun_s = boottime_s()
        self._faults[self._fault](old)
        self.recover(AFTER_S)
        over_s = boottime_s()
        cluster.poll()
        steps = cluster.steps
        samples.add("unavailable_s", self._longest_silence_s(over_s))
        in_turns = steps.overlap_s(self._begun_s) > 0
        acted = [spans_of(one.steps_from(self._begun_s)) for one in steps.instances.values()]
        overlap_s = max(total_overlap_s(acted), LEAST_OVERLAP_S) if in_turns else 0.0
        samples.add("acting_overlap_s", overlap_s)
        samples.add("authoritative_overlap_s", steps.authoritative_overlap_s(self._begun_s, over_s))
        samples.add("overrun_s", cluster.steps.overrun_s(self._begun_s))
        self._count_messages(over_s)
        proven = len(cluster.proven_crashes(self._begun_s))
        samples.outcomes["crash proven by the kernel" if proven else "no crash proven"] += 1
        if samples.picture is None:
            samples.picture = self._draw(over_s)

    def _leave(self, old: Instance) -> None:
        life = self.cluster.life_of(old)
        self._mark("SIGTERM")
        at_s = self.cluster.signal(life, signal.SIGTERM)
        first_s = self.wait_for_successor(old, at_s)
        self.samples.add("hand_over_s", first_s - old.steps[-1])

    def _crash(self, old: Instance) -> None:
        self._mark("SIGKILL")
        with self.crashed(old) as at_s:
            expires_at_s = None if self._store is None else self._store.expiry_s()
            first_s = self.wait_for_successor(old, at_s)
        if expires_at_s is not None and not self.cluster.guarded and not self._sharded:
            self.samples.add("after_expiry_s", first_s - expires_at_s)
            self._mark("TTL expired", expires_at_s)

    def _partition(self, old: Instance) -> None:
        """Isolate the host, from the store too for `partition-store`. `one-way` drops its
        output."""
        cluster = self.cluster
        host = cluster.life_of(old).host
        others = [one for one in cluster.hosts if one != host]
        if self._fault == "partition-store":
            assert self._store is not None
            assert self._store.host is not None
            others.append(self._store.host)
        links = links_between([host], others)[:: 2 if self._fault == "one-way" else 1]
        warnings = self._warnings()
        self._mark("partition")
        at_s = cluster.cut(links)
        self._observe_successor(old, at_s)
        if (first_s := cluster.steps.first_of_another(old, at_s)) is not None:
            self.samples.add("takeover_s", first_s - at_s)
        self.samples.add("not_warned", float(self._warnings() == warnings))
        healed_s = boottime_s()
        cluster.heal(links)
        self._mark("healed")
        self._wait_for_one_instance()
        *gone, _ = sorted(one.steps[-1] for one in cluster.steps.acting(at_s))
        self.samples.add("after_heal_s", max([healed_s, *gone]) - healed_s)

    def _pause(self, old: Instance) -> None:
        cluster = self.cluster
        for_s = PAUSES[self._fault] * (LEVEL_PAUSE_TTL_S if self._store is None else self._ttl_s)
        at_s, resumed_s = self.pause(old, lambda at_s: cluster.wait_until(at_s + for_s))
        self._mark("SIGSTOP", at_s)
        self._mark("SIGCONT", resumed_s)
        self._wait_for_one_instance()
        replaced = cluster.steps.first_of_another(old, at_s) is not None
        steps = old.steps_from(resumed_s) if replaced else []
        self.samples.add("steps_after_pause", float(len(steps)))

    def _store_outage(self, old: Instance) -> None:
        assert self._store is not None
        cluster = self.cluster
        with self._store.outage():
            self._mark("outage")
            at_s = boottime_s()
            cluster.wait_until(at_s + OUTAGE_TTLS * self._ttl_s)
            last_s = max((one.steps[-1] for one in cluster.steps.acting(at_s)), default=at_s)
        back_s = boottime_s()
        self._mark("recovered")
        if self._sharded:
            return  # `unavailable_s` covers this case.
        self.samples.add("acts_without_store_s", last_s - at_s)
        first_s: float = cluster.wait(
            "an instance runs again",
            lambda: min(
                (one.steps_from(back_s)[0] for one in cluster.steps.acting(back_s)), default=None
            ),
            OUTCOME_S,
        )
        self.samples.add("return_s", first_s - back_s)

    def _store_cut_host(self, old: Instance) -> None:
        """Partition the host from the store only."""
        assert self._store is not None
        assert self._store.host is not None
        cluster = self.cluster
        links = links_between([cluster.life_of(old).host], [self._store.host])
        self._mark("partition")
        at_s = cluster.cut(links)
        self._observe_successor(old, at_s)
        first_s = cluster.steps.first_of_another(old, at_s)
        if first_s is not None:
            self.samples.add("return_s", first_s - at_s)
        cluster.heal(links)
        self._mark("healed")
        self._wait_for_one_instance()

    def _blocked(self, old: Instance) -> None:
        """Block the host's event loop in a plain handler for longer than any timeout."""
        cluster = self.cluster
        self._mark("handler blocks")
        cluster.signal(cluster.life_of(old), signal.SIGUSR2)
        cluster.wait_until(boottime_s() + PAUSES["pause-mid"] * self._ttl_s + 1.0)
        self._wait_for_one_instance()

    def _mark(self, what: str, at_s: float | None = None) -> None:
        self._marks.append(((at_s or boottime_s()) - self._begun_s, what))

    def _warnings(self) -> int:
        return sum(life.member.log().count(WARNING) for life in self.cluster.lives)

    def _observe_successor(self, old: Instance, at_s: float) -> None:
        """Wait until another instance has run for `ACTED_S`, or for `PARTITION_MAX_S` if none
        does."""
        cluster = self.cluster
        while boottime_s() < at_s + PARTITION_MAX_S:
            first_s = cluster.steps.first_of_another(old, at_s)
            if first_s is not None:
                cluster.wait_until(first_s + ACTED_S)
                return
            cluster.wait_until(boottime_s() + 0.05)

    def _wait_for_one_instance(self) -> None:
        steps = self.cluster.steps
        self.cluster.wait(
            "exactly one instance runs",
            lambda: len(steps.acting(boottime_s() - 1.0)) == 1,
            OUTCOME_S,
        )

    def _longest_silence_s(self, over_s: float) -> float:
        """Return the longest time in which no instance started a step."""
        steps = sorted(
            at_s
            for one in self.cluster.steps.instances.values()
            for at_s in one.steps_from(self._begun_s - 1.0)
            if at_s <= over_s
        )
        edges = [self._begun_s, *(at_s for at_s in steps if at_s > self._begun_s), over_s]
        return max(later - earlier for earlier, later in itertools.pairwise(edges))

    def _count_messages(self, over_s: float) -> None:
        """Count the round's messages that have had time to arrive."""
        handled = self.cluster.steps.handled
        # Messages queued behind the coroutine are not lost, so wait for a later one.
        earlier = {number for _, number in self._read_sent()}
        self.cluster.wait(
            "a new message is handled",
            lambda: handled and handled[-1].number not in earlier,
            OUTCOME_S,
        )
        sent = self._read_sent()
        try:
            counts = count_messages(sent, handled, self._begun_s, over_s - AFTER_S / 2)
        except ValueError as error:
            self.samples.fail(f"inconsistent message counts: {error}")
            return
        for metric, value in counts.items():
            self.samples.add(metric, float(value))

    def _read_sent(self) -> list[tuple[float, int]]:
        *lines, _half_written = self._sent.read_text().split("\n")
        return [(float(at_s), int(number)) for at_s, number in map(str.split, lines)]

    def _draw(self, over_s: float) -> Picture:
        picture = Picture(marks=list(self._marks))
        for one in self.cluster.steps.instances.values():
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
        raise ValueError("two messages have the same number")
    times = {number: 0 for at_s, number in sent if since_s <= at_s <= until_s}
    if not times:
        raise ValueError("nothing was sent")
    fenced_off, highest = 0, -1
    for one in handled:
        if one.number not in sent_at_s or one.at_s < sent_at_s[one.number]:
            raise ValueError(f"message {one.number} was handled but had not been sent")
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
