"""Three members with the recommended settings, one client, and PostgreSQL with fsync on.

- `sustained`: orders are copied in SQL, with ten receipts each. Calls with their own keys arrive at
  random times. Nine in ten change a random order, and the others create one or change it again.
  After two checkpoint intervals, each further one is a sample.
- `table`: the time to rebuild a `table=`, without other load.
- `limit`: 256 callers each start a job of one empty step, and await its result.
- `primary`: the calls of `sustained`, from 256 callers that each await their reply. Then the
  members end, and the clean-up is timed alone.

A run fails if a call fails, or if the replies show a lost or doubled write.
"""

from __future__ import annotations

import argparse
import tempfile
from collections import defaultdict
from pathlib import Path
from typing import Any

import uvloop

from bench.harness import flags
from bench.harness.databases import Store, open_store
from bench.persistence.capacity import ceilings, sustained
from bench.persistence.capacity.cluster import Sample
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, draw, publish

PARTS = {
    "sustained": "Sustained load",
    "table": "One table",
    "limit": "One limit",
    "primary": "One primary",
}
PAGE = Page("capacity.md", "Capacity", (__doc__ or "").strip(), tuple(PARTS.values()))
SIZES: flags.Sizes = {
    "entities": (200_000, 500, "orders in the journal"),
    "rate": (250.0, 50.0, "calls per second of the sustained load"),
    "interval-s": (60.0, 2.0, "seconds per sample of that load, and from 30 up per checkpoint"),
    "rows": (10_000, 100, "small states in the table; a quarter as many are large"),
    "callers": (256, 8, "concurrent callers of `limit` and `primary`"),
    "for-s": (8.0, 0.2, "seconds per round of `limit` and `primary`"),
    "rounds": (3, 1, "samples"),
}
SERVER_SETTINGS = ("shared_buffers='1GB'", "max_wal_size='16GB'", "log_checkpoints=on")


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--only", type=flags.names(PARTS), help=f"some of {', '.join(PARTS)}")
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    words = flags.spelled(arguments, "quick", *SIZES)
    all_rows: list[Row] = []
    with tempfile.TemporaryDirectory() as folder, open_store("postgresql", Path(folder)) as store:
        setting = _configure(store)
        for part in arguments.only or PARTS:
            rows = _rows(uvloop.run(_measure(part, store, sizes)))
            draw(PARTS[part], rows, with_p95=False)
            if arguments.results is not None:
                command = f"python -m bench capacity --only {part}{words}"
                PAGE.write(arguments.results, PARTS[part], command, rows, lead=[setting])
            all_rows += rows
    return publish(arguments.json, "capacity", sizes, all_rows)


def _configure(store: Store) -> str:
    """Apply the server's settings. Returns a description of the server."""
    assert store.server is not None
    for setting in SERVER_SETTINGS:
        store.server.ask(f"ALTER SYSTEM SET {setting}")
    store.server.restart()
    version = store.server.ask("SHOW server_version")[0].split()[0]
    return f"PostgreSQL {version} with `{' '.join(SERVER_SETTINGS)}`."


async def _measure(part: str, store: Store, sizes: dict[str, Any]) -> list[Sample]:
    entities, rounds = sizes["entities"], sizes["rounds"]
    if part == "sustained":
        return await sustained.measure(store, entities, sizes["rate"], sizes["interval_s"], rounds)
    if part == "table":
        return await ceilings.table(store, sizes["rows"], rounds)
    if part == "limit":
        return await ceilings.limit(store, sizes["callers"], sizes["for_s"], rounds)
    return await ceilings.primary(store, entities, sizes["callers"], sizes["for_s"], rounds)


def _rows(samples: list[Sample]) -> list[Row]:
    values: defaultdict[Metric, list[float]] = defaultdict(list)
    for metric, value in samples:
        values[metric].append(value)
    return [metric.row(each, len(each)) for metric, each in values.items()]
