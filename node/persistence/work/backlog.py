"""Start the entities that have due work at a pace that leaves room for callers.

At most `WINDOW` entities of a type are being started at once. A caller's requests to the journal
then share their batches with that many at most, however long the backlog is. The window does not
depend on the callers' load, so they cannot starve it.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable, Mapping
from typing import Protocol

from node.actors.cell import Cell
from node.actors.parts import State
from node.actors.routing import Starter
from node.actors.runtime import Runtime
from node.journal.store import Name

WINDOW = 64
SLOW_S = 0.5  # an entity that takes longer waits for something other than its recovery
CHECK_S, CHECK_MAX_S = 0.002, 0.064


class Wakeable(Protocol):
    """A running actor. `PersistentExecutor` implements and documents it."""

    cell: Cell

    @property
    def is_reliable(self) -> bool: ...

    @property
    def is_settled(self) -> bool: ...

    def wake(self) -> None: ...


class Backlog:
    """The entities of one type that a poll has found. `emptied` is called once all are started."""

    def __init__(
        self,
        runtime: Runtime,
        starter: Starter,
        executors: Mapping[Name, Wakeable],
        emptied: Callable[[], None],
    ) -> None:
        self.waiting: deque[Name] = deque()
        self._runtime = runtime
        self._starter = starter
        self._executors = executors
        self._emptied = emptied
        self._starting: dict[Name, float] = {}  # with the time of the start
        self._timer: asyncio.TimerHandle | None = None
        self._check_s = CHECK_S

    def advance(self) -> None:
        """Start as many waiting entities as there is room for, and the others later."""
        self.pause()
        now, starting = self._runtime.loop.time(), self._starting
        for name in [name for name, at in starting.items() if self._is_started(name, now - at)]:
            del starting[name]
        room = self._starter.make_room(min(WINDOW - len(starting), len(self.waiting)))
        for _ in range(room):
            name = self.waiting.popleft()
            if name not in self._executors:
                starting[name] = now
                self._starter.start(name.entity_id.decode(errors="replace"))
        self._check_s = CHECK_S if room else min(2 * self._check_s, CHECK_MAX_S)
        if self.waiting:
            self._timer = self._runtime.loop.call_later(self._check_s, self._go_on)

    def pause(self) -> None:
        """Start nothing until the next `advance`."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None

    def _go_on(self) -> None:
        self.advance()
        if not self.waiting:
            self._emptied()

    def _is_started(self, name: Name, age_s: float) -> bool:
        executor = self._executors.get(name)
        if executor is None:
            return True
        is_recovering = not executor.is_reliable and not executor.cell.closed
        if is_recovering and executor.cell.state is State.STARTING:
            return False  # a slow journal must slow the backlog down
        return age_s > SLOW_S or (not is_recovering and executor.is_settled)
