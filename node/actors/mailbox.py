"""What lies in a mailbox.

A mailbox is a `deque` the cell makes at the first message. A told message lies there as it is;
only what carries more is wrapped: a `Delivery` (sender, asker), a `StopMark`, a `TimerTick`, a
`ChildFailed`, a `SiblingFailed`, a `node.actors.pipe.Pipe`.

Budget: an idle actor has no mailbox, no task, no timer. A told message costs one deque slot, no
object, no log; the runtime is asked for a turn once per idle → busy edge, and a turn handles at
most `BATCH` messages before other actors have theirs.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable, Hashable
from typing import TYPE_CHECKING, Any, Literal

from node.actors.supervision import StopReason

if TYPE_CHECKING:
    from node.actors.ask import Asker
    from node.actors.ref import ActorRef

BATCH = 64

WhenFull = Literal["drop", "fail", "wait"]
"""What becomes of a message to a full mailbox. In each case a told one becomes a dead letter.

drop: that is all, and its ask fails with `MailboxFullError`. fail: besides, `tell` raises that
error when the sender is in the same process. wait: `await ref.send(…)` and asks of the same process
wait for room, in order; asks from other nodes fail.
"""


class Delivery:
    """A message with what belongs to it, on its way to `path`.

    `uid` 0 means whoever is there. `asker` is whoever waits for an answer, or None. `hops` counts
    the nodes that forwarded it. It can be held, answered (`answer`, `fail`), put into a mailbox or
    forwarded to another node unchanged.

    `original` is set if the message was converted from another version of its class. It holds the
    writer's shape and packed fields, which are forwarded instead so that no field is lost.
    """

    __slots__ = ("asker", "hops", "message", "original", "path", "sender", "uid")

    def __init__(
        self,
        message: object,
        sender: ActorRef[Any] | None,
        asker: Asker | None,
        path: str,
        uid: int = 0,
        hops: int = 0,
        original: tuple[bytes, list[Any]] | None = None,
    ) -> None:
        self.message = message
        self.sender = sender
        self.asker = asker
        self.path = path
        self.uid = uid
        self.hops = hops
        self.original = original

    def __repr__(self) -> str:
        kind = "told" if self.asker is None else "asked"
        return f"Delivery({self.message!r} {kind} to {self.path}#{self.uid}, hops={self.hops})"


class BlockedSenders(deque[tuple[object, asyncio.Future[None]]]):
    """Messages waiting for capacity in a full mailbox, each with the future its sender awaits."""

    __slots__ = ()

    def admit(self, capacity: int, put: Callable[[object], None]) -> None:
        """Pass up to `capacity` messages to `put`. An asker keeps waiting for its reply."""
        while self and capacity > 0:
            item, taken = self.popleft()
            if not taken.done():  # otherwise the sender has given up
                put(item)
                capacity -= 1
                if not isinstance(item, Delivery) or item.asker is None:
                    taken.set_result(None)

    def reject(self, refuse: Callable[[object], None]) -> None:
        """Pass all messages to `refuse`, which fails the asks, and release the other senders."""
        for item, taken in self:
            if not taken.done():
                refuse(item)
            if not taken.done():
                taken.set_result(None)


class Signal:
    """A mailbox item from the runtime. It never becomes a dead letter and is never handed over."""

    __slots__ = ()


class StopMark(Signal):
    """The stop order in its place: what lies before it is still handled. `is_first`: no message
    may get before it."""

    __slots__ = ("is_first", "reason")

    def __init__(self, reason: StopReason, *, is_first: bool = False) -> None:
        self.reason = reason
        self.is_first = is_first


class ChildFailed(Signal):
    """A child of the instance `parent` escalated `error`."""

    __slots__ = ("error", "parent")

    def __init__(self, error: BaseException, parent: object) -> None:
        self.error = error
        self.parent = parent


class SiblingFailed(Signal):
    """A sibling of `instance` failed, and all of their group restart."""

    __slots__ = ("delay_s", "error", "instance", "reason")

    def __init__(
        self, error: BaseException, delay_s: float, reason: StopReason, instance: object
    ) -> None:
        self.error = error
        self.delay_s = delay_s
        self.reason = reason
        self.instance = instance


class TimerTick(Signal):
    """One timer of an actor, and what lies in the mailbox when it is due.

    `waiting`: it lies there already, so a slow actor gets one tick and not many.
    """

    __slots__ = ("due", "handle", "interval_s", "key", "message", "waiting")

    def __init__(
        self, key: Hashable, message: object, due: float, interval_s: float | None
    ) -> None:
        self.key = key
        self.message = message
        self.due = due
        self.interval_s = interval_s
        self.waiting = False
        self.handle: asyncio.TimerHandle | None = None
