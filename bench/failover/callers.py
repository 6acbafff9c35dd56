"""`python -m bench failover --separate-hosts --callers`: what callers of persistent actors see.

Each cluster has the default timings, and hosts one class with and without stand-ins. The member
that is lost is the leader, hosts the singletons and the coordinators, and is the client's seed.
"""

from __future__ import annotations

import argparse
import contextlib
import math
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass
from typing import NamedTuple

from bench.failover import callers_capacity, hosts, resume
from bench.failover.callers_app import COVERED, PLAIN
from bench.failover.callers_capacity import CALLERS, SAMPLED, Capacity
from bench.failover.callers_cluster import CalledCluster, stop
from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.facts import boottime_s
from bench.harness.namespaces import NotPossibleError
from bench.reporting import report
from bench.reporting.report import Metric, Row, Samples, percentile
from node.settings.model import Settings
from node.testkit.campaigns.failover import SETTLE_PROBES

SIZES: flags.Sizes = {
    "rate": (2000, 100, "load: asks per second"),
    "entities": (10_000, 100, "load, overload and calm: entities"),
    "calm-s": (600.0, 2.0, "calm: seconds"),
    "hold-s": (30.0, 2.0, "overload and calm: seconds of each trial that finds the capacity"),
    "pairs": (20, 2, "cost: comparisons of each kind"),
}
ROUNDS, JOBS = 5, 10
WAIT_RATE = 8.0  # asks per second and caller
LEAD_S, TAIL_S = 1.0, 3.0  # of asks before the loss, and after the first reply of a successor
ONSET_S = 2.0
CALM_SHARE, OVERLOAD_SHARE = 0.8, 1.05  # of the sustained capacity
SLICE_S, COST_ENTITIES = 0.2, 300


@dataclass(frozen=True)
class Plan:
    """The levels and sizes of a run; see `SIZES`."""

    levels: Sequence[str]
    rounds: int
    jobs: int
    downing: str | None
    rate: int
    entities: int
    calm_s: float
    hold_s: float
    pairs: int


class Lab(NamedTuple):
    """What every experiment is given."""

    site: hosts.Site
    new_database: Callable[[str], str]
    plan: Plan

    @contextlib.contextmanager
    def clusters(self, levels: Sequence[str]) -> Iterator[list[CalledCluster]]:
        """Yield a settled cluster for each level. They start in turn, and before any fault."""
        with contextlib.ExitStack() as stack:
            clusters = []
            for level in levels:
                hosted = stack.enter_context(self.site.cluster())
                url = self.new_database(hosted.directory.name)
                clusters.append(CalledCluster(self.site, hosted, level, url, self.plan.downing))
            time.sleep(SETTLE_PROBES * Settings().gossip().probe_interval_s)
            yield clusters


class Loss(NamedTuple):
    """When a machine was lost, and how long its actors without stand-ins then had no instance."""

    at_s: float
    gap_s: float


def lose_machines(clusters: Sequence[CalledCluster]) -> list[Loss]:
    """Lose a machine of each cluster, and wait until successors have replaced the stand-ins.

    The losses are spread over the interval between two renewals of a lease.
    """
    plain = [cluster.on_victim(PLAIN) for cluster in clusters]
    time.sleep(LEAD_S)
    times_s = []
    for cluster, numbers in zip(clusters, plain, strict=True):
        times_s.append(boottime_s())
        cluster.hosted.lose()
        cluster.members[1].send("locate", kind=PLAIN, numbers=numbers)
        time.sleep(Settings().lease_ttl_s / 3 / len(clusters))
    losses = [
        Loss(at_s, cluster.members[1].reply()["at_s"] - at_s)
        for cluster, at_s in zip(clusters, times_s, strict=True)
    ]
    time.sleep(TAIL_S)
    return losses


def wait(lab: Lab) -> list[Row]:
    """Time every ask of a member and of a client through a whole failover."""
    plan, samples = lab.plan, Samples()
    metrics = {level: _wait_metrics(level) for level in plan.levels}
    rounds = [*plan.levels] * plan.rounds
    for first in range(0, len(rounds), plan.jobs):
        levels = rounds[first : first + plan.jobs]
        for level in levels:
            samples.expect(*(metric.name for metric in metrics[level]))
        try:
            for level, values in zip(levels, _wait_rounds(lab, levels), strict=True):
                for metric, value in zip(metrics[level], values, strict=True):
                    samples.add(metric.name, value)
        except NotMeasuredError as error:
            samples.fail(error)
    return samples.rows([metric for each in metrics.values() for metric in each])


def _wait_metrics(level: str) -> list[Metric]:
    return [
        Metric(f"{level}_member_wait_s", "s", "longest ask on a member", 1.0, by_worst=True),
        Metric(f"{level}_client_wait_s", "s", "longest ask of a client", 1.0, by_worst=True),
        Metric(f"{level}_instance_gap_s", "s", "until the class without stand-ins replies"),
        Metric(f"{level}_failed_asks", target=0, by_worst=True),
    ]


def _wait_rounds(lab: Lab, levels: Sequence[str]) -> list[list[float]]:
    with lab.clusters(levels) as clusters:
        for cluster in clusters:
            numbers = cluster.on_victim(COVERED)
            for caller in (cluster.members[1], cluster.client):
                caller.ask("start", numbers=numbers, rate=WAIT_RATE)
        found = []
        for cluster, loss in zip(clusters, lose_machines(clusters), strict=True):
            seen = stop(cluster.members[1]), stop(cluster.client)
            longest_s = [each.between(loss.at_s, math.inf)[-1] for each in seen]
            found.append([*longest_s, loss.gap_s, sum(each.errors.total() for each in seen)])
        return found


def resumption(lab: Lab) -> list[Row]:
    """Time calls and stored work through each of `resume.FAULTS`."""
    jobs = min(lab.plan.jobs, len(resume.FAULTS))
    return resume.measure(lab.site, lab.new_database, lab.plan.rounds, jobs, lab.plan.downing)


def load(lab: Lab) -> list[Row]:
    """Lose a machine while the other members and the client ask many entities."""
    plan = lab.plan
    return [row for level in plan.levels for row in _under_load(lab, "load", level, plan.rate)]


def overload(lab: Lab) -> list[Row]:
    """Do the same at slightly more than the sustained capacity."""
    rows = []
    for level in lab.plan.levels:
        capacity = _capacity(lab, level)
        rows += _capacity_rows(lab, f"overload_{level}", capacity)
        rows += _under_load(lab, "overload", level, OVERLOAD_SHARE * capacity.sustained)
    return rows


def _under_load(lab: Lab, experiment: str, level: str, rate: float) -> list[Row]:
    name, samples = f"{experiment}_{level}", Samples()
    target_s, failures = (1.5, 0) if experiment == "load" else (None, None)
    metrics = [
        Metric(f"{name}_rate", "/s", f"offered to {lab.plan.entities:,} entities"),
        Metric(f"{name}_p99_s", "s", "the whole failover", target_s),
        Metric(f"{name}_onset_p99_s", "s", f"its first {ONSET_S:g} s", target_s),
        Metric(f"{name}_longest_s", "s"),
        Metric(f"{name}_instance_gap_s", "s"),
        Metric(f"{name}_stand_ins"),
        Metric(f"{name}_failed_asks", target=failures, by_worst=True),
    ]
    for _ in range(lab.plan.rounds):
        samples.expect(*(metric.name for metric in metrics))
        try:
            for metric, value in zip(metrics, _load_round(lab, level, rate), strict=True):
                samples.add(metric.name, value)
        except NotMeasuredError as error:
            samples.fail(error)
    return samples.rows(metrics)


def _load_round(lab: Lab, level: str, rate: float) -> list[float]:
    with lab.clusters([level]) as (cluster,):
        numbers = _started(cluster, lab.plan.entities)
        cluster.offer(numbers, rate)
        (loss,) = lose_machines([cluster])
        seen = stop(*cluster.survivors)
        if seen.errors:
            print(f"failed asks at level {level}: {dict(seen.errors)}", file=sys.stderr)
        waits_s = seen.between(loss.at_s, math.inf)
        onset_s = seen.between(loss.at_s, loss.at_s + ONSET_S)
        times_s = _p99(waits_s), _p99(onset_s), waits_s[-1], loss.gap_s
        return [rate, *times_s, cluster.stand_ins(), seen.errors.total()]


def calm(lab: Lab) -> list[Row]:
    """Count the stand-ins that start without a fault, at a share of the sustained capacity."""
    plan, level = lab.plan, lab.plan.levels[-1]
    capacity = _capacity(lab, level)
    rate = CALM_SHARE * capacity.sustained
    with lab.clusters([level]) as (cluster,):
        cluster.offer(_started(cluster, plan.entities), rate, SAMPLED)
        time.sleep(plan.calm_s)
        seen = stop(*cluster.survivors)
        note = f"in {plan.calm_s:g} s at {CALM_SHARE:.0%} of the capacity, level {level}"
        found = {
            Metric("calm_stand_ins", "", note, 0): cluster.stand_ins(),
            Metric("calm_rate", "/s", f"offered to {plan.entities:,} entities"): rate,
            Metric("calm_p99_s", "s"): _p99(seen.between(0.0, math.inf)),
            Metric("calm_members_downed", target=0): sum(not m.running for m in cluster.members),
            Metric("calm_failed_asks", "", ", ".join(seen.errors), 0): seen.errors.total(),
        }
    rows = [metric.row([value], 1) for metric, value in found.items()]
    return [*_capacity_rows(lab, "calm", capacity), *rows]


def cost(lab: Lab) -> list[Row]:
    """Compare the two classes without a fault, in short alternating slices of one cluster."""
    rows, pairs = [], lab.plan.pairs
    with lab.clusters(lab.plan.levels[-1:]) as (cluster,):
        numbers = {kind: _spread(cluster, kind) for kind in (COVERED, PLAIN)}
        for who, caller in {"member": cluster.members[1], "client": cluster.client}.items():
            ratios: dict[int, list[float]] = {CALLERS: [], 1: []}
            for callers, own in ratios.items():
                for pair in range(1 + pairs):
                    size = {"callers": callers, "for_s": SLICE_S}
                    rates = {
                        kind: caller.ask("saturate", kind=kind, numbers=numbers[kind], **size)
                        for kind in sorted(numbers, reverse=pair % 2 == 1)
                    }
                    own.append(rates[COVERED]["rate"] / rates[PLAIN]["rate"])
                del own[0]  # it has warmed up the connections
            note = "with / without stand-ins"
            rate = Metric(f"{who}_throughput", "", f"{note}, {CALLERS} asks", 0.97, at_least=True)
            latency = Metric(f"{who}_latency", "", f"{note}, mean of one ask at a time", 1.03)
            rows.append(rate.row(ratios[CALLERS], pairs))
            rows.append(latency.row([1 / ratio for ratio in ratios[1]], pairs))
    return rows


def _spread(cluster: CalledCluster, kind: str) -> list[int]:
    """Return entities that are on each member in turn, so that both classes take the same hops."""
    placed = cluster.placed(kind, range(COST_ENTITIES))
    turns = zip(*(placed[name] for name in sorted(placed)), strict=False)
    return [number for turn in turns for number in turn][: 2 * CALLERS]


def _started(cluster: CalledCluster, count: int) -> list[int]:
    cluster.placed(COVERED, range(count))
    return list(range(count))


def _capacity(lab: Lab, level: str) -> Capacity:
    with lab.clusters([level]) as (cluster,):
        numbers = _started(cluster, lab.plan.entities)
        return callers_capacity.measure(cluster, numbers, lab.plan.hold_s)


def _capacity_rows(lab: Lab, name: str, capacity: Capacity) -> list[Row]:
    held = f"the highest fixed rate that was sustained for {lab.plan.hold_s:g} s"
    peak = f"a closed loop during {callers_capacity.PEAK_S:g} s"
    return [
        Metric(f"{name}_capacity", "/s", held).row([capacity.sustained], 1),
        Metric(f"{name}_peak", "/s", peak).row([capacity.peak], 1),
    ]


def _p99(ordered: list[float]) -> float:
    return percentile(ordered, 99) or 0.0


EXPERIMENTS: dict[str, tuple[Callable[[Lab], list[Row]], str]] = {
    "wait": (wait, "Stand-ins: a caller's wait after a lost machine"),
    "resume": (resumption, "Stand-ins: calls and stored work"),
    "load": (load, "Stand-ins: a lost machine at {rate:,} asks per second"),
    "overload": (overload, "Stand-ins: a lost machine without spare capacity"),
    "calm": (calm, "Stand-ins: false alarms under load"),
    "cost": (cost, "Stand-ins: cost without a fault"),
}


def run(arguments: argparse.Namespace) -> int:
    """Run the chosen experiments. Each replaces its own section of the page as soon as it ends."""
    levels = [level for level in arguments.levels if level in hosts.LEVELS] or ["lease"]
    rounds = arguments.rounds or (1 if arguments.quick else ROUNDS)
    needed = rounds * len(levels) if "wait" in arguments.callers else 1
    needed = max(needed, len(resume.FAULTS) if "resume" in arguments.callers else 1)
    jobs = min(arguments.jobs or JOBS, hosts.JOBS_MAX, needed)
    plan = Plan(levels, rounds, jobs, arguments.downing, **flags.chosen_sizes(arguments, SIZES))
    words = f"--levels {','.join(levels)}"
    words += flags.spelled(arguments, "nodes", "rounds", "jobs", *SIZES, "quick")
    everything: list[Row] = []
    try:
        for name in arguments.callers:
            experiment, title = EXPERIMENTS[name]
            title, nodes, own = title.format(rate=plan.rate), arguments.nodes, f" {words}"
            if name == "resume":  # it has fixed levels and sizes
                nodes, own = resume.HOSTS, flags.spelled(arguments, "rounds", "jobs", "quick")
            if plan.downing:
                title += f", strategy {plan.downing}"
                own += f" --downing {plan.downing}"
            with hosts.open_site(jobs, nodes) as site, hosts.open_database(site.hosts) as database:
                rows = experiment(Lab(site, database, plan))
            report.draw(title, rows, with_p95=False)
            if arguments.out is not None:
                command = f"python -m bench failover --separate-hosts --callers {name}{own}"
                hosts.PAGE.write(arguments.out, title, command, rows)
            everything += rows
    except (NotPossibleError, NotMeasuredError) as error:
        print(error, file=sys.stderr)
        return 1
    return report.publish(arguments.json, "failover-callers", asdict(plan), everything)
