"""`Workers`, which gives each call a process in turn."""

import asyncio
import contextlib
import contextvars
import functools
import logging
import os
import subprocess
import sys
import weakref
from collections.abc import Callable
from typing import Any, cast

from lease.connections.shortages import RETRY_S, ShortageLog, is_shortage
from node.actors.gating.hook import GATED_CELL, running_guard
from node.actors.gating.methods import as_callers_method
from node.actors.semaphore import Semaphore
from node.errors import WrongThreadError
from node.services.workers import worker
from node.services.workers.calls import name_of, outcome_of, reply_to, request_for
from node.services.workers.deadlines import Caller
from node.services.workers.errors import WorkerError
from node.services.workers.process import WorkerProcess

logger = logging.getLogger(__name__)

REAP_S = 0.05
LAST_REAP_S = 1.0
_OTHER_LOOP = (
    "workers serve only one event loop, which for an actor is its member's: make the job or "
    "handler `async def`, and await the call there"
)


class Workers:
    """Up to `size` processes for blocking functions. They start on demand, and are reused.

    Each new process calls `setup` first. With `calls_max`, a process is replaced after that many
    calls. The processes end with the one that has started them. They need Linux.
    """

    def __init__(
        self, size: int, *, setup: Callable[[], object] | None = None, calls_max: int | None = None
    ) -> None:
        _check_positive("size", size)
        if calls_max is not None:
            _check_positive("calls_max", calls_max)
        if setup is not None and not callable(setup):
            raise TypeError(f"invalid setup {setup!r}: expected a function without arguments")
        self._size = size
        self._setup = setup
        self._calls_max = calls_max
        self._pool: _Pool | None = None

    # The gate takes a task with another object's `self` for a shared client's. Without that name,
    # `asyncio.create_task(workers.run(…))` ends with the actor that has started it.
    async def run[**P, T](
        workers,  # noqa: N805
        function: Callable[P, T],
        /,
        *args: P.args,
        **kwargs: P.kwargs,
    ) -> T:
        """Call a module-level function in a worker, and return its result or raise its exception.

        A cancellation, or the end of the calling actor's authority, raises `KeyboardInterrupt` in
        the function, and then kills the worker with its subprocesses. During a shortage of
        processes, descriptors or memory, the call waits for a worker.

        Raises `TypeError` if the call cannot be pickled, `WorkerError` if the worker fails, and
        `AuthorityLostError` if authority returned only after the interruption. A thread, or another
        object's task, also gets that error once the instance that started it has ended.
        """
        if not callable(function):
            raise TypeError(
                f"expected a function, not {type(function).__name__}: write "
                "workers.run(function, *args), without calling the function"
            )
        loop = asyncio.get_running_loop()
        call = functools.partial(function, *args, **kwargs)
        request = request_for(call)
        reply: bytes | bytearray
        if getattr(loop, "_is_simulated", False):
            reply = await as_callers_method(_simulate(request))
        else:
            reply = await as_callers_method(workers._pool_on(loop).call(call, request))
        return cast(T, outcome_of(reply, name_of(call)))

    def _pool_on(self, loop: asyncio.AbstractEventLoop) -> _Pool:
        """Return the pool. The next test's loop and a forked child each get a new one."""
        cell = GATED_CELL.get()
        if cell is not None and cell.runtime.loop is not loop:  # the call would escape the gate
            raise WrongThreadError(_OTHER_LOOP)
        pool = self._pool
        if pool is not None and pool.pid == os.getpid():
            if pool.loop is loop:
                return pool
            if pool.loop.is_running():
                raise WrongThreadError(_OTHER_LOOP)
        if sys.platform != "linux":
            raise WorkerError(
                f"worker processes need Linux, not {sys.platform}: run the member in a Linux "
                "container, or use a thread"
            )
        setup = None if self._setup is None else request_for(functools.partial(self._setup))
        pool = self._pool = _Pool(loop, self._size, setup, self._calls_max)
        return pool


async def _simulate(request: bytes) -> bytes:
    await asyncio.sleep(0)
    return contextvars.Context().run(reply_to, request)  # a worker has no `current_key`


def _check_positive(name: str, value: object) -> None:
    if type(value) is not int or value < 1:
        raise ValueError(f"invalid {name} {value!r}: expected an integer of at least 1")


class _Pool:
    """The processes of one event loop. They end when nothing refers to the pool."""

    def __init__(
        self, loop: asyncio.AbstractEventLoop, size: int, setup: bytes | None, calls_max: int | None
    ) -> None:
        self.loop = loop
        self.pid = os.getpid()
        self._places = Semaphore(loop, size)
        self._setup = setup
        self._calls_max = calls_max
        self._idle: list[WorkerProcess] = []
        self._unreaped: set[WorkerProcess] = set()
        # During a shortage, calls try in turn. Together, their keepers could take every free
        # process, and leave none for a worker.
        self._turn = Semaphore(loop, 1)
        self._delayed = 0  # the number of calls that have the turn, or wait for it
        self._may_try = asyncio.Event()
        self._shortage = ShortageLog(logger, "calls are waiting, because no worker can start")
        weakref.finalize(self, _end_all, self._idle, self._unreaped)

    async def call(self, call: functools.partial[Any], request: bytes) -> bytearray:
        """Wait for a free worker, and return its reply."""
        await self._places.acquire()
        try:
            return await self._call_in(await self._get(call), call, request)
        finally:
            self._places.release()

    async def _get(self, call: functools.partial[Any]) -> WorkerProcess:
        """Return a worker that is ready, however long a shortage lasts."""
        if not self._delayed and (process := await self._try_get(call)) is not None:
            return process
        self._delayed += 1
        try:
            await self._turn.acquire()
            try:
                return await self._keep_trying(call)
            finally:
                self._turn.release()
        finally:
            self._delayed -= 1

    async def _keep_trying(self, call: functools.partial[Any]) -> WorkerProcess:
        while True:
            self._may_try.clear()
            if (process := await self._try_get(call)) is not None:
                return process
            retry = self.loop.call_later(RETRY_S, self._may_try.set, context=contextvars.Context())
            try:
                await self._may_try.wait()
            finally:
                retry.cancel()

    async def _try_get(self, call: functools.partial[Any]) -> WorkerProcess | None:
        """Return an idle or new worker once it is ready, or None during a shortage."""
        try:
            process = self._take_idle() or self._start(call)
            if process.is_starting:
                await self._wait_until_ready(process)
        except OSError as error:
            if not is_shortage(error):
                raise WorkerError(f"a worker could not start ({error})") from error
            self._shortage.warn(error)
            return None
        return process

    async def _wait_until_ready(self, process: WorkerProcess) -> None:
        try:
            await process.started()
        except BaseException:
            if process.is_starting:  # otherwise calls with a short timeout would never get a worker
                self._idle.insert(0, process)
            else:
                self._end(process)
            raise

    async def _call_in(
        self, process: WorkerProcess, call: functools.partial[Any], request: bytes
    ) -> bytearray:
        try:
            reply = await process.call(request, name_of(call), Caller(running_guard(self.loop)))
        except BaseException:
            self._end(process)
            raise
        if process.call_count == self._calls_max:
            self._end(process)
        else:
            self._idle.append(process)
        self._may_try.set()
        return reply

    def _take_idle(self) -> WorkerProcess | None:
        while self._idle:
            process = self._idle.pop()
            if process.is_usable:
                return process
            self._end(process)
        return None

    def _start(self, call: functools.partial[Any]) -> WorkerProcess:
        module = getattr(call.func, "__module__", None)
        prepare = request_for(functools.partial(worker.prepare, self._setup, module))
        return WorkerProcess(self.loop, prepare)

    def _end(self, process: WorkerProcess) -> None:
        process.close()
        self._unreaped.add(process)
        self._reap(process)

    def _reap(self, process: WorkerProcess) -> None:
        if process.keeper.poll() is not None:
            self._unreaped.remove(process)
        elif not self.loop.is_closed():
            self.loop.call_later(REAP_S, self._reap, process, context=contextvars.Context())


def _end_all(idle: list[WorkerProcess], unreaped: set[WorkerProcess]) -> None:
    """Kill and reap the processes of a pool whose loop may be closed."""
    ending = [*idle, *unreaped]
    while idle:
        idle.pop().close()
    for process in ending:
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.keeper.wait(LAST_REAP_S)
