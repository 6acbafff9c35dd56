"""Run the branches of `Run.gather`.

Neither a failure nor a cancellation reaches the caller while a branch runs, so the caller's
clean-up cannot change a step's result. The order of the arguments decides which failure is raised,
because a replay does not keep the order in time of failures outside steps.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Sequence
from typing import TYPE_CHECKING, Any

from node.actors.calls.execution import EXECUTION
from node.jobs.steps.step import Step

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt


async def gather(attempt: Attempt, branches: Sequence[Awaitable[Any]]) -> list[Any]:
    """Wait for all branches, and then return their results or raise the first failure."""
    distinct = {id(each): each for each in branches}  # a coroutine can run in only one task
    tasks = {key: asyncio.ensure_future(each) for key, each in distinct.items()}
    for task in tasks.values():
        attempt.joins.add(task, asyncio.current_task())
    await _until_ended(list(tasks.values()))
    # A failure precedes any cancellation, because the failing branch may have cancelled another.
    errors = [each.exception() for each in tasks.values() if not each.cancelled()]
    if failures := [each for each in errors if each is not None]:
        outer = EXECUTION.get()
        scope = outer.inner if isinstance(outer, Step) else attempt.scope
        scope.note_gathered(failures)
        attempt.timers.around_steps.note_gathered(failures)
        attempt.undos.note_gathered(failures)
        raise failures[0]
    return [tasks[id(each)].result() for each in branches]


async def _until_ended(tasks: list[asyncio.Future[Any]]) -> None:
    """Wait for all tasks, even after a cancellation, which is passed on to them."""
    try:
        await asyncio.gather(*tasks, return_exceptions=True)
    except asyncio.CancelledError as error:
        # asyncio takes this exception from the last task, and makes a blank one if that was not
        # cancelled. An anyio scope and `step_timeouts.py` recognize only the original.
        cancelled = [each for each in tasks if each.cancelled()]
        if not error.args and cancelled and cancelled[-1] is not tasks[-1]:
            cancelled[-1].result()
        raise
