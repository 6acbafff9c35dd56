"""Send replies and failures to askers on other members."""

from typing import Any

from gossip.membership import NodeId
from node.actors.events import Unreadable, Why
from node.actors.mailbox import Delivery
from node.actors.overload.tickets import NotAdmittedError
from node.actors.runtime import Runtime
from node.errors import (
    ActorFailedError,
    AuthorityLostError,
    DeadActorError,
    HostLostError,
    MailboxFullError,
    MessageError,
    TenureError,
    UnhandledMessageError,
)
from node.network.remote.codec import (
    SHORT_REPLY,
    TEMP,
    Codec,
    Envelope,
    EnvelopeKind,
    printable,
    unpackable,
)
from node.network.remote.links import Links
from node.network.transport.interface import DataLink
from node.serialization.domain_errors import DomainError, decode_error, encode_error
from node.serialization.fields import LARGE_BYTES_MIN
from node.serialization.payloads import message_from, message_parts
from node.serialization.registry import wire_name
from node.serialization.schema import ANSWERS
from node.serialization.shapes import SHAPES, Shape
from node.serialization.value_schemas import ValueSchema

ANSWERS_TOGETHER = 32  # this many queued replies are flushed before the end of the iteration
ANSWERED = sentinel("ANSWERED")  # marks a queued item as a reply
# Failure codes on the wire. An unknown code is read as _DEAD.
_FAILED, _UNHANDLED, _DEAD, _MAILBOX_FULL, _AUTHORITY_LOST, _INVALID = 1, 2, 3, 4, 5, 6


class Replies:
    """The outgoing replies of one member."""

    def __init__(self, runtime: Runtime, links: Links, codec: Codec) -> None:
        self._runtime = runtime
        self._links = links
        self._cached = links.cached
        self._short_bytes_max = links.short_bytes_max
        self._plain_bytes_max = min(links.short_bytes_max, LARGE_BYTES_MIN - 1)
        self._codec = codec

    def send_reply(self, node: NodeId, corr: int, cls: type, value: object) -> None:
        """Reply to an ask of class `cls`. Raises `MessageError` if `value` has the wrong type."""
        schema = ANSWERS[cls]
        link = self._cached.get(node) or self._links.get(node)
        if type(value) is schema.as_is and link is not None and link.takes_short:
            try:
                payload = self._codec.pack((SHORT_REPLY, corr, value))
            except (TypeError, ValueError, OverflowError) as error:
                schema.check(value)  # names the limit of an int
                raise unpackable("answer", error) from error
            if len(payload) <= self._plain_bytes_max:
                link.send_short(payload, (ANSWERED, value, cls))
                link.urgent_count = count = link.urgent_count + 1
                if count >= ANSWERS_TOGETHER:
                    link.hurry()
                return
        value = schema.accept(value)
        if link is not None and self._send_short_reply(link, corr, schema, cls, value):
            return
        tag, body, shape = packed_reply(schema, value, large=link is not None)
        envelope = Envelope(EnvelopeKind.REPLY, TEMP, 0, None, corr, tag, body, 0)
        if not self._links.post(node, envelope, (ANSWERED, value, cls), shape):
            self.dropped(node, value, cls)

    def _send_short_reply(
        self, link: DataLink, corr: int, schema: ValueSchema, cls: type, value: object
    ) -> bool:
        """Send a reply in short form, or return False if it needs the general form."""
        if not link.takes_short or (schema.takes_any and wire_name(type(value)) is not None):
            return False
        codec = self._codec
        field = self._links.shape_field(link, SHAPES[schema])
        try:
            packed = schema.pack_with_large(value)
            payload = codec.pack(
                (SHORT_REPLY, corr, packed) if field is None else (SHORT_REPLY, corr, packed, field)
            )
        except (TypeError, ValueError, OverflowError) as error:
            codec.take_parts()
            raise unpackable("answer", error) from error
        if codec.taken or len(payload) > self._short_bytes_max:
            codec.take_parts()
            return False
        link.send_short(payload, (ANSWERED, value, cls))
        return True

    def send_failure(
        self, node: NodeId, corr: int, error: TenureError, cls: type | None = None
    ) -> None:
        """Fail an ask, of class `cls` if that is known."""
        body = failure_body(error)
        envelope = Envelope(EnvelopeKind.FAIL, TEMP, 0, None, corr, "", body, 0)
        reply = Unreadable("fail", body)
        if not self._links.post(node, envelope, (ANSWERED, reply, cls)):
            self.dropped(node, reply, cls)

    def dropped(self, node: NodeId, reply: object, cls: type | None) -> None:
        """Report a reply that was not sent as a dead letter. `cls` is the class of its ask."""
        diagnostics = self._runtime.diagnostics
        if cls in diagnostics.internal_messages:
            # A member that leaves does not wait for the replies to its drain markers.
            diagnostics.count("own messages lost: not_sent")
            return
        lost = Delivery(reply, None, None, TEMP)
        self._runtime.dead_letter(lost, f"{node.address}{TEMP}", Why.NOT_SENT)


def packed_reply(
    schema: ValueSchema, value: object, *, large: bool = False
) -> tuple[str, list[Any], bytes]:
    """Return the tag, body and shape of a reply that `schema` has accepted."""
    if schema.takes_any and wire_name(type(value)) is not None:
        return *message_parts(value, large=large), SHAPES[type(value)]
    return "", [schema.pack_with_large(value) if large else schema.pack(value)], SHAPES[schema]


def read_reply(schema: ValueSchema, envelope: Envelope, shape: Shape | None) -> object:
    """Reverse `packed_reply`. Raises `MessageError`."""
    if not envelope.tag:
        packed = envelope.body[0] if envelope.body else None
        return schema.unpack(packed) if shape is None else shape.read_value(packed, schema)
    value = message_from(envelope.tag, envelope.body, shape)
    if not schema.takes_any:
        schema.check(value)
    return value


def failure_body(error: TenureError) -> list[Any]:
    """Return the body of the failure envelope for an error."""
    if isinstance(error, DomainError):
        # The modules come last, where 0.14 ignores them.
        bases = [base for base in type(error).__mro__ if vars(base).get("_wire_name")]
        return [_FAILED, *encode_error(error), [base.__module__ for base in bases]]
    if isinstance(error, ActorFailedError):
        return [_FAILED, printable(error.type_name), printable(error.text)]
    if isinstance(error, HostLostError) and error.member is not None:
        return [_DEAD, "", printable(str(error)), *error.member, error.is_confirmed]
    if isinstance(error, NotAdmittedError):
        return [_AUTHORITY_LOST, "", printable(str(error)), error.scope, error.is_overload]
    code = _UNHANDLED if isinstance(error, UnhandledMessageError) else _DEAD
    if isinstance(error, MailboxFullError):
        code = _MAILBOX_FULL
    elif isinstance(error, AuthorityLostError):
        code = _AUTHORITY_LOST
    elif isinstance(error, MessageError):
        code = _INVALID
    return [code, "", printable(str(error))]


def read_failure(body: list[Any]) -> TenureError:
    """Return the error that a failure envelope describes. Raises `MessageError`."""
    if [type(value) for value in body[:3]] != [int, str, str]:
        raise MessageError("a failure without code, type and text")
    code, _, text = body[:3]
    if code == _FAILED:
        return decode_error(body[1:], body[6] if body[6:] and type(body[6]) is list else ())
    if code == _MAILBOX_FULL:
        return MailboxFullError(text)
    if code == _AUTHORITY_LOST and [type(value) for value in body[3:5]] == [str, bool]:
        return NotAdmittedError(text, *body[3:5])
    if code == _AUTHORITY_LOST:
        return AuthorityLostError(text)
    if code == _INVALID:
        return MessageError(text)
    if code == _DEAD and [type(value) for value in body[3:6]] == [str, int, int]:
        return HostLostError.of(NodeId(*body[3:6]), text, is_confirmed=body[6:7] != [False])
    return UnhandledMessageError(text) if code == _UNHANDLED else DeadActorError(text)
