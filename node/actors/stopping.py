"""Stop all actors of a system within a time limit, those under /user first."""

import asyncio
import functools
from collections.abc import Iterable, Mapping

from node.actors.cell import Cell
from node.actors.supervision import (
    StopCause,
    StopMode,
    StopReason,
)

KILL_S = 1.0  # how long a shutdown waits for the actors that it had to kill


async def stop_all(
    loop: asyncio.AbstractEventLoop, cells: Mapping[str, Cell], timeout_s: float
) -> bool:
    """Stop the actors, and return False if any had to be killed. Each leaves `cells` as it ends."""
    reason = StopReason(StopCause.SHUTDOWN)
    deadline = loop.time() + timeout_s
    for is_user in (True, False):
        roots = [
            cell
            for cell in cells.values()
            if cell.parent is None and cell.path.startswith("/user/") == is_user
        ]
        for cell in roots:
            cell.stop(reason)
        await terminated(loop, roots, deadline)
    left = list(cells.values())
    for cell in left:
        cell.runtime.log("actor did not stop in time", cell.path)
        cell.stop(reason, StopMode.KILL)
    if left:
        await terminated(loop, left, loop.time() + min(timeout_s, KILL_S))
    return not left


async def terminated(
    loop: asyncio.AbstractEventLoop, cells: Iterable[Cell], deadline: float | None = None
) -> bool:
    """Wait until these cells have terminated, at most until `deadline` (loop time)."""
    waiting = {id(cell) for cell in cells}
    if not waiting:
        return True
    ended: asyncio.Future[bool] = loop.create_future()

    def finish(*, all_ended: bool) -> None:
        if not ended.done():
            ended.set_result(all_ended)

    def watch(cell: Cell) -> None:
        def gone(_reason: StopReason) -> None:
            waiting.discard(id(cell))
            if not waiting:
                finish(all_ended=True)

        cell.on_stopped = [*(cell.on_stopped or ()), gone]

    for cell in cells:
        watch(cell)
    timer = None
    if deadline is not None:
        timer = loop.call_at(deadline, functools.partial(finish, all_ended=False))
    try:
        return await ended
    finally:
        if timer is not None:
            timer.cancel()
