"""Plain messages at twice the capacity for ten minutes, while the hosts restart in turn.

A row has an error if a job has no outcome or two, a job from `send` is dropped, or a member fails.
"""

from __future__ import annotations

import argparse
import tempfile
from dataclasses import replace
from pathlib import Path

from bench.harness import stalls
from bench.overload.run import Outcome, Plan
from bench.overload.run import run as run_plan
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row

FULL = Plan(for_s=600.0, peak_s=10.0, calm_s=10.0)
QUICK = Plan(for_s=8.0, peak_s=2.0, calm_s=2.0, tolerates_stalls=True)
LOAD_MIN, USEFUL_MIN, GROWTH_MAX = 1.95, 0.8, 1.1
WAYS = {
    "all": "all three",
    "asked": "asks answered in time",
    "sent": "jobs from send that were handled",
    "told": "jobs from tell that were handled",
}


def run(arguments: argparse.Namespace, page: Page) -> list[Row]:
    plan = QUICK if arguments.quick else FULL
    plan = replace(plan, for_s=arguments.for_s or plan.for_s)
    with tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory:
        rows = _rows(run_plan(plan, Path(directory)))
    title = f"Twice the capacity for {plan.for_s:g} s"
    report.draw(title, rows, with_p95=False)
    notes = [stalls.NOTE] if plan.tolerates_stalls else []
    for note in notes:
        print(note)
    if arguments.results is not None:
        command = f"python -m bench overload --for-s {plan.for_s:g}"
        if arguments.quick:
            command += " --quick"
        page.write(arguments.results, title, command, rows, notes)
    return rows


def _rows(outcome: Outcome) -> list[Row]:
    counts = outcome.counts
    figures = [
        (Metric("peak_per_s", "/s", "jobs, with every recipient just busy"), outcome.peak_per_s),
        (
            Metric("load", "×", "offered, of the peak", LOAD_MIN, at_least=True),
            outcome.offered_per_s / outcome.peak_per_s,
        ),
        (Metric("restarts", "", "graceful, one member at a time"), len(outcome.exit_codes)),
    ]
    for way, text in WAYS.items():
        metric = Metric(f"useful_{way}", "×", f"of the peak: {text}", USEFUL_MIN, at_least=True)
        figures.append((metric, outcome.useful[way]))
    for name, samples in outcome.memory_mb.items():
        growth = Metric(f"{name}_growth", "×", "memory, last quarter to second", GROWTH_MAX)
        figures.append((growth, outcome.growth(name)))
        figures.append((Metric(f"{name}_max_mb", "MB", "resident memory"), max(samples)))
    for name, text in (
        ("offered", "jobs"),
        ("handled", "jobs"),
        ("refused", "send raised SendTimeoutError"),
        ("dead", "dead letters: expired asks, and tells beyond mailbox_max"),
    ):
        figures.append((Metric(name, note=text), counts[name]))
    rows = [metric.row([value], 1) for metric, value in figures]
    for name, text, count in (
        ("unaccounted", "jobs without an outcome", counts["unaccounted"]),
        ("duplicated", "jobs with several outcomes", counts["duplicated"]),
        ("sends_dropped", "dead letters from send", counts["sends_dropped"]),
        (
            "failed_exits",
            "leaves with an exit code other than 0",
            sum(map(bool, outcome.exit_codes)),
        ),
    ):
        row = Metric(name, "", text, 0).row([count], 1)
        rows.append(replace(row, error=f"{count} {text}" if count else None))
    return rows
