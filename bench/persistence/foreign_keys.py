"""The time per page in which an SQL table reads its keys, in a small and a large catalog."""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import statistics
import tempfile
import time
from pathlib import Path

from bench.harness import flags
from bench.harness.databases import open_store
from bench.reporting.report import Metric, draw, publish
from node.projections.foreign_keys import lock_keys
from node.projections.postgresql import PostgresqlDatabase

SIZES = {
    "constraints": (50_000, 500, "constraints of other tables in the large catalog"),
    "rounds": (10, 2, "rounds"),
}
FEW = 100
PER_TABLE = 50  # half of them are foreign keys
PAGES = 50  # per round and catalog
RATIO_MAX = 1.5
TIMEOUT_S = 60.0
_SQL_TABLE = """
SET ROLE app;
CREATE TABLE tenure_projections (name text);
INSERT INTO tenure_projections VALUES ('table.shops');
CREATE TABLE shops (id text PRIMARY KEY);
CREATE TABLE shops_map (id text, key text, PRIMARY KEY (id, key));
CREATE TABLE offers (id text, key text, FOREIGN KEY (id, key) REFERENCES shops_map);
"""


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    rounds, urls = sizes["rounds"], []
    with (
        tempfile.TemporaryDirectory() as directory,
        open_store("postgresql", Path(directory)) as store,
    ):
        assert store.server is not None
        for count in (FEW, sizes["constraints"]):
            urls.append(store.new_url())
            store.server.ask(f"\\connect {store.latest}\n{_catalog(count)}")
        few, many = asyncio.run(_measure(urls, rounds))
    ratios = [large / small for small, large in zip(few, many, strict=True)]
    note = "the lock and the query, with one key to the map"
    rows = [
        Metric(f"{FEW} constraints", "ms", note).row(few, rounds),
        Metric(f"{sizes['constraints']:,} constraints", "ms", note).row(many, rounds),
        Metric("large / small", "×", target=RATIO_MAX).row(ratios, rounds),
    ]
    draw("bench foreign-keys", rows, with_p95=False)
    return publish(arguments.json, "foreign-keys", sizes, rows)


def _catalog(constraints: int) -> str:
    """Return the script for an SQL table, and for unrelated tables with so many constraints."""
    script = [_SQL_TABLE, "SET synchronous_commit = off;"]
    for number in range(constraints // PER_TABLE):
        columns = ", ".join(
            f"c{at} int CHECK (c{at} > 0) REFERENCES other{number}" for at in range(PER_TABLE // 2)
        )
        script.append(f"CREATE TABLE other{number} (id int PRIMARY KEY, {columns});")
    return "\n".join([*script, "RESET ROLE; ANALYZE;"])


async def _measure(urls: list[str], rounds: int) -> list[list[float]]:
    """Return each database's median per round. They take turns, so a stall affects both."""
    databases = [PostgresqlDatabase(url, TIMEOUT_S, "shops") for url in urls]
    medians: list[list[float]] = [[] for _ in urls]
    async with contextlib.AsyncExitStack() as stack:
        for database in databases:
            stack.push_async_callback(database.close)
        for _ in range(rounds):
            pages = [[await _page_ms(each) for each in databases] for _ in range(PAGES)]
            for found, times in zip(medians, zip(*pages, strict=True), strict=True):
                found.append(statistics.median(times))
    return medians


async def _page_ms(database: PostgresqlDatabase) -> float:
    async with database.transaction() as connection:
        began_at = time.perf_counter()
        keys = await lock_keys("shops", connection)
        took_s = time.perf_counter() - began_at
    assert len(keys) == 1, keys
    return 1000 * took_s
