"""The items that a mailbox can hold.

A mailbox is a `deque`, created for the first message. A message sent with `tell` and no sender is
stored bare, without allocation. Other messages are wrapped in a `Delivery`. A turn handles at most
`BATCH` messages before other actors run.
"""

import asyncio
from collections.abc import Hashable
from dataclasses import dataclass
from typing import Any, Literal

from gossip.frozen import frozen
from node.actors.calls.ask import Asker
from node.actors.flow.credits import Credit
from node.actors.supervision import StopReason

BATCH = 64

WhenFull = Literal["drop", "fail", "wait"]
"""The overflow policy of a bounded mailbox, for senders in its own process.

Without one, a `tell` that does not fit is a dead letter, an ask fails with `MailboxFullError`, and
`send` waits. That also applies to all senders on other members.

- drop: a `send` is a dead letter too.
- fail: in addition, `tell` and `send` raise `MailboxFullError`.
- wait: a `send` or `ask` waits for capacity, in order.
"""


@frozen
class Bounds:
    """The limits that `spawn` was given. Actors with equal limits share one object."""

    mailbox_max: int
    when_full: WhenFull | None
    stash_max: int
    long_from: int  # the length from which an unwatched mailbox needs attention


@dataclass(slots=True, eq=False)
class Delivery:
    """A message with its routing data. It can be buffered, enqueued or forwarded unchanged.

    `uid` 0 addresses any actor at `path`. `asker` receives the reply, if one is expected. `hops`
    counts the nodes that forwarded the message.

    `original` is set if the message was converted from another version of its class. It holds the
    writer's shape and packed fields, which are forwarded instead so that no field is lost.

    A message with a `credit` (`node.actors.flow.credits`) is exempt from the limits of all queues.
    `is_backlog` marks one that a stopped instance left to its successor.
    """

    message: object
    sender: Any  # an `ActorRef` or None, which is checked only when it is serialized
    asker: Asker | None
    path: str
    uid: int = 0
    hops: int = 0
    original: tuple[bytes, list[Any]] | None = None
    credit: Credit | None = None
    is_backlog: bool = False

    def redirect(self, path: str, uid: int, asker: Asker | None) -> Delivery:
        """Return a copy for the actor at `path`, whose reply goes to `asker`.

        This is the only way to copy a delivery, so that no copy forgets a field. `hops` and
        `is_backlog` describe the way to one path, and start afresh for another. The copy has the
        same credit, which only one of the two may take further.
        """
        copy = Delivery(self.message, self.sender, asker, path, uid, 0, self.original, self.credit)
        if path == self.path:
            copy.hops = self.hops
            copy.is_backlog = self.is_backlog
        return copy

    @property
    def is_exempt(self) -> bool:
        """Whether a full mailbox must take it."""
        return self.credit is not None and (self.credit.is_exempt or self.is_backlog)

    def __repr__(self) -> str:
        kind = "told" if self.asker is None else "asked"
        return f"Delivery({self.message!r} {kind} to {self.path}#{self.uid}, hops={self.hops})"


class Signal:
    """A mailbox item from the runtime. It never becomes a dead letter and is never handed over."""

    __slots__ = ()
    message: object  # set only if it reaches a handler


def message_of(item: object) -> object:
    """Return what a handler receives for a mailbox item."""
    return item.message if isinstance(item, (Delivery, Signal)) else item


@dataclass(slots=True, eq=False)
class StopMark(Signal):
    """Stops the actor when it is dequeued. With `is_first`, nothing may be unstashed before it."""

    reason: StopReason
    is_first: bool = False


@dataclass(slots=True, eq=False)
class ChildFailed(Signal):
    """A child of the instance `parent` escalated `error`."""

    error: BaseException
    parent: object


@dataclass(slots=True, eq=False)
class SiblingFailed(Signal):
    """An `AllForOne` sibling of `instance` failed, so `instance` must restart too."""

    error: BaseException
    delay_s: float
    reason: StopReason
    instance: object


@dataclass(slots=True, eq=False)
class TimerTick(Signal):
    """A timer, which is enqueued when due. `waiting` keeps it from being queued twice."""

    key: Hashable
    message: object
    due: float
    interval_s: float | None
    waiting: bool = False
    handle: asyncio.TimerHandle | None = None
