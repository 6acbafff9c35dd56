"""The threads of the jobs that are declared with a plain `def`."""

from __future__ import annotations

import asyncio
import contextlib
import contextvars
import threading
from collections.abc import Callable

from node.actors.driving import Failed

THREADS_MAX = 32


class JobThreads:
    """Runs up to `THREADS_MAX` functions at a time. The others wait in order.

    They are daemon threads, because a `ThreadPoolExecutor` would keep the process of a member that
    has left alive until its abandoned jobs have returned.
    """

    def __init__(self) -> None:
        self._free = asyncio.Semaphore(THREADS_MAX)

    async def run(self, function: Callable[[], object]) -> object:
        """Return the function's result. If this is cancelled, the thread keeps its place."""
        loop = asyncio.get_running_loop()
        outcome: asyncio.Future[object] = loop.create_future()

        def ended(result: object) -> None:
            self._free.release()
            if not outcome.done():
                outcome.set_result(result)

        def work() -> None:
            try:
                result = function()
            except BaseException as error:  # noqa: BLE001 - the job's attempt fails with it
                result = Failed(error)
            with contextlib.suppress(RuntimeError):  # the loop is closed
                loop.call_soon_threadsafe(ended, result)

        await self._free.acquire()
        try:
            context = contextvars.copy_context()
            threading.Thread(target=context.run, args=(work,), name="job", daemon=True).start()
        except BaseException:
            self._free.release()
            raise
        result = await outcome
        if isinstance(result, Failed):
            raise result.error
        return result
