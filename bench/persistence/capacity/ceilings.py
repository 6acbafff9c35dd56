"""The parts that all members share: one table, one limit and one primary."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import time

from bench.harness.databases import Store
from bench.persistence.capacity import app
from bench.persistence.capacity.cluster import Cluster, Sample, running
from bench.persistence.capacity.sustained import order_numbers
from bench.persistence.database.orders import STATE_ITEMS
from bench.persistence.timing import KEYS, TIMEOUT_S, rate_of, require
from bench.reporting.report import Metric
from node.journal.postgresql import PostgresJournal
from node.storage.commits.cleaning import ROWS_MAX

FILLED_AT_ONCE = 256

_MAKE_PENDING = """WITH changed AS (UPDATE tenure_journal_marks SET is_pending = true
    WHERE stream IN (SELECT stream FROM tenure_journal_marks ORDER BY stream DESC LIMIT 10000)
    RETURNING 1) SELECT count(*) FROM changed"""
_MAKE_SWEEP_DUE = """UPDATE tenure_journal_sweeps SET garbage = kept;
    SELECT count(*) FROM tenure_journal_events"""


async def table(store: Store, rows: int, rounds: int) -> list[Sample]:
    small = await _rebuild_rates(store, rows, app.SMALL_ITEMS, rounds)
    large = await _rebuild_rates(store, rows // 4, STATE_ITEMS, rounds)
    return [
        *((Metric("small_rows", "/s", "states of 200 B"), rate) for rate in small),
        *((Metric("large_rows", "/s", "states of 5 kB"), rate) for rate in large),
    ]


async def _rebuild_rates(store: Store, rows: int, items: int, rounds: int) -> list[float]:
    async with running(store, "table") as cluster:
        for first in range(0, rows, FILLED_AT_ONCE):
            numbers = range(first, min(first + FILLED_AT_ONCE, rows))
            await asyncio.gather(*(cluster.write(number, items) for number in numbers))
        rebuilder = cluster.client.entities(app.Rebuilder)["only"]
        rates = []
        for _ in range(rounds):
            rates.append(rows / await rebuilder.rebuild_s.options(timeout_s=TIMEOUT_S)())
            require("the rows", await cluster.number(f"SELECT count(state) FROM {app.TABLE}"), rows)
        return rates


async def limit(store: Store, callers: int, for_s: float, rounds: int) -> list[Sample]:
    samples = []
    async with running(store, "limit") as cluster:
        limited = functools.partial(_run_job, cluster, True)
        unlimited = functools.partial(_run_job, cluster, False)
        await rate_of(callers, limited, 0)  # this starts the entities
        for _ in range(rounds):
            before = cluster.members_cpu_s()
            began_at = time.perf_counter()
            rate = await rate_of(callers, limited, for_s)
            steps = rate * (time.perf_counter() - began_at)
            pairs = zip(cluster.members_cpu_s(), before, strict=True)
            *others_ms, host_ms = sorted(1000 * (now - then) / steps for now, then in pairs)
            excess = Metric("limit_cpu", "ms", "per step: the busiest member less the others' mean")
            samples += [
                (Metric("limited_steps", "/s", f"under running={app.RUNNING}"), rate),
                (excess, host_ms - sum(others_ms) / len(others_ms)),
                (Metric("unlimited_steps", "/s"), await rate_of(callers, unlimited, for_s / 2)),
            ]
    return samples


async def _run_job(cluster: Cluster, is_limited: bool, number: int) -> None:
    worker = cluster.client.entities(app.Worker)[str(number)]
    key = next(KEYS)
    await worker.begin.options(timeout_s=TIMEOUT_S)(key, is_limited)
    await worker.work.result(key, timeout_s=TIMEOUT_S)


async def primary(
    store: Store, entities: int, callers: int, for_s: float, rounds: int
) -> list[Sample]:
    samples = []
    numbers = order_numbers(entities)
    async with running(store, "sales") as cluster:
        await cluster.fill(entities)
        await cluster.restart_checkpoints(60)
        await rate_of(callers, lambda _: cluster.write(next(numbers)), for_s / 2)
        for _ in range(rounds):
            database_s = cluster.database_cpu_s()
            members_s = sum(cluster.members_cpu_s())
            began_at = time.perf_counter()
            rate = await rate_of(callers, lambda _: cluster.write(next(numbers)), for_s)
            writes = rate * (time.perf_counter() - began_at)
            database_ms = 1000 * (cluster.database_cpu_s() - database_s) / writes
            members_ms = 1000 * (sum(cluster.members_cpu_s()) - members_s) / writes
            samples += [
                (Metric("full_writes", "/s", f"of {callers} callers"), rate),
                (Metric("full_members_cpu", "ms", "per write"), members_ms),
                (Metric("full_database_cpu", "ms", "per write"), database_ms),
            ]
    return samples + await _clean_up_rates(store, cluster.url)


async def _clean_up_rates(store: Store, url: str) -> list[Sample]:
    """The members have ended, so no other compaction shares the work."""
    async with contextlib.AsyncExitStack() as stack:
        journal = PostgresJournal(url, request_timeout_s=TIMEOUT_S)
        stack.push_async_callback(journal.close)
        await _compact_s(journal)
        purged = store.number(_MAKE_PENDING) / await _compact_s(journal)
        swept = store.number(_MAKE_SWEEP_DUE) / await _compact_s(journal)
    return [
        (Metric("purged", "/s", "new entities that the clean-up settles"), purged),
        (Metric("swept", "/s", "entities that its pass over a type visits"), swept),
    ]


async def _compact_s(journal: PostgresJournal) -> float:
    began_at = time.perf_counter()
    async with asyncio.timeout(10 * TIMEOUT_S):
        while await journal.compact(ROWS_MAX) >= ROWS_MAX:
            pass
    return time.perf_counter() - began_at
