"""Each tool has one worker process, and its own database on a PostgreSQL server with fsync on.

- `peers`: a transaction commits one call about every 0.1 s, and then one commits a backlog. A
  handler appends a line to a file, and tenure's also stores its entity's state. DBOS polls every
  0.1 s, a tenth of its default. Procrastinate has 16 slots, `NOTIFY` and fresh statistics.
- `idle`: the CPU time of the polling, and calls that each follow a pause.
- `backlogs`: one transaction commits a backlog, and another one of ten times its size.
- `failing`: calls to a healthy entity, while the handlers of 100 others always fail.
- `steps`: jobs of ten steps that each insert a row, through SQLAlchemy and psycopg, at the
  isolation level read committed. The jobs run in their callers' process.

A run fails if a call is lost or handled twice, or if the rows differ from the steps' results.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import uvloop

from bench.harness import flags
from bench.harness.child import NotMeasuredError
from bench.harness.databases import Store, open_store
from bench.harness.environments import NotAvailableError
from bench.persistence.capacity.cluster import Sample
from bench.persistence.sql_calls import calls, steps
from bench.persistence.sql_calls.sides import PEERS
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, draw, publish

PARTS = {
    "peers": "Calls beside other tools",
    "idle": "An idle reader",
    "backlogs": "Large backlogs",
    "failing": "Beside failing entities",
    "steps": "Steps with SQL",
}
PAGE = Page("sql.md", "SQL transactions", (__doc__ or "").strip(), tuple(PARTS.values()))
SIZES: flags.Sizes = {
    "calls": (60, 3, "single calls per median"),
    "backlog": (2000, 20, "calls in the backlog of `peers`"),
    "large": (100_000, 200, "calls in the large backlogs, and for all failing entities"),
    "pause-s": (11.0, 0.2, "seconds without a call, after which the reader is idle"),
    "idle-s": (60.0, 0.2, "seconds over which its CPU time is measured"),
    "pauses": (8, 1, "calls after a pause"),
    "for-s": (2.0, 0.1, "seconds per round of `steps`"),
    "rounds": (3, 1, "samples"),
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--only", type=flags.names(PARTS), help=f"some of {', '.join(PARTS)}")
    parser.add_argument("--no-peers", action="store_true", help="install and run no other tool")
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    words = flags.spelled(arguments, "quick", "no-peers", *SIZES)
    peers = () if arguments.no_peers else tuple(PEERS)
    all_rows: list[Row] = []
    for part in arguments.only or PARTS:
        try:
            rows = _rows(part, peers, sizes)
        except (NotMeasuredError, NotAvailableError) as error:
            print(f"bench sql: {error}", file=sys.stderr)
            return 1
        draw(PARTS[part], rows, with_p95=False)
        if arguments.results is not None:
            command = f"python -m bench sql --only {part}{words}"
            PAGE.write(arguments.results, PARTS[part], command, rows)
        all_rows += rows
    return publish(arguments.json, "sql", sizes, all_rows)


def _rows(part: str, peers: Sequence[str], sizes: dict[str, Any]) -> list[Row]:
    """Each part has a new server, so that none pays for the vacuum after another."""
    with tempfile.TemporaryDirectory() as folder, open_store("postgresql", Path(folder)) as store:
        if part == "steps":
            samples = steps.measure(store, peers, sizes["for_s"], sizes["rounds"])
        else:
            samples = uvloop.run(_measure(part, store, peers, sizes))
    values: defaultdict[Metric, list[float]] = defaultdict(list)
    for metric, value in samples:
        values[metric].append(value)
    return [metric.row(each, len(each)) for metric, each in values.items()]


async def _measure(
    part: str, store: Store, peers: Sequence[str], sizes: dict[str, Any]
) -> list[Sample]:
    if part == "idle":
        return await calls.idle(store, sizes["pause_s"], sizes["idle_s"], sizes["pauses"])
    samples: list[Sample] = []
    for _ in range(sizes["rounds"]):
        if part == "peers":
            samples += await calls.beside_peers(store, peers, sizes["calls"], sizes["backlog"])
        elif part == "backlogs":
            samples += await calls.backlogs(store, sizes["large"])
        else:
            each = sizes["large"] // calls.FAILING
            samples += await calls.among_failures(store, each, sizes["calls"])
    return samples
