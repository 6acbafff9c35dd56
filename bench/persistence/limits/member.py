"""`python -m bench.persistence.limits.member URL WAITING` prints the figures of one member."""

from __future__ import annotations

import asyncio
import json
import sys
import time
from collections.abc import Sequence
from typing import Any

import uvloop

from bench.persistence.timing import TIMEOUT_S, require
from node import ActorSystem, Entity, Limit, Run, command, job
from node.journal.store import Commit
from node.limits.bounds import Bounds
from node.limits.ledger import Ledger

RUNNING = 20
CALLERS = 100
IDLE_S = 1.0
LIMIT = Limit("bench", running=RUNNING)


class Worker(Entity[None], name="bench-limited"):
    def __init__(self, _entity_id: str, meter: Meter) -> None:
        self._meter = meter

    @command
    def begin(self, key: str, work_s: float) -> None:
        self.work.start("work", key, work_s)

    @job
    async def work(self, run: Run, key: str, work_s: float) -> None:
        steps = run if key == "unlimited" else run.limited(LIMIT, key=key)
        await steps.step("work", self._meter.work, work_s)


class Meter:
    """Runs each phase under its own key of the limit."""

    def __init__(self, system: ActorSystem) -> None:
        self._system = system
        self._workers = system.host(Worker, self, idle_s=IDLE_S)
        self._ends: asyncio.Queue[tuple[float, float]] = asyncio.Queue()
        self._running = 0
        self._commits = 0
        persistence: Any = system.runtime.persistence()
        self._append = persistence.client.journal.append
        persistence.client.journal.append = self._count_commits

    async def _count_commits(self, commits: Sequence[Commit]) -> Any:
        self._commits += sum(each.version is not None for each in commits)
        return await self._append(commits)

    async def work(self, work_s: float) -> None:
        self._running += 1
        require("the steps beyond the limit", max(0, self._running - RUNNING), 0)
        await asyncio.sleep(work_s)
        self._running -= 1
        self._ends.put_nowait((time.perf_counter(), time.process_time()))

    async def commits(self, key: str, count: int) -> float:
        """Return the commits per job. The jobs run one by one, so that they share none."""
        ledger = self._system.entities(Ledger)[f"bench/{key}"]
        await ledger.change("set", Bounds(running=1))
        before = self._commits
        for number in range(count):
            await self._workers[f"{key}{number}"].begin(key, 0.2 if key == "waiting" else 0.0)
            if key != "waiting":
                await self._ends.get()
            await asyncio.sleep(0.05)
        for _ in range(count if key == "waiting" else 0):
            await self._ends.get()
        await asyncio.sleep(IDLE_S)
        return (self._commits - before) / count

    async def drain(self, key: str, waiting: int, count: int, work_s: float) -> tuple[float, float]:
        """Return the seconds and CPU seconds for `count` steps of a passivated backlog."""
        ledger = self._system.entities(Ledger)[f"bench/{key}"]
        await ledger.change("pause", Bounds())
        for first in range(0, waiting, CALLERS):
            numbers = range(first, min(first + CALLERS, waiting))
            await asyncio.gather(*(self._workers[f"{key}{n}"].begin(key, work_s) for n in numbers))
            async with asyncio.timeout(TIMEOUT_S):
                while (await ledger.status()).waiting <= numbers[-1]:  # noqa: ASYNC110
                    await asyncio.sleep(0.01)
        await asyncio.sleep(3 * IDLE_S)
        self._ends = asyncio.Queue()
        began_at, cpu_s = time.perf_counter(), time.process_time()
        await ledger.change("resume", Bounds())
        ends = [await self._ends.get() for _ in range(count)]
        await ledger.change("pause", Bounds())
        return ends[-1][0] - began_at, ends[-1][1] - cpu_s


async def _measure(url: str, waiting: int) -> dict[str, float]:
    async with ActorSystem(port=0, found=True, journal=url) as system:
        meter, found = Meter(system), {}
        for key in ("unlimited", "free", "waiting"):
            found[f"commits_{key}"] = await meter.commits(key, min(waiting, 40))
        took_s, _ = await meter.drain("slow", waiting, waiting, 1.0)
        found["permits_in_use"] = 100 * waiting / (RUNNING * took_s)
        took_s, few_s = await meter.drain("few", waiting, waiting, 0.0)
        _, many_s = await meter.drain("many", 10 * waiting, waiting, 0.0)
    cpu = {"cpu_per_step": 1000 * few_s / waiting, "cpu_ratio": many_s / few_s}
    return found | cpu | {"steps": waiting / took_s}


if __name__ == "__main__":
    print(json.dumps(uvloop.run(_measure(sys.argv[1], int(sys.argv[2])))))
