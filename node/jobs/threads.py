"""The threads of the jobs that are declared with a plain `def`."""

import asyncio
import contextlib
import contextvars
import functools
import logging
import os
import queue
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from lease.connections.shortages import RETRY_S, ShortageLog, start_thread
from node.actors.driving import Failed
from node.actors.gating.hook import GATED_CELL
from node.actors.gating.threads import Work
from node.actors.runtime import Runtime
from node.actors.semaphore import Semaphore
from node.base import django_connections

logger = logging.getLogger(__name__)

THREADS_MAX = 32
REPORT_S = 10.0  # between two reports while jobs wait for a thread or for its slot


@dataclass(slots=True, eq=False)
class Owner(Work):
    """The job that a thread runs, as the log names it."""

    path: str
    key: str
    type: str

    @property
    def name(self) -> str:
        return f"the job {self.key!r}"


class JobThreads:
    """Runs up to `THREADS_MAX` functions at a time. The others wait in order.

    They are daemon threads, because a `ThreadPoolExecutor` would keep the process of a member that
    has left alive until its abandoned jobs have returned.
    """

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._places = Semaphore(runtime.loop, THREADS_MAX)
        # The job and start time of each thread, oldest first, by the future of its result.
        self._running: dict[asyncio.Future[object], tuple[Owner, float]] = {}
        self._timer: asyncio.TimerHandle | None = None
        self._shortage = ShortageLog(logger, "jobs are waiting, because no thread can start")

    @property
    def running(self) -> int:
        """The number of threads. Any thread may ask."""
        return len(self._running)

    async def run(
        self,
        function: Callable[[], object],
        begin: Callable[[], None],
        end: Callable[[], None],
        owner: Owner,
        wait: Callable[[Callable[[], Awaitable[None]]], Awaitable[None]],
    ) -> object:
        """Use a place from `reserve` or `acquire`, call `begin`, and return the function's result.

        If this is cancelled, the thread keeps its place. `end` is called once it has returned.
        If no thread can start, `wait` gets a function that returns once one has. The thread then
        calls `function` only after `wait` has returned.
        """
        loop = asyncio.get_running_loop()
        outcome: asyncio.Future[object] = loop.create_future()
        may_begin = queue.SimpleQueue[bool]()

        def ended(result: object) -> None:
            del self._running[outcome]
            self.release()
            end()
            if not outcome.done():
                outcome.set_result(result)
            self._runtime.threads.ended(owner)

        def work() -> None:
            if not may_begin.get():
                return
            pid = os.getpid()
            try:
                result = function()
            except BaseException as error:  # noqa: BLE001 - the job's attempt fails with it
                result = Failed(error)
            if os.getpid() == pid:  # A forked child shares its parent's connections.
                django_connections.close()
            with contextlib.suppress(RuntimeError):  # the loop is closed
                loop.call_soon_threadsafe(ended, result)

        target = functools.partial(contextvars.copy_context().run, work)
        try:
            if not self._start(target):
                await wait(functools.partial(self._start_later, target))
        except BaseException:
            may_begin.put(False)
            self.release()
            raise
        may_begin.put(True)
        self._running[outcome] = owner, loop.time()
        if (cell := GATED_CELL.get()) is not None:
            self._runtime.threads.started(cell, owner)
        begin()
        result = await outcome
        if isinstance(result, Failed):
            raise result.error
        return result

    def _start(self, target: Callable[[], None]) -> bool:
        try:
            start_thread(target, "job")
        except OSError as error:
            self._shortage.warn(error)
            return False
        return True

    async def _start_later(self, target: Callable[[], None]) -> None:
        while not self._start(target):  # noqa: ASYNC110 - nothing announces a free thread
            await asyncio.sleep(RETRY_S)

    def reserve(self) -> bool:
        """Take a place if that needs no wait, and return whether it was taken."""
        return self._places.reserve()

    async def acquire(self) -> None:
        """Take a place, after the jobs that already wait for one."""
        if self.reserve():
            return
        if self._timer is None:
            self._report_later()
        try:
            await self._places.acquire()
        finally:
            if not self._places.waiting and self._timer is not None:
                self._timer.cancel()
                self._timer = None

    def release(self) -> None:
        """Pass a place to the job that has waited longest, or else free it."""
        self._places.release()

    def warn_of_abandoned(self) -> None:
        """Name the jobs whose threads still run, now that the member has stopped."""
        text = (
            "the stop abandons a job's running thread, whose `finally` blocks are skipped if the "
            "process exits; raise the job's drain_s and the member's shutdown_timeout_s"
        )
        for owner, started_at in self._running.values():
            with contextlib.suppress(Exception):  # A log handler must not break off the stop.
                self._runtime.log(
                    text,
                    owner.path,
                    key=owner.key,
                    type=owner.type,
                    running_s=round(self._runtime.loop.time() - started_at),
                    threads=len(self._running),
                )

    def _report_later(self) -> None:
        runtime = self._runtime
        self._timer = runtime.loop.call_later(
            REPORT_S, self._log_shortage, context=runtime.context.copy()
        )

    def _log_shortage(self) -> None:
        runtime = self._runtime
        oldest, started_at = next(iter(self._running.values()), (None, runtime.loop.time()))
        runtime.count("jobs: thread shortages")
        runtime.log(
            "jobs are waiting, because all threads for blocking jobs are in use",
            "" if oldest is None else oldest.path,
            level=logging.WARNING,
            waiting=self._places.waiting,
            threads=len(self._running),
            cancelled=sum(outcome.cancelled() for outcome in self._running),
            oldest_s=round(runtime.loop.time() - started_at),
        )
        self._report_later()
