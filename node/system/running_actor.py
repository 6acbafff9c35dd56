"""Find the actor whose code the event loop is running, from another thread."""

import asyncio

from node.actors.cell import Cell
from node.actors.gating.hook import running_guard
from node.actors.runtime import Runtime


def running_cell(runtime: Runtime) -> Cell | None:
    """Return None if other code is running, or if the loop has moved on during the search."""
    try:
        return _cell_of_task(runtime) or _cell_of_turn(runtime)
    except AttributeError, RuntimeError:  # the loop's thread has started or ended an actor
        return None


def _cell_of_task(runtime: Runtime) -> Cell | None:
    """Return the actor whose gated coroutine, async handler, hook, pipe or job is running."""
    guard = running_guard(runtime.loop)
    if guard is not None and (scope := guard.scope or guard.origin) is not None:
        return scope.cell
    if (task := asyncio.current_task(runtime.loop)) is None:
        return None
    for cell in runtime.oldest_cells(runtime.actor_count):
        if cell.lifecycle.runs_in(task):
            return cell
        if cell.dependents and any(pipe._task is task for pipe in cell.dependents.pipes):
            return cell
    return None


def _cell_of_turn(runtime: Runtime) -> Cell | None:
    """An actor's turn is a method of its cell, or of a part that refers to the cell."""
    owner = getattr(runtime.running_turn, "__self__", None)
    cell = getattr(owner, "_cell", owner)
    return cell if isinstance(cell, Cell) else None
