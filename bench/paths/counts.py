"""What a client imports, and what a cold query asks of the database."""

from __future__ import annotations

import asyncio
import statistics
import subprocess
import sys
import tempfile
from collections.abc import AsyncIterator, Callable

from bench.harness.processes import ROOT
from bench.paths.measuring import Count
from node import ActorSystem, Entity, command, query
from node.journal.sqlite import SqliteJournal

MODULES_MAX = 40
ENTITIES = 9
TIMEOUT_S = 120
OF_ACTORS = ("claim", "load", "receipts", "values", "append")
CLIENT = """
import sys
from node import BlockingClient, Entity, command, job
before = set(sys.modules)
from node import {names}
print(*sys.modules.keys() - before)
"""


class Meter(Entity[int], name="bench-meter"):
    @command
    def set(self, value: int) -> None:
        self.state = value

    @query
    def read(self) -> int:
        return self.state


class CountingJournal(SqliteJournal):
    """Counts the transactions that actors cause."""

    requests = 0

    async def _run[T](self, method: str, work: Callable[[], T], *, writes: bool = False) -> T:
        self.requests += method.startswith(OF_ACTORS)
        return await super()._run(method, work, writes=writes)


def modules_added(names: str) -> set[str]:
    """Return the modules that importing these public names adds to a client of entities."""
    program = [sys.executable, "-c", CLIENT.format(names=names)]
    return set(subprocess.check_output(program, cwd=ROOT, text=True, timeout=TIMEOUT_S).split())


async def _modules() -> float:
    return len(await asyncio.to_thread(modules_added, "ActorSystem"))


async def _cold_query_requests() -> float:
    """Return the median, because the member's own records cause a few further requests."""
    counts = []
    with tempfile.TemporaryDirectory() as directory:
        journal = CountingJournal(f"{directory}/journal.db")
        try:
            async with ActorSystem(port=0, found=True, journal=journal) as system:
                meters = system.host(Meter)
                for number in range(ENTITIES):
                    await meters[str(number)].set.options(timeout_s=TIMEOUT_S)(number)
            async with ActorSystem(port=0, found=True, journal=journal) as system:
                meters = system.host(Meter)
                for number in range(ENTITIES):
                    journal.requests = 0
                    assert await meters[str(number)].read.options(timeout_s=TIMEOUT_S)() == number
                    counts.append(journal.requests)
        finally:
            await journal.close()
    return statistics.median(counts)


async def ratios(_system: ActorSystem) -> AsyncIterator[Count]:
    """Yield the rows of this part."""
    note = "modules that `from node import ActorSystem` adds to a client"
    yield Count("client_modules", note, _modules, guard=MODULES_MAX)
    note = "requests to the database for a query to an entity that is not in memory"
    yield Count("cold_query_requests", note, _cold_query_requests, guard=1)
