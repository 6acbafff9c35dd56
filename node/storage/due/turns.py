"""Begin due work only as fast as it gets done, so that the rest waits without any cost.

Many timers can expire at once, as when every entity has the same schedule. The run queue lets
callers go before their handlers. But beginning them all would put a caller's next request to the
journal behind every one of their commits, and count a crash against every one.

Each type and kind of work has a `Window` of its own, and so have the starts of a type's entities.
"""

import asyncio
from collections import deque
from collections.abc import Callable
from math import exp

from node.actors.runtime import Runtime
from node.actors.turns import BACKGROUND_SHARE
from node.journal.store import Name, RowKind

WINDOW, WINDOW_MIN = 128, 8
SLOW_S = 0.5  # on an idle member, a slower item waits for something else, such as a locked stream
SLOW_MAX_S = 5.0
CHECK_S, CHECK_MAX_S = 0.002, 0.064

Begin = Callable[[], None]
IsDone = Callable[[bool], bool]
"""Returns whether an item gives up its place. The argument says that the item is slow."""

_Kind = tuple[str, RowKind]
_Owner = tuple[Name, bytes]  # an actor, and a prefix of its rows


class Window:
    """Limits the items in progress to the number done in the time that an admitted call may take.

    The window also grows with the pending calls, which therefore cannot starve it.
    """

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._places: deque[tuple[IsDone, float]] = deque()  # with the time of its beginning
        self._done = 0.0  # a decaying count of the items that have finished
        self._counted_at = runtime.loop.time()

    def add(self, is_done: IsDone) -> None:
        """Give an item a place until it is done."""
        self._places.append((is_done, self._runtime.loop.time()))

    def room(self) -> int:
        """Return how many more items may begin now."""
        runtime, queues = self._runtime, self._runtime.admission.queues
        now, places = runtime.loop.time(), self._places
        is_stalled = queues.stalled_since(queues.stored) < runtime.clock() - SLOW_S / 2
        slow_s = SLOW_MAX_S if runtime.turns or is_stalled else SLOW_S
        self._places = deque(each for each in places if not each[0](now - each[1] > slow_s))
        self._done *= exp((self._counted_at - now) / queues.stored.wait_s)
        self._done += len(places) - len(self._places)
        self._counted_at = now
        size = max(WINDOW_MIN, self._done, BACKGROUND_SHARE * len(queues.stored.calls))
        return max(0, min(WINDOW, int(size)) - len(self._places))


class _Queue:
    def __init__(self, runtime: Runtime) -> None:
        self.window = Window(runtime)
        self.room = 0  # as of the last check
        self.rows: deque[tuple[_Owner, Begin, IsDone]] = deque()


class Turns:
    """The due rows of one member's running actors, and the timer of all its due work."""

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._queues: dict[_Kind, _Queue] = {}
        self._owners: dict[_Owner, tuple[_Kind, int]] = {}  # with the number of waiting rows
        self._checks: dict[Callable[[], None], None] = {}
        self._timer: asyncio.TimerHandle | None = None
        self._check_s = CHECK_S

    def take(self, actor: Name, kind: RowKind, begin: Begin, is_done: IsDone) -> None:
        """Call `begin` once there is room, in order. The row keeps its place until `is_done`."""
        owner = actor, kind.prefix
        # An actor's reminders share one queue, which keeps them in order.
        key, count = self._owners.get(owner) or ((actor.type_name, kind), 0)
        self._owners[owner] = key, count + 1
        if key not in self._queues:
            self._queues[key] = _Queue(self._runtime)
        queue = self._queues[key]
        queue.rows.append((owner, begin, is_done))
        if len(queue.rows) == 1:
            self._begin_while_room(queue)

    def check_again(self, check: Callable[[], None], *, has_advanced: bool) -> None:
        """Call `check` after a short pause. The pauses grow while no work advances."""
        self._checks[check] = None
        if has_advanced and self._check_s > CHECK_S:
            self._check_s = CHECK_S
            if self._timer is not None:
                self._timer.cancel()
                self._timer = None
        if self._timer is None:
            context = self._runtime.context.copy()  # not that of the job that has freed a slot
            self._timer = self._runtime.loop.call_later(
                self._check_s, self._run_checks, context=context
            )

    def _run_checks(self) -> None:
        checks, self._checks = self._checks, {}
        self._timer = None
        self._check_s = min(2 * self._check_s, CHECK_MAX_S)
        for check in checks:
            self._runtime.isolate(check)

    def _advance_queues(self) -> None:
        for queue in list(self._queues.values()):
            if queue.rows:
                self._begin_while_room(queue)

    def _begin_while_room(self, queue: _Queue) -> None:
        room = queue.room = queue.room or queue.window.room()
        while queue.rows and queue.room:
            owner, begin, is_done = queue.rows.popleft()
            key, count = self._owners.pop(owner)
            if count > 1:
                self._owners[owner] = key, count - 1
            queue.room -= 1
            queue.window.add(is_done)
            self._runtime.isolate(begin)
        if queue.rows:
            self.check_again(self._advance_queues, has_advanced=room > 0)
