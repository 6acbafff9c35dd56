"""A member's record of one pending ask of a client."""

from __future__ import annotations

import asyncio
from math import inf
from typing import TYPE_CHECKING

from node.actors.calls.ask import LocalAsk, Tallies
from node.client.payloads import ReceivedClass
from node.errors import ActorFailedError, MessageError, TenureError
from node.serialization.value_schemas import ValueSchema

if TYPE_CHECKING:
    from node.client.session import Session


class ClientAsk(LocalAsk):
    """An ask or a `send`, whose correlation id is `number`. The session sends its outcome."""

    __slots__ = (
        "began_at",
        "cls",
        "ended",
        "host",
        "is_done",
        "is_held_back",
        "joined",
        "kind",
        "number",
        "path",
        "request_id",
        "session",
        "size",
        "tallies",
        "ticket",
    )

    is_remote = True

    def __init__(
        self,
        session: Session,
        cls: ReceivedClass,
        kind: type,
        schema: ValueSchema,
        number: int,
        path: str,
        size: int,
        timeout_s: float,
    ) -> None:
        self.session = session
        self.cls = cls
        self.kind = kind  # of its message, which a JSON request does not share with `cls`
        self.schema = schema
        self.number = number
        self.path = path
        self.size = size  # what it takes of the client's budget
        self.timeout_s = self.life_s = timeout_s
        self.late_at = inf
        self.began_at: float | None = None  # if its latency is measured
        self.request_id: bytes | None = None
        self.joined: tuple[int, ...] = ()  # the numbers of later copies, which were not delivered
        self.host: int | None = None  # the uid for its reply, if that was known on arrival
        self.ended: asyncio.Future[None] | None = None
        self.tallies: Tallies = ()
        self.is_done = self.is_held_back = False
        self.corr = self.ticket = 0
        self.asked = self.bucket = self.node = self.trace = self.request = None

    @property
    def future(self) -> asyncio.Future[None]:  # type: ignore[override]
        """Created on demand, because no coroutine awaits this ask."""
        if self.ended is None:
            self.ended = self.session.loop.create_future()
            if self.is_done:
                self.ended.set_result(None)
        return self.ended

    def answer(self, value: object) -> None:
        """Send the reply. One that cannot be sent fails the ask and raises `MessageError`."""
        if not self.is_done:
            self.late_at = inf
            try:
                self.session.reply(self, value)
            except ActorFailedError as error:  # it is too large for JSON, which is no actor's fault
                self.fail(error)
            except MessageError as error:
                self.fail(ActorFailedError("MessageError", str(error)))
                raise

    def complete(self, value: object) -> None:
        """Send a reply that came from another member."""
        try:
            self.answer(value)
        except MessageError:
            return

    def fail(self, error: TenureError) -> None:
        """Send a failure."""
        if not self.is_done:
            self.session.fail(self, error)

    def expire(self) -> None:
        """Explain the delay at first, and forget the ask when the client has given up."""
        self.session.expire(self)
