"""Release what the instances hold, before successors start on the other side of a partition.

The gate only suspends code. A subprocess or a connection would go on until this member downs
itself, which is long after the takeover. A leased singleton can wait for its lease's end.
A call that has begun in a thread goes on: an exit would let one stall of the network end everyone.
"""

import functools

from node.actors.actor import Actor
from node.actors.cell import Cell
from node.actors.gating.threads import root_of
from node.actors.parts import Executor
from node.actors.runtime import Runtime
from node.placement.singletons import PREFIX
from node.placement.singletons.fenced_exit import is_unfenced
from node.placement.singletons.leases import SingletonLeases

COMMITS_SHARE = 0.1  # of the grace period


def retreat(runtime: Runtime, leases: SingletonLeases) -> None:
    """Restart each instance that has cleanup. The next one starts only if contact returns."""

    def is_due(root: Cell) -> bool:
        is_leased = root.path.removeprefix(PREFIX) in leases.leases
        return root.gate is not None and not (is_leased or is_unfenced(root.cls))

    cells = runtime.oldest_cells(runtime.actor_count)
    roots = dict.fromkeys(filter(is_due, map(root_of, filter(_has_cleanup, cells))))
    executors = [cell.executor for cell in cells if cell.executor and root_of(cell) in roots]
    for root in roots:
        root.lifecycle.retreat()

    def give_up(executor: Executor) -> None:
        if not runtime.gate.is_open_now:
            executor.give_up()
        runtime.looked_at = runtime.clock()  # the pump's time slice depends on it

    def give_up_commits() -> None:
        """Cleanup follows an instance's commits, and the journal may be cut off too.

        Each gets a turn of its own, or self-fencing would take all that cleanup for one block.
        """
        for executor in executors:
            runtime.ready(functools.partial(give_up, executor))

    delay_s = COMMITS_SHARE * runtime.gate.grace_s
    runtime.loop.call_later(delay_s, give_up_commits, context=runtime.context.copy())


def _has_cleanup(cell: Cell) -> bool:
    has_managers = cell.scope is not None and bool(cell.scope.holders)
    return has_managers or cell.cls.post_stop is not Actor.post_stop
