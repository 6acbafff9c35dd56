"""Warn of a singleton's `pre_start` that does not return, and so keeps it from every member."""

from __future__ import annotations

from typing import TYPE_CHECKING

from node.actors.parts import State

if TYPE_CHECKING:
    from node.actors.cell import Cell

HUNG_S = 30.0
HUNG = (
    f"a singleton's pre_start has not returned for {HUNG_S:g} s; give each of its calls a timeout, "
    "or move a long warm-up into a task"
)


def watch_start(cell: Cell) -> None:
    """Call it after `pre_start` was called. Only an async one is still running, in its own task."""
    runtime, running = cell.runtime, cell.lifecycle.running
    if running is None or cell.state is not State.STARTING:
        return
    task = running[0]

    def warn() -> None:
        # The task of a hook that ignores its cancellation outlives the instance.
        if cell.lifecycle.runs_in(task):
            runtime.log(HUNG, cell.path)

    timer = runtime.loop.call_later(HUNG_S, warn, context=runtime.context.copy())
    type(task).add_done_callback(task, lambda _: timer.cancel(), context=runtime.context.copy())
