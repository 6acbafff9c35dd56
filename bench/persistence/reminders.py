"""The cost of one reminder among few and among many, and how long many block the event loop."""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import statistics
import tempfile
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from pathlib import Path
from typing import ClassVar

import uvloop

from bench.harness import flags
from bench.harness.databases import KINDS, open_store
from bench.reporting.report import Metric, draw, publish
from node import ActorSystem, Entity, command, query
from node.management.messages import Request
from node.management.routes import Routes
from node.tuning import tune_process

SIZES = {
    "reminders": (100_000, 2_000, "reminders of the large entity; the small one has a hundredth"),
    "calls": (200, 10, "reminders that are set, cancelled and fired per round"),
    "rounds": (3, 1, "rounds"),
}
BATCH = 500  # reminders per command
SOON_S = 1500.0  # a start reads the attempt record of a reminder that is this near
BURST_MAX = 2_000  # the reminders of a burst that are awaited
PATIENCE_S = 120.0
RATIO_MAX = 1.5
BLOCK_MAX_MS = 100.0

Samples = dict[str, list[float]]


class Show(Entity[int], name="bench-show"):
    fired: ClassVar[asyncio.Queue[None]]

    def pre_start(self) -> None:
        """With this hook, a start also looks for postponed reminders."""

    @command
    def hold(self, first: int, count: int, delay_s: float) -> None:
        self.state += 1
        for seat in range(first, first + count):
            self.reminders.once(f"hold/{seat}", delay_s, self.release.message(seat))

    @command
    def buy(self, seat: int) -> None:
        self.state += 1
        self.reminders.cancel(f"hold/{seat}")

    @command(internal=True)
    def release(self, seat: int) -> None:
        self.state += 1
        Show.fired.put_nowait(None)

    @command
    def close(self) -> None:
        self.erase()

    @query
    def changes(self) -> int:
        return self.state


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--store", choices=KINDS, help="one journal instead of both")
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    many, rounds, rows = sizes["reminders"], sizes["rounds"], []
    tune_process()
    for kind in [arguments.store] if arguments.store else KINDS:
        with tempfile.TemporaryDirectory() as directory, open_store(kind, Path(directory)) as store:
            small, large, blocks = uvloop.run(
                _measure(store.new_url(), many, sizes["calls"], rounds)
            )
        for what, times in large.items():
            name = f"{kind}, {what}"
            rows.append(Metric(name, "µs", f"among {many:,}").row(times, len(times)))
            if what in small:
                ratios = [a / b for a, b in zip(times, small[what], strict=True)]
                ratio = Metric(f"{name}: large / small", "×", target=RATIO_MAX)
                rows.append(ratio.row(ratios, rounds))
        for what, times in blocks.items():
            block = Metric(
                f"{kind}, longest block: {what}", "ms", target=BLOCK_MAX_MS, by_worst=True
            )
            rows.append(block.row(times, len(times)))
    draw("bench reminders", rows, with_p95=False)
    return publish(arguments.json, "reminders", sizes, rows)


def _member(url: str) -> ActorSystem:
    return ActorSystem(port=0, found=True, journal=url)


@contextlib.asynccontextmanager
async def _watch(blocks: list[float]) -> AsyncIterator[None]:
    """Record the longest CPU time between two turns of the loop, which other load cannot raise."""
    longest_s = 0.0

    async def tick() -> None:
        nonlocal longest_s
        while True:
            before = time.thread_time()
            await asyncio.sleep(0.001)
            longest_s = max(longest_s, time.thread_time() - before)

    task = asyncio.create_task(tick())
    await asyncio.sleep(0)
    try:
        yield
        await asyncio.sleep(0.1)
    finally:
        task.cancel()
    blocks.append(1000 * longest_s)


async def _us(call: Awaitable[object]) -> float:
    began_at = time.perf_counter()
    await call
    return 1e6 * (time.perf_counter() - began_at)


async def _started(show: Show) -> None:
    await show.changes.options(timeout_s=PATIENCE_S)()


async def _fill(show: Show, count: int, delay_s: float) -> None:
    for first in range(0, count, BATCH):
        await show.hold(first, min(BATCH, count - first), delay_s)


async def _fire(show: Show, seat: int) -> None:
    await show.hold(seat, 1, 0.0)
    await asyncio.wait_for(Show.fired.get(), PATIENCE_S)


OPERATIONS: dict[str, Callable[[Show, int], Awaitable[object]]] = {
    "set": lambda show, seat: show.hold(seat, 1, SOON_S / 2),
    "cancel": lambda show, seat: show.buy(seat),
    "set and fire": _fire,
}


async def _compare(shows: Sequence[Show], seats: range, samples: Sequence[Samples]) -> None:
    """Add each entity's median for each operation. They take turns, to share stalls."""
    for what, call in OPERATIONS.items():
        turns = [[await _us(call(show, seat)) for show in shows] for seat in seats]
        for found, times in zip(samples, zip(*turns, strict=True), strict=True):
            found[what].append(statistics.median(times))


async def _measure(url: str, many: int, calls: int, rounds: int) -> tuple[Samples, ...]:
    """Return the times of the small and of the large entity, and the blocks of the large one."""
    small: Samples = defaultdict(list)
    large: Samples = defaultdict(list)
    blocks: Samples = defaultdict(list)
    few = many // 100
    Show.fired = asyncio.Queue()
    async with _member(url) as system:
        shows = system.host(Show)
        await _fill(shows["small"], few, SOON_S)
        await _fill(shows["large"], many, SOON_S)
    for _ in range(rounds):
        async with contextlib.AsyncExitStack() as stack:
            shows = (await stack.enter_async_context(_member(url))).host(Show)
            await shows["empty"].changes()
            small["start, per reminder"].append(await _us(_started(shows["small"])) / few)
            async with _watch(blocks["start"]):
                large["start, per reminder"].append(await _us(_started(shows["large"])) / many)
            seats = range(many, many + calls)
            await _compare([shows["small"], shows["large"]], seats, [small, large])
            async with _watch(blocks["stop"]):
                await stack.aclose()
    async with _member(url) as system:
        show = system.host(Show)["large"]
        await _started(show)
        async with _watch(blocks["tenure work list"]):
            wanted = {"type": "bench-show", "id": "large"}
            request = Request("GET", "/work", "127.0.0.1", {}, b"", wanted)
            assert (await Routes(system, None).answer(request)).status == 200
        close = show.close.options(timeout_s=PATIENCE_S)
        async with _watch(blocks["erasure"]):
            large["erasure, per reminder"].append(await _us(close()) / many)
    await _burst(url, many, large, blocks)
    return small, large, blocks


async def _burst(url: str, many: int, large: Samples, blocks: Samples) -> None:
    """Make all reminders due at one instant, and time the first ones and a caller among them."""
    count = min(many // 2, BURST_MAX)
    async with _member(url) as system:
        show = system.host(Show)["burst"]
        due_at = time.monotonic() + 1 + many / 5_000
        for first in range(0, many, BATCH):
            await show.hold(first, min(BATCH, many - first), max(0.0, due_at - time.monotonic()))
        async with _watch(blocks["burst"]), asyncio.timeout(PATIENCE_S):
            await Show.fired.get()
            began_at = time.perf_counter()
            for _ in range(count):
                await Show.fired.get()
            large["burst, per reminder"].append(1e6 * (time.perf_counter() - began_at) / count)
            large["a command in the burst"].append(await _us(show.buy(0)))
