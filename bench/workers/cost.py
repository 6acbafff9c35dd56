"""The CPU time of a call, a worker's memory, and what grows over many calls and kills.

A leased singleton makes the calls, so each has deadlines. The figures include the keeper.
"""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import gc
import os
import tempfile
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from multiprocessing import get_context
from pathlib import Path
from typing import TYPE_CHECKING

from bench.harness import flags
from bench.harness.facts import cpu_s
from bench.reporting.report import Metric, Row, draw, publish
from bench.workers.faults import PAGE

if TYPE_CHECKING:
    from node import Workers

SIZES = {"calls": (50_000, 100, "calls"), "kills": (500, 3, "cancelled calls")}
ROUNDS = 10


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    import uvloop

    sizes = flags.chosen_sizes(arguments, SIZES)
    rows = uvloop.run(_in_singleton(**sizes))
    draw("bench worker-cost", rows, with_p95=False)
    if arguments.results is not None:
        command = "python -m bench worker-cost" + flags.spelled(arguments, "quick", *SIZES)
        PAGE.write(arguments.results, "Cost", command, rows)
    return publish(arguments.json, "worker-cost", sizes, rows)


async def _in_singleton(calls: int, kills: int) -> list[Row]:
    from node import Actor, ActorSystem, Workers

    started: asyncio.Future[asyncio.Task[list[Row]]] = asyncio.Future()

    class Caller(Actor):
        def pre_start(self) -> None:
            assert self.context.authority.token is not None
            started.set_result(self.context.create_task(_measure(Workers(1), calls, kills)))

    with tempfile.TemporaryDirectory() as directory:
        lease = f"sqlite:{directory}/leases.db"
        system = ActorSystem(port=0, found=True, lease=lease)
        async with system:
            system.cluster.singleton.start(type_name="caller", actor=Caller)
            return await (await started)


async def _measure(workers: Workers, calls: int, kills: int) -> list[Row]:
    member = os.getpid()
    with ProcessPoolExecutor(1, get_context("spawn")) as executor:
        in_executor = partial(asyncio.get_running_loop().run_in_executor, executor, os.getpid)
        in_worker: Callable[[], Awaitable[int]] = partial(workers.run, os.getpid)
        await _kill(workers, 1)
        theirs = [member, await in_executor()]
        ours = [member, await in_worker(), await workers.run(os.getppid)]
        await _cpu_ms(in_worker, ours, 1000)
        bare_mb = _usage(ours[1:])[0]
        before = _usage(ours)
        times = []
        ratios = []
        for _ in range(ROUNDS):
            times.append(await _cpu_ms(in_worker, ours, calls // ROUNDS or 1))
            ratios.append(times[-1] / await _cpu_ms(in_executor, theirs, calls // ROUNDS or 1))
        after_calls = _usage(ours)
        before_kills = _usage([member])
        await _kill(workers, kills)
        await in_worker()
        after_kills = _usage([member])
    rows = [
        Metric("CPU per call", "ms", "member, keeper and worker", 1.0).row(times, ROUNDS),
        Metric("CPU / ProcessPoolExecutor", "×").row(ratios, ROUNDS),
        Metric("bare worker", "MB", "private memory, with its keeper", 20.0).row([bare_mb], 1),
    ]
    for what, old, new in (
        (f"{calls:,} calls", before, after_calls),
        (f"{kills:,} kills", before_kills, after_kills),
    ):
        rows.append(Metric(f"memory growth, {what}", "MB", target=1.0).row([new[0] - old[0]], 1))
        descriptors = Metric(f"new descriptors, {what}", target=0, is_guard=True)
        rows.append(descriptors.row([new[1] - old[1]], 1))
    return rows


async def _cpu_ms(call: Callable[[], Awaitable[object]], pids: list[int], count: int) -> float:
    before_s = sum(map(cpu_s, pids))
    for _ in range(count):
        await call()
    return 1000 * (sum(map(cpu_s, pids)) - before_s) / count


async def _kill(workers: Workers, count: int) -> None:
    for _ in range(count):
        await workers.run(os.getpid)  # a cancellation spares a worker that is still starting
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(0.002):
                await workers.run(time.sleep, 60)


def _usage(pids: list[int]) -> tuple[float, int]:
    """Return the anonymous memory of these processes in MB, and their number of descriptors."""
    gc.collect()
    texts = [Path(f"/proc/{pid}/smaps_rollup").read_text() for pid in pids]
    kib = sum(int(text.partition("\nAnonymous:")[2].split()[0]) for text in texts)
    return kib * 1024 / 1e6, sum(len(os.listdir(f"/proc/{pid}/fd")) for pid in pids)
