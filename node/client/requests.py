"""A client's record of one message, until a member has confirmed or answered it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from node.actors.calls.ask import LocalAsk
from node.actors.calls.pending_call import PendingCall
from node.client.payloads import SentClass
from node.client.watch import Watch
from node.network.remote.codec import Extras
from node.serialization.schema import CHECKS
from node.services.feeds.protocol import PREFIX as FEEDS

if TYPE_CHECKING:
    from node.client.connection import Connection
    from node.client.refs import ClientRef


class Request:
    """A serialized message. It has no slots, so that a `ClientCall` can be one."""

    # `Dispatcher.submit` sets these.
    serial: int  # among the client's requests. That of an ask is also its `corr`.
    path: str
    kind: str
    cls: SentClass
    body: bytes
    size: int  # with its path and its class's shape
    made_at: float

    is_tell = False  # or a `send`
    extras: Extras | None = None
    host: int | None = None  # the uid of its member, if that was chosen as the recipient's host
    queue: dict[Request, None] | None = None  # where it waits
    connection: Connection | None = None  # set once it is sent
    place = 0  # the number of requests that this connection had sent before
    explanation: str | None = None  # from the member, shortly before a timeout
    watch: Watch | None = None  # of its connection, if a stand-in can answer it

    def __init__(self, ask: LocalAsk | None, is_tell: bool) -> None:
        self._ask = ask
        self.is_tell = is_tell

    @property
    def ask(self) -> LocalAsk | None:
        """What gets its outcome; None for a tell."""
        return self._ask

    @property
    def can_be_lost(self) -> bool:
        """Whether it is a tell of the application. A subscriber repeats its own tells."""
        return self.ask is None and not self.path.startswith(FEEDS)

    def unwatch(self) -> None:
        """Stop expecting its connection to reply."""
        if self.watch is not None:
            self.watch.asks.pop(self.serial, None)


class ClientCall(PendingCall, Request):
    """A pending call that is its own first request. Only a further copy gets another record."""

    is_measured = False  # the member counts it, because a client has no metrics
    asked: ClientRef[object]

    @property
    def ask(self) -> LocalAsk:
        """Itself. An attribute would be a cycle for the garbage collector."""
        return self

    def send(self, now: float, life_s: float) -> None:
        """Submit it. Only a member diverts a call or lets it expire. Raises `MessageError`."""
        ref, message = self.asked, self.message
        CHECKS[type(message)](message)
        self.sent_at = now
        self.life_s = life_s
        self.ticket = self.series and self.runtime.waiting.caller | self.series
        ref._dispatcher.submit(self, ref.path, message, self, None)
