"""Measure two pieces of work in turns, so that the machine's load affects both alike."""

from __future__ import annotations

import gc
import statistics
import time
from collections.abc import Awaitable, Callable
from dataclasses import KW_ONLY, dataclass, replace

from bench.reporting.report import Metric, Row, shown

Cost = Callable[[], Awaitable[float]]
"""Does some work, and returns its CPU time in seconds per unit, such as one call."""


@dataclass(frozen=True)
class Ratio:
    """A row: the cost of `measured`, divided by that of `baseline`.

    A median above `guard` fails the run. `target` is a lower goal, which is only printed.
    """

    name: str
    note: str
    measured: Cost
    baseline: Cost
    _: KW_ONLY
    guard: float
    target: float | None = None
    collects: bool = False  # the garbage collector stays on


@dataclass(frozen=True)
class Count:
    """A row that does not depend on the machine, so one round suffices."""

    name: str
    note: str
    count: Callable[[], Awaitable[float]]
    _: KW_ONLY
    guard: float


def cpu_time(work: Callable[[], Awaitable[object]], units: int = 1) -> Cost:
    """Return the cost of `work` on the event loop's thread, which leaves out the journal's."""

    async def cost() -> float:
        began = time.thread_time()
        await work()
        return (time.thread_time() - began) / units

    return cost


async def measure(ratio: Ratio | Count, rounds: int) -> Row:
    """Return the row of a ratio or count. A ratio's first round warms up, and is not counted."""
    if isinstance(ratio, Count):
        metric = Metric(ratio.name, note=ratio.note, target=ratio.guard, is_guard=True)
        return metric.row([await ratio.count()], 1)
    await _round(ratio)
    gc.collect()
    gc.freeze()  # the collector's pauses would depend on the rows before this one
    pairs = [await _round(ratio) for _ in range(rounds)]
    metric = Metric(ratio.name, "×", target=ratio.guard, is_guard=True)
    row = metric.row([measured / baseline for measured, baseline in pairs], rounds)
    costs = (shown(1e6 * statistics.median(side), "µs") for side in zip(*pairs, strict=True))
    note = f"{ratio.note}: {' against '.join(costs)}"
    return replace(row, note=note if ratio.target is None else f"{note}; target {ratio.target:g}")


async def _round(ratio: Ratio) -> tuple[float, float]:
    return await _cost(ratio.measured, ratio.collects), await _cost(ratio.baseline, ratio.collects)


async def _cost(cost: Cost, collects: bool) -> float:
    gc.collect()
    if not collects:
        gc.disable()
    try:
        return await cost()
    finally:
        gc.enable()
