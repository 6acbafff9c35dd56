"""Name the entity and the method that the calling code belongs to, for its log records.

This reads only what the runtime keeps anyway, so a call that logs nothing pays nothing.
"""

import asyncio
from typing import Any

from node.actors.calls.execution import EXECUTION
from node.actors.gating.hook import DETACHED, GATED_CELL
from node.actors.mailbox import message_of
from node.actors.parts import State
from node.operations.reports.target import parse_target
from node.placement.stand_ins.context import PREFIX as STAND_IN


def running_entity() -> tuple[str, str]:
    """Return the name that `tenure inspect` takes, and the method. Either may be empty."""
    cell: Any = GATED_CELL.get()
    if cell is None:
        return "", ""
    is_on_loop = asyncio._get_running_loop() is cell.runtime.loop
    task = asyncio.current_task() if is_on_loop else None
    if DETACHED.get() not in (False, task):
        return "", ""  # such a task may serve any actor
    if (execution := EXECUTION.get()) is not None:
        is_method = " " not in execution.name  # that of a projection is a description
        return _name_of(cell.path), execution.name if is_method else ""
    # A query has no execution, and neither has a handler of an actor that is not persistent.
    is_handler = cell.runtime.is_in_turn if task is None else cell.lifecycle.runs_in(task)
    if is_on_loop and is_handler and cell.state is State.RUNNING and cell.current is not None:
        return _name_of(cell.path), type(message_of(cell.current)).__name__
    return _name_of(cell.path), ""


def _name_of(path: str) -> str:
    if path.startswith(STAND_IN):
        path = path[path.index("/", len(STAND_IN)) :]
    try:
        return parse_target(path).name
    except ValueError:  # the path of a child can exceed the length of a name
        return path
