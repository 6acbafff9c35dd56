"""Start the entities that have due work at a pace that leaves room for callers.

A `Window` limits how many entities of a type are being started at once. A caller's requests to the
journal then share their batches with that many at most, however long the backlog is.

Each kind of work waits in a `DueQueue` of its own. The next place goes to the queue with the
fewest busy entities, and throttled jobs start only shortly before their turn.
"""

import functools
import itertools
from collections.abc import Callable, Mapping
from typing import Protocol

from node.actors.cell import Cell
from node.actors.interfaces import Starter
from node.actors.parts import State
from node.actors.runtime import Runtime
from node.journal.store import Name, RowKind
from node.storage.due.due_queue import DueQueue, DueRow
from node.storage.due.turns import Turns, Window

REVIEWED_MAX = 64  # entities of a queue per check
ASSURED_PART = (
    10  # a queue may have a tenth as many busy entities as the largest, even without room
)


class Wakeable(Protocol):
    """A running actor. `PersistentExecutor` implements and documents it."""

    cell: Cell

    @property
    def is_reliable(self) -> bool: ...

    @property
    def is_settled(self) -> bool: ...

    def wake(self) -> None: ...

    def waiting_jobs(self) -> set[RowKind]: ...


class Backlog:
    """The entities of one type that polls have found.

    `started` is called for a row that starts its entity, `served` for one whose job gets a slot,
    and `hurry` when a queue needs its next page.
    """

    def __init__(
        self,
        runtime: Runtime,
        turns: Turns,
        starter: Starter,
        executors: Mapping[Name, Wakeable],
        *,
        started: Callable[[DueRow], None],
        served: Callable[[DueRow], None],
        hurry: Callable[[], None],
    ) -> None:
        self.queues: dict[RowKind, DueQueue] = {}  # the one that was served last is at the end
        self._turns = turns
        self._window = Window(runtime)
        self._starter = starter
        self._executors = executors
        self._started = started
        self._served = served
        self._hurry = hurry
        self._starting: set[Name] = set()

    def advance(self) -> None:
        """Start as many waiting entities as there is room for, and the others later."""
        places, starting = self._window.room(), self._starting
        queues, before = self.queues.values(), len(starting)
        for queue in list(queues):
            self._review(queue)
        room = self._starter.make_room(min(places, sum(each.wanted for each in queues)))
        while len(starting) - before < places and (
            ready := [each for each in queues if each.wanted]
        ):
            queue = min(ready, key=lambda each: len(each.busy))
            if len(starting) - before >= room and not self._is_assured(queue):
                break
            self._take(queue)
            self._take_running(queue)
        # An entity that was called may turn out to need no slot, which only a check shows.
        if any(
            queue.wanted or (queue.waiting and not starting.isdisjoint(queue.called))
            for queue in queues
        ):
            self._turns.check_again(self.advance, has_advanced=len(starting) > before)

    def clear(self) -> None:
        """Forget the entities that wait."""
        for queue in self.queues.values():
            queue.clear()

    def _review(self, queue: DueQueue) -> None:
        """Forget a queue's entities that have become idle, or that no longer need a slot."""
        for name in list(itertools.islice(queue.busy, REVIEWED_MAX)):
            if self._is_busy(name):
                queue.busy.move_to_end(name)
            else:
                del queue.busy[name]
        for name, row in list(itertools.islice(queue.called.items(), REVIEWED_MAX)):
            del queue.called[name]
            if self._may_need_slot(row):
                queue.called[name] = row
            elif queue.slots is not None:
                queue.slots.cancel_call(name)
        self._take_running(queue)

    def _is_assured(self, queue: DueQueue) -> bool:
        """Return whether a queue has so few busy entities that it may start one without room."""
        return ASSURED_PART * len(queue.busy) < max(len(each.busy) for each in self.queues.values())

    def _take_running(self, queue: DueQueue) -> None:
        """Take the entities at the head of a queue that are in memory, and so need no room."""
        while queue.wanted and next(iter(queue.waiting)) in self._executors:
            self._take(queue)

    def _take(self, queue: DueQueue) -> None:
        """Start a queue's first entity unless it runs, and call it for a slot if it needs one."""
        name, rows = queue.waiting.popitem(last=False)
        row = rows[0]
        self.queues[row.kind] = self.queues.pop(row.kind)
        if name not in self._executors or name in self._starting:
            for each in rows:
                self._started(each)
        if name not in self._executors:
            self._starting.add(name)
            self._window.add(functools.partial(self._is_started, name))
            queue.busy[name] = None
            self._starter.start(name.entity_id.decode(errors="replace"))
        if queue.slots is not None and self._may_need_slot(row):
            queue.called[name] = row
            queue.slots.call(name, functools.partial(self._got_slot, queue, rows))
        if queue.needs_page:
            self._hurry()

    def _may_need_slot(self, row: DueRow) -> bool:
        """Return whether a row's entity is still starting, or has such a job without a slot."""
        if row.name in self._starting:
            return True
        executor = self._executors.get(row.name)
        return executor is not None and row.kind in executor.waiting_jobs()

    def _got_slot(self, queue: DueQueue, rows: list[DueRow]) -> None:
        """Note that a called entity's job has got its slot, so that the next entity may start."""
        queue.called.pop(rows[0].name, None)
        for row in rows:
            self._served(row)
        if queue.waiting:
            self._turns.check_again(self.advance, has_advanced=True)

    def _is_busy(self, name: Name) -> bool:
        executor = self._executors.get(name)
        if executor is None or executor.cell.state is State.BACKOFF:
            return False
        return name in self._starting or not executor.cell.is_idle

    def _is_started(self, name: Name, is_slow: bool) -> bool:
        """Free an entity's place in the window once it has settled, and return whether it has.

        A start that `is_slow` keeps its place only during the entity's first recovery.
        """
        executor = self._executors.get(name)
        if executor is not None:
            is_recovering = not executor.is_reliable and not executor.cell.closed
            if is_recovering and executor.cell.state is State.STARTING:
                return False  # a slow journal must slow the backlog down
            if not is_slow and (is_recovering or not executor.is_settled):
                return False
        self._starting.discard(name)
        return True
