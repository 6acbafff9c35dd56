"""The block of `Run.parallel`, which acts like a `TaskGroup` for the steps of plain tasks.

It follows steps instead of tasks, because a library may start a task that never ends, and may
signal with a task's exception. `joins.py` decides which blocks a step belongs to.

A failure cancels the running steps. If they could finish instead, a block that is misplaced around
the job's clean-up would store their wrong results.
"""

import asyncio
import contextlib
from contextvars import ContextVar
from typing import TYPE_CHECKING, NoReturn, cast

from node.jobs.waiting.idle_tasks import Task

BLOCKS: ContextVar[tuple[ParallelBlock, ...]] = ContextVar("tenure_blocks", default=())
"""The blocks within which the current task runs or was started, innermost first."""


def _refuse_other_use(*_: object) -> NoReturn:
    raise TypeError("this block waits for steps at its exit, so write `async with run.parallel():`")


class ParallelBlock:
    """One `async with run.parallel():` statement."""

    owner: Task  # the task that has entered it

    def __init__(self) -> None:
        self.is_open = False
        self.error: BaseException | None = None  # the first failure
        self._steps: dict[object, Task] = {}  # those that its plain tasks await
        self._is_idle = asyncio.Event()
        self._has_cancelled_owner = False

    async def __aenter__(self) -> None:
        if hasattr(self, "owner"):
            raise RuntimeError("a block can be entered only once; call run.parallel() for each")
        self.owner = cast("Task", asyncio.current_task())
        self.is_open = True
        self._token = BLOCKS.set((self, *BLOCKS.get()))

    async def __aexit__(self, _: object, raised: BaseException | None, __: object) -> None:
        with contextlib.suppress(ValueError):  # an abandoned generator is closed by another task
            BLOCKS.reset(self._token)
        if isinstance(raised, GeneratorExit):  # a coroutine that is being closed must not await
            self._cancel_steps()
            self.is_open = False
            return
        if raised is not None:
            self._fail(raised)
        error = await self._until_idle() or raised
        self.is_open = False
        is_own_cancellation = self._has_cancelled_owner and not self.owner.uncancel()
        if error is None or (is_own_cancellation and isinstance(error, asyncio.CancelledError)):
            error = self.error
        if error is not None and error is not raised:
            raise error

    if not TYPE_CHECKING:  # a type checker must go on refusing these uses
        __enter__ = __exit__ = __await__ = _refuse_other_use

    async def _until_idle(self) -> asyncio.CancelledError | None:
        """Wait for the steps, even after a cancellation, which is returned.

        The last wait is one iteration of the loop, in which a new task can reach its step, and a
        task that has just failed is reported.
        """
        cancellation, was_idle = None, False
        while self._steps or not was_idle:
            was_idle = not self._steps
            try:
                await (asyncio.sleep(0) if was_idle else self._is_idle.wait())
            except asyncio.CancelledError as error:
                cancellation = error
                self._fail(error)
        return cancellation

    def add(self, step: object, task: Task) -> None:
        """Make the exit wait for a step that `task` awaits."""
        self._steps[step] = task
        self._is_idle.clear()

    def discard(self, step: object) -> None:
        """Note that a step has returned, has raised or was cancelled."""
        if self._steps.pop(step, None) and not self._steps:
            self._is_idle.set()

    def admits(self, task: Task) -> bool:
        """Return whether a task may begin a step. After a failure, only its clean-up may."""
        return self.error is None or (self.is_open and task.cancelling() > 0)

    def task_ended(self, of_step: Exception, task: Task) -> None:
        """Fail if a step's exception has ended a plain task, before the owner can clean up."""
        if task.cancelled() or not self.is_open or self.error is not None:
            return
        error = task.exception()
        if error is not None and _contains(error, of_step):
            self._fail(error)
            self._has_cancelled_owner = self.owner.cancel()

    def _fail(self, error: BaseException) -> None:
        if self.error is None:
            self.error = error
            self._cancel_steps()

    def _cancel_steps(self) -> None:
        for task in dict.fromkeys(self._steps.values()):
            task.cancel()


def _contains(error: BaseException, part: Exception) -> bool:
    inner = error.exceptions if isinstance(error, BaseExceptionGroup) else ()
    return error is part or any(_contains(each, part) for each in inner)
