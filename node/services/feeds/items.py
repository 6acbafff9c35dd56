"""The encoded form of an item, which is the same in the journal and on the wire.

A *record* is the item's stamp and that of the item before it, in 8 bytes each, and then its *body*:
`[wire name, shape, packed fields]` for a message, and `["", shape, packed value]` for other values.
"""

import functools
import struct
from typing import Any

import msgpack

from node.errors import MessageError
from node.serialization.payloads import message_from
from node.serialization.registry import wire_name
from node.serialization.schema import schema_of, value_schema
from node.serialization.shapes import SHAPES, Shape
from node.serialization.value_schemas import ValueSchema

STAMPS = struct.Struct(">QQ")
OVERHEAD_BYTES = 128  # what a buffer is charged for an item besides its record
PAGE_BYTES = 1 << 20
UNNAMED = b"\x93\xa0"  # how the body of a value that is not a message begins

_pack = msgpack.Packer().pack  # it calls no Python code, so threads can share it
_shape = functools.lru_cache(maxsize=256)(Shape)


def page_bytes(frame_bytes_max: int) -> int:
    """Return the limit of an item and of a page. A reply has less than three times as much."""
    return min(PAGE_BYTES, frame_bytes_max // 4)


def encode(schema: ValueSchema, item: object) -> bytes:
    """Return the body of an item. Raises `MessageError`."""
    cls = type(item)
    name = wire_name(cls)
    if name is None or not schema.takes_any:
        item = schema.accept(item)
    if name is None:
        parts = "", SHAPES[schema], schema.pack(item)
    else:
        fields = schema_of(cls)
        fields.check(item)
        parts = name, SHAPES[cls], fields.pack(item)
    try:
        body: bytes = _pack(parts)
    except (TypeError, ValueError, OverflowError) as error:
        # msgpack names the type that it cannot pack only in this text.
        hint = "; publish its address or entity id instead" if "Ref'" in str(error) else ""
        raise MessageError(f"the {schema.where} cannot be encoded: {error}{hint}") from None
    return body


def decode(schema: ValueSchema, body: bytes) -> Any:
    """Reverse `encode`, and match fields by name. Raises `MessageError`."""
    try:
        name, shape, packed = msgpack.unpackb(body, strict_map_key=False)
    except (ValueError, TypeError, RecursionError, msgpack.UnpackException) as error:
        raise MessageError(f"the {schema.where} is malformed ({error!r})") from None
    if type(name) is not str or type(shape) is not bytes:
        raise MessageError(f"the {schema.where} has no wire name or no shape")
    if name:
        return message_from(name, packed, _shape(shape))
    return _shape(shape).read_value(packed, schema)


def size_of(records: list[bytes]) -> int:
    """Return what a buffer is charged for these records."""
    return sum(map(len, records)) + OVERHEAD_BYTES * len(records)


def within(records: Any, limit_bytes: int) -> list[bytes]:
    """Return the records of an iterable up to the one that reaches the limit."""
    page = []
    for record in records:
        page.append(record)
        limit_bytes -= len(record) + OVERHEAD_BYTES
        if limit_bytes <= 0:
            break
    return page


@functools.cache
def any_item() -> ValueSchema:
    """Return the schema of a feed whose type is not declared or not known."""
    return value_schema(Any, "item")


def decode_any(body: bytes) -> Any:
    """Build an item without knowing its feed's type. Raises `MessageError`."""
    try:
        return decode(any_item(), body)
    except MessageError as error:
        if not body.startswith(UNNAMED):
            raise
        raise MessageError(
            f"{error}; subscribe with the feed in place of its name, as in subscribe(Room.lines), "
            f"or make the item a @message"
        ) from None
