"""The event stream (`system.events`) and the events that the actor runtime publishes on it."""

from __future__ import annotations

import enum
import logging
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from gossip.frozen import frozen

if TYPE_CHECKING:
    from node.actors.ref import ActorRef
    from node.actors.supervision import StopReason


_log = logging.getLogger(__name__)


class Why(enum.StrEnum):
    """The reason why a message became a dead letter."""

    STOPPED = "the actor is stopped or stopping"
    NO_ACTOR = "there is no actor at this path"
    UNHANDLED = "the actor has no handler for this type"
    MAILBOX_FULL = "the mailbox is full"
    STASH_FULL = "the stash is full"
    BUFFER_FULL = "the buffer is full"
    NOT_SENT = "it could not be sent"
    LINK_FULL = "too much waits for its node"
    TOO_MANY_ASKS = "too many asks are waiting for an answer"
    UNREADABLE = "its type or its fields are not known here"
    STOPPED_EARLY = "its handler was cancelled after the stop timeout"
    AUTHORITY_LOST = "its actor lost its authority while it handled it"
    SHUTDOWN = "the system has stopped"
    EXPIRED = "its ask timed out while it waited"


@frozen
class Unreadable:
    """The wire name and raw fields of a remote message that could not be deserialized."""

    tag: str
    body: object


@frozen
class Terminated:
    """Notifies a watcher that the actor `ref` has stopped. Delivered once per `watch`."""

    ref: ActorRef[Any]
    reason: StopReason


@frozen
class DeadLetter:
    """A message that was not handled. `recipient` is the address it was sent to."""

    message: object
    recipient: str
    sender: ActorRef[Any] | None
    why: Why


@frozen
class ActorFailed:
    """The actor at `path` raised an exception with this `type_name` and `text`.

    `during` names the message class or hook. `outcome` is restart, stop, resume or escalate.
    """

    path: str
    during: str
    type_name: str
    text: str
    outcome: str


@frozen
class LoopBlocked:
    """The actor at `path` blocked the event loop for `took_s` seconds.

    `handler` is `Worker.greet(Greet)`, or start, stop or restart. Fast actors are timed in batches,
    so the cause is one of the last `messages_max` messages. Waits for a CPU and garbage collections
    are part of `took_s`, but cause no event.
    """

    path: str
    handler: str
    took_s: float
    messages_max: int


@dataclass(slots=True, eq=False)
class _Subscription:
    handler: Callable[[Any], object]
    has_failed: bool = False


class EventStream:
    """Delivers events to subscribers by class, synchronously on the event loop's thread."""

    def __init__(self) -> None:
        self._subscriptions: dict[type, list[_Subscription]] = {}
        self.failures = 0  # exceptions raised by subscribers

    def subscribe[E](self, kind: type[E], handler: Callable[[E], object]) -> Callable[[], None]:
        """Call `handler` with every event that is an instance of `kind`.

        Return a function that unsubscribes, which may be called more than once.
        """
        own = _Subscription(handler)
        # Lists are replaced, never changed: a handler may unsubscribe while `publish` iterates.
        self._subscriptions[kind] = [*self._subscriptions.get(kind, ()), own]

        def unsubscribe() -> None:
            left = [known for known in self._subscriptions.get(kind, ()) if known is not own]
            if left:
                self._subscriptions[kind] = left
            else:
                self._subscriptions.pop(kind, None)

        return unsubscribe

    def publish(self, event: object) -> None:
        """Deliver `event` to its subscribers, in subscription order for each class.

        Except for Ctrl-C, a subscriber's errors are only counted, and its first is logged.
        """
        if not self._subscriptions:
            return
        for kind in type(event).__mro__:
            for subscription in self._subscriptions.get(kind, ()):
                try:
                    subscription.handler(event)
                except KeyboardInterrupt:
                    raise
                except BaseException:  # noqa: BLE001 - must not affect the other subscribers
                    self.failures += 1
                    if not subscription.has_failed:
                        subscription.has_failed = True
                        fields = {"event": type(event).__name__}
                        _log.exception("event handler failed; reported once", extra=fields)
