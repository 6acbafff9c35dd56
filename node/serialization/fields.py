"""Field kinds: how a value of one annotated type is checked, packed and unpacked.

This module has `FieldKind` and the kinds of plain values and classes. The others are in `scalars`,
`containers` and `unions`; `schema` selects the kind for an annotation.

A wire value is what msgpack returns: None, bool, int, float, str, bytes, list, dict or an
extension. Invalid input, including anything a peer sends, raises only `MessageError`.
"""

import enum
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from typing import Any, NoReturn, cast, get_origin

import msgpack

from gossip.frozen import frozen
from node.errors import MessageError

DEPTH_MAX = 32
LARGE_BYTES_MIN = 32 * 1024
"""`pack_with_large` wraps `bytes` values of at least this length in `Large`."""

INT_MIN = -(2**63)
INT_MAX = 2**64 - 1
ANY_NAME = "any plain value"
# This key names a class in JSON. It is not an identifier, so no field has this name.
TYPE_KEY = "$type"
TUPLE_MARK = msgpack.ExtType(21, b"")
"""In an untyped value, a tuple is packed as a list that starts with this."""


class Extension:
    """Base class of values that the codec sends as an opaque msgpack extension (actor refs)."""

    __slots__ = ()


class Large:
    """A `bytes` value of at least `LARGE_BYTES_MIN` that may be sent outside the packed list.

    The msgpack packer needs a `default=` hook that extracts or rejects it. The receiver must
    restore plain `bytes` before unpacking.
    """

    __slots__ = ("data",)

    def __init__(self, data: bytes) -> None:
        self.data = data


class Unset:
    """The type of `ABSENT`, which stands for a field without a value."""


ABSENT = Unset()

Check = Callable[[Any, int], None]
Convert = Callable[[Any, int], Any]


@dataclass(frozen=True, slots=True)
class FieldKind:
    """The functions and metadata for one annotated type. Functions take (value, depth)."""

    # Errors call the type by this name.
    name: str
    # A value has one of these types in memory.
    types: tuple[type, ...]
    # A packed value has one of these types. An int is the code of a msgpack extension.
    wires: tuple[type | int, ...]
    check: Check
    unpack: Convert
    # This is None if a value needs no conversion.
    pack: Convert | None = None
    # This expression over `{v}` is true for valid values that need no conversion.
    inline: str | None = None
    # This is `pack` with large bytes wrapped, or None if the type cannot hold any.
    pack_large: Convert | None = None
    # These are the two pack functions as expressions, in which `{f}` is the function. They must
    # evaluate `{v}` first, because it binds `x`.
    inline_pack: str | None = None
    inline_large: str | None = None
    # All direct instances of this type are valid as they are, except for an int beyond 64 bits.
    exact: type | None = None
    # The tag distinguishes this kind from the other members of a union that are packed as lists.
    tag: str | None = None
    # Code that walks a type dispatches on its form. The package's overview lists the forms.
    form: str = field(kw_only=True)
    # These are the kinds of a collection's keys and items, or of a union's members.
    parts: tuple[FieldKind, ...] = ()
    # A literal has its values here, a `TypedDict` its pairs of `(key, is_required)`, and an adapted
    # type its record classes.
    values: tuple[Any, ...] = ()
    # A nested class has here what `schema_of` takes: the class with its type arguments.
    record: Any = None
    # A type that pydantic serializes has its `adapted.Adapted` here.
    adapted: Any = None

    def parts_by_key(self) -> dict[str, FieldKind]:
        """Return the kind of each key of a `TypedDict`."""
        return {key: part for (key, _), part in zip(self.values, self.parts, strict=True)}

    def packing(self, *, large: bool) -> Convert | None:
        """Return `pack_large` if it is requested and exists, otherwise `pack`."""
        return self.pack_large if large and self.pack_large is not None else self.pack


@frozen
class Field:
    """One field of a class."""

    name: str
    has_default: bool
    default: Callable[[], object]
    by_keyword: bool
    # If the field is not simply an attribute, this expression reads it from the object `o`.
    read: str | None = None
    # Given the other fields, this returns the value to use if a writer lacked the field. It is None
    # for a required field, and differs from `default` under `__former_defaults__`.
    if_absent: Callable[[dict[str, Any]], object] | None = None
    # Whether `if_absent` always returns an equal value.
    is_constant: bool = False
    # Whether `default` always returns an equal value.
    is_default_constant: bool = False
    # Whether the constructor takes the field.
    is_argument: bool = True


def wrong(where: str, expected: str, value: object) -> NoReturn:
    """Raise a `MessageError` that names the expected and the actual type."""
    got = type(value).__name__
    if type(value) is int and not INT_MIN <= value <= INT_MAX:
        got = "an int beyond 64 bits (send it as str or bytes)"
    raise MessageError(f"{where}: expected {expected}, got {got}")


def too_deep(where: str) -> NoReturn:
    """Raise the error for a value that exceeds `DEPTH_MAX`."""
    raise MessageError(f"{where}: nested deeper than {DEPTH_MAX} levels")


def atom(cls: type, where: str) -> FieldKind:
    """The kind of str, bytes, bool or int."""
    condition = f"type({{v}}) is {cls.__name__}"
    if cls is int:
        condition += f" and {INT_MIN} <= {{v}} <= {INT_MAX}"

    def check(value: object, _depth: int) -> None:
        if type(value) is cls and (type(value) is not int or INT_MIN <= value <= INT_MAX):
            return
        if not isinstance(value, cls) or (cls is int and isinstance(value, bool)):
            wrong(where, cls.__name__, value)
        if isinstance(value, int) and not INT_MIN <= value <= INT_MAX:
            wrong(where, "int", int(value))

    def unpack(value: object, depth: int) -> object:
        check(value, depth)
        return value

    name = cls.__name__
    result = FieldKind(name, (cls,), (cls,), check, unpack, inline=condition, exact=cls, form=name)
    if cls is not bytes:
        return result
    return replace(
        result,
        pack_large=lambda value, _: value if len(value) < LARGE_BYTES_MIN else Large(value),
        inline_large=f"x if len({{v}}) < {LARGE_BYTES_MIN} else Large(x)",
    )


def float_kind(where: str) -> FieldKind:
    """The kind of float. An int is accepted, and converted if a float holds it exactly."""

    def check(value: object, _depth: int) -> None:
        unpack(value, 0)

    def unpack(value: object, _depth: int) -> float:
        if isinstance(value, float):
            return value
        if isinstance(value, int) and type(value) is not bool and INT_MIN <= value <= INT_MAX:
            return float(value) if float(value) == value else value
        wrong(where, "float", value)

    condition = "type({v}) is float"
    return FieldKind(
        "float", (float,), (float,), check, unpack, inline=condition, exact=float, form="float"
    )


def none_kind(where: str) -> FieldKind:
    """Return the kind of `None`."""

    def check(value: object, _depth: int) -> None:
        if value is not None:
            wrong(where, "None", value)

    none = type(None)
    return FieldKind(
        "None", (none,), (none,), check, check, inline="{v} is None", exact=none, form="none"
    )


def extension_kind(cls: type, where: str) -> FieldKind:
    """The kind of an `Extension`, which the codec serializes."""

    def check(value: object, _depth: int) -> None:
        if not isinstance(value, cls):
            wrong(where, cls.__name__, value)

    def unpack(value: object, depth: int) -> object:
        check(value, depth)
        return value

    return FieldKind(
        cls.__name__, (cls,), (cls,), check, unpack, inline="isinstance({v}, Extension)", form="ref"
    )


SMALL = frozenset((type(None), bool, int, float, str))
"""Types of plain values that cannot contain bytes."""
ALWAYS_VALID = frozenset((type(None), bool, float, str, bytes))
_KEYS = frozenset((str, int, bytes))


def any_kind(where: str) -> FieldKind:
    """The kind of `Any`: a plain value nested at most `DEPTH_MAX` deep."""
    check = _plain_check(where)

    def unpack(value: object, depth: int) -> object:
        try:
            check(value, depth)
        except MessageError:  # looking for marks first would slow down the values without any
            value = _with_tuples(value, where, depth)
            check(value, depth)
        return value

    every = (type(None), bool, int, float, str, bytes, list, dict, Extension)
    return FieldKind(
        ANY_NAME,
        every,
        every,
        check,
        unpack,
        _pack_plain,
        pack_large=lambda value, depth: _pack_plain(value, depth, LARGE_BYTES_MIN),
        inline_large="x if type({v}) in SMALL else {f}(x, d)",
        form="any",
    )


def _plain_check(where: str) -> Check:
    """Return the check of an untyped value. It is one function, because each call is costly."""

    def check(value: object, depth: int) -> None:
        kind = type(value)
        if kind in ALWAYS_VALID:
            return
        if isinstance(value, int) and kind is int and INT_MIN <= value <= INT_MAX:
            return
        if depth >= DEPTH_MAX:
            too_deep(where)
        if isinstance(value, list) or kind is tuple:
            items: Iterable[object] = cast(Iterable[object], value)
        elif isinstance(value, (dict, frozendict)):
            if not _KEYS.issuperset(map(type, value)):
                for key in value:
                    if type(key) not in _KEYS and not _is_plain_member(key):
                        wrong(f"{where} key", "str, int or bytes", key)
            # A key of a valid type may still exceed 64 bits.
            for key in value:
                if type(key) is int:
                    check(key, depth)
            items = value.values()
        elif isinstance(value, Extension) or _is_plain_member(value):
            return
        else:
            wrong(
                where,
                "a plain value (None, bool, int, float, str, bytes, list, tuple, dict)",
                value,
            )
        for item in items:
            if type(item) not in ALWAYS_VALID:
                check(item, depth + 1)

    return check


def _with_tuples(value: object, where: str, depth: int) -> object:
    """Turn each list that starts with `TUPLE_MARK` back into a tuple."""
    if type(value) is not list and type(value) is not dict:
        return value
    if depth >= DEPTH_MAX:
        too_deep(where)
    if type(value) is dict:
        return {key: _with_tuples(item, where, depth + 1) for key, item in value.items()}
    items = [_with_tuples(item, where, depth + 1) for item in cast(list[object], value)]
    return tuple(items[1:]) if items[:1] == [TUPLE_MARK] else items


def _is_plain_member(value: object) -> bool:
    """Return whether it is an enum member that equals the str or int that is sent for it."""
    return isinstance(value, enum.Enum) and (
        isinstance(value, str) or (isinstance(value, int) and INT_MIN <= value <= INT_MAX)
    )


def _pack_plain(value: Any, _depth: int, large_min: int = INT_MAX) -> Any:
    """Mark the tuples in a plain value and wrap its large bytes, or return it if it has none."""
    if type(value) in SMALL or not _needs_packing(value, large_min):
        return value
    if isinstance(value, dict | frozendict):
        return {key: _pack_plain(item, 0, large_min) for key, item in value.items()}
    if isinstance(value, bytes):
        return Large(value)
    items = [_pack_plain(item, 0, large_min) for item in value]
    return items if isinstance(value, list) else [TUPLE_MARK, *items]


def _needs_packing(value: object, large_min: int) -> bool:
    if isinstance(value, bytes):
        return len(value) >= large_min
    if isinstance(value, dict):
        value = value.values()
    elif not isinstance(value, list):
        return isinstance(value, (tuple, frozendict))
    for item in value:  # noqa: SIM110 - a generator costs twice as much
        if type(item) not in SMALL and _needs_packing(item, large_min):
            return True
    return False


def class_kind(
    record: Any,
    tag: str | None,
    where: str,
    check_fields: Check,
    pack_fields: Convert,
    pack_large_fields: Convert | None,
    unpack_fields: Convert,
) -> FieldKind:
    """The kind of a nested class, packed as a list of its fields. `tag` is its wire name."""
    cls = get_origin(record) or record

    def check(value: object, depth: int) -> None:
        if type(value) is not cls:
            wrong(where, cls.__name__, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        check_fields(value, depth + 1)

    def unpack(value: object, depth: int) -> object:
        if type(value) is not list:
            wrong(where, cls.__name__, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        return unpack_fields(value, depth + 1)

    # Packing needs no depth limit, because the value has been checked.
    return FieldKind(
        cls.__name__,
        (cls,),
        (list,),
        check,
        unpack,
        pack_fields,
        pack_large=pack_large_fields,
        tag=tag,
        form="class",
        record=record,
    )
