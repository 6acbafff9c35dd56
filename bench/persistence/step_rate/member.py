"""A member that runs one workload for each line of its input, and prints the CPU time.

It uses only the public API, so that the latest release can run it too.
"""

from __future__ import annotations

import asyncio
import gc
import itertools
import json
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path

import uvloop

import node
from node import ActorSystem, Entity, Proxies, Run, StopReason, command, job
from node.journal.memory import MemoryJournal
from node.tuning import tune_process


@dataclass
class _Seen:
    calls: int = 0
    is_past_steps: asyncio.Event = field(default_factory=asyncio.Event)
    is_stopped: asyncio.Event = field(default_factory=asyncio.Event)


class Worker(Entity[bool], name="bench-step-rate"):
    def __init__(self, entity_id: str, seen: _Seen) -> None:
        self.seen = seen

    def post_stop(self, reason: StopReason) -> None:
        self.seen.is_stopped.set()

    @command
    def begin(self, branches: int, steps: int, waits: bool) -> None:
        self.work.start("work", branches, steps, waits)

    @command
    def unload(self) -> None:
        self.context.passivate()

    @command
    def release(self) -> None:
        self.state = True

    async def call(self) -> int:
        self.seen.calls += 1
        return self.seen.calls

    @job(attempts=1)
    async def work(self, run: Run, branches: int, steps: int, waits: bool) -> None:
        async def branch(name: int) -> None:
            for number in range(steps):
                await run.step(f"{name}/{number}", self.call)

        await (run.gather(*map(branch, range(branches))) if branches > 1 else branch(0))
        if waits:
            self.seen.is_past_steps.set()
            await run.wait("release", lambda: self.state)


class _Workloads:
    """Each returns its CPU seconds. `steps` counts those of one branch."""

    def __init__(self, workers: Proxies[Worker], seen: _Seen) -> None:
        self._workers = (workers[str(number)] for number in itertools.count())
        self._seen = seen

    async def first_runs(self, jobs: int, branches: int, steps: int) -> float:
        async def play(worker: Worker) -> None:
            await worker.begin(branches, steps, False)
            await worker.work.result("work")

        began_s = _begin()
        await asyncio.gather(*map(play, itertools.islice(self._workers, jobs)))
        return time.process_time() - began_s

    async def replay(self, branches: int, steps: int) -> float:
        worker, seen = next(self._workers), self._seen
        seen.is_past_steps.clear()
        await worker.begin(branches, steps, True)
        await seen.is_past_steps.wait()
        await asyncio.sleep(0.1)  # for the commit with which the job rests
        seen.is_past_steps.clear()
        seen.is_stopped.clear()
        await worker.unload()
        await seen.is_stopped.wait()
        began_s = _begin()
        await worker.release()
        await worker.work.result("work")
        if not seen.is_past_steps.is_set():
            raise RuntimeError("the job has ended without a replay")
        return time.process_time() - began_s


def _begin() -> float:
    gc.collect()  # the garbage of earlier workloads
    return time.process_time()


async def _serve() -> None:
    seen = _Seen()
    async with ActorSystem(port=0, found=True, journal=MemoryJournal()) as system:
        workloads = _Workloads(system.host(Worker, seen), seen)
        print(json.dumps({"source": str(Path(node.__file__).parents[1])}), flush=True)
        while line := await asyncio.to_thread(sys.stdin.readline):
            request = json.loads(line)
            jobs, branches, steps = request["jobs"], request["branches"], request["steps"]
            seen.calls = 0
            if request["is_replay"]:
                cpu_s = await workloads.replay(branches, steps)
            else:
                cpu_s = await workloads.first_runs(jobs, branches, steps)
            print(json.dumps({"cpu_s": cpu_s, "calls": seen.calls}), flush=True)


if __name__ == "__main__":
    tune_process()
    uvloop.run(_serve())
