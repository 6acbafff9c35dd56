"""Serialize the messages, replies and errors that pass between a client and a member.

Each carries its shape, so it does not depend on its connection and can be sent on another.
"""

from __future__ import annotations

import functools
from typing import Any

from node.actors.ask import LocalAsk
from node.actors.mailbox import Delivery
from node.actors.ref import ActorRef
from node.actors.retrying import is_held_back
from node.actors.runtime import Runtime
from node.client.protocol import HELD_BACK, LOCAL_ERRORS
from node.errors import ActorFailedError, MessageError, TenureError
from node.remote.codec import (
    HEADS_BYTES_MAX,
    REQUEST,
    TEMP,
    TRACE,
    Codec,
    Envelope,
    Extras,
    Kind,
    printable,
)
from node.remote.links import invalid_sender
from node.remote.replies import failure_body, packed_reply, read_failure, read_reply
from node.serialization.payloads import message_parts
from node.serialization.schema import ValueSchema
from node.serialization.shapes import MESSAGE_SHAPES, Shape

_cached_shape = functools.lru_cache(maxsize=256)(Shape)
_CACHED_BYTES_MAX = 16 * 1024


def request_codec(runtime: Runtime, frame_bytes_max: int | None) -> Codec:
    """Return a codec for a cluster's `frame_bytes_max`, or for its default."""
    if frame_bytes_max is None:
        return Codec(runtime.ref_at)
    return Codec(runtime.ref_at, envelope_bytes_max=frame_bytes_max - HEADS_BYTES_MAX)


def shape_from(data: object) -> Shape | None:
    """Return the shape that follows an envelope, if there is one."""
    if type(data) is not bytes:
        return None
    return _cached_shape(data) if len(data) <= _CACHED_BYTES_MAX else Shape(data)


def encode_request(codec: Codec, kind: Kind, delivery: Delivery, corr: int) -> bytes:
    """Serialize a message. Raises `MessageError`."""
    message, sender, asker = delivery.message, delivery.sender, delivery.asker
    if sender is not None and not isinstance(sender, ActorRef):
        raise invalid_sender(sender)
    tag, body = message_parts(message)
    shape = MESSAGE_SHAPES[type(message)]
    envelope = Envelope(kind, delivery.path, 0, sender, corr, tag, body, 0)
    extras: Extras = {}
    if asker is not None and asker.trace is not None:
        extras[TRACE] = asker.trace
    if asker is not None and asker.request is not None:
        extras[REQUEST] = asker.request
        if is_held_back(asker):
            extras[HELD_BACK] = 1
    return codec.encode(envelope, shape, shape, extras)


def encode_reply(codec: Codec, corr: int, schema: ValueSchema, value: object) -> bytes:
    """Serialize a reply. Raises `MessageError`."""
    tag, body, shape = packed_reply(schema, schema.accept(value))
    return codec.encode(Envelope(Kind.REPLY, TEMP, 0, None, corr, tag, body, 0), shape, shape)


def complete_ask(ask: LocalAsk, envelope: Envelope, shape_data: object) -> None:
    """Complete an ask with a reply, or fail it if the reply does not fit its type."""
    shape = shape_from(shape_data)
    try:
        if shape is None or not (envelope.tag or envelope.body):
            raise MessageError("the reply has no value or no shape")
        value = read_reply(ask.schema, envelope, shape)
    except MessageError as error:
        ask.fail(ActorFailedError("MessageError", str(error)))
    else:
        ask.complete(value)


def error_fields(error: TenureError) -> tuple[str, list[Any]]:
    """Return the last two fields of a `FAILED` record."""
    if type(error) in LOCAL_ERRORS.values():
        return type(error).__name__, [printable(str(error))]
    return "", failure_body(error)


def read_error(name: str, body: list[Any]) -> TenureError:
    """Reverse `error_fields`. Raises `MessageError`."""
    if name:
        return LOCAL_ERRORS.get(name, TenureError)(*body[:1])
    return read_failure(body)
