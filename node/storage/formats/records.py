"""The stored form of events, reminders, snapshots and receipts. It is part of journal format 1.

All data is msgpack, with values packed as on the wire (`node.serialization`):

- An event is its packed fields. Its kind has the wire name and the shape with its defaults, so
  another version of the class is matched by field name.
- The state of a `DurableActor` is an event too; see `node.storage.formats.state_forms`.
- A reminder is `[packed fields, interval in seconds or nil]`, with a kind like an event. One of
  `at` or `cron` has a third item, `[Unix time, zone, cron expression or nil, UTC offset]`.
  A row of release 0.3 has no offset.
- A snapshot is the packed state. Its shape is `[state_version, shape of the state]`.
- A receipt's answer is `[0, shape, packed value]`, `[1, shape, packed fields, wire name]` for a
  message in an untyped reply, or `[2, error type, error text]`, which a `DomainError` extends
  with the rest of its serialized form. The fingerprint of the command, if any, is in the note of
  the shape, or in a last item `{"fingerprint": bytes}` of an error.

The shapes of stored work and of answers have the stamps of `class_versions.py`.
"""

import functools
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import msgpack

from node.errors import MessageError
from node.journal.store import Event, Kind
from node.serialization.codegen import Schema
from node.serialization.domain_errors import DomainError, decode_error, encode_error
from node.serialization.messages import message_class
from node.serialization.registry import wire_name
from node.serialization.schema import ANSWERS, schema_of
from node.serialization.shape_format import SHAPE_BYTES_MAX
from node.serialization.shape_notes import split_note, with_note
from node.serialization.shapes import SHAPES, describe_stored, strict_shape
from node.serialization.value_schemas import ValueSchema
from node.storage.formats import migrating_reader
from node.storage.formats.class_versions import stamped
from node.storage.formats.state_forms import CHANGED, Changed, changed_reader

_VALUE, _MESSAGE, _FAILURE = range(3)
_pack = msgpack.Packer().pack  # it calls no Python code, so threads can share it
_unpack = functools.partial(msgpack.unpackb, strict_map_key=False)
_UNREADABLE = (ValueError, TypeError, RecursionError, msgpack.UnpackException)


class _Writers(dict[type, tuple[Kind, Schema[Any]]]):
    def __missing__(self, cls: type) -> tuple[Kind, Schema[Any]]:
        name = wire_name(cls)
        if issubclass(cls, type | list):
            raise MessageError(
                "expected message instances, got a class or a list: write Event(…) for Event, and "
                "persist(*events) for several"
            )
        if name is None:
            raise MessageError(
                f"{cls.__qualname__} is not a registered message and cannot be stored; decorate "
                f'the class with @message("some.name")'
            )
        self[cls] = Kind(name, describe_stored(cls)), schema_of(cls)
        return self[cls]


_WRITERS = _Writers()


def _stamped_writer(cls: type) -> tuple[Kind, Schema[Any]]:
    kind, schema = _WRITERS[cls]
    return Kind(kind.name, stamped(cls, kind.shape)), schema


def _encode(what: str, packed: object) -> bytes:
    try:
        data: bytes = _pack(packed)
    except (TypeError, ValueError, OverflowError) as error:
        # msgpack names the type that it cannot pack only in this text.
        hint = "; store its address or entity id instead" if "Ref'" in str(error) else ""
        raise MessageError(f"{what} cannot be stored: {error}{hint}") from None
    return data


def encode_event(event: object) -> tuple[Event, object]:
    """Serialize an event, and return it with the copy that a replay would read.

    Raises `MessageError`.
    """
    kind, schema = _WRITERS[type(event)]
    schema.check(event)
    data = _encode(kind.name, schema.pack(event))
    return (kind, data), schema.unpack(unpack(data))


def encode_message(message: object) -> Event:
    """Serialize a message in the form of an event. Raises `MessageError`."""
    kind, schema = _stamped_writer(type(message))
    schema.check(message)
    return kind, _encode(kind.name, schema.pack(message))


def encode_reminder(message: object, interval_s: float | None, *schedule: object) -> Event:
    """Serialize a reminder's message, interval and schedule. Raises `MessageError`."""
    kind, schema = _stamped_writer(type(message))
    schema.check(message)
    return kind, _encode(kind.name, [schema.pack(message), interval_s, *schedule])


def reader_of(kind: Kind, actor: type | None = None) -> tuple[type, Callable[[Any], object]]:
    """Return the class of a stored kind, and the function that builds it from packed fields.

    Both raise `MessageError` if the stored fields do not fit the class. A stored field that the
    class lacks is an error too, unless it has its default or `__former_fields__` declares it.
    `actor` is the class of the stream's actor, if that is known.
    """
    if kind.name == CHANGED:
        return Changed, changed_reader(kind, actor)
    cls = message_class(kind.name)
    if cls is None:
        raise MessageError(
            f"unknown message type {kind.name!r}; import its class, which must be kept for as "
            f"long as a stream contains it"
        )
    if _layout(kind.shape) == SHAPES[cls]:
        return cls, schema_of(cls).unpack
    return cls, functools.partial(strict_shape(kind.shape).read, cls=cls)


def read_work(kind: Kind, packed: object) -> object:
    """Build the message of a reminder, a job or an outbox entry. Raises `MessageError`."""
    cls, read = reader_of(kind)
    if cls is Changed or not migrating_reader.has_versions(kind.shape, cls):
        return read(packed)
    return migrating_reader.read_message(kind.shape, packed, cls, strict=True, lenient=False)


@functools.lru_cache(maxsize=1024)
def _layout(shape: bytes) -> bytes:
    return split_note(shape)[0]


def unpack(data: bytes) -> Any:
    """Parse stored data. Raises `MessageError`."""
    try:
        return _unpack(data)
    except _UNREADABLE as error:
        raise MessageError(f"the stored data is not valid msgpack ({error!r})") from None


def unpack_all(parts: list[bytes]) -> Iterator[Any]:
    """Parse many values in one step. The iterator raises `MessageError` at an invalid one."""
    try:
        values: list[Any] = _unpack(b"".join([b"\xdd", len(parts).to_bytes(4, "big"), *parts]))
    except _UNREADABLE:
        return map(unpack, parts)
    return iter(values)


def reminder_interval(data: bytes) -> float | None:
    """Return a reminder's interval without reading its message. Raises `MessageError`."""
    match unpack(data):
        case [_, None | float() as interval_s, *_]:
            return interval_s
    raise MessageError("the stored data is not a reminder")


def decode_reminder(kind: Kind, data: bytes) -> tuple[object, float | None]:
    """Return a reminder's message and interval. Raises `MessageError`."""
    match unpack(data):
        case [packed, None | float() as interval_s, *_]:
            return read_work(kind, packed), interval_s
    raise MessageError("the stored data is not a reminder")


def snapshot_shape(schema: ValueSchema, state_version: int) -> bytes:
    """Return the shape that a usable snapshot must have."""
    return _encode("state_version", [state_version, SHAPES[schema]])


def encode_state(schema: ValueSchema, state: object) -> bytes:
    """Serialize an actor's state. Raises `MessageError`."""
    schema.check(state)
    return _encode("the state", schema.pack(state))


def encode_answer(cls: type, value: object, fingerprint: bytes | None = None) -> bytes:
    """Serialize the reply to a message of class `cls`, with the message's fingerprint.

    Raises `MessageError`.
    """
    schema = ANSWERS[cls]
    is_plain = type(value) is schema.as_is and (type(value) is not int or value.bit_length() < 64)
    value = value if is_plain else schema.accept(value)
    answer: list[Any]
    if schema.takes_any and wire_name(type(value)) is not None:
        kind, fields = _stamped_writer(type(value))
        answer = [_MESSAGE, kind.shape, fields.pack(value), kind.name]
    elif is_plain:
        answer = [_VALUE, SHAPES[schema], value]
    else:
        answer = [_VALUE, stamped(schema, SHAPES[schema]), schema.pack(value)]
    if (
        fingerprint is not None
        and len(noted := with_note(answer[1], fingerprint)) <= SHAPE_BYTES_MAX
    ):
        answer[1] = noted
    return _encode("the reply", answer)


def encode_failure(type_name: str, text: str, fingerprint: bytes | None = None) -> bytes:
    """Serialize the failure of a message whose changes were committed nevertheless."""
    return _encode_error([type_name, text.encode(errors="replace").decode()], fingerprint)


def encode_domain_error(error: DomainError, fingerprint: bytes | None = None) -> bytes:
    """Like `encode_failure`, but keep the class and its fields."""
    return _encode_error(encode_error(error), fingerprint)


def _encode_error(fields: Sequence[object], fingerprint: bytes | None) -> bytes:
    last = [] if fingerprint is None else [{"fingerprint": fingerprint}]
    return _encode("the error", [_FAILURE, *fields, *last])


def stored_fingerprint(answer: bytes) -> bytes | None:
    """Return the fingerprint in an answer; release 0.2 stored none. Raises `MessageError`."""
    match unpack(answer):
        case [0 | 1, bytes(shape), *_]:
            return split_note(shape)[1]
        case [2, *_, {"fingerprint": bytes(fingerprint)}]:
            return fingerprint
    return None


def decode_answer(cls: type, data: bytes, *, lenient: bool = True) -> object:
    """Return a stored reply. Raises the stored error, or `MessageError`.

    `lenient` is that of `node.storage.formats.migrating_reader`.
    """
    match unpack(data):
        case [0, bytes(shape), packed]:
            layout = split_note(shape)[0]
            return migrating_reader.read_value(layout, packed, ANSWERS[cls], lenient=lenient)
        case [1, bytes(shape), packed, str(name)]:
            layout = split_note(shape)[0]
            return migrating_reader.message_from(name, packed, layout, lenient=lenient)
        case [2, str(type_name), str(text), *rest]:
            raise decode_error([type_name, text, *rest])
    raise MessageError("the stored data is not a reply")
