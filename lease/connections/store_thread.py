"""The worker thread of an SQLite store, and its share of the GIL.

CPython forces a thread to release the GIL only after another one has waited a whole switch interval
(5 ms) for it. A busy event loop releases and retakes the GIL at every poll, which restarts that
wait, so a worker thread can starve for seconds. The switch interval belongs to the application.
Instead of changing it, the loop blocks briefly while the worker has unfinished jobs.
"""

import asyncio
import concurrent.futures
import time
from collections import deque
from collections.abc import Callable
from typing import Any

from lease.connections.shortages import refused_store_threads

CHECK_INTERVAL_S = 0.004
WAIT_PER_CPU_S = 0.5
"""The loop waits at most this fraction of the CPU time it has just used: an idle loop does not
block, and a busy one keeps two thirds of its time even if the worker is stuck."""
WAIT_MAX_S = 0.02


class StoreThread(concurrent.futures.ThreadPoolExecutor):
    """A single-thread executor whose jobs make progress beside a fully loaded event loop.

    `unavailable` makes the store's error from a reason.
    """

    def __init__(self, name: str, unavailable: Callable[[str], Exception]) -> None:
        super().__init__(1, name)
        self._unavailable = unavailable
        self._needs_thread = True
        self._jobs: deque[concurrent.futures.Future[Any]] = deque()
        self._armed_on: asyncio.AbstractEventLoop | None = None

    def start(self) -> None:
        """Start the thread unless it runs. Raises the store's error during a shortage."""
        if self._needs_thread:
            try:
                # A job stays queued although its `submit` has failed, so the first does nothing.
                super().submit(lambda: None)
            except RuntimeError as error:
                refused_store_threads.count += 1
                reason = f"{error}; check the limits on processes and memory"
                raise self._unavailable(reason) from error
            self._needs_thread = False

    def finish(self, close: Callable[[], None]) -> asyncio.Future[None]:
        """End the thread after its jobs and `close`. Without a thread, nothing was opened."""
        if self._needs_thread:
            self._needs_thread = False
            closed = concurrent.futures.Future[None]()
            closed.set_result(None)
        else:
            closed = self.submit(close)
        self.shutdown(wait=False)
        return asyncio.wrap_future(closed)

    def submit[**P, T](
        self, fn: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs
    ) -> concurrent.futures.Future[T]:
        """Queue a job. If the caller runs on an event loop, that loop makes room for the job."""
        self.start()
        job = super().submit(fn, *args, **kwargs)
        try:
            loop = asyncio.get_running_loop()
        except RuntimeError:
            return job
        self._jobs.append(job)
        if self._armed_on is not loop:
            self._arm(loop)
        return job

    def _arm(self, loop: asyncio.AbstractEventLoop) -> None:
        self._armed_on = loop
        loop.call_later(CHECK_INTERVAL_S, self._make_room, loop, time.thread_time())

    def _make_room(self, loop: asyncio.AbstractEventLoop, cpu_before_s: float) -> None:
        while self._jobs and self._jobs[0].done():
            self._jobs.popleft()
        if not self._jobs:
            self._armed_on = None
            return
        wait_s = min((time.thread_time() - cpu_before_s) * WAIT_PER_CPU_S, WAIT_MAX_S)
        concurrent.futures.wait([self._jobs[-1]], timeout=wait_s)
        self._arm(loop)
