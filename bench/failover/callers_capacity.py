"""Find the highest rate that a cluster sustains for callers that do not await their replies.

A closed loop only bounds that rate. Its asks move in batches and never exceed its callers. Asks at
a fixed rate arrive one by one, which costs more CPU time, and members refuse some once they queue.
"""

from __future__ import annotations

import math
import time
from collections.abc import Callable
from typing import NamedTuple

from bench.failover.callers_app import COVERED
from bench.failover.callers_cluster import CalledCluster, stop
from bench.harness.child import NotMeasuredError
from bench.harness.facts import boottime_s
from bench.reporting.report import percentile

CALLERS, PEAK_S = 64, 3.0
TRIALS = 5  # each halves the uncertainty, which starts as the peak
HELD_P99_S = 1.0
SAMPLED = 10


class Capacity(NamedTuple):
    """In asks per second. `peak` is the rate of a short closed loop."""

    sustained: float
    peak: float


def measure(cluster: CalledCluster, numbers: list[int], hold_s: float) -> Capacity:
    """Some trials overload the cluster, so use it for nothing else. Raises `NotMeasuredError`."""
    peak = _peak(cluster, numbers)
    return Capacity(highest(lambda rate: _holds(cluster, numbers, rate, hold_s), peak), peak)


def highest(holds: Callable[[float], bool], bound: float) -> float:
    """Bisect the rates below `bound`, and return the highest that has held."""
    low, high = 0.0, bound
    for _ in range(TRIALS):
        rate = (low + high) / 2
        if holds(rate):
            low = rate
        else:
            high = rate
    if not low:
        raise NotMeasuredError(
            f"failed: the cluster did not sustain even {high:.0f} asks per second: "
            "run the benchmark on an idle machine"
        )
    return low


def _peak(cluster: CalledCluster, numbers: list[int]) -> float:
    callers = cluster.survivors
    for index, caller in enumerate(callers):
        own = numbers[index :: len(callers)]
        caller.send("saturate", kind=COVERED, numbers=own, callers=CALLERS, for_s=PEAK_S)
    return float(sum(caller.reply()["rate"] for caller in callers))


def _holds(cluster: CalledCluster, numbers: list[int], rate: float, hold_s: float) -> bool:
    """A backlog that grows shows in the second half, whereas an early stall has passed by then."""
    cluster.offer(numbers, rate, SAMPLED)
    halfway_s = boottime_s() + hold_s / 2
    time.sleep(hold_s)
    seen = stop(*cluster.survivors)
    p99_s = percentile(seen.between(halfway_s, math.inf), 99) or 0.0
    failed = seen.errors.total()
    print(f"{rate:,.0f} asks per second: p99 {p99_s:.2f} s, {failed} failed", flush=True)
    return p99_s <= HELD_P99_S and not failed
