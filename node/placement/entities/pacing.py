"""Spread work on many entities over the turns of the event loop.

Starting or stopping all entities in one callback would block the loop until the member loses
contact. Running all their `post_stop` hooks at once would make them queue for a shared resource,
such as a connection pool, until the stop timeout cancels them.
"""

import asyncio
import functools
from collections import deque
from collections.abc import Iterator

from node.actors.cell import Cell
from node.actors.parts import State
from node.actors.runtime import Runtime
from node.actors.supervision import StopReason

STEPS_PER_TURN = 256
WINDOW_MIN = 512
STALL_S = 0.25
PROMPT_SHARE = 0.25  # of the stop timeout

Job = Iterator[Cell | None]
"""Does one step of work for each item, and yields the cell that the step is stopping, if any."""


class Pacer:
    """Runs jobs in order, `STEPS_PER_TURN` steps at a time.

    Each batch waits in the runtime's run queue, behind the work that the previous one caused. A
    *window* limits the cells that are stopping. It grows with each prompt stop, and doubles if none
    ends for `STALL_S`, so that stops which do not slow each other down run concurrently.
    """

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._jobs: deque[Job] = deque()
        self._steps_left = STEPS_PER_TURN
        self._is_scheduled = False
        self._is_running = False
        self._window = WINDOW_MIN
        self._stopping = 0
        self._has_progressed = False
        self._stall: asyncio.TimerHandle | None = None

    @property
    def has_jobs(self) -> bool:
        """Whether a job is unfinished."""
        return bool(self._jobs)

    def add(self, job: Job) -> None:
        """Queue a job. It begins within this call if the current batch has room."""
        if not self._jobs and not self._stopping:
            self._window = WINDOW_MIN
        self._jobs.append(job)
        self._run()

    def close(self) -> None:
        """Drop all jobs."""
        self._jobs.clear()
        if self._stall is not None:
            self._stall.cancel()

    def _run(self) -> None:
        if self._is_running:
            return
        self._is_running = True
        jobs = self._jobs
        try:
            while jobs and self._steps_left and self._stopping < self._window:
                self._steps_left -= 1
                try:
                    cell = next(jobs[0])
                except StopIteration:
                    jobs.popleft()
                    continue
                if cell is not None and cell.state is not State.STOPPED:
                    self._stopping += 1
                    stopped = functools.partial(self._stopped, self._runtime.loop.time())
                    cell.on_stopped = [*(cell.on_stopped or ()), stopped]
        finally:
            self._is_running = False
            if self._stopping < self._window:
                if self._steps_left < STEPS_PER_TURN:
                    self._schedule()
            elif jobs and self._stall is None:
                self._has_progressed = False
                self._stall = self._runtime.loop.call_later(STALL_S, self._check_stall)

    def _schedule(self) -> None:
        if not self._is_scheduled:
            self._is_scheduled = True
            self._runtime.ready(self._turn)

    def _turn(self) -> None:
        self._is_scheduled = False
        self._steps_left = STEPS_PER_TURN
        self._run()
        self._runtime.looked_at = self._runtime.clock()  # the pump's time slice depends on it

    def _stopped(self, since: float, _reason: StopReason) -> None:
        runtime = self._runtime
        self._stopping -= 1
        self._has_progressed = True
        if runtime.loop.time() - since < PROMPT_SHARE * runtime.stop_timeout_s:
            # Growing a window that is not the limit would let a later burst through.
            self._window += self._stall is not None
        if self._jobs:
            self._schedule()

    def _check_stall(self) -> None:
        self._stall = None
        if not self._has_progressed:
            self._window = max(self._window, 2 * self._stopping)
        self._schedule()
