"""`python -m bench persistence faults`: check persistent actors on real processes.

It exits with 1 for an anomaly or an incomplete run, and with `--sabotage` if it finds none.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from dataclasses import asdict, replace
from pathlib import Path

from bench.harness import flags
from bench.harness.databases import KINDS, open_store
from bench.persistence import failovers, faults
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row
from node.testkit.campaigns.persistence_checker import ANOMALIES
from node.testkit.campaigns.persistence_sabotage import SABOTAGES

PAGE = Page(
    "persistence.md",
    "Persistence",
    "Written by `python -m bench persistence`. "
    "[Running the benchmarks](../README.md#persistence) describes the method.\n"
    "A *guard* is a bound set from earlier results, to reveal a regression.",
)
SIZES: flags.Sizes = {
    "commands": (100_000, 1000, "acknowledged commands per store, at least"),
    "transfers": (10_000, 200, "transfers per store through outboxes and sagas, at least"),
    "cycles": (3, 1, "faults of each kind per store, at least"),
    "within-s": (600.0, 210.0, "seconds per store after which the run counts as incomplete"),
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parts = parser.add_subparsers(dest="part", required=True)
    part = parts.add_parser("faults", help="kills, pauses, partitions and failovers")
    add, kinds = part.add_argument, KINDS + failovers.KINDS
    add("--seed", type=int, default=0, help="chooses the faults' victims (0)")
    add("--sabotage", choices=SABOTAGES, help="a bug that must be detected")
    add("--stand-ins", action="store_true", help="set stand_in on the classes")
    add("--stores", type=flags.names(kinds), metavar="NAME,…",
        help=f"the journals ({','.join(kinds)})")  # fmt: skip
    flags.add_sizes(part, SIZES)
    flags.add_outputs(part, results=True)


def run(arguments: argparse.Namespace) -> int:
    options = {name: getattr(arguments, name) for name in ("seed", "sabotage", "stand_ins")}
    plan = faults.Plan(**flags.chosen_sizes(arguments, SIZES), **options)
    words = flags.spelled(arguments, "quick", *SIZES, "seed", "sabotage", "stand-ins")
    everything: list[Row] = []
    for kind in arguments.stores or (KINDS if plan.sabotage else KINDS + failovers.KINDS):
        with tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory:
            rows = _rows_of(kind, Path(directory), plan)
        title = f"Faults on {kind}" + (f" with {plan.sabotage}" if plan.sabotage else "")
        title += " with stand-ins" if plan.stand_ins else ""
        report.draw(title, rows, with_p95=False)
        if arguments.results is not None:
            command = f"python -m bench persistence faults --stores {kind}{words}"
            PAGE.write(arguments.results, title, command, rows)
        everything += [replace(row, metric=f"{kind}_{row.metric}") for row in rows]
    return report.publish(arguments.json, "persistence faults", asdict(plan), everything)


def _rows_of(kind: str, directory: Path, plan: faults.Plan) -> list[Row]:
    if kind in failovers.KINDS:
        outcome = faults.run_failovers(kind, directory, plan)
        return _faults(outcome, plan) + _losses(outcome, may_lose=kind != failovers.SYNCHRONOUS)
    with open_store(kind, directory) as store:
        return _faults(faults.run(store, plan), plan)


def _losses(outcome: faults.Outcome, *, may_lose: bool) -> list[Row]:
    if may_lose:
        lost = Metric("lost_in_failover", "", "commands only the old server had", 1, at_least=True)
        unreported = Metric("unreported", "", "failovers whose loss no member reported", 0)
        rows = [lost.row([sum(outcome.lost)], 1), unreported.row([outcome.unreported], 1)]
    else:
        reports = Metric("false_reports", "", "that the journal went back", 0)
        rows = [reports.row([outcome.reports], 1)]
    return [row if row.met else replace(row, error="the target was missed") for row in rows]


def _faults(outcome: faults.Outcome, plan: faults.Plan) -> list[Row]:
    verdict, problems = outcome.verdict, outcome.problem.splitlines()[:1]
    if outcome.problem:
        print(outcome.problem, file=sys.stderr)
    errors = ", ".join(f"{count} {name}" for name, count in verdict.errors.most_common())
    counts = {
        "reads": (verdict.reads, "reads with a reply"),
        "events": (verdict.events, "stored events"),
        "reminders": (verdict.reminders, "stored reminders"),
        "transfers": (verdict.transfers, "that moved money"),
        "returned": (verdict.compensated["returned"], "outbox transfers that were refused"),
        "refunded": (verdict.compensated["refund"], "sagas whose credit was refused"),
        "jobs": (verdict.jobs, "that ended"),
        "failed_asks": (verdict.errors.total(), errors),
        **{name: (count, "injected faults") for name, count in outcome.faults.items()},
    }
    acknowledged = Metric("acknowledged", "", "distinct commands", plan.commands, at_least=True)
    rows = [acknowledged.row([verdict.acknowledged], 1, () if plan.sabotage else problems)]
    rows += [Metric(name, note=note).row([count], 1) for name, (count, note) in counts.items()]
    if outcome.stand_ins is not None:
        started = Metric("stand_ins", "", "that started", 1, at_least=True)
        rows.append(started.row([outcome.stand_ins], 1, () if outcome.stand_ins else ["none"]))
    for name, text in ANOMALIES.items():
        row = Metric(name, "", text, None if plan.sabotage else 0).row([verdict.anomalies[name]], 1)
        example = None if plan.sabotage else verdict.examples.get(name)
        rows.append(replace(row, error=example and f"such as {example}"))
    if plan.sabotage:
        total = verdict.anomalies.total()
        row = Metric("anomalies", "", "caused by the injected bug", 1, at_least=True).row(
            [total], 1
        )
        rows.append(replace(row, error=None if total else "the injected bug was not detected"))
    return rows
