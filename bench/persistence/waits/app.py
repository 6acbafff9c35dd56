"""An approval, a loop of waits and an alarm. Their entities leave memory after a second."""

from __future__ import annotations

import asyncio
import itertools
import os
from collections import defaultdict
from dataclasses import dataclass
from datetime import timedelta

from bench.harness.facts import boottime_s, exit_with_parent
from bench.persistence.database import counting
from node import ActorSystem, Ask, Entity, Run, command, job, message, on, query

IDLE_S = 1.0
BELLS = 16
PROBE = "bench-waits-probe"

_marks = defaultdict[str, asyncio.Future[float]](asyncio.Future)


def mark(name: str) -> None:
    """Note when a job first reaches a place."""
    if not _marks[name].done():
        _marks[name].set_result(boottime_s())


@dataclass
class Counts:
    writes: int = 0
    approvals: int = 0


class Request(Entity[Counts], name="bench-request"):
    @command
    def write(self) -> None:
        """Change the state, without meeting a condition."""
        self.state.writes += 1

    @command
    def approve(self) -> None:
        self.state.approvals += 1

    @command
    def begin(self) -> None:
        self.settle.start("settle")

    @command
    def begin_loop(self) -> None:
        self.loop.start("loop")

    @job
    async def settle(self, run: Run) -> None:
        await run.step("ask", str, self.context.entity_id)
        await run.wait("approval", lambda: self.state.approvals, timedelta(days=3))
        await run.step("pay", mark, self.context.entity_id)

    @job
    async def loop(self, run: Run) -> None:
        for turn in itertools.count():
            if turn == self.state.approvals:
                mark(f"{self.context.entity_id}/{turn}")
            await run.wait(f"turn {turn}", lambda: self.state.approvals > turn)  # noqa: B023


class Bell(Entity[list[int]], name="bench-bell"):
    @command
    def ring(self, number: int) -> None:
        self.state.append(number)

    @query
    def rung(self) -> list[int]:
        return self.state


class Alarm(Entity[None], name="bench-alarm"):
    @command
    def begin(self, delay_s: float) -> None:
        self.sleep.start("sleep", delay_s)

    @job
    async def sleep(self, run: Run, delay_s: float) -> None:
        number = int(self.context.entity_id)
        await run.sleep("night", delay_s)
        await run.step("ring", self.context.entities(Bell)[str(number % BELLS)].ring, number)


@message("bench.waits.get_mark")
class GetMark(Ask[float]):
    name: str


@message("bench.waits.count_running")
class CountRunning(Ask[int]):
    pass


class Probe(counting.Probe):
    @on(GetMark)
    async def marked_at(self, request: GetMark) -> float:
        return await _marks[request.name]

    @on(CountRunning)
    def running(self, _request: CountRunning) -> int:
        return len(self._persistence.executors)


def setup(system: ActorSystem) -> None:
    for cls in (Request, Bell, Alarm):
        system.host(cls, idle_s=IDLE_S)
    system.cluster.sharding.start(type_name=PROBE, actor=Probe, args=(system,), shard_count=1)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())
