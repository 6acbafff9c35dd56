"""Measure whether a query, or the change of one entry, costs more with 100 times the data,
and what `history=` costs.

The former ratios are of this process's CPU time, which includes SQLite but not a PostgreSQL server.
"""

from __future__ import annotations

import asyncio
import itertools
import time
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from bench.harness.databases import Store
from bench.reporting.report import Metric, Row
from node import ActorRef, ActorSystem, Ask, DurableActor, DurableMap, message, on

SMALL, LARGE = 30, 3000
LINE_BYTES = 100
FULL_LINE_BYTES = 672  # 100,000 of these are 64 MiB
LINES_PER_COMMIT = 1000
ASK_S = 120.0
RATIO_MAX = 1.5
WRITERS, HISTORY_RATIO_MAX = 64, 1.25


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """`asks` is per round and actor. `entries` is the size of the map that is recovered."""

    rounds: int
    asks: int
    entries: int


@dataclass
class Line:
    """A part of a history."""

    role: str
    text: str


@message("bench.state.append")
class Append(Ask[None]):
    """Add lines."""

    count: int
    line_bytes: int = LINE_BYTES


@message("bench.state.edit")
class Edit(Ask[None]):
    """Change the line in the middle."""


@message("bench.state.count", read_only=True)
class Count(Ask[int]):
    """Return the number of lines."""


@message("bench.state.count-from-memory", read_only=True, from_memory=True)
class CountFromMemory(Ask[int]):
    """Return the number of confirmed lines."""


class InState(DurableActor[list[Line]]):
    """Has its lines in its state."""

    @on(Append)
    def append(self, msg: Append) -> None:
        self.state += [Line("user", "x" * msg.line_bytes) for _ in range(msg.count)]

    @on(Count, CountFromMemory)
    def count(self, msg: Count | CountFromMemory) -> int:
        return len(self.state)


class InMap(DurableActor[None]):
    """Has its lines in a map."""

    lines = DurableMap[int, Line]()

    @on(Append)
    def append(self, msg: Append) -> None:
        for _ in range(msg.count):
            self.lines[len(self.lines)] = Line("user", "x" * msg.line_bytes)

    @on(Edit)
    def edit(self, msg: Edit) -> None:
        key = len(self.lines) // 2
        line = self.lines[key]
        line.role = line.role.swapcase()
        self.lines[key] = line

    @on(Count)
    def count(self, msg: Count) -> int:
        return len(self.lines)


@message("bench.state.rename", idempotency_key="key")
class Rename(Ask[None]):
    """Change a small state, with a receipt as for a method."""

    key: str


class Small(DurableActor[Line]):
    """Has a state of about `LINE_BYTES`."""

    def __init__(self) -> None:
        self.state = Line("user", "x" * LINE_BYTES)

    @on(Rename)
    def rename(self, msg: Rename) -> None:
        self.state.role = msg.key


class WithHistory(Small, history=timedelta(days=7)):
    """Also records each change."""


def run(store: Store, plan: Plan) -> list[Row]:
    """Run the plan on one store."""
    rows = []
    for name, what, actor, msg in (
        ("query_ratio", "a query", InState, Count()),
        ("memory_read_ratio", "a read from memory", InState, CountFromMemory()),
        ("entry_ratio", "a change of one entry", InMap, Edit()),
    ):
        metric = Metric(name, "×", f"CPU of {what} with {LARGE:,} lines against {SMALL}", RATIO_MAX)
        ratios = asyncio.run(_ratios(store.new_url(), actor, msg, plan))
        rows.append(metric.row(ratios, plan.rounds))
    note = f"time of writes with history= against without, by {WRITERS} callers in the member"
    ratios = asyncio.run(_history_ratios(store.new_url(), plan))
    rows.append(Metric("history_ratio", "×", note, HISTORY_RATIO_MAX).row(ratios, plan.rounds))
    took_s, step_s = asyncio.run(_recovery(store.new_url(), plan.entries))
    note = f"{plan.entries:,} entries of {FULL_LINE_BYTES} bytes"
    rows.append(Metric("map_recovery", "s", note).row([took_s], 1))
    step = Metric("map_recovery_step", "ms", "the event loop's most CPU between two 1 ms timers")
    return [*rows, step.row([step_s * 1000], 1)]


async def _ratios(url: str, actor: type[InState | InMap], msg: Ask[Any], plan: Plan) -> list[float]:
    async def cpu_s(ref: ActorRef[Any]) -> float:
        start = time.process_time()
        for _ in range(plan.asks):
            await ref.ask(msg, ASK_S)
        return time.process_time() - start

    async with ActorSystem(journal=url) as system:
        small = system.spawn(actor, persistence_id="state/small")
        large = system.spawn(actor, persistence_id="state/large")
        await small.ask(Append(SMALL), ASK_S)
        await large.ask(Append(LARGE), ASK_S)
        return [await cpu_s(large) / await cpu_s(small) for _ in range(plan.rounds)]


async def _history_ratios(url: str, plan: Plan) -> list[float]:
    async def write(ref: ActorRef[Any]) -> None:
        for _ in range(max(1, plan.asks // 10)):
            await ref.ask(Rename(str(next(keys))), ASK_S)

    async def took_s(refs: list[ActorRef[Any]]) -> float:
        start = time.perf_counter()
        await asyncio.gather(*map(write, refs))
        return time.perf_counter() - start

    keys = itertools.count()
    async with ActorSystem(journal=url) as system:
        plain, recorded = (
            [system.spawn(cls, persistence_id=f"{cls.__name__}/{n}") for n in range(WRITERS)]
            for cls in (Small, WithHistory)
        )
        await took_s(plain + recorded)
        return [await took_s(recorded) / await took_s(plain) for _ in range(plan.rounds)]


async def _recovery(url: str, entries: int) -> tuple[float, float]:
    """Return the time until a new instance replies, and the loop's longest step meanwhile."""
    async with ActorSystem(journal=url) as system:
        ref = system.spawn(InMap, persistence_id="state/full")
        for done in range(0, entries, LINES_PER_COMMIT):
            await ref.ask(Append(min(LINES_PER_COMMIT, entries - done), FULL_LINE_BYTES), ASK_S)
    async with ActorSystem(journal=url) as system:
        start, step_s = time.perf_counter(), 0.0
        ref = system.spawn(InMap, persistence_id="state/full")
        reply = asyncio.ensure_future(ref.ask(Count(), ASK_S))
        while not reply.done():
            before = time.thread_time()
            await asyncio.sleep(0.001)
            step_s = max(step_s, time.thread_time() - before)
        if reply.result() != entries:
            raise RuntimeError(f"the map has {reply.result()} of its {entries} entries")
        return time.perf_counter() - start, step_s
