"""Describe the layout of a message class, and read values that were packed with another layout.

`schema` packs an object as a list of its fields, without names. A *shape* holds what that list
omits: the name and type of every field, recursively. Given the writer's shape, a reader whose class
has changed matches fields by name, or raises `MessageError` naming the field. This module knows
nothing about connections or storage:

    data, packed = describe(Pay), schema_of(Pay).pack(pay)  # writer: keep `data` once per class
    pay = Shape(data).read(packed, Pay)                     # reader: any later version of Pay

`shape_format` defines the encoding and `shape_reader` converts values. The compiler needs both, so
they take `schema_of` as an argument, and this module binds it.
docs/methods.md states the evolution rules that `Shape.read` implements.
"""

import contextlib
import enum
import functools
import math
from typing import Any

import msgpack

from node.errors import MessageError
from node.serialization.models import FIELDS_SET
from node.serialization.registry import CALLS, wire_name
from node.serialization.schema import schema_of
from node.serialization.shape_format import (
    SHAPE_BYTES_MAX,
    Describer,
    ShapeCache,
    WrittenType,
    packed_as,
    parse_shape,
)
from node.serialization.shape_notes import with_note
from node.serialization.shape_reader import ShapeReader, collection_levels, corrupt
from node.serialization.value_schemas import ValueSchema

READER = ShapeReader(schema_of)


def describe(target: type | ValueSchema) -> bytes:
    """Return the shape of a dataclass, a named tuple or a value schema. The result is cached.

    Raises `MessageError` if the type cannot be serialized or its shape exceeds `SHAPE_BYTES_MAX`.
    """
    return SHAPES[target]


SHAPES: dict[type | ValueSchema, bytes] = ShapeCache(schema_of)
"""`SHAPES[target]` is `describe(target)` without a function call."""


def describe_stored(cls: type, *, always_noted: bool = False) -> bytes:
    """Return the shape with its defaults, so that a reader can tell which fields were not used."""
    shape = SHAPES[cls]
    describer = Describer(schema_of)
    defaults = []
    describer.index_of(cls)
    for each, index in describer.indexes.items():
        for local, kind in () if isinstance(each, enum.EnumType) else schema_of(each).fields:
            if local.if_absent is not None and local.is_constant and local.name != FIELDS_SET:
                with contextlib.suppress(Exception):  # a default need not be a valid value
                    default = local.if_absent({})
                    kind.check(default, 0)
                    defaults.append([index, local.name, msgpack.packb(packed_as(kind, default))])
    noted = with_note(shape, msgpack.packb(defaults))
    return noted if (defaults or always_noted) and len(noted) <= SHAPE_BYTES_MAX else shape


class _MessageShapes(dict[type, bytes]):
    def __missing__(self, cls: type) -> bytes:
        self[cls] = describe_stored(cls, always_noted=True) if cls in CALLS else SHAPES[cls]
        return self[cls]


MESSAGE_SHAPES: dict[type, bytes] = _MessageShapes()
"""The shape that is sent with a message. That of a call has its defaults; see `calls`."""


@functools.lru_cache(maxsize=64)
def field_names(shape: bytes) -> frozenset[str]:
    """Return the names of the fields of all classes in a valid shape."""
    classes = [raw for raw in msgpack.unpackb(shape)[2] if raw[0] == "class"]
    return frozenset(name for raw in classes for name, _ in raw[3])


class Shape:
    """A writer's shape, as returned by `describe`. It is parsed only if it differs from ours.

    The read methods take a value as msgpack read it. They raise only `MessageError`, also when the
    shape or the value is corrupt. A `strict` shape, for stored data, never drops a field of the
    writer unless it has the writer's default, or `__former_fields__` declares its removal.
    """

    __slots__ = ("_is_strict", "_root", "data")

    def __init__(self, data: bytes, *, strict: bool = False) -> None:
        self.data = data
        self._is_strict = strict
        self._root: WrittenType | None = None

    def is_that_of(self, cls: type) -> bool:
        """Return whether the writer has the same version of a class."""
        return self.data == MESSAGE_SHAPES[cls] or self.data == SHAPES[cls]

    def read[T](self, packed: object, cls: type[T]) -> T:
        """Build an instance of `cls` from the packed fields of the writer's class."""
        if self.is_that_of(cls):
            return schema_of(cls).unpack(packed)
        name = wire_name(cls) or cls.__name__
        try:
            root = self.root()
            if root.form != "class" or type(packed) is not list:
                corrupt(cls.__name__)
            result: T = READER.read_class(packed, root, cls, 0)
        except MessageError as error:
            raise MessageError(f"cannot read {name}: {error}") from error
        return result

    def read_value(self, packed: object, schema: ValueSchema, depth: int = 0) -> Any:
        """Build a value of the type that `schema` describes."""
        if self.data == SHAPES[schema]:
            return schema.kind.unpack(packed, depth)
        return READER.read_value(packed, self.root, schema, depth)

    def collection_levels(self) -> float:
        """How many levels of a packed value can hold a collection of unbounded length.

        For example, 0 for `int`, 1 for `list[int]`, and infinity for `Any`.
        """
        try:
            return collection_levels(self.root(), {})
        except MessageError, RecursionError:
            return math.inf

    def root(self) -> WrittenType:
        """Return the parsed type of the whole value. Raises `MessageError`."""
        if self._root is None:
            self._root = parse_shape(self.data, self._is_strict)
        return self._root


@functools.lru_cache(maxsize=1024)
def strict_shape(data: bytes) -> Shape:
    """Return a shared reader for stored data, which drops no field silently."""
    return Shape(data, strict=True)
