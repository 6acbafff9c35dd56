"""`python -m bench write-cost`: count the bytecodes and rows of a write, against a budget."""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.databases import Store, open_store
from bench.harness.environments import CACHE
from bench.persistence.database import sides
from bench.persistence.database.workloads import ACCOUNTS
from bench.persistence.timing import TIMEOUT_S
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish

PAGE = Page("write-cost.md", "The cost of a write", "Counts of a method call on PostgreSQL.")
TITLE = "64 callers on 1,024 ids"
BUDGET = (
    Metric("client_bytecodes", "", "per write", 1250, is_guard=True),
    Metric("member_bytecodes", "", "per write", 4800, is_guard=True),
    Metric("rows", "", "inserted, updated or deleted per write", 5.1, is_guard=True),
)
PYTHON = (3, 15)
ROUNDS = 3
ROWS = "SELECT sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_stat_user_tables"
REPORT_S = 1.1  # PostgreSQL reports a session's statistics with its first request after a second
IDLE_REPORT_S = 11.0  # or once the session has been idle for ten


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    if sys.version_info[:2] != PYTHON:
        print("bench write-cost: bytecodes differ by version, so use Python 3.15", file=sys.stderr)
        return 2
    try:
        with tempfile.TemporaryDirectory() as folder, open_store("postgresql", Path(folder)) as db:
            rounds = _measure(db)
    except NotMeasuredError as error:
        print(f"bench write-cost: {error}", file=sys.stderr)
        return 1
    # Periodic work only adds to a round, so the least count is that of the writes.
    rows = [metric.row([min(each[metric.name] for each in rounds)], 1) for metric in BUDGET]
    draw(TITLE, rows, with_p95=False)
    if arguments.results is not None:
        PAGE.write(arguments.results, TITLE, "python -m bench write-cost", rows)
    return publish(arguments.json, "write-cost", {"rounds": ROUNDS}, rows)


def _measure(store: Store) -> list[dict[str, float]]:
    """Return the counts of each round, after checking that every write took effect once."""
    rounds = []
    with ExitStack() as stack:
        side = sides.start("bytecodes", store, CACHE, stack)
        side.caller.reply(TIMEOUT_S)
        time.sleep(IDLE_REPORT_S)  # the rows of the entities' starts must not count
        _flush_statistics(side)
        for _ in range(ROUNDS):
            rows_before = store.number(ROWS)
            counts = side.caller.ask("count")
            writes = ACCOUNTS + _flush_statistics(side)
            rounds.append(counts | {"rows": (store.number(ROWS) - rows_before) / writes})
        side.caller.ask("verify")
    return rounds


def _flush_statistics(side: sides.Side) -> float:
    """Make the member's session report its rows, and return the number of writes that took."""
    time.sleep(REPORT_S)
    return side.caller.measure("write_one", 0.001)["count"]
