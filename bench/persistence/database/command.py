"""Compare two sides on one PostgreSQL server with fsync. Each ratio is taken within a round."""

from __future__ import annotations

import argparse
import statistics
import sys
import tempfile
from collections import defaultdict
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.environments import CACHE, NotAvailableError
from bench.persistence.database import sides
from bench.persistence.database.workloads import WORKLOADS
from bench.persistence.stores import open_store
from bench.persistence.timing import TIMEOUT_S
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, draw, publish

PAGE = Page("database.md", "Beside PostgreSQL", "Request rates on one server, with fsync on.")
SIZES = {"rounds": (5, 1, "rounds"), "for-s": (1.0, 0.05, "seconds per workload, side and round")}
WRITES = ("write_one", "write_hot", "write_many")

Run = tuple[str, str]  # a workload and a side
Figures = dict[Run, list[tuple[float, dict[str, float]]]]


class Comparison(NamedTuple):
    title: str
    ours: str
    targets: dict[str, float | None]  # the least ratio, by workload


COMPARISONS = {  # by the other side
    "sql": Comparison(
        "A client and a member against asyncpg",
        "methods",
        {
            "write_one": 0.7,
            "write_hot": 10.0,
            "write_many": 3.0,
            "read_one": 0.3,
            "read_many": 1.2,
            "memory_one": 0.5,
            "memory_many": 3.0,
        },
    ),
    "messages": Comparison(
        "Methods against keyed messages", "methods", dict.fromkeys(WRITES, 0.95)
    ),
    "release": Comparison("Against the previous release", "messages", dict.fromkeys(WRITES, 1.0)),
    "dbos": Comparison("Jobs against DBOS workflows", "jobs", {"job_one": 2.0, "job_many": 10.0}),
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--against",
        type=flags.names(COMPARISONS, allow_all=True),
        default=("sql", "messages"),
        metavar="NAME,…",
        help=f"{', '.join(COMPARISONS)}, or all (sql,messages)",
    )
    parser.add_argument(
        "--envs", type=Path, default=CACHE, metavar="DIR", help=f"peer environments ({CACHE})"
    )
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    pairs = [pair for other in arguments.against for pair in _pairs(other)]
    runs = sorted({each for pair in pairs for each in pair}, key=_order)
    try:
        figures = _measure(runs, arguments.envs, **sizes)
    except (NotAvailableError, NotMeasuredError) as error:
        print(f"bench database: {error}", file=sys.stderr)
        return 1
    all_rows: dict[str, Row] = {}
    for other in arguments.against:
        title, rows = COMPARISONS[other].title, _rows(other, figures, sizes["rounds"])
        draw(title, rows, with_p95=False)
        if arguments.results is not None:
            words = flags.spelled(arguments, "against", "quick", *SIZES)
            PAGE.write(arguments.results, title, f"python -m bench database{words}", rows)
        all_rows |= {row.metric: row for row in rows}
    return publish(arguments.json, "database", sizes, list(all_rows.values()))


def _pairs(other: str) -> list[tuple[Run, Run]]:
    """Both kinds of read are compared with the same SELECT."""
    _, ours, targets = COMPARISONS[other]
    return [((name, ours), (name.replace("memory", "read"), other)) for name in targets]


def _order(run: Run) -> tuple[str, str]:
    return run[0].replace("memory", "read"), " ".join(run)


def _measure(runs: list[Run], peers: Path, *, rounds: int, for_s: float) -> Figures:
    figures: Figures = defaultdict(list)
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        store = stack.enter_context(open_store("postgresql", directory))
        names = sorted({name for _, name in runs})
        started = {name: sides.start(name, store, peers, stack) for name in names}
        for side in started.values():
            side.caller.reply(TIMEOUT_S)
        for workload, name in runs:
            started[name].caller.measure(workload, for_s / 5)  # a warm-up
        for number in range(rounds):
            for workload, name in reversed(runs) if number % 2 else runs:
                figures[workload, name].append(started[name].measure(workload, for_s))
        for side in started.values():
            side.caller.ask("verify")
    return figures


def _rows(other: str, figures: Figures, rounds: int) -> list[Row]:
    rows, pairs = [], _pairs(other)
    for ours, theirs in pairs:
        workload, target = ours[0], COMPARISONS[other].targets[ours[0]]
        ratios = [a[0] / b[0] for a, b in zip(figures[ours], figures[theirs], strict=True)]
        text = WORKLOADS[workload].text
        metric = Metric(f"{workload}_vs_{other}", "×", text, target, at_least=True)
        rows.append(metric.row(ratios, rounds))
    for each in dict.fromkeys(each for pair in pairs for each in pair):
        rates, used = zip(*figures[each], strict=True)
        parts = (f"{part} {statistics.median(u[part] for u in used):.0f}" for part in used[0])
        metric = Metric("_".join(each), "/s", f"µs of CPU each: {', '.join(parts)}")
        rows.append(metric.row(rates, rounds))
    return rows
