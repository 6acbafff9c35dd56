"""Open and closed loops of calls. They also run in virtual time."""

from __future__ import annotations

import asyncio
import itertools
import math
import random
from collections.abc import Awaitable, Callable
from typing import NamedTuple

from node import TenureError

Call = Callable[[int], Awaitable[object]]


class Outcome(NamedTuple):
    """Times are seconds since the loop's start. `error` is a class name, or empty."""

    number: int
    due_s: float
    end_s: float
    error: str


class Outcomes(list[Outcome]):
    def goodput(self, from_s: float, to_s: float) -> float:
        """Return the replies per second in a period."""
        count = sum(not each.error and from_s <= each.end_s < to_s for each in self)
        return count / (to_s - from_s)

    def p99_s(self, from_s: float = 0.0) -> float:
        """Return the 99th percentile of the answered calls, from the time that each was due."""
        waits = sorted(e.end_s - e.due_s for e in self if not e.error and e.due_s >= from_s)
        return waits[len(waits) * 99 // 100] if waits else math.inf

    def errors(self) -> list[str]:
        return [each.error for each in self if each.error]

    def recovery_s(self, from_s: float, slow_s: float) -> float:
        """Return how long after `from_s` the last call was due that failed or was slow."""
        bad = (each.due_s for each in self if each.error or each.end_s - each.due_s > slow_s)
        return max(0.0, max(bad, default=0.0) - from_s)


async def open_loop(call: Call, *phases: tuple[float, float], drain_s: float = 65.0) -> Outcomes:
    """Call at random times, for the seconds and at the rate of each phase in turn."""
    clock, rng, outcomes = asyncio.get_running_loop().time, random.Random(1), Outcomes()
    began_at, start_s, numbers = clock(), 0.0, itertools.count()
    tasks: set[asyncio.Task[None]] = set()

    async def one(number: int, due_s: float) -> None:
        error = ""
        try:
            await call(number)
        except (TenureError, TimeoutError, asyncio.CancelledError) as raised:
            error = type(raised).__name__
        outcomes.append(Outcome(number, due_s, clock() - began_at, error))

    for for_s, rate in phases:
        for due_s in sorted(start_s + rng.uniform(0, for_s) for _ in range(int(for_s * rate))):
            if (wait_s := began_at + due_s - clock()) > 0:
                await asyncio.sleep(wait_s)
            task = asyncio.create_task(one(next(numbers), due_s))
            tasks.add(task)
            task.add_done_callback(tasks.discard)
        start_s += for_s
    if tasks:
        await asyncio.wait(tasks, timeout=drain_s)
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks)
    return outcomes


async def closed_loop(call: Call, callers: int, for_s: float) -> float:
    """Return the calls per second of callers that each await their reply."""
    clock, numbers = asyncio.get_running_loop().time, itertools.count()
    began_at = clock()

    async def caller() -> None:
        while clock() < began_at + for_s:
            await call(next(numbers))

    await asyncio.gather(*(caller() for _ in range(callers)))
    return next(numbers) / (clock() - began_at)


def impatient(call: Call, wait_s: float = 5.0, tries: int = 3) -> Call:
    """Return a call that is cancelled and made again, as by a web server and its user."""

    async def request(number: int) -> object:
        for _ in range(tries - 1):
            try:
                return await asyncio.wait_for(call(number), wait_s)
            except TimeoutError:
                continue
        return await asyncio.wait_for(call(number), wait_s)

    return request
