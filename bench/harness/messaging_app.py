"""The tenure side of the messaging workloads, written against the public API.

`receive` and `drive` are applications for `python -m node --app`. A singleton only serves to find
the plain actor that is measured. Running this module serves the local workloads.
"""

from __future__ import annotations

import asyncio
import gc
from collections import deque
from time import perf_counter
from typing import Any

import uvloop

from bench.harness.driver import ROWS, Driver, Figures, Ledger, RefusedError, TellRow
from bench.harness.session import report_failure, resident_bytes, say, serve
from node import Actor, ActorRef, ActorSystem, Ask, message, on

DIRECTORY = "bench-directory"
ANSWER_TIMEOUT_S = 30.0
SPAWN_COUNT = 100_000
FLOOR_BATCH = 64

_tasks: list[asyncio.Task[None]] = []  # The event loop holds tasks only weakly.


@message("bench.blob")
class Blob:
    """A numbered message with a payload."""

    number: int
    data: bytes


@message("bench.count")
class Count(Ask[int]):
    """Asks how many tells have arrived."""


@message("bench.totals")
class AskTotals(Ask[list[int]]):
    """Asks for the receiver's totals."""


@message("bench.where")
class Where(Ask[ActorRef[Any]]):
    """Asks for the actor to measure."""


class Receiver(Actor):
    def __init__(self) -> None:
        self.ledger = Ledger()

    @on(Blob)
    def blob(self, msg: Blob) -> None:
        self.ledger.told(msg.number, msg.data)

    @on(Count)
    def count(self, msg: Count) -> int:
        return self.ledger.asked()

    @on(AskTotals)
    def totals(self, msg: AskTotals) -> list[int]:
        return self.ledger.totals()


class Directory(Actor):
    """A singleton that hands out a direct reference to the receiver."""

    def __init__(self) -> None:
        self.receiver = self.context.spawn(Receiver, name="receiver")

    @on(Where)
    def where(self, msg: Where) -> ActorRef[Any]:
        return self.receiver


class Idle(Actor):
    """An actor with one field, for measuring memory."""

    def __init__(self, number: int) -> None:
        self.number = number

    @on(Count)
    def count(self, msg: Count) -> int:
        return self.number


class OurSide:
    """A `Side` for a local or remote reference."""

    def __init__(self, ref: ActorRef[Any]) -> None:
        self._ref = ref
        self._count = Count()
        self.tell = ref.tell
        self.message = Blob

    async def ask(self) -> int:
        return await self._ref.ask(self._count, timeout_s=ANSWER_TIMEOUT_S)

    async def totals(self) -> list[int]:
        return await self._ref.ask(AskTotals(), timeout_s=ANSWER_TIMEOUT_S)


def receive(system: ActorSystem) -> None:
    """Start the receiving member and report its address."""
    system.cluster.singleton.start(type_name=DIRECTORY, actor=Directory)
    say(address=system.cluster.self_id.address)


def drive(system: ActorSystem) -> None:
    """Start the driving member, which serves workloads until stdin closes."""
    _tasks.append(asyncio.get_running_loop().create_task(_drive(system)))
    _tasks[-1].add_done_callback(report_failure)


async def _drive(system: ActorSystem) -> None:
    directory = system.cluster.singleton.start_proxy(type_name=DIRECTORY)
    remote = Driver(OurSide(await directory.ask(Where(), timeout_s=ANSWER_TIMEOUT_S)))
    local = Driver(OurSide(system.spawn(Receiver, name="local")))
    view = await system.cluster.up(2)
    [data_port] = [one.data_port for one in view.members if one.id != view.self_id]

    async def perform(row: str, for_s: float) -> Figures:
        return await (local if row.startswith("local_") else remote).run(row, for_s)

    await serve(perform, data_port=data_port)
    await system.leave()


async def local() -> None:
    """Serve the single-process workloads."""
    async with ActorSystem() as system:
        driver = Driver(OurSide(system.spawn(Receiver, name="receiver")))

        async def perform(row: str, for_s: float) -> Figures:
            match row:
                case "floor":
                    return await floor(for_s)
                case "spawn":
                    return await spawn(system)
            return await driver.run(row, for_s)

        await serve(perform)


class _Box:
    """A minimal mailbox: a queue, and one scheduled callback while it is not empty."""

    __slots__ = ("_handler", "_loop", "_queue", "_scheduled")

    def __init__(self, loop: asyncio.AbstractEventLoop, handler: Any) -> None:
        self._loop = loop
        self._handler = handler
        self._queue: deque[object] = deque()
        self._scheduled = False

    def tell(self, item: object) -> None:
        self._queue.append(item)
        if not self._scheduled:
            self._scheduled = True
            self._loop.call_soon(self._turn)

    def _turn(self) -> None:
        queue, handler = self._queue, self._handler
        pop = queue.popleft
        for _ in range(FLOOR_BATCH):
            if not queue:
                self._scheduled = False
                return
            handler(pop())
        self._loop.call_soon(self._turn)


async def floor(for_s: float) -> Figures:
    """Run `local_tell` on a bare deque with `call_soon`, as an upper bound for any actor
    library."""
    row = ROWS["local_tell"]
    assert isinstance(row, TellRow)
    arrived = 0

    def handler(_item: object) -> None:
        nonlocal arrived
        arrived += 1

    box = _Box(asyncio.get_running_loop(), handler)
    items = [Blob(number, b"") for number in range(row.window)]
    told = 0
    begun_at = perf_counter()
    end_at = begun_at + for_s
    while perf_counter() < end_at:
        for item in items:
            box.tell(item)
        told += row.window
        await asyncio.sleep(0)
    while arrived < told:  # noqa: ASYNC110 - only loop iterations are needed
        await asyncio.sleep(0)
    return {"n": told, "per_s": told / (perf_counter() - begun_at)}


async def spawn(system: ActorSystem) -> Figures:
    """Measure the spawn rate and memory per actor. Requires a fresh process."""
    gc.collect()
    before_bytes = resident_bytes()
    begun_at = perf_counter()
    refs = [system.spawn(Idle, number) for number in range(SPAWN_COUNT)]
    last = await refs[-1].ask(Count(), timeout_s=ANSWER_TIMEOUT_S)
    elapsed_s = perf_counter() - begun_at
    del refs  # The system keeps the actors alive.
    gc.collect()
    each_bytes = (resident_bytes() - before_bytes) / SPAWN_COUNT
    if last != SPAWN_COUNT - 1:
        raise RefusedError(f"the last of {SPAWN_COUNT} actors replied with number {last}")
    return {"n": SPAWN_COUNT, "per_s": SPAWN_COUNT / elapsed_s, "bytes": each_bytes}


if __name__ == "__main__":
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        runner.run(local())
