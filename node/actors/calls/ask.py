"""The two kinds of pending ask, local and remote. Only the first reply or failure counts.

Both know when the caller stops waiting. `life_s` is the time that the ask had left when it reached
this member, and `late_at` is the clock reading at which half of that has passed. A mailbox compares
only `late_at` until then. It is infinite for an ask that does not expire, and once an ask has its
reply, because the caller then expects the other copies of a broadcast to be handled too.

`trace` is an opaque trace context, which follows the ask to every member that it passes. So does
`request`: the id that all copies of a keyed ask share, followed by a random tag of the copy.

A copy has a `ticket` until a host admits it, and is then counted in that host's `tallies` until it
ends; see `node.actors.overload`. A call of stored work has none, and `is_background` instead.
"""

from __future__ import annotations

import asyncio
import enum
from dataclasses import dataclass
from math import inf
from typing import TYPE_CHECKING, Any, ClassVar, Protocol

from gossip.membership import NodeId
from node.actors.timer_wheel import Bucket
from node.errors import ActorFailedError, AskTimeoutError, MessageError, TenureError
from node.serialization.value_schemas import ValueSchema

if TYPE_CHECKING:
    from node.actors.ref import ActorRef

TIMEOUT_MAX_S = 1e9
TRACE_BYTES_MAX = 600
REQUEST_BYTES, COPY_BYTES = 16, 4
WITHDRAWN = -inf  # the `late_at` of a copy whose caller has its outcome, or has cancelled a query

Tallies = tuple[dict[Any, float], ...]
NO_TALLIES: Tallies = ()


class Presence(enum.Enum):
    """What a client knows of a member that it has sent a request to."""

    LIVE = "live"
    SILENT = "silent"  # it is listed, but has no working connection
    GONE = "gone"  # the other members no longer list it


class Replying(Protocol):
    """Replies to other members; `node.network.remote.replies` implements and documents it."""

    def send_reply(self, node: NodeId, corr: int, cls: type, value: object) -> None: ...
    def send_failure(self, node: NodeId, corr: int, error: TenureError, cls: type) -> None: ...


@dataclass(slots=True, eq=False, repr=False)
class LocalAsk:
    """An ask that a local coroutine awaits in `ActorRef.ask`."""

    is_remote: ClassVar[bool] = False  # whether the reply is serialized
    # Only calls have these three, so a plain ask does not pay for them.
    is_background = False
    ticket = 0
    tallies = NO_TALLIES
    is_held_back = False  # no stand-in may get it: an earlier copy may have ended a process
    future: asyncio.Future[None]
    schema: ValueSchema
    asked: ActorRef[Any] | None = None  # for the timeout error, like `timeout_s`
    timeout_s: float = 0.0
    bucket: Bucket | None = None  # its place in the `TimerWheel`
    # The outcome is stored beside the future, because asyncio reports a future's exception as never
    # retrieved if the caller was cancelled.
    value: Any = None
    error: TenureError | None = None
    corr: int = 0  # set with `node`, once the ask is sent to another node
    node: NodeId | None = None
    life_s: float = inf
    late_at: float = inf
    trace: bytes | None = None
    request: bytes | None = None

    def answer(self, value: object) -> None:
        """Complete the ask. A reply that is not of its flat type fails it and raises
        `MessageError`. Any other wrong reply is passed on, with one warning per message class.
        """
        is_valid = type(value) in self.schema.always_valid and (
            type(value) is not int or value.bit_length() < 64
        )
        if not is_valid and (accept := self.schema.accept_locally) is not None:
            try:
                value = accept(value)
            except MessageError as error:
                self.fail(ActorFailedError("MessageError", str(error)))
                raise
        if not self.future.done():
            self.value = value
            self.late_at = inf
            self.future.set_result(None)

    def complete(self, value: object) -> None:
        """Complete the ask with a reply whose type has been checked."""
        if not self.future.done():
            self.value = value
            self.future.set_result(None)

    def fail(self, error: TenureError) -> None:
        """Fail the ask."""
        if not self.future.done():
            self.error = error
            self.future.set_result(None)

    @property
    def why_sent(self) -> str:
        """Where the ask was sent, as text for its timeout error; empty if it is still local."""
        if not self.corr or self.node is None:
            return ""
        return f"sent to {self.node.address}, which did not reply"

    def expire(self) -> None:
        """Fail the ask with a timeout."""
        self.fail(self.timeout_error())

    def timeout_error(self) -> AskTimeoutError:
        """Return the error for a timeout, which says where the ask is."""
        whom, why = ("", "") if self.asked is None else self.asked.silence(self)
        text = f"no answer{whom and ' from '}{whom} within {self.timeout_s:g} s"
        return AskTimeoutError(f"{text}: {why}" if why else text)


def buffered(cause: str) -> str:
    """Explain the timeout of a buffered ask. The cause comes first, because it says what to fix."""
    return f"{cause}; the message is buffered here"


@dataclass(slots=True, eq=False, repr=False)
class RemoteAsk:
    """An ask from `node`, whose reply is sent back with the correlation id `corr`."""

    is_remote: ClassVar[bool] = True
    _remote: Replying
    node: NodeId
    corr: int
    cls: type
    life_s: float = inf
    late_at: float = inf
    trace: bytes | None = None
    request: bytes | None = None
    ticket: int = 0
    is_background: bool = False
    tallies: Tallies = ()
    is_done: bool = False

    def answer(self, value: object) -> None:
        """Send the reply. One of the wrong type fails the ask and raises `MessageError`."""
        if self.is_done:
            return
        self.is_done = True
        self.late_at = inf
        if self.tallies:
            uncount(self)
        try:
            self._remote.send_reply(self.node, self.corr, self.cls, value)
        except MessageError as error:
            failed = ActorFailedError("MessageError", str(error))
            self._remote.send_failure(self.node, self.corr, failed, self.cls)
            raise

    def fail(self, error: TenureError) -> None:
        """Send a failure."""
        if not self.is_done:
            self.is_done = True
            uncount(self)
            self._remote.send_failure(self.node, self.corr, error, self.cls)

    def hand_on(self) -> RemoteAsk:
        """Leave the reply to the node that the ask is forwarded to.

        Returns a replacement, which owes the reply if the link drops the message.
        """
        self.is_done = True
        uncount(self)
        return RemoteAsk(
            self._remote,
            self.node,
            self.corr,
            self.cls,
            self.life_s,
            self.late_at,
            self.trace,
            self.request,
            self.ticket,
            self.is_background,
        )


Asker = LocalAsk | RemoteAsk


def uncount(asker: Asker) -> None:
    """Remove an ask from the tallies of admission control, which makes room for another."""
    for tally in asker.tallies:
        tally.pop(asker, None)


def invalid_timeout(timeout_s: object) -> ValueError:
    """Return the error for an ask whose timeout is out of range."""
    return ValueError(
        f"invalid timeout_s={timeout_s!r}: every ask needs a timeout greater than 0 and "
        f"less than {TIMEOUT_MAX_S:g} seconds"
    )


def trace_from(value: object) -> bytes | None:
    """Return a trace context that came from another process, or None if it is not one."""
    return value if type(value) is bytes and len(value) <= TRACE_BYTES_MAX else None


def request_from(value: object) -> bytes | None:
    """Return a request id that came from another process, or None if it is not one."""
    return value if type(value) is bytes and len(value) == REQUEST_BYTES + COPY_BYTES else None


def request_id(asker: Asker) -> bytes:
    """Return the id that an ask shares with its copies, or b"" if it has none."""
    return (asker.request or b"")[:REQUEST_BYTES]


def time_left_s(asker: Asker, now: float) -> float:
    """Return the seconds until an ask expires: 0 or less once it has, `inf` if never."""
    return asker.late_at + asker.life_s / 2 - now
