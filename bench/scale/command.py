"""`python -m bench scale`: join, rebalance, leave and crash at two sizes, and their ratios."""

from __future__ import annotations

import argparse
import tempfile
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.processes import NotSeenError
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, Samples
from bench.scale.changes import Cluster

PAGE = Page(
    "scale.md",
    "Scale results",
    "A client and two hosts run on one machine, at protection level downing. The client starts\n"
    "all entities. A third host joins and gets its share, then the coordinator's host leaves, and\n"
    "then the next coordinator's host is killed. The client asks random entities throughout.\n"
    "Each entity awaits 1 ms in `post_stop`.",
)
PHASES = {
    "fill": "first message → all entities run",
    "join": "process start → the joiner has a shard",
    "rebalance": "→ the shards are even, at 64 moves per second",
    "leave": "SIGTERM → the process has exited and its shards have new homes",
    "crash": "SIGKILL → every shard has a home again",
    "refill": "→ all entities run again, on the one remaining host",
}
STALL_MAX_S = 1.0  # contact survives this with the `lan` preset
LINEAR = 1.5  # the growth that still counts as linear, because larger heaps miss the caches more
QUICK_ENTITIES, QUICK_SHARDS, QUICK_FACTOR = 1000, 12, 2


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add, count = parser.add_argument, flags.above(0)
    add("--entities", type=count, default=100_000, metavar="N", help="at the small size (100000)")
    add("--shards", type=count, default=1000, metavar="N", help="at the small size (1000)")
    add("--factor", type=count, default=10, metavar="N", help="large size / small size (10)")
    add("--asks-per-s", type=count, default=2000, metavar="N", help="load during a change (2000)")
    flags.add_quick(parser)
    flags.add_outputs(parser, results=True)


def metrics() -> Iterator[Metric]:
    """Yield the metrics of one size."""
    for phase, span in PHASES.items():
        yield Metric(f"{phase}_s", "s", span)
        yield Metric(f"{phase}_cpu_s", "s", "all hosts")
        yield Metric(f"{phase}_peak_mb", "MB", "largest resident memory of a host so far")
        yield Metric(f"{phase}_stall_s", "s", "longest stall of a host's event loop", STALL_MAX_S)
        yield Metric(f"{phase}_stall_cpu_s", "s", "the same in processor time")
        yield Metric(f"{phase}_collection_s", "s", "longest garbage collection, in processor time")
        if phase == "crash":
            yield Metric("crash_failed_asks", "", "asks in flight to the killed host are lost")
        elif "fill" not in phase:
            yield Metric(f"{phase}_failed_asks", "", "with a timeout of 5 s", 0)
        if "fill" not in phase:
            yield Metric(f"{phase}_slowest_ask_s", "s", "of those that got a reply")
    yield Metric("leave_hooks_missed", "", "entities whose `post_stop` did not finish", 0)
    yield Metric("entity_bytes", "B", "resident memory per entity")


def run(arguments: argparse.Namespace) -> int:
    entities, shards, factor = arguments.entities, arguments.shards, arguments.factor
    if arguments.quick:
        entities, shards, factor = QUICK_ENTITIES, QUICK_SHARDS, QUICK_FACTOR
    command = (
        f"python -m bench scale --entities {entities} --shards {shards} --factor {factor} "
        f"--asks-per-s {arguments.asks_per_s}{flags.spelled(arguments, 'quick')}"
    )
    sizes = {
        times: _measure(entities * times, shards * times, arguments.asks_per_s)
        for times in sorted({1, factor})
    }
    sections = {
        f"{entities * times:,} entities, {shards * times:,} shards": (f"{times}x", rows)
        for times, rows in sizes.items()
    }
    if factor > 1:
        sections["Growth"] = ("growth", _growth(sizes[1], sizes[factor], factor))
    everything = []
    for title, (label, rows) in sections.items():
        report.draw(f"bench scale: {title}", rows, with_p95=False)
        if arguments.results is not None:
            PAGE.write(arguments.results, title, command, rows)
        everything += [replace(row, metric=f"{label} {row.metric}") for row in rows]
    settings = {"entities": entities, "shards": shards, "factor": factor, "quick": arguments.quick}
    return report.publish(arguments.json, "scale", settings, everything)


def _measure(entities: int, shards: int, asks_per_s: float) -> list[Row]:
    samples = Samples()
    samples.expect(*(metric.name for metric in metrics()))
    with (
        tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory,
        Cluster(Path(directory), entities, shards, asks_per_s) as cluster,
    ):
        try:
            cluster.measure()
        except (NotMeasuredError, NotSeenError) as error:
            samples.fail(error)
    for name, value in cluster.found.items():
        samples.add(name, value)
    return samples.rows(list(metrics()))


def _growth(small: list[Row], large: list[Row], factor: int) -> list[Row]:
    compared = {f"{phase}_{figure}" for phase in PHASES for figure in ("s", "cpu_s", "peak_mb")}
    return [
        Metric(one.metric, "", "large / small", LINEAR * factor).row([two.median / one.median], 1)
        for one, two in zip(small, large, strict=True)
        if one.metric in compared and one.median and two.median
    ]
