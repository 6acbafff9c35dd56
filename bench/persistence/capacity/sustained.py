"""Writes at a fixed rate to a large journal, measured per checkpoint interval."""

from __future__ import annotations

import asyncio
import itertools
import random
import time
from collections.abc import Iterator

from bench.harness.databases import Store
from bench.harness.session import resident_bytes
from bench.persistence.capacity.cluster import Cluster, Sample, running
from bench.persistence.database.sizing import CONNECTIONS, RECEIPT, WAL
from bench.reporting.report import Metric, percentile

WARM_UP_INTERVALS = 2  # by default as long as an idle entity stays in memory
NEW_SHARE = 0.1

_ENTITY = """
    SELECT sum(pg_total_relation_size(relid)) / (SELECT count(*) FROM tenure_journal_streams)
    FROM pg_stat_user_tables WHERE relname <> 'tenure_journal_receipts'"""
_STATE = "SELECT avg(length(data)) FROM tenure_journal_events"
_PENDING = "SELECT count(*) FROM tenure_journal_marks WHERE is_pending"


async def measure(
    store: Store, entities: int, rate: float, interval_s: float, rounds: int
) -> list[Sample]:
    async with running(store, "sales") as cluster:
        await cluster.fill(entities)
        await cluster.restart_checkpoints(interval_s)
        checkpoints = cluster.checkpoints()
        failures = cluster.failures()
        samples: list[Sample] = []
        async with asyncio.TaskGroup() as tasks:
            load = _Load(cluster, tasks)
            arrivals = tasks.create_task(load.run(entities, rate))
            await asyncio.sleep(WARM_UP_INTERVALS * interval_s)
            for _ in range(rounds):
                samples += await _measure_interval(cluster, load, interval_s)
            arrivals.cancel()
        begun = Metric("checkpoints", "", "begun on schedule, including the warm-up")
        failed = Metric("failures", "", "log lines about a failed journal request")
        return [
            *samples,
            (begun, cluster.checkpoints() - checkpoints),
            (failed, cluster.failures() - failures),
            *await _sizes(cluster),
        ]


class _Load:
    """Calls at random times. A wait counts from the planned time, so a stall cannot hide."""

    def __init__(self, cluster: Cluster, tasks: asyncio.TaskGroup) -> None:
        self.waits_ms: list[float] = []
        self._cluster = cluster
        self._tasks = tasks

    async def run(self, entities: int, rate: float) -> None:
        rng = random.Random(1)
        due_at = time.monotonic()
        for number in order_numbers(entities):
            due_at += rng.expovariate(rate)
            await asyncio.sleep(due_at - time.monotonic())
            self._tasks.create_task(self._call(number, due_at))

    async def _call(self, number: int, due_at: float) -> None:
        await self._cluster.write(number)
        self.waits_ms.append(1000 * (time.monotonic() - due_at))


def order_numbers(entities: int) -> Iterator[int]:
    """Yield random old orders, and each new one twice, which gives the clean-up work."""
    rng = random.Random(2)
    new = itertools.count(2 * entities)
    while True:
        yield next(new) // 2 if rng.random() < NEW_SHARE else rng.randrange(entities)


async def _totals(cluster: Cluster) -> dict[Metric, float]:
    """Return running totals. Their growth, divided by the writes, is the metric."""
    return {
        Metric("wal", "kB", "per write"): await cluster.number(WAL) / 1000,
        Metric("members_cpu", "ms", "per write"): 1000 * sum(cluster.members_cpu_s()),
        Metric("database_cpu", "ms", "per write"): 1000 * cluster.database_cpu_s(),
        Metric("client_cpu", "ms", "per write"): 1000 * time.process_time(),
    }


async def _measure_interval(cluster: Cluster, load: _Load, interval_s: float) -> list[Sample]:
    before = await _totals(cluster)
    began_at = time.monotonic()
    load.waits_ms.clear()
    await asyncio.sleep(interval_s)
    after = await _totals(cluster)
    waits = sorted(load.waits_ms)
    pending = Metric("pending", "", "entities that await the clean-up")
    return [
        (Metric("writes", "/s", "acknowledged"), len(waits) / (time.monotonic() - began_at)),
        *((Metric(f"wait_p{rank}", "ms"), percentile(waits, rank) or 0) for rank in (50, 99, 100)),
        *((metric, (after[metric] - before[metric]) / len(waits)) for metric in after),
        (pending, await cluster.number(_PENDING)),
    ]


async def _sizes(cluster: Cluster) -> list[Sample]:
    return [
        (Metric("state", "B", "as stored"), await cluster.number(_STATE)),
        (Metric("entity", "B", "all tables but the receipts"), await cluster.number(_ENTITY)),
        (Metric("receipt", "B", "with its indexes"), await cluster.number(RECEIPT)),
        (Metric("connections", "", "of all members"), await cluster.number(CONNECTIONS)),
        *(
            (Metric("memory", "MB", "per member"), resident_bytes(pid) / 1e6)
            for pid in cluster.pids
        ),
    ]
