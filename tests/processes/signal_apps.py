"""Applications that replace the member's handler of SIGTERM."""

import asyncio
import signal

from node.cli import signals

WAIT_S = 0.4


def _replace(handler):
    signals.TAKEN_AFTER_S = WAIT_S
    return signal.signal(signal.SIGTERM, handler)


def takes_with_signal(system):
    _replace(lambda number, frame: None)


def takes_with_the_loop(system):
    """aiogram's `start_polling` does this by default."""
    signals.TAKEN_AFTER_S = WAIT_S
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, lambda: None)


async def passes_on(system):
    previous = _replace(lambda number, frame: previous(number, frame))
    yield
    await asyncio.sleep(2 * WAIT_S)  # the member outlives the time of the warning


async def leaves(system):
    loop = asyncio.get_running_loop()
    _replace(lambda number, frame: asyncio.run_coroutine_threadsafe(system.leave(), loop))
    yield
    await asyncio.sleep(2 * WAIT_S)
