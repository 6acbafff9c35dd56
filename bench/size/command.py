"""`python -m bench size`: what a member costs as its cluster grows, with sharding running."""

from __future__ import annotations

import argparse
import contextlib
import statistics
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.processes import NotSeenError
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, Samples
from bench.size import processes, simulated
from downing.settings import PRESETS
from node.settings.model import LEVELS
from node.testkit import WorldError

TITLES = {
    "cost": "Idling and one crash, simulated",
    "join": "Joining, simulated",
    "idle": "Idling, real processes",
    "kill": "Kills under load, real processes",
}
PAGE = Page(
    "size.md",
    "Cluster size results",
    "Every cluster has one sharded type with 256 shards, and default settings unless the title\n"
    "names a preset. Simulated members share one process, and their processor time includes the\n"
    "simulator's. Real members share one machine and run with `--crash-evidence never`, so that a\n"
    "kill is detected as on another host.",
    order=tuple(TITLES.values()),
)
# The targets apply to these sizes only.
COST_SIZES, IDLE_GROWTH_MAX, CRASH_GROWTH_MAX = (12, 60), 2, 3
JOIN_SIZES, JOIN_GROWTH_MAX = (100, 300), 10
IDLE_MEMBERS, IDLE_RATIO_MAX = 24, 2.5
IDLE_WINDOWS = 5
QUICK = {
    "members": (6, 8),
    "joiners": (6, 8),
    "seeds": 1,
    "idle_members": 3,
    "kill_members": 4,
    "rounds": 1,
    "asks_per_s": 50,
    "for_s": 0.3,
}
FLAGS_OF_PART = {
    "cost": ("members", "levels", "seeds"),
    "join": ("joiners", "join_levels"),
    "idle": ("idle_members", "for_s"),
    "kill": ("kill_members", "rounds", "asks_per_s", "for_s", "preset"),
}
DEFAULT_PRESET = "lan"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    def add(flag: str, kind: Callable[[str], object], default: str, text: str) -> None:
        parser.add_argument(flag, type=kind, default=default, help=f"{text} ({default})")

    count, sizes, levels = flags.above(0), flags.sizes(6), flags.names(LEVELS)
    add("--parts", flags.names(TITLES), ",".join(TITLES), "what to measure")
    add("--members", sizes, "12,60", "cost: cluster sizes, compared with the first")
    add("--levels", levels, ",".join(LEVELS), "cost: protection levels")
    add("--seeds", count, "3", "cost: runs per size and level")
    add("--joiners", sizes, "100,300", "join: cluster sizes, compared with the first")
    add("--join-levels", levels, "none", "join: protection levels")
    add("--idle-members", flags.above(1), "24", "idle: processes")
    add("--kill-members", flags.above(3), "50", "kill: processes")
    add("--rounds", count, "5", "kill: rounds; every second one kills the coordinator's host")
    add("--asks-per-s", count, "1000", "kill: the load")
    add("--for-s", flags.above(0, float), "5", "idle: one sample; kill: load before and after")
    text = f"kill: the members' timings ({DEFAULT_PRESET})"
    parser.add_argument("--preset", choices=PRESETS, default=DEFAULT_PRESET, help=text)
    flags.add_quick(parser)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    if arguments.quick:
        vars(arguments).update(QUICK)
    parts = {"cost": _cost, "join": _join, "idle": _idle, "kill": _kill}
    everything: list[Row] = []
    settings = {"quick": arguments.quick}
    for part in arguments.parts:
        rows = parts[part](arguments)
        title = TITLES[part]
        if part == "kill" and arguments.preset != DEFAULT_PRESET:
            title += f", preset {arguments.preset}"
        report.draw(f"bench size: {title}", rows, with_p95=False)
        command = f"python -m bench size --parts {part}{flags.spelled(arguments, 'quick')}"
        for name in FLAGS_OF_PART[part]:
            value = settings[name] = getattr(arguments, name)
            text = ",".join(map(str, value)) if isinstance(value, tuple) else value
            command += f" --{name.replace('_', '-')} {text}"
        if arguments.results is not None:
            PAGE.write(arguments.results, title, command, rows)
        everything += rows
    return report.publish(arguments.json, "size", settings, everything)


def _cost(arguments: argparse.Namespace) -> list[Row]:
    samples, metrics = Samples(), []
    for level in arguments.levels:
        for size in arguments.members:
            idle, crash = f"{level} idle {size}", f"{level} crash {size}"
            metrics += [
                Metric(idle, "%", "of a core, per member"),
                Metric(crash, "ms", "per member, from a kill until all entities have replied"),
            ]
            for seed in range(1, arguments.seeds + 1):
                with _sampling(samples, idle, crash), simulated.cluster(size, level, seed) as one:
                    one.join()
                    samples.add(idle, 100 * one.idle() / size)
                    samples.add(crash, 1000 * one.crash() / size)
        small, *larger = arguments.members
        for size in larger:
            for name, limit in (("idle", IDLE_GROWTH_MAX), ("crash", CRASH_GROWTH_MAX)):
                target = limit if (small, size) == COST_SIZES else None
                metrics.append(_ratio(samples, f"{level} {name}", size, small, target))
    return samples.rows(metrics)


def _join(arguments: argparse.Namespace) -> list[Row]:
    samples, metrics = Samples(), []
    for level in arguments.join_levels:
        for size in arguments.joiners:
            name = f"{level} join {size}"
            metrics.append(Metric(name, "s", "all members, which start within one second"))
            with _sampling(samples, name), simulated.cluster(size, level, seed=1) as one:
                samples.add(name, one.join())
        small, *larger = arguments.joiners
        for size in larger:
            target = JOIN_GROWTH_MAX if (small, size) == JOIN_SIZES else None
            metrics.append(_ratio(samples, f"{level} join", size, small, target))
    return samples.rows(metrics)


def _idle(arguments: argparse.Namespace) -> list[Row]:
    samples, metrics, size = Samples(), [], arguments.idle_members
    for level in ("none", "downing"):
        name = f"real idle {level}"
        metrics.append(Metric(name, "%", f"of a core, mean of {size} members"))
        with _sampling(samples, name, count=IDLE_WINDOWS), _real(level) as cluster:
            cluster.grow(size)
            cluster.idle_percent(arguments.for_s)  # the gossip about the joins ends
            samples.add(name, *(cluster.idle_percent(arguments.for_s) for _ in range(IDLE_WINDOWS)))
    target = IDLE_RATIO_MAX if size == IDLE_MEMBERS else None
    metrics.append(_ratio(samples, "real idle", "downing", "none", target))
    return samples.rows(metrics)


def _kill(arguments: argparse.Namespace) -> list[Row]:
    metrics = [
        Metric("healthy_suspended", "", "members that lost authority in a round", 0, by_worst=True),
        Metric("healthy_downed", "", "members that were downed or exited", 0, by_worst=True),
        Metric("suspended_by_join", "", "members that lost authority while a replacement joined"),
        Metric("removed_s", "s", "SIGKILL → all members have removed the killed one"),
        Metric("asks_per_s", "/s", "from one member, to entities of all shards"),
        Metric("failed_asks", "", "without retries; asks sent to the killed member are lost"),
    ]
    samples, names = Samples(), [metric.name for metric in metrics]
    with (
        _sampling(samples, *names, count=arguments.rounds),
        _real("downing", arguments.preset) as cluster,
    ):
        cluster.grow(arguments.kill_members)
        for number in range(arguments.rounds):
            coordinator = cluster.wait("a coordinator", cluster.coordinator)
            hosts = [one for one in cluster.hosts if (one.address == coordinator) == number % 2]
            victim = hosts[len(hosts) // 2]
            cluster.kill_under_load(victim, arguments.asks_per_s, arguments.for_s, samples)
            cluster.replace_killed(arguments.kill_members, samples)
    return samples.rows(metrics)


@contextlib.contextmanager
def _sampling(samples: Samples, *names: str, count: int = 1) -> Iterator[None]:
    samples.expect(*names, count=count)
    try:
        yield
    except (NotMeasuredError, NotSeenError, WorldError) as error:
        samples.fail(error)


@contextlib.contextmanager
def _real(level: str, preset: str = DEFAULT_PRESET) -> Iterator[processes.Cluster]:
    with (
        tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory,
        processes.Cluster(Path(directory), level, preset) as cluster,
    ):
        yield cluster


def _ratio(samples: Samples, name: str, one: object, other: object, target: float | None) -> Metric:
    """Add the ratio of the medians of the metrics `name one` and `name other`."""
    metric = Metric(f"{name} {one} / {other}", "", "ratio of the medians", target)
    samples.expect(metric.name)
    above, below = (samples.values.get(f"{name} {each}") for each in (one, other))
    if above and below:
        samples.add(metric.name, statistics.median(above) / statistics.median(below))
    return metric
