"""How late a job gets the timeouts around its steps, which are stored before they fire.

All timeouts have one deadline. They are in `one_job`, or in one job each of `many_entities`. The
journal is in memory, and each of its calls takes 5 ms. No job ends before the last timeout has
fired. The rows `unstored` have the timeouts inside the steps, which shows the delay that the member
has without storing them. `unfired` compares the CPU time of a step under a timeout that never fires
with that of a step without one, on a journal without a delay.

The collector is tuned as by the `tenure` command. A full collection would add its own pause.
"""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import gc
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field

import uvloop

from bench.harness import flags
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish
from node import ActorSystem, Entity, Run, command, job
from node.journal.memory import MemoryJournal
from node.tuning import tune_process

PAGE = Page("timeouts.md", "Timeouts around steps", __doc__ or "")
SIZES = {"rounds": (5, 1, "rounds"), "steps": (2_000, 50, "steps that time out together")}
COMMIT_S = 0.005
LATE_MAX_S = 1.0
START_S = 0.003  # for each step to begin before the deadline
ROUND_MAX_S = 120.0


@dataclass
class _Round:
    is_stored: bool = True
    deadline: float = 0.0  # in `time.monotonic`
    begun: int = 0  # steps
    fired_at: list[float] = field(default_factory=list)
    is_over: asyncio.Event = field(default_factory=asyncio.Event)


class Patient(Entity[None], name="bench-timeouts"):
    def __init__(self, entity_id: str, seen: _Round) -> None:
        self.seen = seen

    @command
    def begin(self, count: int) -> None:
        self.expire.start("expire", count)

    @command
    def begin_in_time(self, count: int, is_timed: bool) -> None:
        self.in_time.start("in time", count, is_timed)

    @job(running_max=100_000)
    async def expire(self, run: Run, count: int) -> None:
        seen = self.seen

        async def hang() -> None:
            seen.begun += 1
            await seen.is_over.wait()

        async def time_out(call: Callable[[], Awaitable[None]]) -> None:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(seen.deadline - time.monotonic()):
                    await call()
            seen.fired_at.append(time.monotonic())
            await seen.is_over.wait()

        def one(name: str) -> Awaitable[None]:
            if seen.is_stored:
                return time_out(lambda: run.step(name, hang))
            return run.step(name, time_out, hang)

        await (run.gather(*(one(str(each)) for each in range(count))) if count > 1 else one("0"))

    @job
    async def in_time(self, run: Run, count: int, is_timed: bool) -> float:
        began_s = time.process_time()
        for number in range(count):
            async with asyncio.timeout(60) if is_timed else contextlib.nullcontext():
                await run.step(str(number), int)
        return time.process_time() - began_s


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    rounds, steps, rows = sizes["rounds"], sizes["steps"], []
    tune_process()
    for name, jobs in (("one_job", 1), ("many_entities", steps)):
        stored = Metric(name, "s", "the last timeout's delay", LATE_MAX_S, by_worst=True)
        for metric in (stored, Metric(f"{name}_unstored", "s")):
            played = (_latest_s(jobs, steps // jobs, metric is stored) for _ in range(rounds))
            rows.append(metric.row(list(map(uvloop.run, played)), rounds))
    ratios = [uvloop.run(_unfired_ratio(steps)) for _ in range(rounds)]
    rows.append(Metric("unfired", "×", "/ no timeout").row(ratios, rounds))
    draw("bench timeouts", rows, with_p95=False)
    if arguments.results is not None:
        spelled = "python -m bench timeouts" + flags.spelled(arguments, "quick", *SIZES)
        PAGE.write(arguments.results, "Results", spelled, rows)
    return publish(arguments.json, "timeouts", sizes, rows)


async def _latest_s(jobs: int, count: int, is_stored: bool) -> float:
    """Return how long after their deadline the last of the timeouts has fired."""
    journal, seen = MemoryJournal(), _Round(is_stored)
    journal.faults.delay_s = COMMIT_S
    gc.collect()  # the members of earlier rounds
    async with ActorSystem(port=0, found=True, journal=journal) as system:
        patients = system.host(Patient, seen)
        async with asyncio.timeout(ROUND_MAX_S):
            seen.deadline = time.monotonic() + 1 + START_S * jobs * count
            for first in range(0, jobs, 100):
                names = map(str, range(first, min(first + 100, jobs)))
                await asyncio.gather(*(patients[name].begin(count) for name in names))
            while len(seen.fired_at) < jobs * count:  # noqa: ASYNC110
                await asyncio.sleep(0.05)
        seen.is_over.set()
    if seen.begun < jobs * count:
        raise RuntimeError("some steps had not begun by their deadline; use an idle machine")
    return max(seen.fired_at) - seen.deadline


async def _unfired_ratio(count: int) -> float:
    async def cpu_s(name: str, *, is_timed: bool) -> float:
        await patients[name].begin_in_time(count, is_timed)
        return await patients[name].in_time.result("in time")

    async with ActorSystem(port=0, found=True, journal=MemoryJournal()) as system:
        patients = system.host(Patient, _Round())
        await cpu_s("warm-up", is_timed=True)
        return await cpu_s("timed", is_timed=True) / await cpu_s("plain", is_timed=False)
