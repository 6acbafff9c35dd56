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
from bench.harness.databases import open_store
from bench.harness.environments import CACHE, NotAvailableError
from bench.persistence.database import sides
from bench.persistence.database.workloads import WORKLOADS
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
    counts: tuple[Metric, ...] = ()  # of our side


COMPARISONS = {  # by the other side
    "sql": Comparison(
        "A client and a member against asyncpg",
        "methods",
        {
            "write_one": 0.3,
            "write_hot": 5.0,
            "write_many": 1.25,
            "read_one": 0.2,
            "read_many": 1.8,
            "memory_one": 0.5,
            "memory_many": 3.0,
        },
        (
            Metric("python_calls", "", "per write of 64 callers, in client and member", 120),
            Metric("cold_requests", "", "to the database, per write to a passivated entity", 2),
        ),
    ),
    "transaction": Comparison(
        "Against a transaction of five round trips", "methods", dict.fromkeys(WRITES)
    ),
    "messages": Comparison(
        "Methods against keyed messages", "methods", dict.fromkeys(WRITES, 0.95)
    ),
    "release": Comparison(
        "Against the previous release",
        "messages",
        {**dict.fromkeys(WRITES, 1.0), "tell_one": 0.97, "ask_hot": 0.97},
    ),
    "release_methods": Comparison(
        "Methods against the previous release", "methods", {"records_many": 1.6, "cold_many": 1.5}
    ),
    "release_production": Comparison(
        "Three members against the previous release", "production", {"write_many": 1.7}
    ),
    "dbos": Comparison("Jobs against DBOS workflows", "jobs", {"job_one": 2.0, "job_many": 10.0}),
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--against",
        type=flags.names(COMPARISONS, allow_all=True),
        default=("sql", "transaction", "messages"),
        metavar="NAME,…",
        help=f"{', '.join(COMPARISONS)}, or all (sql,transaction,messages)",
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
    counted = {COMPARISONS[other].ours for other in arguments.against if COMPARISONS[other].counts}
    try:
        figures, counts = _measure(runs, counted, arguments.envs, **sizes)
    except (NotAvailableError, NotMeasuredError) as error:
        print(f"bench database: {error}", file=sys.stderr)
        return 1
    all_rows: dict[str, Row] = {}
    for other in arguments.against:
        title, rows = COMPARISONS[other].title, _rows(other, figures, sizes["rounds"])
        for metric in COMPARISONS[other].counts:
            rows.append(metric.row([each[metric.name] for each in counts], sizes["rounds"]))
        draw(title, rows, with_p95=False)
        if arguments.results is not None:
            words = flags.spelled(arguments, "against", "quick", *SIZES)
            PAGE.write(arguments.results, title, f"python -m bench database{words}", rows)
        all_rows |= {row.metric: row for row in rows}
    return publish(arguments.json, "database", sizes, list(all_rows.values()))


def _pairs(other: str) -> list[tuple[Run, Run]]:
    """Both kinds of read are compared with the same SELECT."""
    _, ours, targets, _ = COMPARISONS[other]
    return [((name, ours), (name.replace("memory", "read"), other)) for name in targets]


def _order(run: Run) -> tuple[str, str]:
    return run[0].replace("memory", "read"), " ".join(run)


def _measure(
    runs: list[Run], counted: set[str], peers: Path, *, rounds: int, for_s: float
) -> tuple[Figures, list[dict[str, float]]]:
    figures: Figures = defaultdict(list)
    counts: list[dict[str, float]] = []
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        store = stack.enter_context(open_store("postgresql", directory))
        names = sorted({name for _, name in runs})
        started = {name: sides.start(name, store, peers, stack) for name in names}
        for side in started.values():
            side.caller.reply(TIMEOUT_S)
        for workload, name in runs:
            started[name].measure(workload, for_s / 5)  # a warm-up
        for number in range(rounds):
            for workload, name in reversed(runs) if number % 2 else runs:
                figures[workload, name].append(started[name].measure(workload, for_s))
        for name in counted:  # last, because a profile slows the code that has run under it
            started[name].caller.ask("prepare", workload="write_many")
            counts += [started[name].caller.ask("count") for _ in range(rounds)]
        for side in started.values():
            side.caller.ask("verify")
    return figures, counts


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
