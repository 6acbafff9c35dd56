"""Awaits that go through the run queue: those of concurrent jobs, and of many busy entities."""

from __future__ import annotations

import asyncio
import contextlib
import random
import socket
from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Any

from bench.paths.measuring import Cost, Ratio, cpu_time
from node import Actor, ActorSystem, Ask, Entity, Run, command, job, message, on

AWAITS = 6000  # of one round, shared by its entities
TIMEOUT_S = 600
TARGET = 4
CHUNK = bytes(100)
CHUNKS = 15_000  # of one round, as in a hundred streamed replies
PAUSE_MAX_S = 0.05  # 40 chunks a second for each reply, which leaves the event loop idle at times
PAUSES = random.Random(1)
FEW, MANY = 32, 3000


async def request(depth: int) -> None:
    """Suspend `depth` calls deep, as an HTTP client does. Each call has some variables."""
    method, url, retries = "GET", "/", 0
    headers, body, trace = {"accept": "*/*"}, b"", [depth]
    await (request(depth - 1) if depth else asyncio.sleep(0))
    del method, url, headers, body, retries, trace


async def without_timeout(count: int, depth: int) -> None:
    for _ in range(count):
        await request(depth)


async def in_one_timeout(count: int, depth: int) -> None:
    async with asyncio.timeout(TIMEOUT_S):
        await without_timeout(count, depth)


async def in_own_timeouts(count: int, depth: int) -> None:
    for _ in range(count):
        await in_one_timeout(1, depth)


async def in_tasks(count: int, depth: int) -> None:
    async with asyncio.timeout(TIMEOUT_S):
        await asyncio.gather(*(without_timeout(count // 4, depth) for _ in range(4)))


async def read_chunk(reader: asyncio.StreamReader, depth: int) -> bytes:
    """Like `request`, but the event loop wakes it for a socket."""
    method, url, retries = "GET", "/", 0
    headers, body, trace = {"accept": "*/*"}, b"", [depth]
    chunk = await (read_chunk(reader, depth - 1) if depth else reader.readexactly(len(CHUNK)))
    del method, url, headers, body, retries, trace
    return chunk


async def from_socket(count: int, depth: int, pause_s: float = 0.0) -> None:
    """Read chunks that arrive up to `pause_s` apart. Every read has to wait."""
    loop = asyncio.get_running_loop()
    near, far = socket.socketpair()
    reader, writer = await asyncio.open_connection(sock=near)
    with far, contextlib.closing(writer):
        async with asyncio.timeout(TIMEOUT_S):
            for _ in range(count):
                loop.call_later(pause_s * PAUSES.random(), far.sendall, CHUNK)
                assert await read_chunk(reader, depth) == CHUNK


async def from_slow_socket(count: int, depth: int) -> None:
    await from_socket(count, depth, PAUSE_MAX_S)


SHAPES = {
    each.__name__: each
    for each in (
        from_socket,
        from_slow_socket,
        without_timeout,
        in_one_timeout,
        in_own_timeouts,
        in_tasks,
    )
}


async def crawl(shape: str, count: int, depth: int) -> int:
    await SHAPES[shape](count, depth)
    return count


class Crawler(Entity[int], name="bench-crawler"):
    """Runs the same awaits in a command or as a job's step."""

    @command
    async def now(self, shape: str, count: int, depth: int) -> int:
        return await crawl(shape, count, depth)

    @command
    def later(self, shape: str, count: int, depth: int) -> None:
        self.work.start("crawl", shape, count, depth)

    @job
    async def work(self, run: Run, shape: str, count: int, depth: int) -> int:
        return await run.step("crawl", crawl, shape, count, depth)


@message("bench.paths.await_ten_times")
class AwaitTenTimes(Ask[int]):
    pass


class Busy(Actor):
    """An entity without a journal, whose commit would hide the cost of its awaits."""

    def __init__(self, _entity_id: str) -> None:
        pass

    @on(AwaitTenTimes)
    async def await_ten_times(self, _request: AwaitTenTimes) -> int:
        for _ in range(10):
            await asyncio.sleep(0)
        return 10


async def _in_job(crawler: Any, *arguments: object) -> object:
    await crawler.later(*arguments)
    return await crawler.work.result("crawl")


async def _in_command(crawler: Any, *arguments: object) -> object:
    return await crawler.now(*arguments)


def _crawls(
    crawlers: Any, jobs: int, shape: str, depth: int, awaits: int = AWAITS
) -> tuple[Cost, Cost]:
    """Return the cost of an await in concurrent jobs, and in as many commands."""
    count = awaits // jobs

    def cost(how: Callable[..., Awaitable[object]]) -> Cost:
        async def work() -> None:
            calls = (how(crawlers[str(each)], shape, count, depth) for each in range(jobs))
            assert await asyncio.gather(*calls) == [count] * jobs

        return cpu_time(work, awaits)

    return cost(_in_job), cost(_in_command)


def _handlers(entities: Any, count: int) -> Cost:
    """Return the cost of a handler while `count` entities have one caller each."""
    refs, asks = [entities[str(each)] for each in range(count)], 2 * MANY // count

    async def call(ref: Any) -> None:
        for _ in range(asks):
            assert await ref.ask(AwaitTenTimes(), TIMEOUT_S) == 10

    return cpu_time(lambda: asyncio.gather(*map(call, refs)), asks * count)


async def ratios(system: ActorSystem) -> AsyncIterator[Ratio]:
    """Yield the rows of this part."""
    crawlers = system.host(Crawler)
    for name, note, shape, guard in (
        ("await_of_socket_in_jobs", "40 a second each", "from_slow_socket", 4.0),
        ("await_of_busy_socket_in_jobs", "without pauses", "from_socket", 8.5),
    ):
        costs = _crawls(crawlers, 100, shape, 10, CHUNKS)
        text = f"100 jobs against commands, chunks from sockets, {note}, 10 calls deep in a timeout"
        yield Ratio(name, text, *costs, guard=guard)
    for name, note, jobs, shape, depth, guard in (
        ("await_in_jobs", "10 calls deep in a timeout", 100, "in_one_timeout", 10, 8.5),
        ("await_in_jobs_untimed", "10 calls deep", 100, "without_timeout", 10, 7),
        ("await_in_jobs_shallow", "1 call deep in a timeout", 100, "in_one_timeout", 0, 10),
        ("await_in_jobs_deep", "40 calls deep in a timeout", 300, "in_one_timeout", 40, 7),
        ("await_in_jobs_timed", "each in its own timeout", 20, "in_own_timeouts", 5, 4),
        ("await_in_tasks_of_jobs", "4 tasks each in a timeout", 50, "in_tasks", 5, 10),
    ):
        costs = _crawls(crawlers, jobs, shape, depth)
        text, target = f"{jobs} jobs against commands, {note}", TARGET if guard > TARGET else None
        yield Ratio(name, text, *costs, guard=guard, target=target)

    entities = system.cluster.sharding.start(type_name="bench-busy", actor=Busy)
    costs = _handlers(entities, MANY), _handlers(entities, FEW)
    note = f"a handler with ten awaits among {MANY:,} entities and among {FEW}"
    yield Ratio("busy_entities", note, *costs, guard=4)
    yield Ratio(
        "busy_entities_collected", f"{note}, with collections", *costs, guard=5, collects=True
    )
