"""A step's function may begin only in a task that its job joins before it goes on.

Otherwise a failure elsewhere could make the job close what the step still uses. The step could then
return a wrong result, which a retry would trust. `run.gather`, a task group and `wait_for` *join*
their tasks. Any other task is *plain*, and needs a `run.parallel` block (`parallel.py`). A step
needs a chain of joins and blocks from its task up to that of the job's method.

Waits, commands and stored steps use nothing that the job could close, so any task may have them.
"""

from __future__ import annotations

import asyncio
import functools
from collections.abc import Iterator
from contextvars import Context
from typing import TYPE_CHECKING, Any, cast
from weakref import WeakKeyDictionary

from node.actors.calls.execution import cancel_caller
from node.base import interpreter
from node.jobs.steps.parallel import BLOCKS, ParallelBlock
from node.jobs.waiting.idle_tasks import Task

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt

_JOIN = (
    "could outlive a failure of the job, and then store a wrong result. Replace "
    "`asyncio.gather(...)` with `run.gather(...)`, or start the task with `group.create_task(...)` "
    "in `async with asyncio.TaskGroup() as group:`. If a library starts the task, put "
    "`async with run.parallel():` directly around the library's call"
)
_AWAIT = (
    "has outlived its `async with run.parallel():` block, and could store a wrong result. Put "
    "`await task` inside that block, or cancel the task there"
)


class Joins:
    """Which task of one attempt joins which. `module` is that of the job's actor."""

    __slots__ = ("_joiners", "_module", "_origins")

    def __init__(self, module: str) -> None:
        self._module = module
        self._joiners: dict[object, object] = {}  # by running task
        # These are the lines that have started plain tasks. Most jobs have none.
        self._origins: WeakKeyDictionary[Task, interpreter.Location] | None = None

    # Tasks

    def started(self, task: Task) -> None:
        """Note a task that the current one has just started."""
        if (joiner := interpreter.joiner_of_new_task()) is not None:
            self.add(task, joiner)
            return
        if self._origins is None:
            self._origins = WeakKeyDictionary()
        # The outermost plain task is the first that the user must join.
        outer = self._origins.get(self._top(_current_task()))
        if origin := outer or interpreter.starter_of_new_task(self._module):
            self._origins[task] = origin

    def add(self, task: asyncio.Future[Any], joiner: object) -> None:
        """Note that `joiner` does not go on while `task` runs."""
        if task not in self._joiners and self._top(joiner) is not task:  # that would be a cycle
            self._joiners[task] = joiner
            task.add_done_callback(self._joiners.pop, context=Context())

    def _top(self, task: object) -> Task:
        """Follow the joins from a task up to the method's task, or to a plain one."""
        while task in self._joiners:
            task = self._joiners[task]
        return cast("Task", task)

    def _blocks(self) -> Iterator[tuple[ParallelBlock, Task]]:
        """Yield each block on the current task's chain, with the plain task that it covers."""
        task = self._top(_current_task())
        for block in BLOCKS.get():
            above = self._top(block.owner)
            if task is not above and (block.is_open or block.error is not None):
                yield block, task
                task = above

    def _end_of_chain(self) -> Task:
        """Return the method's task, or else the plain task at which the current chain breaks."""
        task = _current_task()
        for block, _ in self._blocks():
            task = block.owner
        return self._top(task)

    # Steps

    async def admit(self, attempt: Attempt, label: str) -> None:
        """Return if the current task may call a step's function, or else park the job."""
        task, root = _current_task(), attempt.waits.root
        if task in root:
            return
        if self._end_of_chain() not in root:
            await asyncio.sleep(0)  # an eager task runs before it is joined
        if attempt.is_superseded or not all(block.admits(task) for block, _ in self._blocks()):
            await cancel_caller()
        # An attempt that has returned or is cancelled stores no step, so none can be wrong.
        if attempt.is_running() and (plain := self._end_of_chain()) not in root:
            await attempt.refuse(self._refusal(label, plain))

    def _refusal(self, label: str, plain: Task) -> str:
        origin = self._origins.get(plain) if self._origins else None
        place = f", started at {origin.file}:{origin.line}," if origin else ""
        is_late = any(not block.is_open for block in BLOCKS.get())
        return (
            f"the step {label!r:.80} was not run, because its task{place} "
            f"{_AWAIT if is_late else _JOIN}. The job keeps its steps, and goes on after a deploy"
        )

    def step_asked(self, step: object) -> None:
        """Make the blocks wait for a step. That includes a stored one, so that a replay's task
        gets as far as it did the first time."""
        if BLOCKS.get():
            for block, _ in self._blocks():
                block.add(step, _current_task())

    def step_ended(self, step: object) -> None:
        """Note that a step has returned, has raised or was cancelled."""
        for block in BLOCKS.get():
            block.discard(step)

    def step_raised(self, error: Exception) -> None:
        """Make each block fail if a step's exception ends its plain task."""
        for block, task in self._blocks():
            task.add_done_callback(functools.partial(block.task_ended, error), context=Context())


def _current_task() -> Task:
    return cast("Task", asyncio.current_task())
