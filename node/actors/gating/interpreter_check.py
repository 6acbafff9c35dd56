"""Test the assumptions that `node.base.interpreter` lists, once in a process.

Each probe builds a situation whose answers are known, and returns whether it got them. Probes run
on a loop of their own, so they take no turn and no time from the application or a simulation. They
call `asyncio.tasks` because instrumentation and mocks replace the names in `asyncio`.
"""

import asyncio
import contextlib
import functools
import logging
import platform
import sys
from asyncio import tasks, timeouts
from collections.abc import AsyncIterator, Callable, Coroutine
from contextvars import Context
from itertools import islice
from typing import Any

from node.actors.gating.guard import Guard, guard_of
from node.actors.gating.held_tasks import held_by
from node.actors.gating.hook import TaskHook
from node.base import interpreter
from node.errors import SettingsError
from node.settings.model import Settings

logger = logging.getLogger(__name__)

ONE_INSTANCE = ("returned calls", "task starters", "task awaiters", "attributes")
"""The assumptions without which a task can run beside the next instance of its actor."""
_CALLBACKS_MAX = 200


def check_interpreter(settings: Settings, *, has_lease: bool = False) -> None:
    """Warn of failed assumptions, or raise `SettingsError` if they void the member's protection
    or keep it from working.

    `has_lease` reports a singleton's own lease, which the settings do not show.
    """
    if sys.flags.thread_inherit_context:
        raise SettingsError(
            "this Python's threads inherit their starter's context, as in a free-threaded build, "
            "so current_key() in a pool's thread would return another job's key: set "
            "PYTHON_THREAD_INHERIT_CONTEXT=0, or start Python with -X thread_inherit_context=0"
        )
    if not (failed := failed_assumptions()):
        return
    python = f"{platform.python_implementation()} {platform.python_version()}"
    unsafe = [name for name in failed if name in ONE_INSTANCE]
    has_downing = settings.port is not None and settings.strategy() is not None
    is_protected = has_lease or settings.lease is not None or has_downing
    if unsafe and is_protected and not settings.allow_unsupported_python:
        raise SettingsError(
            f"{python} fails tenure's checks of {', '.join(unsafe)}, so an actor's task could run "
            "beside its next instance despite downing or a lease: use a supported Python without "
            "patches such as nest_asyncio or a monitoring agent's asyncio integration, or start "
            "anyway with --allow-unsupported-python (allow_unsupported_python=True)"
        )
    risk = "tasks may run without authority" if unsafe else "cleanup, timeouts or jobs may fail"
    logger.warning(
        "this Python does not behave as tenure assumes; use a supported version",
        extra={"python": python, "failed_checks": ", ".join(failed), "risk": risk},
    )


@functools.cache
def failed_assumptions() -> tuple[str, ...]:
    """Run every probe, and return the names of those that fail. Call it from a task."""
    loop, task = asyncio.get_running_loop(), asyncio.current_task()
    if task is None:  # a patched asyncio hides its tasks, so gating cannot work either
        return tuple(PROBES)
    hooks = sys.get_asyncgen_hooks()
    asyncio._leave_task(loop, task)
    sys.set_asyncgen_hooks(None, None)
    try:
        return tuple(name for name, probe in PROBES.items() if not Context().run(_passes, probe))
    finally:
        sys.set_asyncgen_hooks(*hooks)
        asyncio._set_running_loop(loop)
        asyncio._enter_task(loop, task)


def _passes(probe: Callable[[_Probes], Coroutine[Any, Any, bool]]) -> bool:
    """Run a probe under a guard. One that raises or never ends has failed."""
    with contextlib.closing(_Loop()) as loop:
        asyncio._set_running_loop(loop)
        hook = TaskHook.of(loop)
        task = hook.start(Guard(probe(_Probes(loop)), hook, None))
        loop.run_callbacks()
        for each in loop.tasks:
            each.cancel()
        loop.run_callbacks()
    return task.done() and not task.cancelled() and not task.exception() and task.result()


class _Loop(asyncio.BaseEventLoop):
    """An event loop without I/O, whose timers never fire by themselves."""

    def __init__(self) -> None:
        super().__init__()
        self.set_debug(False)
        self.tasks: list[asyncio.Task[Any]] = []
        self.joiners: list[object] = []  # of `tasks`
        self.timers: list[tuple[interpreter.Location, Any, Any, asyncio.TimerHandle]] = []
        self._calls: list[Callable[[], object]] = []

    def create_task(self, coro: Any, **_options: Any) -> Any:
        self.joiners.append(interpreter.joiner_of_new_task())
        self.tasks.append(tasks.Task(coro, loop=self, name="probe"))
        return self.tasks[-1]

    def call_soon(self, callback: Any, *args: Any, context: Any = None) -> Any:  # type: ignore[override]
        self._calls.append(functools.partial(callback, *args))
        return asyncio.Handle(callback, args, self)

    def call_at(self, when: float, callback: Any, *args: Any, context: Any = None) -> Any:  # type: ignore[override]
        timer = asyncio.TimerHandle(when, callback, args, self)
        if context is None:
            self.timers.append((interpreter.caller(depth=1), callback, args, timer))
        return timer

    call_later = call_at  # type: ignore[assignment]

    def run_callbacks(self) -> None:
        for call in islice(self._calls, _CALLBACKS_MAX):  # grows while it is read
            with contextlib.suppress(Exception):  # its probe then fails
                call()
        self._calls.clear()


class _Probes:
    """Each public method is the probe of the assumption with its name."""

    def __init__(self, loop: _Loop) -> None:
        self._loop = loop
        self._future: asyncio.Future[object] = loop.create_future()
        self._timeout = timeouts.timeout(3600)

    async def _start(self, coroutine: Coroutine[Any, Any, Any]) -> Any:
        """Run a coroutine in a new task until it is suspended, and return its guard."""
        guard = guard_of(tasks.create_task(coroutine))
        await tasks.sleep(0)
        return guard

    @contextlib.asynccontextmanager
    async def _manager(self) -> AsyncIterator[None]:
        async with self._timeout:
            yield

    async def _sample(self) -> None:
        """Wait inside nested managers, then during cleanup, and then after it."""
        self._call: Any = interpreter.user_of_asyncio(depth=0)[2]
        async with contextlib.AsyncExitStack() as stack:
            await stack.enter_async_context(self._manager())
            try:
                await anext(await each for each in [self._future])
            except asyncio.CancelledError:
                await tasks.sleep(0)
            await tasks.sleep(0)

    async def returned_calls(self) -> bool:
        sample = await self._start(self._sample())
        was_running = not interpreter.has_returned(self._call)
        self._future.set_result(None)
        await sample.task
        return was_running and interpreter.has_returned(self._call)

    async def task_starters(self) -> bool:
        call = self._sample()
        has_arguments = interpreter.arguments_of(call).get("self") is self
        sample = await self._start(call)
        eager = tasks.create_eager_task_factory(tasks.Task)
        has_constructor = interpreter.eager_constructor(eager) is tasks.Task
        has_starter = sample.starter_id == id(self) and sample.started_by is not None
        return has_arguments and has_constructor and has_starter

    async def task_awaiters(self) -> bool:
        sleeper = await self._start(tasks.sleep(1))
        tasks.shield(sleeper.task)
        gathered = interpreter.gathered(tasks.gather(sleeper.task, return_exceptions=True))
        async with asyncio.taskgroups.TaskGroup() as group:
            child: Any = guard_of(group.create_task(tasks.sleep(0)))
            return bool(sleeper.is_shielded and sleeper.task in gathered and child.group is group)

    async def attributes(self) -> bool:
        sleeper = await self._start(tasks.sleep(1))
        self._queue = asyncio.Queue[object]()
        self._queue.put_nowait({"key": [(sleeper.task,)]})
        return sleeper in held_by(self, [sleeper])

    async def stacks(self) -> bool:
        sample = await self._start(self._sample())
        return [at.module for at in interpreter.suspended_at(sample)][:2] == [__name__] * 2

    async def cleanup(self) -> bool:
        sample = await self._start(self._sample())
        sample.cancel()
        await tasks.sleep(0)
        was_cleaning_up = interpreter.is_cleaning_up(sample.coroutine, [])
        await tasks.sleep(0)
        return was_cleaning_up and not interpreter.is_cleaning_up(sample.coroutine, [])

    async def with_blocks(self) -> bool:
        sample = await self._start(self._sample())
        return self._timeout in interpreter.entered(interpreter.stack_of(sample))

    async def task_joiners(self) -> bool:
        async def idle() -> None:
            pass

        async def add_task() -> None:
            group.create_task(idle())

        async with asyncio.taskgroups.TaskGroup() as group:
            await tasks.create_task(add_task())
        for timeout_s in (3600, 0):
            with contextlib.closing(idle()) as call, contextlib.suppress(TimeoutError):
                await tasks.wait_for(call, timeout_s)
        _, of_plain, of_group, *of_wait_for = self._loop.joiners
        own = tasks.current_task()
        return of_plain is None and of_group is own and set(of_wait_for) == {own}

    async def timed_waits(self) -> bool:
        wait = interpreter.stack_of(await self._start(tasks.wait([self._future], timeout=3600)))
        wait_for = interpreter.stack_of(await self._start(tasks.wait_for(self._future, 3600)))
        return bool(interpreter.entered(wait_for) and interpreter.timed_wait(wait))

    async def timers(self) -> bool:
        found = []
        sleep = functools.partial(tasks.sleep, 1)
        wait = functools.partial(tasks.wait, [self._future], timeout=1)
        for start in (sleep, wait, self._sample):
            task = (await self._start(start())).task
            setter, callback, args, timer = self._loop.timers.pop()
            ended = interpreter.ended_by(callback, args)
            found += [
                setter.module.startswith("asyncio."),
                setter.is_sleep == interpreter.only_sleeps(task) == (start is sleep),
                ended is self._timeout or isinstance(ended, asyncio.Future),
                interpreter.task_woken_by(timer) is task,
            ]
            callback(*args)
            await task
        return all(found)

    async def overdue_timeouts(self) -> bool:
        self._timeout = timeouts.timeout(-1)
        sample = await self._start(self._sample())
        await tasks.sleep(0)
        return interpreter.expired_timeouts(sample) == 1

    async def awaited_futures(self) -> bool:
        async def grouped() -> None:
            async with asyncio.taskgroups.TaskGroup() as group:
                self._child = group.create_task(self._sample())

        semaphore = asyncio.Semaphore(0)
        parent = await self._start(grouped())
        wait = await self._start(tasks.wait([self._future]))
        acquire = await self._start(semaphore.acquire())
        return (
            interpreter.awaited_by(self._child) is self._future
            and self._child in interpreter.needed_by(parent.task, parent, ("asyncio.",))
            and interpreter.blocked_on(wait) == ("tasks", {self._future})
            and interpreter.blocked_on(acquire) == ("semaphore", semaphore)
        )

    async def unretrieved_errors(self) -> bool:
        self._future.set_exception(ValueError())
        was_unretrieved = interpreter.has_unretrieved_error(self._future)
        self._future.exception()
        return was_unretrieved and not interpreter.has_unretrieved_error(self._future)

    async def reference_counts(self) -> bool:
        root = [[0], self._loop.tasks]
        holder = (call := tasks.sleep(0), "")
        seems_alone = interpreter.is_only_in(holder)
        call.close()
        del call
        is_exact = not seems_alone and interpreter.is_only_in(holder)
        return is_exact and interpreter.owned_by(root) == {id(root[0])}

    async def running_code(self) -> bool:
        variables = interpreter.variables_around_class(depth=0)
        return variables.get("self") is self and interpreter.caller(depth=0).module == __name__


PROBES = {name.replace("_", " "): each for name, each in vars(_Probes).items() if name[0] != "_"}
