"""Compare two sides on one PostgreSQL server with fsync.

Each ratio is taken within a round. The rounds of a run share its server and processes, and so agree
better than separate runs do. A row therefore has one sample per run: the median of its rounds.

The task queues have workloads of their own, in `tasks`, with one round per run.
"""

from __future__ import annotations

import argparse
import statistics
import sys
import tempfile
from collections import defaultdict
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple

from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.databases import open_store
from bench.harness.environments import CACHE, NotAvailableError
from bench.persistence.database import sides
from bench.persistence.database.tasks import comparison as tasks
from bench.persistence.database.tasks.deployment import QUEUES
from bench.persistence.database.workloads import FEWER_CALLERS, NARROWED, WORKLOADS
from bench.persistence.timing import TIMEOUT_S
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, draw, publish

PAGE = Page(
    "database.md",
    "Beside PostgreSQL",
    "Request rates on one server, with fsync on. SQL runs the workloads of 64 callers on 64 "
    "connections, and on 4 and 16 in the rows with those numbers. A ratio uses each run's fastest.",
)
SIZES = {
    "runs": (3, 1, "runs, each with a new server and new processes"),
    "rounds": (5, 1, "rounds per run"),
    "for-s": (1.0, 0.05, "seconds per workload, side and round"),
}
METHOD = (
    "Runs: {runs}, each with a new PostgreSQL server and new processes. Rounds per run: {rounds}. "
    "A sample is the median of one run's rounds, so each range is that of separate runs."
)
WRITES = ("write_one", "write_hot", "write_many")
JSONB_WRITES = ("state_one", "state_hot", "state_many", "map_one", "map_hot", "map_many")
JOBS = ("job_one", "job_many", "warm_one", "warm_many")
COLD_CALLS = ("cold_write_one", "cold_write_many", "cold_read_one", "cold_read_many")
CONNECTIONS_MAX = 300  # for all sides together

Case = tuple[str, str]  # a workload and a side


class Run(NamedTuple):
    """Each list has one element per round."""

    rates: dict[Case, list[float]]
    used_us: dict[Case, list[dict[str, float]]]
    counts: list[dict[str, float]]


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
            **dict.fromkeys((*WRITES, *JSONB_WRITES)),
            "read_one": 0.2,
            "read_many": 1.8,
            "memory_one": 0.5,
            "memory_many": 3.0,
        },
        (
            Metric("python_calls", "", "per write of 64 callers, in client and member", 120),
            Metric(
                "cold_requests",
                "",
                "to the database, per write to a passivated entity",
                2,
                is_guard=True,
            ),
        ),
    ),
    "sql_cold": Comparison(
        "Calls to passivated entities against asyncpg", "cold", dict.fromkeys(COLD_CALLS)
    ),
    "transaction": Comparison(
        "Against a transaction of five round trips", "methods", dict.fromkeys(WRITES)
    ),
    "messages": Comparison("Methods against keyed messages", "methods", dict.fromkeys(WRITES)),
    "release": Comparison(
        "Against the previous release", "messages", dict.fromkeys((*WRITES, "tell_one", "ask_hot"))
    ),
    "release_methods": Comparison(
        "Methods against the previous release",
        "methods",
        dict.fromkeys(("records_many", "cold_many")),
    ),
    "release_production": Comparison(
        "Three members against the previous release", "production", {"write_many": None}
    ),
    "release_jobs": Comparison(
        "Jobs against the previous release", "jobs", dict.fromkeys(("job_one", "job_many"))
    ),
    "release_backlog": Comparison(
        "A backlog of blocking jobs against the previous release",
        "backlog",
        dict.fromkeys(("backlog_one", "backlog_many"), 1.0),
    ),
    "dbos": Comparison("Jobs against DBOS workflows", "jobs", dict.fromkeys(JOBS)),
    "dbos_embedded": Comparison(
        "Jobs of an embedded member against DBOS workflows", "embedded", dict.fromkeys(JOBS)
    ),
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    others = (*COMPARISONS, *QUEUES)
    parser.add_argument(
        "--against",
        type=flags.names(others, allow_all=True),
        default=("sql", "sql_cold", "transaction", "messages"),
        metavar="NAME,…",
        help=f"{', '.join(others)}, or all (sql,sql_cold,transaction,messages)",
    )
    parser.add_argument(
        "--envs", type=Path, default=CACHE, metavar="DIR", help=f"peer environments ({CACHE})"
    )
    parser.add_argument(
        "--backlogs",
        type=flags.sizes(1),
        metavar="N,…",
        help=f"tasks to drain against {' and '.join(QUEUES)}, which ignore --rounds and --for-s "
        f"({','.join(map(str, tasks.BACKLOGS))})",
    )
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    queues = [other for other in arguments.against if other in QUEUES]
    others = [other for other in arguments.against if other in COMPARISONS]
    rows: list[Row] = []
    try:
        if queues:  # These come first, so that missing root is reported at once.
            rows += _compare_tasks(queues, arguments, sizes["runs"])
        if others:
            rows += _compare_rates(others, arguments, sizes)
    except (NotAvailableError, NotMeasuredError) as error:
        print(f"bench database: {error}", file=sys.stderr)
        return 1
    return publish(arguments.json, "database", sizes, rows)


def _compare_tasks(queues: list[str], arguments: argparse.Namespace, runs: int) -> list[Row]:
    backlogs = arguments.backlogs or (tasks.QUICK_BACKLOGS if arguments.quick else tasks.BACKLOGS)
    rows = tasks.measure(queues, arguments.envs, runs, backlogs)
    draw(tasks.TITLE, rows, with_p95=False)
    print(tasks.DURABILITY)
    if arguments.results is not None:
        words = flags.spelled(arguments, "against", "quick", "runs")
        command = f"python -m bench database{words} --backlogs {','.join(map(str, backlogs))}"
        lead = [tasks.METHOD.format(runs=runs), tasks.DURABILITY]
        tasks.PAGE.write(arguments.results, tasks.TITLE, command, rows, lead=lead)
    return rows


def _compare_rates(
    others: list[str], arguments: argparse.Namespace, sizes: dict[str, Any]
) -> list[Row]:
    pairs = [pair for other in others for pair in _pairs(other)]
    cases = sorted({each for pair in pairs for case in pair for each in _forms(case)}, key=_order)
    counted = {COMPARISONS[other].ours for other in others if COMPARISONS[other].counts}
    runs = [
        _measure(cases, counted, arguments.envs, sizes["rounds"], sizes["for_s"])
        for _ in range(sizes["runs"])
    ]
    all_rows: dict[str, Row] = {}
    for other in others:
        title, rows = COMPARISONS[other].title, rows_of(other, runs)
        draw(title, rows, with_p95=False)
        if arguments.results is not None:
            words = flags.spelled(arguments, "against", "quick", *SIZES)
            command = f"python -m bench database{words}"
            PAGE.write(arguments.results, title, command, rows, lead=[METHOD.format(**sizes)])
        all_rows |= {row.metric: row for row in rows}
    return list(all_rows.values())


def _pairs(other: str) -> list[tuple[Case, Case]]:
    _, ours, targets, _ = COMPARISONS[other]
    theirs = other.removesuffix("_embedded").removesuffix("_cold")
    return [((name, ours), (_counterpart(name), theirs)) for name in targets]


def _counterpart(workload: str) -> str:
    """SQL has one kind of read and of write, and DBOS has one kind of workflow."""
    if workload in COLD_CALLS:
        return workload.removeprefix("cold_")
    return workload.replace("memory", "read").replace("warm", "job")


def _forms(case: Case) -> list[Case]:
    """Return the case, and for SQL also its workload on fewer connections."""
    workload, side = case
    names = [f"{workload}_{callers}" for callers in FEWER_CALLERS if side == "sql"]
    return [case, *((name, side) for name in names if name in NARROWED)]


def _best_rates(found: Run, case: Case) -> list[float]:
    """Choose one form for the whole run, because the best of each round would select noise."""
    return max((found.rates[form] for form in _forms(case)), key=statistics.median)


def _order(case: Case) -> tuple[str, str]:
    return _counterpart(case[0]), " ".join(case)


def _measure(cases: list[Case], counted: set[str], peers: Path, rounds: int, for_s: float) -> Run:
    found = Run(defaultdict(list), defaultdict(list), [])
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        store = stack.enter_context(open_store("postgresql", directory))
        assert store.server is not None
        store.server.ask(f"ALTER SYSTEM SET max_connections = {CONNECTIONS_MAX}")
        store.server.restart()
        names = sorted({name for _, name in cases})
        started = {name: sides.start(name, store, peers, stack) for name in names}
        for side in started.values():
            side.caller.reply(TIMEOUT_S)
        for workload, name in cases:
            started[name].measure(workload, for_s / 5)  # a warm-up
        for number in range(rounds):
            for workload, name in reversed(cases) if number % 2 else cases:
                rate, used_us = started[name].measure(workload, for_s)
                found.rates[workload, name].append(rate)
                found.used_us[workload, name].append(used_us)
        for name in counted:  # last, because a profile slows the code that has run under it
            started[name].caller.ask("prepare", workload="write_many")
            found.counts.extend(started[name].caller.ask("count") for _ in range(rounds))
        for side in started.values():
            side.caller.ask("verify")
    return found


def rows_of(other: str, runs: list[Run]) -> list[Row]:
    """Return the ratios of a comparison, then the rates of its sides, then its counts."""
    comparison, pairs = COMPARISONS[other], _pairs(other)
    rounds: dict[Metric, list[list[float]]] = {}  # by run
    for ours, theirs in pairs:
        workload, target = ours[0], comparison.targets[ours[0]]
        text = WORKLOADS[workload].text
        metric = Metric(f"{workload}_vs_{other}", "×", text, target, at_least=True)
        rounds[metric] = [
            [a / b for a, b in zip(each.rates[ours], _best_rates(each, theirs), strict=True)]
            for each in runs
        ]
    for case in dict.fromkeys(form for pair in pairs for each in pair for form in _forms(each)):
        used = [us for each in runs for us in each.used_us[case]]
        parts = (f"{part} {statistics.median(us[part] for us in used):.0f}" for part in used[0])
        metric = Metric("_".join(case), "/s", f"µs of CPU each: {', '.join(parts)}")
        rounds[metric] = [each.rates[case] for each in runs]
    for metric in comparison.counts:
        rounds[metric] = [[counts[metric.name] for counts in each.counts] for each in runs]
    return [
        metric.row([statistics.median(values) for values in by_run], len(runs))
        for metric, by_run in rounds.items()
    ]
