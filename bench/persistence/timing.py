"""The workload's constants and timing loops. Standard library only, for the peers' environments."""

from __future__ import annotations

import asyncio
import itertools
import uuid
from collections.abc import Awaitable, Callable
from time import perf_counter

TIMEOUT_S = 120.0
KEYS = map(f"{uuid.uuid4().hex}-{{}}".format, itertools.count())  # unused idempotency keys


async def rate_of(callers: int, step: Callable[[int], Awaitable[object]], for_s: float) -> float:
    """Return the steps per second of `callers` tasks that each repeat `step(number)`."""

    async def call(number: int) -> int:
        count = 0
        while not count or perf_counter() - begun_at < for_s:
            await step(number)
            count += 1
        return count

    begun_at = perf_counter()
    return sum(await asyncio.gather(*map(call, range(callers)))) / (perf_counter() - begun_at)


def require(what: str, found: object, expected: object) -> None:
    """Reject a measurement whose writes cannot be read back."""
    if found != expected:
        raise RuntimeError(f"{what}: found {found}, expected {expected}")
