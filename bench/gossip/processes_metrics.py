"""The metrics and targets of the membership experiments with real processes."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial

from bench.gossip import processes_experiments as faults
from bench.gossip.processes_cluster import Side
from bench.reporting.report import Metric, Row, Samples, percentile


@dataclass(frozen=True, kw_only=True)
class Aggregate(Metric):
    """A metric over the samples named `sample` (default: its own name), reported per cluster size.

    `combine` reduces them to one value. `per_round` is False if their number varies.
    `large_target` replaces the target above 50 members. Peers have no targets.
    """

    sample: str = ""
    combine: Callable[[list[float]], float] | None = None
    per_round: bool = True
    large_target: float | None = None
    tenure_only: bool = False

    def target_at(self, members: int) -> float | None:
        return self.large_target if self.large_target and members > 50 else self.target

    def summarize(self, side: Side, samples: Samples, members: int, rounds: int) -> Row | None:
        """Return None if the metric does not apply, or if its event did not occur."""
        values = samples.values.get(self.sample or self.name, [])
        if (self.tenure_only and side.prefix) or not (self.per_round or values or samples.failures):
            return None
        expected = rounds if self.per_round else max(1, len(values))
        if self.combine is not None:
            values, expected = [self.combine(values)] if len(values) == expected else [], 1
        return replace(
            self,
            name=side.prefix + self.name,
            target=None if side.prefix else self.target_at(members),
            note="; ".join(filter(None, (f"N={members}", side.text, self.note))),
        ).row(values, expected, samples.failures if len(values) != expected else ())


@dataclass(frozen=True)
class Experiment:
    """Runs `rounds` rounds by default, at most `per_cluster` of them on one cluster.

    With `evidence_cell`, it also runs with crash evidence off.
    """

    measure: Callable[[faults.Run], None]
    metrics: tuple[Aggregate, ...]
    rounds: int = 1
    per_cluster: int = 1
    members: tuple[int, ...] = (25,)
    evidence_cell: bool = False


def _p99(values: list[float]) -> float:
    return percentile(sorted(values), 99) or 0.0


_each = partial(Aggregate, per_round=False)
_total = partial(Aggregate, combine=sum)
_count = partial(Aggregate, combine=sum, per_round=False)

_CRASH = (
    Aggregate("r1_first_s", "s", "first verdict"),
    Aggregate("r1_all_s", "s", "all survivors", 0.25),
    Aggregate("r1_all_p99_s", "s", "all survivors, p99", 0.5, sample="r1_all_s", combine=_p99),
    _each("r1_observer_s", "s", "each survivor"),
    _total("r1_false_deaths", "", "verdicts about others, all rounds", 0),
)
_PAUSE = (
    _count("r2_false_deaths", "", "paused for 1 and 2 s: any verdicts, all rounds", 0),
    _each("r2_suspect_s", "s", "paused for 2 s or more: first suspicion", 0.8),
    _count("r2_unseen", "", "paused for 2 s or more without suspicion; all rounds", 0),
    _each("r2_suspect_all_s", "s", "last suspicion"),
    _each("r2_back_s", "s", "paused for 1 and 2 s: all suspicions cleared", 0.2),
    _each("r2_gone_share", "", "paused for 5 s: share with a verdict", sample="deaths_5"),
    _each("r2_gone_share", "", "paused for 10 s: share with a verdict", sample="deaths_10"),
    _count("r2_false_deaths", "", "long pauses: verdicts about others", 0, sample="elsewhere"),
)
_JOIN = (
    Aggregate("r3_join_s", "s", "until every view is complete", 0.5, large_target=1.0),
    Aggregate("r3_up_s", "s", "until all are up in every view", 2.0),
    _total("r3_false_deaths", "", "all rounds", 0),
    Aggregate("r3_cpu_s", "s", "CPU per member, including interpreter startup"),
)
_IDLE = (
    _each("r4_cpu_percent", "%", "of one core, each member", 0.5),
    Aggregate("r4_bytes_per_s", "B/s", "on lo per member, all headers", 5 * 1024),
    Aggregate("r4_packets_per_s", "/s", "including TCP acks"),
    _each("r4_pss_mib", "MiB", "each member"),
    _each("r4_pss_above_mib", "MiB", "above an idle interpreter", 3),
    _each("r4_pss_own_mib", "MiB", "above an interpreter with the same imports", tenure_only=True),
    _total("r4_false_suspects", "", "suspicions and verdicts"),
)
_LEAVE = (
    Aggregate("r5_first_s", "s", "SIGTERM → first member sees the leave"),
    Aggregate("r5_leave_s", "s", "all members see the leave", 0.1),
    Aggregate("r5_removed_s", "s", "all members have removed it"),
    _total("r5_false_deaths", "", "verdicts other than the leave"),
    Aggregate("r5_back_s", "s", "restart: ready → up in every view"),
    Aggregate("r5_restart_s", "s", "immediate restart after kill -9: ready → up in every view"),
)
_LOSS = tuple(
    _total(f"r6_false_{kind}", "", f"{percent} % loss", target, sample=f"{kind}_{percent}")
    for percent in faults.LOSSES_PERCENT
    for kind, target in (("deaths", 0), ("suspects", None))
)
_BLOCK = (
    _total("r7_false_deaths", "", "event loop blocked for 3 s: any verdicts, all rounds", 0),
    _each("r7_suspect_s", "s", "first suspicion"),
    Aggregate("r7_observers_percent", "%", "members that suspected it"),
    _total("r7_blocked_shown", "", "rounds that reported the blocking actor", tenure_only=True),
    Aggregate("r7_probe_p99_ms", "ms", "control lane pings under bulk", 50, tenure_only=True),
    Aggregate("r7_bulk_mib_per_s", "MiB/s", "during the pings", tenure_only=True),
    _total("r7_bulk_false_deaths", "", "under bulk, all rounds", 0, tenure_only=True),
)

EXPERIMENTS = {
    "R1": Experiment(faults.kill, _CRASH, rounds=10, per_cluster=5, evidence_cell=True),
    "R2": Experiment(faults.pause, _PAUSE, rounds=4, per_cluster=2),
    "R3": Experiment(faults.join, _JOIN, rounds=5),
    "R4": Experiment(faults.idle, _IDLE),
    "R5": Experiment(faults.leave, _LEAVE, rounds=6, per_cluster=3),
    "R6": Experiment(faults.loss, _LOSS),
    "R7": Experiment(faults.block, _BLOCK, rounds=3, per_cluster=3, members=(10,)),
}
