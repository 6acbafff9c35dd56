"""Watch the queues in which messages wait: remove expired asks, and report long mailboxes.

A queue registers when an ask has to wait in it, or when it is a mailbox that has grown long. One
timer sweeps the registered queues, so an idle actor and a message that does not wait cost nothing.
"""

import asyncio
import contextvars
from collections.abc import Callable
from math import inf
from typing import Protocol

from node.actors.calls.ask import time_left_s
from node.actors.mailbox import Delivery

SWEEP_S = 0.25
ITEM_S = 1e-5  # a queue is swept at most once per this time and item, which bounds the cost


class Queue(Protocol):
    """A place where asks wait."""

    def sweep(self, now: float) -> int:
        """Make the expired asks dead letters. Return the length, or 0 to end the sweeps."""


def is_expired(item: object, now: float) -> bool:
    """Return whether the item is an ask whose caller has stopped waiting."""
    return type(item) is Delivery and item.asker is not None and time_left_s(item.asker, now) <= 0


def can_expire(item: object) -> bool:
    """Return whether the item is an ask with a time limit."""
    return type(item) is Delivery and item.asker is not None and item.asker.late_at < inf


class Sweeper:
    """The watched queues of one runtime.

    An ask is late after `late_part` of its time. That is infinite if asks do not expire.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, clock: Callable[[], float]) -> None:
        self.late_part = 0.5
        self._loop = loop
        self._clock = clock
        self._context = contextvars.Context()
        self._due: dict[Queue, float] = {}
        self._timer: asyncio.TimerHandle | None = None
        self._is_closed = False

    def watch(self, queue: Queue) -> None:
        """Sweep a queue until its `sweep` returns 0."""
        self._due.setdefault(queue, -inf)
        if self._timer is None and not self._is_closed:
            self._timer = self._loop.call_later(SWEEP_S, self._sweep, context=self._context)

    def queues(self) -> list[Queue]:
        """Return the queues that have been long or held an ask since the last sweep."""
        return list(self._due)

    def close(self) -> None:
        """Cancel the timer."""
        self._is_closed = True
        if self._timer is not None:
            self._timer.cancel()

    def _sweep(self) -> None:
        self._timer = None
        now = self._clock()
        queues, self._due = self._due, {}
        for queue, due in queues.items():
            if due <= now:
                length = queue.sweep(now)
                if not length:
                    continue
                due = now + length * ITEM_S
            self.watch(queue)
            self._due[queue] = due
