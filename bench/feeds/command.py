"""`python -m bench feeds`: check feeds under faults, and measure their speed and cost.

It exits with 1 for an anomaly or an incomplete part, and with `--sabotage` if it finds no anomaly.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections.abc import Callable
from dataclasses import asdict, replace
from pathlib import Path

from bench.feeds import fanout, faults, idle, latency, resumption
from bench.feeds.plan import Plan
from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.environments import CACHE
from bench.harness.processes import NotSeenError
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row
from node.errors import TenureError
from node.simulation.feeds_sabotage import SABOTAGES

PAGE = Page(
    "feeds.md",
    "Feeds",
    "Written by `python -m bench feeds`. "
    "[Running the benchmarks](../README.md#feeds) describes the method.",
)
PARTS: dict[str, tuple[str, Callable[[Path, Plan], list[Row]]]] = {
    "faults": ("Faults", faults.run),
    "latency": ("Latency of a non-durable feed", latency.run_volatile),
    "durable": ("Latency of a durable feed", latency.run_durable),
    "fanout": ("Fan-out to 1,000 subscribers in 4 processes", fanout.run),
    "idle": ("Idle subscriptions", idle.run),
    "resumption": ("Resumption after a crash", resumption.run),
}
SIZES: flags.Sizes = {
    "items": (100_000, 200, "faults: committed items, at least"),
    "cycles": (3, 1, "faults: faults of each kind, at least"),
    "within-s": (600.0, 200.0, "seconds after which a part counts as incomplete"),
    "rounds": (5, 1, f"interleaved rounds; resumption has at most {resumption.ROUNDS_MAX}"),
    "samples": (4000, 100, "latency: timed requests per round; durable has a quarter"),
    "burst": (1000, 40, "fanout: items per round"),
    "idle-feeds": (10_000, 200, "idle: subscribed feeds"),
    "idle-s": (10.0, 0.2, "idle: seconds for which the traffic is counted"),
    "resumed-feeds": (10_000, 200, "resumption: subscribed feeds, against a tenth of them"),
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument
    add("--parts", type=flags.names(PARTS), default=tuple(PARTS), metavar="NAME,…",
        help=f"run only these of {', '.join(PARTS)}")  # fmt: skip
    add("--peers", type=flags.names(fanout.PEERS, allow_all=True), default=(), metavar="NAME,…",
        help="fanout: also measure redis, which needs redis-server on the PATH")  # fmt: skip
    add("--envs", type=Path, default=CACHE, metavar="DIR", help=f"peer environments ({CACHE})")
    add("--seed", type=int, default=0, help="faults: chooses the victims (0)")
    add("--sabotage", choices=SABOTAGES, help="faults: a bug that must be detected")
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def _plan_of(arguments: argparse.Namespace) -> tuple[Plan, str]:
    """Return the plan, and the flags that reproduce it."""
    others = ("seed", "sabotage", "peers")
    values = {key: getattr(arguments, key) for key in others} | flags.chosen_sizes(arguments, SIZES)
    plan = Plan(**values, is_quick=arguments.quick, environments=str(arguments.envs))
    return plan, flags.spelled(arguments, "quick", *others, *SIZES)


def run(arguments: argparse.Namespace) -> int:
    plan, words = _plan_of(arguments)
    everything: list[Row] = []
    for part in arguments.parts:
        title, measure = PARTS[part]
        title += f" with {plan.sabotage}" if plan.sabotage and part == "faults" else ""
        with tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory:
            try:
                rows = measure(Path(directory), plan)
            except (NotMeasuredError, NotSeenError, TenureError, TimeoutError) as error:
                print(reason := f"{type(error).__name__}: {error}", file=sys.stderr)
                rows = [Metric("complete").row([], 1, reason.splitlines()[:1])]
        report.draw(title, rows, with_p95=False)
        if arguments.results is not None:
            command = f"python -m bench feeds --parts {part}{words}"
            PAGE.write(arguments.results, title, command, rows)
        everything += [replace(row, metric=f"{part}_{row.metric}") for row in rows]
    settings = {key: value for key, value in asdict(plan).items() if key != "environments"}
    return report.publish(arguments.json, "feeds", settings, everything)
