"""`python -m bench messaging`: measure message throughput and latency."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Sequence
from pathlib import Path

from bench.harness import flags
from bench.harness.environments import CACHE, PEERS
from bench.messaging import results
from bench.messaging.rounds import ALL_ROWS, Bench, Plan
from bench.messaging.table import MAIN_METRICS, reported, selected, summarize
from bench.reporting import report

NOT_MEASURED = 3

ROUNDS, QUICK_ROUNDS = 5, 2
ROW_S, QUICK_ROW_S = 0.5, 0.2


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument
    add("--peers", type=flags.names(PEERS), default=(), metavar="NAME,…",
        help=f"also measure these libraries: {', '.join(PEERS)}")  # fmt: skip
    add("--rounds", type=flags.above(0), metavar="N", help=f"interleaved rounds ({ROUNDS})")
    add("--rows", type=flags.names(ALL_ROWS), default=(), metavar="NAME,…",
        help=f"run only these workloads: {', '.join(ALL_ROWS)}")  # fmt: skip
    add("--envs", type=Path, default=CACHE, metavar="DIR", help=f"peer environments ({CACHE})")
    flags.add_quick(parser)
    flags.add_outputs(parser, results=True)


def plan_of(arguments: argparse.Namespace) -> Plan:
    return Plan(
        rounds=arguments.rounds or (QUICK_ROUNDS if arguments.quick else ROUNDS),
        for_s=QUICK_ROW_S if arguments.quick else ROW_S,
        peers=arguments.peers,
        environments=arguments.envs,
        only=frozenset(arguments.rows),
    )


def run(arguments: argparse.Namespace) -> int:
    plan = plan_of(arguments)
    bench = Bench(plan, say=lambda text: print(text, file=sys.stderr, flush=True))
    load_before = round(os.getloadavg()[0], 2)
    rounds = bench.run()
    figures = [one.figures for one in rounds]
    main_rows, others = (
        [summarize(metric, figures, plan.peers) for metric in selected(metrics, plan.takes)]
        for metrics in (MAIN_METRICS, reported(plan.peers))
    )
    report.draw("bench messaging: main metrics", main_rows, with_p95=False)
    report.draw("bench messaging: absolute figures", others, with_p95=False)
    written = results.content(plan, [*main_rows, *others], rounds, bench.facts, load_before)
    if arguments.json is not None:
        report.write(arguments.json, written)
        print(f"written to {arguments.json}")
    if arguments.results is not None:
        words = flags.spelled(arguments, "peers", "rows", "rounds", "quick")
        command = f"python -m bench messaging{words}"
        results.write_page(arguments.results, command, written, main_rows, others)
    return exit_code([*main_rows, *others])


def exit_code(rows: Sequence[report.Row]) -> int:
    """Return the exit code, in which a missing figure takes precedence over a missed guard."""
    if any(one.error for one in rows):
        return NOT_MEASURED
    return report.exit_code(rows)
