"""Make the stop of a singleton or entity wait for its threads, which cannot be cancelled.

The wait is the last part of the stop, and covers the threads of the actor's children and of its
earlier instances. It lasts at most `stop_timeout_s`. A thread that outlasts it is a `Cut`, for
which self-fencing ends the process of a leased singleton, and of a leaving or downed member.
Otherwise the actor goes on to its successor: an exit would let one long job end a healthy
member at each rebalance. A thread is never interrupted, because that can leave a lock held.

A restart, a passivation and the stop of a child do not wait. Their actor stays on this member,
where a thread could already overlap later messages, and its callers would only be stalled.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from node.actors.parts import Cleanup, State
from node.actors.supervision import StopCause, StopReason
from node.base.exit_codes import SELF_FENCED

if TYPE_CHECKING:
    from node.actors.cell import Cell
    from node.actors.runtime import Runtime

_STAYS = (StopCause.STOPPED, StopCause.FAILED)  # an entity's next message starts it here again
_OUTLASTED = (
    "a thread has outlasted its actor's stop; let it check run.is_cancelled or authority.held, "
    "raise the job's drain_s or stop_timeout_s, or use node.Workers. If it may run beside the next "
    "instance, call to_thread inside `with self.context.detached()`"
)
_WITHOUT_LEASE = "a singleton that has lost its authority is waiting for its threads"


class Work:
    """What a thread does for an actor."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """What the log calls it."""
        raise NotImplementedError

    @property
    def delays_stop(self) -> bool:
        """Whether an instance whose tasks have ended must wait for it."""
        return True

    def withdraw(self) -> bool:
        """Keep it from beginning. Return False if it has begun."""
        return False


@dataclass(slots=True)
class _Wait:
    left: dict[Work, None]
    ends_at: float
    timer: asyncio.TimerHandle
    then: Callable[[], None]


class Threads:
    """The work in threads of one member's singletons and entities. Use it on the event loop."""

    def __init__(self, runtime: Runtime) -> None:
        self.fenced: set[str] = set()  # the paths of the singletons for which a `Cut` is an exit
        self.can_fence: Callable[[Cell], bool] = lambda root: False
        self.fence: Callable[[Cell, int], None] = lambda root, code: None  # exits if `can_fence`
        self.outlasted_leave: Callable[[], None] = lambda: None  # called before that
        self._runtime = runtime
        self._running: dict[str, dict[Work, None]] = {}  # by the path of the topmost actor
        self._paths: dict[Work, str] = {}
        self._waits: dict[Cell, _Wait] = {}
        self._until = math.inf
        self._is_leaving = False
        self._outlasting: list[tuple[Cell, Work]] = []  # only during the shutdown

    def started(self, cell: Cell, work: Work) -> None:
        """Count `work` for the actor's topmost ancestor, until `ended` is called."""
        root = root_of(cell)
        if root.gate is not None and root.state is not State.STOPPED:
            self._paths[work] = root.path
            self._running.setdefault(root.path, {})[work] = None

    def ended(self, work: Work) -> None:
        """Stop counting `work`, if it is counted."""
        path = self._paths.pop(work, None)
        if path is None:
            return
        running = self._running[path]
        del running[work]
        if not running:
            del self._running[path]
        cell = self._runtime.cell_at(path, 0) if self._waits else None
        if cell is not None and (wait := self._waits.get(cell)) is not None:
            wait.left.pop(work, None)
            if not wait.left:
                self.end_wait(cell)

    def wait(self, cell: Cell, reason: StopReason, then: Callable[[], None]) -> None:
        """Call `then` once the threads of a stopping actor have ended, or their time is up."""
        runtime, running = self._runtime, self._running.get(cell.path)
        if running is None or (reason.cause in _STAYS and cell.path not in runtime.singletons):
            then()
        elif left := dict.fromkeys(each for each in running if each.delays_stop):
            ends_at = runtime.loop.time() + runtime.stop_timeout_s
            self._waits[cell] = _Wait(left, ends_at, self._timer(cell, ends_at), then)
            if cell.path in self.fenced and cell.gate and not cell.gate.authority.is_open:
                self._warn(_WITHOUT_LEASE, cell, left)  # The exit cannot name its cause.
        else:
            then()

    def _timer(self, cell: Cell, ends_at: float) -> asyncio.TimerHandle:
        runtime = self._runtime
        if not (cell.path in self.fenced or (self._is_leaving and self.can_fence(cell))):
            ends_at = min(ends_at, self._until)
        return runtime.loop.call_at(ends_at, self.end_wait, cell, context=runtime.context.copy())

    def limit_waits(self, until: float, *, is_leaving: bool = False) -> None:
        """End the present and future waits by this loop time, unless that would end the process."""
        self._until, self._is_leaving = until, is_leaving
        for cell, wait in self._waits.items():
            wait.timer.cancel()
            wait.timer = self._timer(cell, wait.ends_at)

    def end_wait(self, cell: Cell) -> None:
        """Let the stop go on, if the actor waits for its threads."""
        wait = self._waits.get(cell)
        if wait is None or cell.state is State.STOPPED:
            return
        wait.timer.cancel()
        is_fenced = cell.path in self.fenced
        # The exit would lose a queued call too.
        left = [each for each in wait.left if not (is_fenced and each.withdraw())]
        try:
            if running := [each for each in left if each.delays_stop]:
                cell.lifecycle.note_cut(Cleanup.THREAD)
                self._warn(_OUTLASTED, cell, running)
                if self._is_leaving:
                    self.outlasted_leave()
                    self.fence(cell, SELF_FENCED)
                elif self._until < math.inf:
                    self._outlasting += ((cell, each) for each in running)
            wait.then()
        finally:
            # This is last, so that a thread never sees its authority return.
            del self._waits[cell]

    def fence_outlasting(self, code: int) -> None:
        """End the process of a downed member, instead of waiting for such threads."""
        for cell, work in self._outlasting:
            if work in self._paths:
                self.fence(cell, code)

    def _warn(self, text: str, cell: Cell, works: Iterable[Work]) -> None:
        names = ", ".join(sorted({each.name for each in works}))
        with contextlib.suppress(Exception):  # A log handler must not break off the stop.
            self._runtime.log(text, cell.path, threads=names)

    def is_waiting(self, cell: Cell) -> bool:
        """Return whether only its threads keep the actor from stopping. Any thread may ask."""
        return cell in self._waits


def awaits_caller(caller: Cell, path: str) -> bool:
    """Return whether the actor at `path` waits for the threads of `caller`, one of which may be
    waiting for that actor's successor in turn. Any thread may ask."""
    root = root_of(caller)
    return root.path == path and root.runtime.threads.is_waiting(root)


def root_of(cell: Cell) -> Cell:
    """Return the actor's topmost ancestor, or the actor itself. Any thread may ask."""
    while (parent := cell.parent) is not None:
        cell = parent
    return cell
