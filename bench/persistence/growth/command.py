"""Routine work on a large PostgreSQL journal, as a multiple of its cost on a small one.

Each journal has three members at level downing + lease with `witness-majority`. They store one
order with a map, `history=` and `table=`. SQL then copies its rows, as if this version had written
all orders. The members start again, and add waiting jobs across the range of ids.

`pg_stat_statements` counts the requests to the journal's database and the buffers that they touch.
Leases are in another database. The counts include the members' periodic work, unless stated.

- `list` is `tenure work list --status waiting`, the cheapest of five runs.
- `restart` is a rolling restart and its next minute. `idle` is the mean of the three minutes after.
- `write` starts a passivated order, changes it and updates its table: the lowest of five means.
- `repair` is a dry run of `tenure state repair` for the period of those writes. The requests
  that idle members make in the same time are subtracted.
- `check` is `tenure check --trial-s 0.001`, which leaves no time for states. No member runs.
"""

from __future__ import annotations

import argparse
import contextlib
import functools
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path

from bench.harness import flags
from bench.harness.databases import open_store
from bench.persistence.growth.journal import Cost, GrownJournal, count_statements
from bench.persistence.growth.shop import Shop
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, draw, publish

PAGE = Page("growth.md", "A journal with many passivated entities", __doc__ or "")
SIZES: flags.Sizes = {
    "small": (10_000, 1_000, "passivated entities of the small journal"),
    "large": (1_000_000, 5_000, "passivated entities of the large journal"),
    "jobs": (200, 20, "waiting jobs in each journal"),
    "writes": (20, 2, "cold writes in each of five rounds"),
    "minute-s": (60.0, 1.0, "seconds that count as a minute"),
}
ROUNDS = 5
IDLE_MINUTES = 3
RATIO_MAX = 2
REPAIR_ENTITIES = 500  # passivated ones, per request


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    needed = max(sizes["jobs"], sizes["writes"] * (ROUNDS + 1))
    if min(sizes["small"], sizes["large"]) < needed:
        print(f"bench growth: --small and --large must be at least {needed}", file=sys.stderr)
        return 2
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        server = stack.enter_context(open_store("postgresql", folder)).server
        assert server is not None
        count_statements(server)
        pair = []
        for name in ("small", "large"):
            shop = stack.enter_context(Shop(folder / name, GrownJournal(server, name, sizes[name])))
            shop.build()
            pair.append(_Side(shop))
        _measure(pair, sizes["jobs"], sizes["writes"], sizes["minute_s"])
    rows = _rows(pair, sizes["jobs"], sizes["writes"] * ROUNDS)
    draw("bench growth", rows, with_p95=False)
    if arguments.results is not None:
        command = "python -m bench growth" + flags.spelled(arguments, "quick", *SIZES)
        PAGE.write(arguments.results, "Results", command, rows)
    return publish(arguments.json, "growth", sizes, rows)


class _Side:
    """One shop, and by operation its lowest cost and the fewest items that it has found."""

    def __init__(self, shop: Shop) -> None:
        self.shop = shop
        self.costs: dict[str, Cost] = {}
        self.found: dict[str, int] = {}
        self.took_s: dict[str, float] = {}

    @contextlib.contextmanager
    def counting(self, operation: str, per: int = 1) -> Iterator[None]:
        before = self.shop.journal.cost()
        began_at = time.monotonic()
        yield
        self.took_s[operation] = (time.monotonic() - began_at) / per
        cost = self.shop.journal.cost().since(before, per)
        self.costs[operation] = min(cost, self.costs.get(operation, cost))

    def search(self, operation: str, find: Callable[[], int]) -> None:
        with self.counting(operation):
            count = find()
        self.found[operation] = min(count, self.found.get(operation, count))


def _measure(pair: list[_Side], jobs: int, writes: int, minute_s: float) -> None:
    for side in pair:
        side.shop.open()
        side.shop.open_shards()
        side.shop.start_jobs(jobs)
    for side in pair:
        with side.counting("restart"):
            side.shop.restart_in_turn()
            time.sleep(minute_s)
    with pair[0].counting("idle", IDLE_MINUTES), pair[1].counting("idle", IDLE_MINUTES):
        time.sleep(IDLE_MINUTES * minute_s)
    for side in pair:
        shop, since = side.shop, datetime.now(UTC)
        for turn in range(1, ROUNDS + 1):
            side.search("list", shop.list_jobs)
            with side.counting("write", writes):
                shop.write_cold(writes, turn)
        side.search("repair", functools.partial(shop.try_repair, since))
        shop.stop()
        side.search("check", shop.check_jobs)


def _rows(pair: list[_Side], jobs: int, written: int) -> list[Row]:
    small, large = pair
    rows = []
    for operation, count in (("list", jobs), ("check", jobs), ("repair", written)):
        note = "the fewest on either journal"
        metric = Metric(f"{operation}_found", "", note, count, at_least=True, is_guard=True)
        rows.append(metric.row([min(side.found[operation] for side in pair)], 1))
    for operation in ("list", "check", "restart", "idle", "write"):
        costs = zip(Cost._fields, small.costs[operation], large.costs[operation], strict=True)
        for unit, few, many in costs:
            metric = Metric(f"{operation}_{unit}", "×", f"{many:,.0f} / {few:,.0f}", RATIO_MAX)
            rows.append(metric.row([many / few], 1))
    return [*rows, _repair_row(large)]


def _repair_row(side: _Side) -> Row:
    cost, took_s = side.costs["repair"], side.took_s["repair"]
    idle = side.costs["idle"].requests * took_s / side.took_s["idle"]
    note = (
        f"per {REPAIR_ENTITIES} entities; {cost.requests:,.0f} in {took_s:.0f} s less {idle:,.0f} "
        f"of idle members, with {cost.buffers:,.0f} buffers"
    )
    share = (cost.requests - idle) * REPAIR_ENTITIES / side.shop.journal.size
    return Metric("repair_requests", "", note, 1).row([share], 1)
