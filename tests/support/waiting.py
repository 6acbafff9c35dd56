"""Wait for a condition in real time. The limit only ends a failed test, so it is generous."""

from __future__ import annotations

import asyncio
import time

PATIENCE_S = 60.0


def _pauses(what):
    give_up_at, pause_s = time.monotonic() + PATIENCE_S, 0.001
    while time.monotonic() < give_up_at:
        yield pause_s
        pause_s = min(1.2 * pause_s, 0.02)
    raise TimeoutError(f"not seen within {PATIENCE_S:g} s: {what}")


async def until(condition, what="the condition"):
    """Let the event loop run until `condition()` is true."""
    pauses = _pauses(what)
    while not condition():
        await asyncio.sleep(next(pauses))


def block_until(condition, what="the condition", *, pause_min_s=0.0):
    """Like `until`, for a test without an event loop. Pass a pause if the condition is costly."""
    pauses = _pauses(what)
    while not condition():
        time.sleep(max(next(pauses), pause_min_s))
