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
    Peers have no targets.
    """

    sample: str = ""
    combine: Callable[[list[float]], float] | None = None
    per_round: bool = True
    tenure_only: bool = False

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
            target=None if side.prefix else self.target,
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
_IDLE = (
    _each("r4_cpu_percent", "%", "of one core, each member", 0.5),
    Aggregate("r4_bytes_per_s", "B/s", "on lo per member, all headers", 5 * 1024),
    Aggregate("r4_packets_per_s", "/s", "including TCP acks"),
    _each("r4_pss_mib", "MiB", "each member"),
    _each("r4_pss_above_mib", "MiB", "above an idle interpreter", 3),
    _each("r4_pss_own_mib", "MiB", "above an interpreter with the same imports", tenure_only=True),
    _total("r4_false_suspects", "", "suspicions and verdicts"),
)

EXPERIMENTS = {
    "R1": Experiment(faults.kill, _CRASH, rounds=10, per_cluster=5, evidence_cell=True),
    "R2": Experiment(faults.pause, _PAUSE, rounds=4, per_cluster=2),
    "R4": Experiment(faults.idle, _IDLE),
}
