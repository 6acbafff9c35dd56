"""Measure calls: beside the peers, after a pause, in backlogs and among failures."""

from __future__ import annotations

import asyncio
import random
import re
import statistics
from collections.abc import Sequence
from contextlib import AsyncExitStack
from pathlib import Path

from bench.harness.databases import Store, open_store
from bench.harness.facts import cpu_s
from bench.persistence.capacity.cluster import Sample
from bench.persistence.database.sides import DBOS, server_cpu_s
from bench.persistence.sql_calls.sides import CLUSTER, TENURE, Side, started
from bench.reporting.report import Metric

ENTITIES = 500
GAP_S = (0.05, 0.15)  # random, so that the commits fall anywhere between two polls
SEED = 1
FAILING = 100
FLAT = 1.25
SHAPES = {"spread": (ENTITIES, f"to {ENTITIES} entities"), "hot": (1, "to one entity")}
COSTS = {
    "time": ("µs", "elapsed per call"),
    "cpu": ("µs", "of the member and the database per call"),
    "memory": ("MB", "the member's peak"),
}


async def beside_peers(
    store: Store, peers: Sequence[str], calls: int, backlog: int
) -> list[Sample]:
    """One round, in which each tool runs alone."""
    samples: list[Sample] = []
    delays_ms: dict[str, float] = {}
    rates: dict[str, float] = {}
    for name in (TENURE, *peers):
        async with started(name, store) as side:
            await _drain_s(side, min(backlog, ENTITIES), ENTITIES)
            delays_ms[name] = await _median_ms(side, calls)
            rates[name] = backlog / await _drain_s(side, backlog, ENTITIES)
        text = f"from commit to handler; the median of {calls} calls"
        samples.append((Metric(f"delay_{name}", "ms", text), delays_ms[name]))
        text = f"from the commit of {backlog:,} calls to their last handler"
        samples.append((Metric(f"backlog_{name}", "/s", text), rates[name]))
    for name in peers:
        target = 0.5 if name == DBOS.name else None
        metric = Metric(f"delay_vs_{name}", "", "tenure's time divided by theirs", target)
        samples.append((metric, delays_ms[TENURE] / delays_ms[name]))
        text = "tenure's rate divided by theirs"
        metric = Metric(f"backlog_vs_{name}", "", text, 5, at_least=True)
        samples.append((metric, rates[TENURE] / rates[name]))
    return samples


async def idle(store: Store, pause_s: float, for_s: float, calls: int) -> list[Sample]:
    """Compare a member with the reader and one without, at once and each on its own server."""
    (folder := store.directory / "baseline").mkdir()
    async with AsyncExitStack() as stack:
        other = stack.enter_context(open_store("postgresql", folder))
        baseline = await stack.enter_async_context(started(TENURE, other, has_reader=False))
        side = await stack.enter_async_context(started(TENURE, store))
        await _drain_s(side, 1, 1)
        await asyncio.sleep(pause_s)
        before = _cpu_s(side, store), _cpu_s(baseline, other)
        await asyncio.sleep(for_s)
        used = 100 * (_cpu_s(side, store) - before[0]) / for_s
        unused = 100 * (_cpu_s(baseline, other) - before[1]) / for_s
        rng = random.Random(SEED)
        for _ in range(calls):
            await asyncio.sleep(pause_s + rng.uniform(*GAP_S))
            await side.commit([0])
        delays_s = await side.delays_s()
    text = f"from commit to handler, after {pause_s:g} s without a call"
    woken = Metric("after_pause", "ms", text, 250, by_worst=True)
    return [
        (Metric("idle_with", "%", "of a core, for a member with `SqlOutbox` and its server"), used),
        (Metric("idle_without", "%", "the same without `SqlOutbox`"), unused),
        (Metric("idle_polling", "%", f"their difference, over {for_s:g} s", 1), used - unused),
        *((woken, 1000 * delay_s) for delay_s in delays_s),
    ]


async def backlogs(store: Store, large: int) -> list[Sample]:
    """One round. Each backlog gets a new member, because that keeps its peak of memory."""
    samples: list[Sample] = []
    for shape, (entities, text) in SHAPES.items():
        small = await _backlog(store, large // 10, entities)
        big = await _backlog(store, large, entities)
        for name, (unit, what) in COSTS.items():
            for size, count, costs in (("small", large // 10, small), ("large", large, big)):
                metric = Metric(f"{shape}_{name}_{size}", unit, f"{what}; {count:,} calls {text}")
                samples.append((metric, costs[name]))
            metric = Metric(f"{shape}_{name}_growth", "", "large divided by small", FLAT)
            samples.append((metric, big[name] / small[name]))
    return samples


async def _backlog(store: Store, count: int, entities: int) -> dict[str, float]:
    """Return each of `COSTS`."""
    async with started(TENURE, store) as side:
        await _drain_s(side, entities, entities)
        await side.commit(number % entities for number in range(count))
        before_s = _cpu_s(side, store)
        took_s = max(await side.delays_s())
        used_s = _cpu_s(side, store) - before_s
        return {"time": 1e6 * took_s / count, "cpu": 1e6 * used_s / count, "memory": _peak_mb(side)}


async def among_failures(store: Store, each: int, calls: int) -> list[Sample]:
    """One round: a healthy entity's calls, before and after those of the failing ones commit."""
    unread = f"SELECT NOT EXISTS (SELECT FROM tenure_{CLUSTER}.tenure_outbox WHERE NOT is_held)"
    async with started(TENURE, store) as side:
        await _drain_s(side, 1, 1)
        alone_ms = await _median_ms(side, calls, 1)
        await side.commit_failing(f"failing-{n % FAILING}" for n in range(FAILING * each))
        first_s = await _drain_s(side, 1, 1)
        await side.until("the failing calls", lambda: side.has(unread))
        beside_ms = await _median_ms(side, calls, 1)
        peak_mb = _peak_mb(side)
    text = f"beside {FAILING} failing entities with {each:,} calls each"
    return [
        (Metric("healthy_alone", "ms", f"from commit to handler; {calls} calls"), alone_ms),
        (Metric("healthy_beside", "ms", f"the same {text}"), beside_ms),
        (Metric("healthy_growth", "", "beside divided by alone", 2), beside_ms / alone_ms),
        (Metric("healthy_first", "s", "for a call just after all those have committed"), first_s),
        (Metric("failing_memory", "MB", "the member's peak"), peak_mb),
    ]


async def _drain_s(side: Side, count: int, entities: int) -> float:
    await side.commit(number % entities for number in range(count))
    return max(await side.delays_s())


async def _median_ms(side: Side, calls: int, entities: int = ENTITIES) -> float:
    rng = random.Random(SEED)
    for number in range(calls):
        await asyncio.sleep(rng.uniform(*GAP_S))
        await side.commit([number % entities])
    return 1000 * statistics.median(await side.delays_s())


def _cpu_s(side: Side, store: Store) -> float:
    assert store.server is not None
    return cpu_s(side.worker.process.pid) + server_cpu_s(store.server.pid)


def _peak_mb(side: Side) -> float:
    status = Path(f"/proc/{side.worker.process.pid}/status").read_text()
    return int(re.findall(r"VmHWM:\s*(\d+) kB", status)[0]) * 1024 / 1e6
