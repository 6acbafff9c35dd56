"""Let the due rows of running actors begin in turns, so that they leave room for callers.

Many timers can expire at once, as when every entity has the same schedule. Beginning them all
would put a caller's next request to the journal behind every one of their commits.

Each type and kind of work has a queue, and the queues take turns too.
"""

from __future__ import annotations

import asyncio
from collections import OrderedDict, deque
from collections.abc import Callable

from node.actors.runtime import Runtime
from node.journal.store import Name, RowKind
from node.persistence.work.due.backlog import CHECK_S, SLOW_S

WINDOW = 256

Begin = Callable[[], None]
HasBegun = Callable[[], bool]
_QueueKey = tuple[str, RowKind]
_Owner = tuple[Name, bytes]  # an actor, and a prefix of its rows


class Turns:
    """The due rows of one member."""

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._waiting = OrderedDict[_QueueKey, deque[tuple[_Owner, Begin, HasBegun]]]()
        self._owners: dict[_Owner, tuple[_QueueKey, int]] = {}  # with the number of waiting rows
        self._beginning: deque[tuple[HasBegun, float]] = deque()  # with the time of `Begin`
        self._timer: asyncio.TimerHandle | None = None

    def take(self, actor: Name, kind: RowKind, begin: Begin, has_begun: HasBegun) -> None:
        """Call `begin` once there is room, in order. The row keeps its place until `has_begun`."""
        owner = actor, kind.prefix
        # An actor's reminders share one queue, which keeps them in order.
        key, count = self._owners.get(owner) or ((actor.type_name, kind), 0)
        self._owners[owner] = key, count + 1
        self._waiting.setdefault(key, deque()).append((owner, begin, has_begun))
        if self._timer is None:
            self._advance()

    def _next(self) -> tuple[Begin, HasBegun]:
        key, queue = self._waiting.popitem(last=False)
        owner, begin, has_begun = queue.popleft()
        if queue:
            self._waiting[key] = queue
        if (count := self._owners.pop(owner)[1]) > 1:
            self._owners[owner] = key, count - 1
        return begin, has_begun

    def _advance(self) -> None:
        self._timer = None
        runtime, beginning = self._runtime, self._beginning
        now = runtime.loop.time()

        def is_over(place: tuple[HasBegun, float]) -> bool:
            return now - place[1] > SLOW_S or place[0]()  # a locked stream must not keep a place

        while beginning and is_over(beginning[0]):
            beginning.popleft()
        if len(beginning) >= WINDOW:
            beginning = self._beginning = deque(each for each in beginning if not is_over(each))
        while self._waiting and len(beginning) < WINDOW:
            begin, has_begun = self._next()
            beginning.append((has_begun, now))
            runtime.isolate(begin)
        if self._waiting:
            context = runtime.context.copy()
            self._timer = runtime.loop.call_later(CHECK_S, self._advance, context=context)
