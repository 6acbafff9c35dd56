"""Use a fallback provider if the primary one's limit grants no permit within 30 s.

A job calls `send`. It stays in memory during the 30 s, and a move restarts the timeout. The outer
step `primary` makes the decision to give up final. Without it, an attempt after two failures of
the fallback would wait for the permit again.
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

    async def try_primary() -> bool:
        try:
            async with asyncio.timeout(30) as patience:
                await run.limited(PRIMARY).step("call", call, patience)
        except TimeoutError:
            if not patience.expired():
                raise
        return not patience.expired()

    if not await run.step("primary", try_primary):
        await run.step("fallback", fallback)
