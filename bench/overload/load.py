"""Offer every recipient twice what it can handle, by ask, `send` and `tell`."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from bench.overload import member
from bench.overload.member import Job, Record
from node import ActorRef, ActorSystem, SendTimeoutError, TenureError

FACTOR = 2
ASK_TIMEOUT_S = 1.0
CALM_TIMEOUT_S = 30.0
CALLERS = 3  # per recipient, so that it is never idle while its peak is measured
CATCH_UP = 8  # jobs in a row from a stream that is behind its schedule
DATA = bytes(1000)


class Load:
    """The sending member. A job's number is `sequence * len(streams) + stream`.

    `streams` are the recipients, each with the way in which it is addressed.
    """

    def __init__(self, system: ActorSystem, directory: Path) -> None:
        sharding, singleton = system.cluster.sharding, system.cluster.singleton
        self.streams: list[tuple[str, ActorRef[Any]]] = []
        for name in member.TYPES:
            entities = sharding.start_proxy(
                type_name=name, shard_count=member.SHARDS, role=member.HOST
            )
            self.streams += [(name, entities[str(each)]) for each in range(member.ENTITIES)]
        for name in member.SINGLETONS:
            self.streams.append((name, singleton.start_proxy(type_name=name, role=member.ROLLING)))
        self.offered = [0] * len(self.streams)
        self.answered = 0
        self.refused = Record(directory / "load.refused")
        self.dead = Record(directory / "load.dead")
        self._asks: set[asyncio.Task[None]] = set()
        member.record_dead_letters(system, self.dead)

    async def peak_per_s(self, for_s: float) -> float:
        """Return the jobs per second that one recipient handles when it is kept just busy."""
        await asyncio.gather(*(ref.ask(Job(0, DATA), CALM_TIMEOUT_S) for _, ref in self.streams))
        end_s = time.monotonic() + for_s

        async def call(ref: ActorRef[Any]) -> int:
            count = -1
            while time.monotonic() < end_s:
                await ref.ask(Job(0, DATA), CALM_TIMEOUT_S)
                count += 1  # the last reply comes after the end
            return count

        counts = await asyncio.gather(*(call(ref) for _, ref in self.streams * CALLERS))
        return sum(counts) / for_s / len(self.streams)

    async def offer(self, per_s: float, for_s: float) -> None:
        """Offer each recipient `per_s` jobs a second, whatever becomes of them."""
        count = round(per_s * for_s)
        await asyncio.gather(*(self._offer(n, 1 / per_s, count) for n in range(len(self.streams))))

    def numbers(self) -> Iterator[int]:
        """Yield the number of every job offered."""
        for stream, count in enumerate(self.offered):
            step = len(self.streams)
            yield from range(step + stream, (count + 1) * step + stream, step)

    async def _offer(self, stream: int, interval_s: float, count: int) -> None:
        (how, ref), began_s = self.streams[stream], time.monotonic()
        for sequence in range(1, count + 1):
            job = Job(sequence * len(self.streams) + stream, DATA)
            next_s = began_s + sequence * interval_s
            self.offered[stream] = sequence
            if how == "told":
                ref.tell(job)
            elif how == "asked":
                task = asyncio.create_task(self._ask(ref, job))
                self._asks.add(task)
                task.add_done_callback(self._asks.discard)
            else:
                try:
                    await ref.send(job, timeout_s=max(next_s - time.monotonic(), 1e-6))
                except SendTimeoutError:
                    self.refused.numbers.append(job.number)
            if (early_s := next_s - time.monotonic()) > 0 or sequence % CATCH_UP == 0:
                await asyncio.sleep(max(0.0, early_s))

    async def _ask(self, ref: ActorRef[Any], job: Job) -> None:
        try:
            await ref.ask(job, ASK_TIMEOUT_S)
        except TenureError:
            return  # its job must still be found handled or dead
        self.answered += 1
