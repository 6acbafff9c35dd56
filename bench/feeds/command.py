"""`python -m bench feeds`: check feeds under faults.

It exits with 1 for an anomaly or an incomplete run, and with `--sabotage` if it finds no anomaly.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from dataclasses import asdict
from pathlib import Path

from bench.feeds import faults
from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.processes import NotSeenError
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric
from node.errors import TenureError
from node.testkit.campaigns.feeds_sabotage import SABOTAGES

PAGE = Page(
    "feeds.md",
    "Feeds",
    "Written by `python -m bench feeds`. "
    "[Running the benchmarks](../README.md#feeds) describes the method.",
)
SIZES: flags.Sizes = {
    "items": (100_000, 200, "committed items, at least"),
    "cycles": (3, 1, "faults of each kind, at least"),
    "within-s": (600.0, 200.0, "seconds after which the run counts as incomplete"),
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument
    add("--seed", type=int, default=0, help="chooses the victims (0)")
    add("--sabotage", choices=SABOTAGES, help="a bug that must be detected")
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes, sabotage = flags.chosen_sizes(arguments, SIZES), arguments.sabotage
    plan = faults.Plan(**sizes, is_quick=arguments.quick, seed=arguments.seed, sabotage=sabotage)
    with tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory:
        try:
            rows = faults.run(Path(directory), plan)
        except (NotMeasuredError, NotSeenError, TenureError, TimeoutError) as error:
            print(reason := f"{type(error).__name__}: {error}", file=sys.stderr)
            rows = [Metric("complete").row([], 1, reason.splitlines()[:1])]
    title = f"Faults with {sabotage}" if sabotage else "Faults"
    report.draw(title, rows, with_p95=False)
    if arguments.results is not None:
        words = flags.spelled(arguments, "quick", "seed", "sabotage", *SIZES)
        PAGE.write(arguments.results, title, f"python -m bench feeds{words}", rows)
    return report.publish(arguments.json, "feeds", asdict(plan), rows)
