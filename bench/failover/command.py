"""`python -m bench failover`: measure each protection level against each fault."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from bench.failover import callers, comparison, config, hosts, pages
from bench.failover.cells import CUT, UNDER_LEASE, Cell, measure_all
from bench.failover.prediction import Windows, unavailable_s
from bench.failover.rounds import FAULTS, CellSamples, Picture, metrics_of
from bench.harness import flags
from bench.harness.environments import NotAvailableError
from bench.harness.namespaces import NotPossibleError, can_make_networks
from bench.harness.subject import TICK_S
from bench.reporting import report
from bench.reporting.report import Metric, Row, Samples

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
    add = parser.add_argument
    for flag, known in (("--levels", LEVELS), ("--faults", FAULTS)):
        add(flag, type=flags.names(known), default=known, metavar="NAME,…", help=", ".join(known))
    add("--store", choices=("sqlite", "etcd", "postgresql"), default="sqlite",
        help="lease store (sqlite); postgresql needs --separate-hosts")  # fmt: skip
    add("--subject", choices=("singleton", "sharding"), default="singleton",
        help="measure a singleton (default) or a sharded entity")  # fmt: skip
    add("--network", choices=("namespaces", "proxies"),
        default="namespaces" if can_make_networks() else "proxies",
        help="how to create partitions (namespaces as root, otherwise proxies)")  # fmt: skip
    add("--jobs", type=flags.above(0), metavar="N",
        help=f"parallel clusters ({JOBS_PER_CORE} per core); short gaps run alone")  # fmt: skip
    add("--rounds", type=flags.above(0), metavar="N", help="per level and fault (10)")
    add("--nodes", type=flags.above(2), default=3, metavar="N", help="cluster size (3)")
    add("--ttl-s", type=flags.above(0, float), metavar="S", help="lease TTL (15; 3 with --quick)")
    add("--config", type=config.load, metavar="FILE",
        help="take the timings and the downing strategy from a member's TOML file")  # fmt: skip
    add("--seed", type=int, default=1, help="random seed for fault times (1)")
    add("--peers", type=flags.names(comparison.ADAPTERS), default=(), metavar="NAME,…",
        help=f"also measure a crash with: {', '.join(comparison.ADAPTERS)}")  # fmt: skip
    add("--out", type=Path, metavar="DIR", help="write failover.{json,md,svg,html} here")
    flags.add_quick(parser)
    flags.add_outputs(parser)
    add = parser.add_argument_group(
        "members on separate hosts",
        f"Needs root. The defaults are {hosts.ROUNDS} rounds and {hosts.JOBS} jobs, and --out "
        f"writes {hosts.PAGE.file}. --levels, --store, --nodes and --config apply too.",
    ).add_argument
    add("--separate-hosts", nargs="?", type=flags.names(hosts.FAULTS), const=tuple(hosts.FAULTS),
        metavar="FAULT,…", help=f"{', '.join(hosts.FAULTS)} (all)")  # fmt: skip
    add("--presets", type=flags.names(hosts.PRESETS), default=hosts.PRESETS, metavar="NAME,…",
        help=", ".join(hosts.PRESETS))  # fmt: skip
    add("--downing", choices=hosts.STRATEGIES,
        help="the strategy (witness-majority with a lease, else keep-majority)")  # fmt: skip
    add("--soak-s", type=flags.above(0, float), metavar="S",
        help="count false downings under load, at the last preset and level")  # fmt: skip
    group = parser.add_argument_group(
        "callers of persistent actors with stand-ins",
        "Needs --separate-hosts and PostgreSQL. calm and cost use the last level, the others have "
        f"{callers.ROUNDS} rounds, and wait has {callers.JOBS} jobs. resume has a fixed level.",
    )
    names = tuple(callers.EXPERIMENTS)
    group.add_argument("--callers", nargs="?", type=flags.names(names), const=names,
        metavar="NAME,…", help=f"{', '.join(names)} (all)")  # fmt: skip
    flags.add_table(group, callers.SIZES)


def run(arguments: argparse.Namespace) -> int:
    has_settings = arguments.downing or arguments.presets is not hosts.PRESETS
    if arguments.config and (arguments.callers or has_settings):
        print(
            "--callers, --downing and --presets have their own settings: remove --config",
            file=sys.stderr,
        )
        return 2
    if arguments.separate_hosts and arguments.callers:
        return callers.run(arguments)
    if misplaced := flags.spelled(arguments, "callers", *callers.SIZES):
        print(f"{misplaced.strip()}: pass both --separate-hosts and --callers", file=sys.stderr)
        return 2
    if arguments.separate_hosts:
        return hosts.run(arguments)
    if arguments.soak_s or has_settings or arguments.store == "postgresql":
        print(
            "--store postgresql, --downing, --presets and --soak-s need --separate-hosts",
            file=sys.stderr,
        )
        return 2
    arguments.jobs = arguments.jobs or JOBS_PER_CORE * (os.cpu_count() or 1)
    rounds = 1 if arguments.quick else arguments.rounds or 10
    chosen = arguments.config or config.Config()
    ttl_s = arguments.ttl_s or (QUICK_TTL_S if arguments.quick else chosen.settings().lease_ttl_s)
    if arguments.out is not None:
        arguments.out.mkdir(parents=True, exist_ok=True)
    settings = {
        "levels": list(arguments.levels), "faults": list(arguments.faults), "rounds": rounds,
        "store": arguments.store, "nodes": arguments.nodes, "ttl_s": ttl_s, "seed": arguments.seed,
        "quick": arguments.quick, "subject": arguments.subject, "network": arguments.network,
        "jobs": arguments.jobs, "config": chosen.path,
    }  # fmt: skip
    rows: list[Row] = []
    notes: list[str] = []
    drawn: dict[tuple[str, str], Picture] = {}
    asked = [
        Cell(
            level, fault, rounds, arguments.nodes, ttl_s, arguments.store, arguments.network,
            sharded=arguments.subject == "sharding", seed=arguments.seed, config=chosen,
        )
        for fault in arguments.faults
        for level in arguments.levels
    ]  # fmt: skip
    cells = [cell for cell in asked if cell.applies]
    if not cells:
        print("no applicable fault: store faults need a lease level, and store partitions need "
              "--store etcd", file=sys.stderr)  # fmt: skip
    outcomes: dict[Cell, CellSamples | NotPossibleError] = {}
    with (
        report.progress("rounds", len(cells) * rounds) as advance,
        closing(measure_all(cells, arguments.jobs, advance)) as ended,
    ):
        for cell, outcome in ended:
            outcomes[cell] = outcome
            if isinstance(outcome, NotPossibleError):
                print(_note_of(cell, outcome), file=sys.stderr)
            elif outcome.picture is not None:
                drawn[cell.level, cell.fault] = outcome.picture
            done = [(one, outcomes[one]) for one in cells if one in outcomes]
            notes = [_note_of(*one) for one in done]
            rows = [row for one, of in done if isinstance(of, Samples) for row in rows_of(one, of)]
            _write(arguments, settings, rows, drawn, notes, ttl_s)
    for peer in arguments.peers:
        try:
            rows.append(comparison.measure(peer, rounds))
        except NotAvailableError as error:
            notes.append(f"{peer} was not run: {error}.")
        _write(arguments, settings, rows, drawn, notes, ttl_s)
    report.draw("bench failover", [row for row in rows if row.metric in SHOWN or row.met is False])
    for line in pages.matrix(rows, arguments.levels, arguments.faults):
        print(" | ".join(line))
    return report.exit_code(rows) if rows else 1


def _note_of(cell: Cell, outcome: Samples | NotPossibleError) -> str:
    about = f"{cell.fault} at level {cell.level}"
    if isinstance(outcome, NotPossibleError):
        return f"{about} was not run: {outcome}."
    facts = [f"{n} x {what}" for what, n in outcome.outcomes.items()]
    if cell.fault in CUT:
        facts.append(f"partitioned with {cell.network}")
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
    for entry in content["rows"]:
        about = entry["note"].partition(";")[0]
        entry["fault"], _, entry["level"] = about.partition(" at level ")
        entry["store"] = arguments.store if entry["level"] in UNDER_LEASE else None
    if arguments.json is not None:
        report.write(arguments.json, content)
    if arguments.out is None:
        return
    report.write(arguments.out / "failover.json", content)
    levels, faults = arguments.levels, arguments.faults
    quick = " --quick" if arguments.quick else ""
    command = (
        f"python -m bench failover --levels {','.join(levels)} --faults {','.join(faults)} "
        f"{'--subject sharding ' if arguments.subject == 'sharding' else ''}"
        f"{f'--config {arguments.config.path} ' if arguments.config else ''}"
        f"--store {arguments.store} --rounds {settings['rounds']} --ttl-s {ttl_s:g}{quick} "
        f"--nodes {arguments.nodes} --network {arguments.network} --jobs {arguments.jobs} --out DIR"
    )
    cells, timelines = pages.matrix(rows, levels, faults), pages.draw(rows, levels, faults, drawn)
    pages.write(arguments.out, command, cells, rows, notes, timelines)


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
    row. Predictions and targets for times assume the default settings."""
    level, fault, ttl_s, sharded = cell.level, cell.fault, cell.ttl_s, cell.sharded
    is_default = cell.config.path is None
    is_predicted = is_default and not sharded
    expected_s = unavailable_s(level, fault, Windows(ttl_s=ttl_s)) if is_predicted else None
    found = []
    for metric in metrics_of(level, fault, sharded=sharded):
        values = samples.values.get(metric, [])
        note = f"{fault} at level {level}; ttl {ttl_s:g} s"
        if metric == "unavailable_s" and expected_s is not None:
            least_s, most_s = expected_s
            within = sum(least_s <= value <= most_s for value in values)
            note += f"; predicted {least_s:.2g} to {most_s:.3g} s, {within} of {len(values)} within"
        target = target_of(metric, level, fault, store=cell.store, ttl_s=ttl_s, sharded=sharded)
        target = target if is_default or target == 0.0 else None
        by_worst = target == 0.0 or metric == "acts_without_store_s"
        unit = "s" if metric.endswith("_s") else ""
        is_guard = target == 0.0 and metric in (*ZERO, "handled_twice")
        described = Metric(metric, unit, note, target, by_worst=by_worst, is_guard=is_guard)
        found.append(described.row(values, cell.rounds, samples.failures))
    return found
