"""`python -m bench failover`: measure each protection level against each fault."""

from __future__ import annotations

import argparse
import math
import os
import sys
from collections.abc import Callable, Sequence
from contextlib import closing
from dataclasses import replace
from pathlib import Path

from bench.failover import beside, pages
from bench.failover.cells import CUT, UNDER_LEASE, Cell, measure_all
from bench.failover.prediction import Windows, unavailable_s
from bench.failover.rounds import FAULTS, Picture, Samples, metrics_of
from bench.harness.namespaces import NotPossibleError, can_make_networks
from bench.harness.subject import TICK_S
from bench.reporting import report
from bench.reporting.report import Row

LEVELS = ("none", "downing", "lease", "lease+guard")
TTL_S, QUICK_TTL_S = 15.0, 3.0
JOBS_PER_CORE = 2
ZERO = ("acting_overlap_s", "authoritative_overlap_s", "steps_after_pause", "fenced_off")
"""Metrics that must be 0 in every round at levels other than none."""
SHOWN = (
    "unavailable_s", "hand_over_s", "takeover_s", "after_expiry_s", "acting_overlap_s",
    "after_heal_s", "steps_after_pause", "return_s",
)  # fmt: skip


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Its flags."""
    parser.add_argument("--levels", type=_names(LEVELS), default=LEVELS, metavar="NAME,…")
    parser.add_argument(
        "--faults", type=_names(FAULTS), default=FAULTS, metavar="NAME,…", help=", ".join(FAULTS)
    )
    parser.add_argument(
        "--store",
        choices=("sqlite", "etcd"),
        default="sqlite",
        help="of the leases: a file, or a real etcd on a host of its own (sqlite)",
    )
    parser.add_argument(
        "--subject",
        choices=("singleton", "sharding"),
        default="singleton",
        help="what must be unique: a singleton, or a sharded entity (singleton)",
    )
    parser.add_argument(
        "--network",
        choices=("namespaces", "proxies"),
        default="namespaces" if can_make_networks() else "proxies",
        help="what cuts hosts apart (namespaces as root, else proxies)",
    )
    parser.add_argument(
        "--jobs",
        type=_above(0, int),
        default=JOBS_PER_CORE * (os.cpu_count() or 1),
        metavar="N",
        help=f"cells at once; those of milliseconds always run alone ({JOBS_PER_CORE} per core)",
    )
    parser.add_argument(
        "--rounds", type=_above(0, int), default=10, metavar="N", help="of each cell (10)"
    )
    parser.add_argument("--nodes", type=_above(2, int), default=3, metavar="N", help="members (3)")
    parser.add_argument(
        "--ttl-s", type=_above(0, float), metavar="S", help="of the lease (15; --quick: 3)"
    )
    parser.add_argument("--seed", type=int, default=1, help="of instants (1)")
    parser.add_argument("--out", type=Path, metavar="DIR", help="failover.{json,md,svg,html} here")
    parser.add_argument("--json", type=Path, metavar="FILE", help="write the results here")
    parser.add_argument("--quick", action="store_true", help="one round, not to be quoted")
    parser.add_argument(
        "--peers",
        type=_names(tuple(beside.ADAPTERS)),
        default=(),
        metavar="NAME,…",
        help=f"beside them, a kill of each of {', '.join(beside.ADAPTERS)}",
    )


def _above(limit: int, kind: Callable[[str], float]) -> Callable[[str], float]:
    def number(text: str) -> float:
        if not limit < kind(text) < math.inf:
            raise argparse.ArgumentTypeError(f"{text} cannot be measured: give more than {limit}")
        return kind(text)

    return number


def _names(known: Sequence[str]) -> Callable[[str], tuple[str, ...]]:
    def names(text: str) -> tuple[str, ...]:
        chosen = tuple(dict.fromkeys(part.strip() for part in text.split(",") if part.strip()))
        unknown = [name for name in chosen if name not in known]
        if unknown or not chosen:
            raise argparse.ArgumentTypeError(
                f"{', '.join(unknown) or 'nothing'} is not known: name some of {', '.join(known)}"
            )
        return chosen

    return names


def run(arguments: argparse.Namespace) -> int:
    """Run the cells, write and draw; 1 when a count does not add up, or nothing was measured."""
    from rich.progress import Progress

    rounds = 1 if arguments.quick else arguments.rounds
    ttl_s = arguments.ttl_s or (QUICK_TTL_S if arguments.quick else TTL_S)
    if arguments.out is not None:
        arguments.out.mkdir(parents=True, exist_ok=True)
    settings = {
        "levels": list(arguments.levels), "faults": list(arguments.faults), "rounds": rounds,
        "store": arguments.store, "nodes": arguments.nodes, "ttl_s": ttl_s, "seed": arguments.seed,
        "quick": arguments.quick, "subject": arguments.subject, "network": arguments.network,
        "jobs": arguments.jobs,
    }  # fmt: skip
    rows: list[Row] = []
    notes: list[str] = []
    drawn: dict[tuple[str, str], Picture] = {}
    asked = [
        Cell(
            level, fault, rounds, arguments.nodes, ttl_s, arguments.store, arguments.network,
            sharded=arguments.subject == "sharding", seed=arguments.seed,
        )
        for fault in arguments.faults
        for level in arguments.levels
    ]  # fmt: skip
    cells = [cell for cell in asked if cell.applies]
    if not cells:
        print("no cell: a store's faults need a lease, its cuts --store etcd", file=sys.stderr)
    outcomes: dict[Cell, Samples | NotPossibleError] = {}
    with Progress(disable=not sys.stderr.isatty()) as progress:
        bar = progress.add_task("rounds", total=len(cells) * rounds)
        with closing(measure_all(cells, arguments.jobs, lambda: progress.advance(bar))) as ended:
            for cell, outcome in ended:
                outcomes[cell] = outcome
                if isinstance(outcome, NotPossibleError):
                    print(_note_of(cell, outcome), file=sys.stderr)
                elif outcome.picture is not None:
                    drawn[cell.level, cell.fault] = outcome.picture
                done = [(one, outcomes[one]) for one in cells if one in outcomes]
                notes = [_note_of(*one) for one in done]
                rows = [
                    row for one, of in done if isinstance(of, Samples) for row in rows_of(one, of)
                ]
                _write(arguments, settings, rows, drawn, notes, ttl_s)
    for peer in arguments.peers:
        try:
            rows.append(beside.measure(peer, rounds))
        except beside.NotAvailableError as error:
            notes.append(f"{peer} was not run: {error}.")
        _write(arguments, settings, rows, drawn, notes, ttl_s)
    report.draw("bench failover", [row for row in rows if row.metric in SHOWN or row.met is False])
    for line in pages.matrix(rows, arguments.levels, arguments.faults):
        print(" | ".join(line))
    return 1 if not rows or any(row.error for row in rows) else 0


def _note_of(cell: Cell, outcome: Samples | NotPossibleError) -> str:
    about = f"{cell.fault} at level {cell.level}"
    if isinstance(outcome, NotPossibleError):
        return f"{about} was not run: {outcome}."
    facts = [f"{n} x {what}" for what, n in outcome.proofs.items()]
    if cell.fault in CUT:
        facts.append(f"cut by {cell.network}")
    lost, sent = (sum(outcome.values.get(metric, ())) for metric in ("lost", "sent"))
    return f"{about}: {', '.join(facts)}; {lost:,.0f} of {sent:,.0f} messages lost."


def _write(
    arguments: argparse.Namespace,
    settings: dict[str, object],
    rows: Sequence[Row],
    drawn: dict[tuple[str, str], Picture],
    notes: Sequence[str],
    ttl_s: float,
) -> None:
    """Save the results so far, so that an interrupted run keeps them."""
    content = report.report("failover", settings, rows)
    for entry in content["rows"]:  # type: ignore[attr-defined]
        about = entry["note"].partition(";")[0]
        entry["fault"], _, entry["level"] = about.partition(" at level ")
        entry["store"] = arguments.store if entry["level"] in UNDER_LEASE else None
    if arguments.json is not None:
        report.write(arguments.json, content)
    if arguments.out is None:
        return
    report.write(arguments.out / "failover.json", content)
    levels, faults = arguments.levels, arguments.faults
    pages.draw(rows, levels, faults, drawn, arguments.out / "failover.svg")
    quick = " --quick" if arguments.quick else ""
    command = (
        f"python -m bench failover --levels {','.join(levels)} --faults {','.join(faults)} "
        f"{'--subject sharding ' if arguments.subject == 'sharding' else ''}"
        f"--store {arguments.store} --rounds {settings['rounds']} --ttl-s {ttl_s:g}{quick} "
        f"--nodes {arguments.nodes} --network {arguments.network} --jobs {arguments.jobs} --out DIR"
    )
    text = pages.markdown(rows, levels, faults, command, notes)
    (arguments.out / "failover.md").write_text(text)
    page = pages.page(rows, levels, faults, arguments.out / "failover.svg")
    (arguments.out / "failover.html").write_text(page)


def target_of(
    metric: str,
    level: str,
    fault: str,
    *,
    store: str = "sqlite",
    ttl_s: float = TTL_S,
    sharded: bool = False,
) -> float | None:
    """Return a metric's upper bound, or None. With `sharded`, the subject is an entity."""
    if metric in ZERO and level != "none":
        return 0.0
    if metric in ("handled_twice", "not_warned"):
        return 0.0
    if sharded:
        return _target_of_entity(metric, level, fault)
    windows = Windows()
    match level, fault, metric:
        case "none", "crash-unproven", "unavailable_s":
            return windows.detection_s[1] + windows.hand_over_timeout_s
        case "downing", "crash-unproven", "unavailable_s":
            return windows.detection_s[1] + windows.down_after_s + 0.5
        case "none", "partition", "after_heal_s":
            return 3.0
        case _, "store-outage", "acts_without_store_s":
            return ttl_s - ttl_s / 6  # The holder's deadline after a last-moment renewal.
        case "lease+guard", "crash", "unavailable_s":
            return 1.0
        case "none", "crash", "unavailable_s":
            return 0.5
        case "downing", "crash", "unavailable_s":
            return 0.6
        case "lease", "crash", "after_expiry_s":
            return 0.7 if store == "etcd" else 0.3
        case (("lease" | "lease+guard"), "store-cut-host", "return_s"):
            return ttl_s + 2.0
        case "downing", "partition", "takeover_s":
            return 10.0
        case (("lease" | "lease+guard"), "leave", "unavailable_s"):
            return 0.06
        case _, "leave", "unavailable_s":
            return 0.02
        case (("lease" | "lease+guard"), "store-outage", "return_s"):
            return 5.5
        case _, "leave", "lost":
            return 0.0
    return None


def _target_of_entity(metric: str, level: str, fault: str) -> float | None:
    match level, fault, metric:
        case "downing", "crash", "unavailable_s":
            return 1.0
        case _, "leave", "unavailable_s":
            return 1.0
        case _, "leave", "lost":
            return 0.0
        case (("lease" | "lease+guard"), "store-outage", "unavailable_s"):
            return 0.1 + TICK_S  # Allocated shards keep running.
    return None


def rows_of(cell: Cell, samples: Samples) -> list[Row]:
    """Return the cell's rows. Safety metrics use the worst round, and any failure fails every
    row."""
    level, fault, ttl_s, sharded = cell.level, cell.fault, cell.ttl_s, cell.sharded
    expected_s = None if sharded else unavailable_s(level, fault, Windows(ttl_s=ttl_s))
    found = []
    for metric in metrics_of(level, fault, sharded=sharded):
        values = samples.values.get(metric, [])
        note = f"{fault} at level {level}; ttl {ttl_s:g} s"
        if metric == "unavailable_s" and expected_s is not None:
            least_s, most_s = expected_s
            within = sum(least_s <= value <= most_s for value in values)
            note += f"; predicted {least_s:.2g} to {most_s:.3g} s, {within} of {len(values)} within"
        one = report.row(
            metric,
            "s" if metric.endswith("_s") else "",
            values,
            expected=cell.rounds,
            target=target_of(metric, level, fault, store=cell.store, ttl_s=ttl_s, sharded=sharded),
            note=note,
            failures=samples.failures,
        )
        is_promise = one.target == 0.0 or metric == "acts_without_store_s"
        if is_promise and one.target is not None and one.max is not None:
            one = replace(one, met=one.max <= one.target)
        found.append(one)
    return found
