"""What one member needs: CPU time, storage and WAL per write, memory per entity, connections."""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections import defaultdict
from contextlib import ExitStack
from pathlib import Path

from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.databases import Store, open_store
from bench.harness.environments import CACHE
from bench.harness.session import resident_bytes
from bench.persistence.database import sides
from bench.persistence.database.workloads import PRODUCTION_MEMBERS, WORKLOADS
from bench.persistence.timing import TIMEOUT_S
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish

PAGE = Page("sizing.md", "Sizing", "The resources of method calls on PostgreSQL, with fsync on.")
TITLE = "One member and one client"
SIZES = {"rounds": (3, 1, "rounds"), "for-s": (3.0, 0.1, "seconds per workload and round")}
WRITES = ("write_one", "write_many")
FILLS = ("write_all", "records_all")

WAL = "SELECT pg_current_wal_lsn() - '0/0'"
RECEIPT = """SELECT pg_total_relation_size('tenure_journal_receipts') / count(*)
    FROM tenure_journal_receipts"""
CONNECTIONS = """SELECT count(*) FROM pg_stat_activity
    WHERE datname = current_database() AND usename = 'app'"""

Samples = defaultdict[Metric, list[float]]


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    samples: Samples = defaultdict(list)
    try:
        with tempfile.TemporaryDirectory() as folder, open_store("postgresql", Path(folder)) as db:
            for _ in range(sizes["rounds"]):
                _measure_member(db, sizes["for_s"], samples)
            connections = _count_connections(db, sizes["for_s"])
    except NotMeasuredError as error:
        print(f"bench sizing: {error}", file=sys.stderr)
        return 1
    rows = [metric.row(values, sizes["rounds"]) for metric, values in samples.items()]
    text = "to PostgreSQL, per member at level downing + lease, with witness-majority"
    rows.append(Metric("connections", "", text).row([connections], 1))
    draw(TITLE, rows, with_p95=False)
    if arguments.results is not None:
        words = flags.spelled(arguments, "quick", *SIZES)
        PAGE.write(arguments.results, TITLE, f"python -m bench sizing{words}", rows)
    return publish(arguments.json, "sizing", sizes, rows)


def _measure_member(store: Store, for_s: float, samples: Samples) -> None:
    """A new member and database, because freed memory and pages would be reused."""
    with ExitStack() as stack:
        side = sides.start("methods", store, CACHE, stack)
        side.caller.reply(TIMEOUT_S)
        pid = side.members[0].process.pid
        for name in FILLS:
            workload, before = WORKLOADS[name], resident_bytes(pid)
            side.caller.ask("prepare", workload=name)
            new = workload.accounts - (WORKLOADS["write_many"].accounts if name == FILLS[0] else 0)
            metric = Metric(f"{name}_memory", "B", f"per running entity; {workload.text}")
            samples[metric].append((resident_bytes(pid) - before) / new)
        for name in WRITES:
            _measure_writes(side, store, name, for_s, samples)
        kept = Metric("receipt", "B", "per write, with its indexes, until it expires")
        samples[kept].append(store.number(RECEIPT))
        side.caller.ask("verify")


def _measure_writes(
    side: sides.Side, store: Store, name: str, for_s: float, samples: Samples
) -> None:
    side.caller.ask("prepare", workload=name)
    wal_before = store.number(WAL)
    count = side.caller.measure(name, for_s)["count"]
    wal_bytes = (store.number(WAL) - wal_before) / count
    rate, used_us = side.measure(name, for_s)
    samples[Metric(name, "/s", WORKLOADS[name].text)].append(rate)
    for part, us in used_us.items():
        samples[Metric(f"{name}_{part}", "µs", f"of the {part}'s CPU per write")].append(us)
    samples[Metric(f"{name}_wal", "B", "per write")].append(wal_bytes)


def _count_connections(store: Store, for_s: float) -> float:
    with ExitStack() as stack:
        side = sides.start("production", store, CACHE, stack)
        side.caller.reply(TIMEOUT_S)
        side.measure("write_many", for_s)  # some connections open on first use
        return store.number(CONNECTIONS) / PRODUCTION_MEMBERS
