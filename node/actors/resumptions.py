"""Make actors' coroutines share the time of the run queue, so that no burst blocks the event loop.

A *resumption* is the code between two awaits. It runs at once while the loop's iteration has time
left, and otherwise waits in the run queue. The resumptions of an actor keep their order, and take
turns with other actors like its messages do.
"""

import asyncio
import functools
from collections import deque
from collections.abc import Callable, Generator
from contextvars import Context
from dataclasses import dataclass, field
from typing import Any

from node.actors.turns import ITERATION_S, BackgroundKey, TurnQueue


class Place(asyncio.Future[None]):
    """What a task awaits in the run queue.

    A cancellation waits for its turn too, because the code that catches it may be costly. Only one
    that `is_urgent` passes, since the runtime gives its clean-up a deadline.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, is_urgent: Callable[[], bool]) -> None:
        super().__init__(loop=loop)
        self._is_urgent = is_urgent
        self._wake: tuple[Callable[[Any], object], Context] | None = None

    def cancel(self, msg: object = None) -> bool:
        """After False, the task raises the cancellation when it is resumed."""
        return self._is_urgent() and super().cancel(msg)

    def done(self) -> bool:
        """anyio does not cancel a task whose await has ended, and its streams rely on that."""
        return super().done() or not self._is_urgent()

    def __await__(self) -> Generator[Any]:
        """Suspend whatever `done` says."""
        self._asyncio_future_blocking = True
        yield self

    def add_done_callback(self, fn: Any, /, *, context: Any = None) -> None:
        """Remember how to wake the task, for `resume`."""
        self._wake = fn, context
        super().add_done_callback(fn, context=context)

    def resume(self) -> None:
        """Run the task's resumption within this call, so that the run queue can time it."""
        waking, self._wake = self._wake, None
        if self.cancelled():
            return
        if waking is None or asyncio.current_task(self.get_loop()) is not None:  # tasks do not nest
            self.set_result(None)
            return
        wake, context = waking
        self.remove_done_callback(wake)
        self.set_result(None)
        context.run(wake, self)


@dataclass(slots=True, eq=False)
class _Queue:
    actor: object
    key: BackgroundKey
    is_hurried: bool = False
    resumptions: deque[Callable[[], None]] = field(default_factory=deque)


class Resumptions:
    """The queued resumptions of one runtime. Before the runtime's `resume_until`, none waits unless
    the run queue has turns."""

    __slots__ = ("_is_same_iteration", "_lanes", "_runtime", "_waiting")

    def __init__(self, runtime: TurnQueue) -> None:
        self._runtime = runtime
        self._waiting: dict[object, dict[BackgroundKey, _Queue]] = {}  # by actor
        self._lanes: dict[object, dict[object, str]] = {}  # by actor and owner
        self._is_same_iteration = False  # as the one in which the slice began

    def place(
        self, actor: object, key: BackgroundKey, is_urgent: Callable[[], bool]
    ) -> Place | None:
        """Return what the running task must await before it goes on, or None if it need not."""
        if key not in self._waiting.get(actor, ()) and self._has_time(key):
            return None
        place = Place(self._runtime.loop, is_urgent)
        self.add(actor, key, place.resume)
        return place

    def add(self, actor: object, key: BackgroundKey, resumption: Callable[[], None]) -> None:
        """Queue a resumption behind the actor's others."""
        queues = self._waiting.setdefault(actor, {})
        if key not in queues:
            queues[key] = _Queue(actor, key)
            self._schedule(queues[key])
        queues[key].resumptions.append(resumption)

    def has(self, actor: object) -> bool:
        """Return whether any of an actor's resumptions wait."""
        return actor in self._waiting

    def hurry(self, actor: object, key: BackgroundKey) -> None:
        """Move an actor's resumptions out of the background, because a caller waits for them."""
        queue = self._waiting.get(actor, {}).get(key)
        if queue is not None and not queue.is_hurried:
            queue.is_hurried = True
            self._schedule(queue)

    def enter_lane(self, actor: object, owner: object, lane: str) -> None:
        """Give an actor its background turns in the queue `lane`, until `owner` leaves that.

        It then passes the backlog of its own kind of work, and its resumptions keep their order.
        """
        before = self._lane_of(actor)
        self._lanes.setdefault(actor, {})[owner] = lane
        if self._lane_of(actor) != before:
            for queue in self._waiting.get(actor, {}).values():
                if queue.resumptions:  # it is empty while its last one runs
                    self._schedule(queue)

    def leave_lane(self, actor: object, owner: object) -> None:
        """Undo `enter_lane`, if `owner` has called it."""
        lanes = self._lanes.get(actor, {})
        if lanes.pop(owner, None) and not lanes:
            del self._lanes[actor]

    def _lane_of(self, actor: object) -> str | None:
        lanes = self._lanes.get(actor)
        return next(reversed(lanes.values())) if lanes else None

    def _has_time(self, key: BackgroundKey) -> bool:
        runtime = self._runtime
        if key is not None and runtime.turns:
            return False
        now = runtime.clock()
        if now >= runtime.resume_until and not self._is_same_iteration:
            runtime.resume_until = now + ITERATION_S
            self._is_same_iteration = True
            runtime.loop.call_soon(setattr, self, "_is_same_iteration", False, context=Context())
        return now < runtime.resume_until

    def _schedule(self, queue: _Queue) -> None:
        turn = functools.partial(self._run, queue)
        if queue.key is None or queue.is_hurried:
            self._runtime.ready(turn)
        else:
            self._runtime.ready_in_background(self._lane_of(queue.actor) or queue.key, turn)

    def _run(self, queue: _Queue) -> None:
        if not queue.resumptions:  # `hurry` or `enter_lane` has left this turn behind
            return
        runtime, until = self._runtime, self._runtime.until
        try:
            for _ in range(len(queue.resumptions)):
                queue.resumptions.popleft()()
                runtime.looked_at = runtime.clock()
                runtime.until = min(runtime.until, until)  # a resumed handler starts a new slice
                if runtime.looked_at >= runtime.until:
                    break
        finally:
            if queue.resumptions:
                self._schedule(queue)
            elif len(self._waiting[queue.actor]) > 1:
                del self._waiting[queue.actor][queue.key]
            else:
                del self._waiting[queue.actor]
