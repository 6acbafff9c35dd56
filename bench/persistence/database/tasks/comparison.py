"""Let the sides take turns at the workloads, and divide their figures within each run."""

from __future__ import annotations

import sys
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from bench.harness.child import NotMeasuredError
from bench.harness.namespaces import NotPossibleError
from bench.harness.processes import NotSeenError
from bench.persistence.database.tasks.deployment import POOLS, TENURE, deploy, interpreters_of
from bench.persistence.database.tasks.workloads import Workloads, metrics_of
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, shown

PAGE = Page(
    "tasks.md",
    "Beside task queues",
    "Each side has three workers with four slots, and one blocking producer. CPU time is that of "
    "the producer, the workers and the store. A ratio divides tenure's figure by the other's.",
)
TITLE = "Tasks against task queues"
METHOD = "Runs: {runs}. In each, the sides take turns, with a new store and new processes."
DURABILITY = (
    "tenure and Procrastinate confirm an enqueue after PostgreSQL's fsync. Celery's Redis syncs "
    "its log once a second, so a failure of its machine can lose confirmed tasks."
)
BACKLOGS = (2000, 20_000)
QUICK_BACKLOGS = (200,)

Run = Mapping[str, Mapping[str, float]]
"""The figures by side and name. A side that has failed has none."""


def measure(peers: Sequence[str], envs: Path, runs: int, backlogs: Sequence[int]) -> list[Row]:
    """A side that fails leaves errors in its rows. Raises `NotAvailableError` before any runs."""
    pythons = interpreters_of(peers, envs)
    found: list[Run] = []
    failures = []
    for number in range(1, runs + 1):
        figures = {}
        for side in pythons if number % 2 else reversed(pythons):
            label = f"run {number} of {runs}, {side}"
            try:
                figures[side] = _measure_side(side, pythons[side], backlogs, label)
            except (NotMeasuredError, NotPossibleError, NotSeenError) as error:
                print(f"{label}: {error}", file=sys.stderr)
                failures.append(f"{label}: {error}".partition("\n")[0])
        found.append(figures)
    return rows_of(peers, backlogs, found, failures)


def _measure_side(side: str, python: Path, backlogs: Sequence[int], label: str) -> dict[str, float]:
    print(f"{label}: starting", file=sys.stderr)
    units = {metric.name: metric.unit for metric in metrics_of(backlogs, POOLS[side])}
    figures = {}
    with tempfile.TemporaryDirectory() as folder, deploy(side, python, Path(folder)) as deployment:
        for name, value in Workloads(deployment, POOLS[side]).run(backlogs):
            print(f"{label}: {name} {shown(value, units[name])}", file=sys.stderr)
            figures[name] = value
    return figures


def rows_of(
    peers: Sequence[str], backlogs: Sequence[int], runs: Sequence[Run], failures: Sequence[str]
) -> list[Row]:
    """Return for each metric the figure of each side that has it, and then the ratios."""
    samples: dict[Metric, list[float]] = {}
    for metric in metrics_of(backlogs, POOLS[TENURE]):
        name = metric.name
        others = [peer for peer in peers if metric in metrics_of(backlogs, POOLS[peer])]
        for side in (TENURE, *others):
            own = replace(metric, name=f"{name}_{side}")
            samples[own] = [run[side][name] for run in runs if side in run]
        for peer in others if metric.unit else ():  # A count can be zero, so it has no ratio.
            ratio = replace(metric, name=f"{name}_vs_{peer}", unit="×")
            both = [run for run in runs if TENURE in run and peer in run]
            samples[ratio] = [run[TENURE][name] / run[peer][name] for run in both]
    return [
        metric.row(values, len(runs), failures if len(values) < len(runs) else ())
        for metric, values in samples.items()
    ]
