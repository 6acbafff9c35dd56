"""`python -m bench persistence PART`: check or measure persistent actors.

`faults` exits with 1 for an anomaly or an incomplete run, and with `--sabotage` if it finds none.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from bench.harness import flags
from bench.harness.databases import KINDS, open_store
from bench.harness.environments import CACHE
from bench.persistence import applications, failovers, faults, size, speed, state
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row
from node.simulation.persistence_checker import ANOMALIES
from node.simulation.persistence_sabotage import SABOTAGES

PAGE = Page(
    "persistence.md",
    "Persistence",
    "Written by `python -m bench persistence`. "
    "[Running the benchmarks](../README.md#persistence) describes the method.\n"
    "A *guard* is a bound set from earlier results, to reveal a regression.",
)
SIZES: dict[str, flags.Sizes] = {
    "faults": {
        "commands": (100_000, 1000, "acknowledged commands per store, at least"),
        "transfers": (10_000, 200, "transfers per store through outboxes and sagas, at least"),
        "cycles": (3, 1, "faults of each kind per store, at least"),
        "within-s": (600.0, 210.0, "seconds per store after which the run counts as incomplete"),
    },
    "speed": {
        "rounds": (5, 1, "interleaved rounds"),
        "for-s": (1.0, 0.2, "seconds per timed loop"),
        "replay-events": (20_000, 2000, "events of the replayed stream"),
        "long-events": (1_000_000, 10_000, "events of the stream that recovers from a snapshot"),
        "idle-entities": (20_000, 2000, "entities whose memory is measured"),
    },
    "applications": {
        "rounds": (3, 1, "rounds"),
        "for-s": (2.0, 0.2, "seconds per timed loop"),
        "transfers": (1000, 50, "transfers of each kind among 8 accounts"),
        "commits": (40, 5, "commits that are timed until a projection has them"),
    },
    "state": {
        "rounds": (5, 1, "interleaved rounds"),
        "asks": (1000, 50, "asks per round and size"),
        "entries": (100_000, 2000, "entries of the map that is recovered"),
    },
    "size": {"events": (1_000_000, 50_000, "writes of each kind of actor, in steps of 1,000")},
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parts = parser.add_subparsers(dest="part", required=True)
    of_faults = parts.add_parser("faults", help="kills, pauses, partitions and failovers")
    of_faults.add_argument("--seed", type=int, default=0, help="chooses the faults' victims (0)")
    of_faults.add_argument("--sabotage", choices=SABOTAGES, help="a bug that must be detected")
    of_faults.add_argument("--stand-ins", action="store_true", help="set stand_in on the classes")
    of_speed = parts.add_parser("speed", help="writes, replay, recovery and memory")
    add = of_speed.add_argument
    add("--peers", type=flags.names(speed.PEERS, allow_all=True), default=(), metavar="NAME,…",
        help=f"also measure these libraries: {', '.join(speed.PEERS)}, or all")  # fmt: skip
    add("--envs", type=Path, default=CACHE, metavar="DIR", help=f"peer environments ({CACHE})")
    parts.add_parser("applications", help="the outbox, sagas, resumption, projections")
    parts.add_parser("state", help="the cost of queries and entries as the data grows")
    parts.add_parser("size", help="the journal's growth under retention")
    for name, part in parts.choices.items():
        add = part.add_argument
        kinds = KINDS + failovers.KINDS if name == "faults" else KINDS
        add("--stores", type=flags.names(kinds), metavar="NAME,…",
            help=f"the journals ({','.join(kinds)})")  # fmt: skip
        flags.add_sizes(part, SIZES[name])
        flags.add_outputs(part, results=True)


def _plan_of(arguments: argparse.Namespace) -> tuple[Any, str]:
    """Return the plan, and the flags that reproduce it."""
    sizes = flags.chosen_sizes(arguments, table := SIZES[arguments.part])
    words = flags.spelled(arguments, "quick", *table, "peers", "seed", "sabotage", "stand-ins")
    if arguments.part == "state":
        return state.Plan(**sizes), words
    if arguments.part == "size":
        return size.Plan(**sizes), words
    if arguments.part == "applications":
        return applications.Plan(**sizes), words
    if arguments.part == "speed":
        return speed.Plan(**sizes, peers=arguments.peers, environments=arguments.envs), words
    options = {name: getattr(arguments, name) for name in ("seed", "sabotage", "stand_ins")}
    return faults.Plan(**sizes, **options), words


def run(arguments: argparse.Namespace) -> int:
    plan, words = _plan_of(arguments)
    everything: list[Row] = []
    sabotage = getattr(arguments, "sabotage", None)
    has_failovers = arguments.part == "faults" and not sabotage
    kinds = KINDS + failovers.KINDS if has_failovers else KINDS
    for kind in arguments.stores or kinds:
        with tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory:
            rows = _rows_of(kind, Path(directory), plan)
        title = f"{arguments.part.title()} on {kind}" + (f" with {sabotage}" if sabotage else "")
        title += " with stand-ins" if getattr(arguments, "stand_ins", False) else ""
        report.draw(title, rows, with_p95=False)
        if arguments.results is not None:
            command = f"python -m bench persistence {arguments.part} --stores {kind}{words}"
            PAGE.write(arguments.results, title, command, rows)
        everything += [replace(row, metric=f"{kind}_{row.metric}") for row in rows]
    settings = {key: value for key, value in asdict(plan).items() if key != "environments"}
    return report.publish(arguments.json, f"persistence {arguments.part}", settings, everything)


def _rows_of(
    kind: str,
    directory: Path,
    plan: faults.Plan | speed.Plan | applications.Plan | size.Plan | state.Plan,
) -> list[Row]:
    if isinstance(plan, faults.Plan) and kind in failovers.KINDS:
        outcome = faults.run_failovers(kind, directory, plan)
        return _faults(outcome, plan) + _losses(outcome, may_lose=kind != failovers.SYNCHRONOUS)
    with open_store(kind, directory) as store:
        if isinstance(plan, speed.Plan):
            return speed.run(store, plan)
        if isinstance(plan, state.Plan):
            return state.run(store, plan)
        if isinstance(plan, size.Plan):
            return size.run(store, plan)
        if isinstance(plan, applications.Plan):
            return applications.run(store, plan)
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
