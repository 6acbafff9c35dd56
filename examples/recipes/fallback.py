"""Use a fallback provider if the primary one's limit grants no permit within 30 s.

A job calls `send`. It stays in memory during the 30 s, and a move restarts the timeout. Once the
fallback has begun, no attempt returns to the primary provider.
"""

import asyncio
from collections.abc import Awaitable, Callable

from node import Limit, Run

PRIMARY = Limit("recipes.primary", running=1)
Provider = Callable[[], Awaitable[None]]


async def send(run: Run, primary: Provider, fallback: Provider) -> None:
    async def call(patience: asyncio.Timeout) -> None:
        patience.reschedule(None)  # the permit has come, so the call may take its time
        await primary()

    try:
        async with asyncio.timeout(30) as patience:
            await run.limited(PRIMARY).step("primary", call, patience)
    except TimeoutError:
        if not patience.expired():
            raise
        await run.step("fallback", fallback)
