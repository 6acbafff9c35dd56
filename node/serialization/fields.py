"""Field kinds: how a value of one annotated type is checked, packed and unpacked.

This module has `FieldKind` and the kinds of plain values and classes. The others are in `scalars`,
`containers` and `unions`; `schema` selects the kind for an annotation.

A wire value is what msgpack returns: None, bool, int, float, str, bytes, list, dict or an
extension. Invalid input, including anything a peer sends, raises only `MessageError`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field, replace
from typing import Any, NoReturn

import msgpack

from node.errors import MessageError

DEPTH_MAX = 32
LARGE_BYTES_MIN = 32 * 1024
"""`pack_with_large` wraps `bytes` values of at least this length in `Large`."""

INT_MIN = -(2**63)
INT_MAX = 2**64 - 1
ANY_NAME = "any plain value"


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


Check = Callable[[Any, int], None]
Convert = Callable[[Any, int], Any]


@dataclass(frozen=True, slots=True)
class FieldKind:
    """The functions and metadata for one annotated type. Functions take (value, depth).

    - `types`, `wires`: the types of a value in memory and on the wire (an int is an extension
    code).
    - `pack`: None if the value needs no conversion.
    - `pack_large`: `pack` with large bytes wrapped; None if the type cannot hold any.
    - `inline`: an expression over `{v}` that is true for valid values that need no conversion.
    - `inline_pack`, `inline_large`: the pack functions as expressions. `{v}` must be evaluated
      first, because it binds `x`; `{f}` is the function.
    - `exact`: a type whose direct instances are all valid as they are (ints: within 64 bits).
    - `tag`: distinguishes this kind from other list-valued members of a union.
    - `form`, `parts` (items, keys or union members), `values` (of a literal): used by `shapes`.
    """

    name: str
    types: tuple[type, ...]
    wires: tuple[type | int, ...]
    check: Check
    unpack: Convert
    pack: Convert | None = None
    inline: str | None = None
    pack_large: Convert | None = None
    inline_pack: str | None = None
    inline_large: str | None = None
    exact: type | None = None
    tag: str | None = None
    form: str = field(kw_only=True)
    parts: tuple[FieldKind, ...] = ()
    values: tuple[Any, ...] = ()

    def packing(self, *, large: bool) -> Convert | None:
        """Return `pack_large` if it is requested and exists, otherwise `pack`."""
        return self.pack_large if large and self.pack_large is not None else self.pack


def wrong(where: str, expected: str, value: object) -> NoReturn:
    """Raise a `MessageError` that names the expected and the actual type."""
    got = type(value).__name__
    if type(value) is int and not INT_MIN <= value <= INT_MAX:
        got = "an int beyond 64 bits (send it as str or bytes)"
    raise MessageError(f"{where}: expected {expected}, got {got}")


def too_deep(where: str) -> NoReturn:
    raise MessageError(f"{where}: nested deeper than {DEPTH_MAX} levels")


def _unchanged(value: Any, _depth: int) -> Any:
    return value


# Atoms


def atom(cls: type, where: str) -> FieldKind:
    """The kind of str, bytes, bool or int."""
    condition = f"type({{v}}) is {cls.__name__}"
    if cls is int:
        condition += f" and {INT_MIN} <= {{v}} <= {INT_MAX}"

    def check(value: object, _depth: int) -> None:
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
    """The kind of float. An int is accepted and converted."""

    def check(value: object, _depth: int) -> None:
        unpack(value, 0)

    def unpack(value: object, _depth: int) -> float:
        if isinstance(value, float):
            return value
        if isinstance(value, int) and type(value) is not bool and INT_MIN <= value <= INT_MAX:
            return float(value)
        wrong(where, "float", value)

    condition = "type({v}) is float"
    return FieldKind(
        "float", (float,), (float,), check, unpack, inline=condition, exact=float, form="float"
    )


def none_kind(where: str) -> FieldKind:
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


# Any plain value

SMALL = frozenset((type(None), bool, int, float, str))
"""Types of plain values that cannot contain bytes."""
_ALWAYS_VALID = frozenset((type(None), bool, float, str, bytes))
_KEYS = frozenset((str, int, bytes))


def any_kind(where: str) -> FieldKind:
    """The kind of `Any`: a plain value nested at most `DEPTH_MAX` deep."""

    def check(value: object, depth: int) -> None:
        kind = type(value)
        if kind in _ALWAYS_VALID:
            return
        if isinstance(value, int) and kind is int and INT_MIN <= value <= INT_MAX:
            return
        if depth >= DEPTH_MAX:
            too_deep(where)
        if isinstance(value, list):
            items: Iterable[object] = value
        elif isinstance(value, dict):
            if not _KEYS.issuperset(map(type, value)):
                for key in value:
                    if type(key) not in _KEYS:
                        wrong(f"{where} key", "str, int or bytes", key)
            for key in value:
                if type(key) is int:
                    check(key, depth)
            items = value.values()
        elif isinstance(value, Extension):
            return
        else:
            wrong(where, "a plain value (None, bool, int, float, str, bytes, list, dict)", value)
        for item in items:
            if type(item) not in _ALWAYS_VALID:
                check(item, depth + 1)

    def unpack(value: object, depth: int) -> object:
        check(value, depth)
        return value

    every = (type(None), bool, int, float, str, bytes, list, dict, Extension)
    return FieldKind(
        ANY_NAME,
        every,
        every,
        check,
        unpack,
        pack_large=_wrap_large,
        inline_large="x if type({v}) in SMALL else {f}(x, d)",
        form="any",
    )


def _wrap_large(value: Any, _depth: int = 0) -> Any:
    """Wrap the large bytes in a plain value. Return the value itself if it has none."""
    if not _holds_large(value):
        return value
    if isinstance(value, list):
        return [_wrap_large(item) for item in value]
    if isinstance(value, dict):
        return {key: _wrap_large(item) for key, item in value.items()}
    return Large(value)


def _holds_large(value: object) -> bool:
    if isinstance(value, bytes):
        return len(value) >= LARGE_BYTES_MIN
    if isinstance(value, dict):
        value = value.values()
    elif not isinstance(value, list):
        return False
    for item in value:  # noqa: SIM110 - a generator costs twice as much
        if type(item) not in SMALL and _holds_large(item):
            return True
    return False


# Containers


def _check_all(item: FieldKind) -> Callable[[Collection[Any], int], None]:
    """Return a function that checks a collection, without a call per item for atoms."""
    check_item, exact = item.check, item.exact

    def one_by_one(values: Collection[Any], depth: int) -> None:
        for each in values:
            check_item(each, depth)

    if exact is None:
        return one_by_one
    only = {exact}

    def at_once(values: Collection[Any], depth: int) -> None:
        if not only.issuperset(map(type, values)):
            one_by_one(values, depth)

    def ints_at_once(values: Collection[int], depth: int) -> None:
        is_valid = only.issuperset(map(type, values)) and (
            not values or (min(values) >= INT_MIN and max(values) <= INT_MAX)
        )
        if not is_valid:
            one_by_one(values, depth)

    return ints_at_once if exact is int else at_once


def _unpack_all(item: FieldKind) -> Callable[[list[Any], int], list[Any]]:
    """Return a function that unpacks a list of items. It may return its argument."""
    unpack_item = item.unpack
    if item.exact is None:
        return lambda values, depth: [unpack_item(each, depth) for each in values]
    only = {item.exact}
    return lambda values, depth: (
        values
        if only.issuperset(map(type, values))
        else [unpack_item(each, depth) for each in values]
    )


def _pack_all(pack_item: Convert | None) -> Callable[[Iterable[Any], int], list[Any]]:
    if pack_item is None:
        return lambda values, _depth: list(values)
    return lambda values, depth: [pack_item(each, depth + 1) for each in values]


def list_kind(item: FieldKind, where: str) -> FieldKind:
    result = _items_kind(list, f"list[{item.name}]", item, where)
    return result if item.pack is not None else replace(result, pack=None)


def tuple_kind(item: FieldKind, where: str) -> FieldKind:
    """The kind of `tuple[T, ...]`."""
    return _items_kind(tuple, f"tuple[{item.name}, ...]", item, where)


def set_kind(cls: type, item: FieldKind, where: str) -> FieldKind:
    """The kind of `set[T]` or `frozenset[T]`: an unordered list whose duplicates are dropped."""
    result = _items_kind(cls, f"{cls.__name__}[{item.name}]", item, where)
    unpack_items = result.unpack

    def unpack(value: object, depth: int) -> object:
        try:
            return unpack_items(value, depth)
        except MessageError:
            raise
        except Exception as error:
            raise MessageError(f"{where}: an item is not hashable ({error})") from error

    return replace(result, unpack=unpack)


def _items_kind(cls: type[Any], name: str, item: FieldKind, where: str) -> FieldKind:
    check_items, unpack_items = _check_all(item), _unpack_all(item)

    def check(value: Any, depth: int) -> None:
        if not isinstance(value, cls):
            wrong(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        check_items(value, depth + 1)

    def unpack(value: Any, depth: int) -> Any:
        if type(value) is not list:
            wrong(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        result = unpack_items(value, depth + 1)
        return result if cls is list else cls(result)

    return FieldKind(
        name,
        (cls,),
        (list,),
        check,
        unpack,
        _pack_all(item.pack),
        pack_large=None if item.pack_large is None else _pack_all(item.pack_large),
        tag=f"[{cls.__name__}]",
        form=cls.__name__,
        parts=(item,),
    )


def fixed_tuple_kind(items: list[FieldKind], where: str) -> FieldKind:
    """The kind of `tuple[A, B]`: a list of fixed length."""
    name = f"tuple[{', '.join(item.name for item in items) or '()'}]"

    def check(value: object, depth: int) -> None:
        if not isinstance(value, tuple) or len(value) != len(items):
            _wrong_length(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        for item, each in zip(items, value, strict=True):
            item.check(each, depth + 1)

    def packing(*, large: bool) -> Convert:
        packs = [item.packing(large=large) for item in items]

        def pack(value: tuple[Any, ...], depth: int) -> list[Any]:
            return [
                each if pack_item is None else pack_item(each, depth + 1)
                for pack_item, each in zip(packs, value, strict=True)
            ]

        return pack

    def unpack(value: object, depth: int) -> tuple[Any, ...]:
        if type(value) is not list or len(value) != len(items):
            _wrong_length(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        return tuple(
            [item.unpack(each, depth + 1) for item, each in zip(items, value, strict=True)]
        )

    has_large = any(item.pack_large for item in items)
    return FieldKind(
        name,
        (tuple,),
        (list,),
        check,
        unpack,
        packing(large=False),
        pack_large=packing(large=True) if has_large else None,
        tag="[tuple]",
        form="fixed",
        parts=tuple(items),
    )


def _wrong_length(where: str, name: str, value: object) -> NoReturn:
    if isinstance(value, list | tuple):
        raise MessageError(f"{where}: expected {name}, got {len(value)} items")
    wrong(where, name, value)


def dict_kind(key: FieldKind, item: FieldKind, where: str) -> FieldKind:
    """The kind of `dict[K, V]`: a map for str, int or bytes keys, otherwise a list of pairs."""
    name = f"dict[{key.name}, {item.name}]"
    plain = key.types in ((str,), (int,), (bytes,)) and key.pack is None
    check_keys, check_items = _check_all(key), _check_all(item)
    unpack_key, unpack_item = key.unpack, item.unpack
    pack_key = key.pack or _unchanged
    has_atoms = key.exact is not None and item.exact is not None
    key_types, item_types = {key.exact}, {item.exact}

    def check(value: object, depth: int) -> None:
        if not isinstance(value, dict):
            wrong(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        check_keys(value.keys(), depth + 1)
        check_items(value.values(), depth + 1)

    def packing(*, large: bool) -> Convert:
        pack_item = item.packing(large=large) or _unchanged
        if plain:
            return lambda value, depth: {k: pack_item(v, depth + 1) for k, v in value.items()}
        return lambda value, depth: [
            [pack_key(k, depth + 1), pack_item(v, depth + 1)] for k, v in value.items()
        ]

    def unpack_map(value: object, depth: int) -> dict[Any, Any]:
        if type(value) is not dict:
            wrong(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        if (
            has_atoms
            and key_types.issuperset(map(type, value))
            and item_types.issuperset(map(type, value.values()))
        ):
            return value
        return {unpack_key(k, depth + 1): unpack_item(v, depth + 1) for k, v in value.items()}

    def unpack_pairs(value: object, depth: int) -> dict[Any, Any]:
        if type(value) is not list:
            wrong(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        items = {}
        for pair in value:
            if type(pair) is not list or len(pair) != 2:
                wrong(where, f"{name} as pairs", pair)
            each = unpack_item(pair[1], depth + 1)
            items[_hashable(unpack_key(pair[0], depth + 1), where)] = each
        return items

    return FieldKind(
        name,
        (dict,),
        (dict,) if plain else (list,),
        check,
        unpack_map if plain else unpack_pairs,
        None if plain and item.pack is None else packing(large=False),
        pack_large=None if item.pack_large is None else packing(large=True),
        tag="[dict]",
        form="map" if plain else "pairs",
        parts=(key, item),
    )


def _hashable(key: object, where: str) -> object:
    try:
        hash(key)
    except Exception as error:
        raise MessageError(f"{where} key: not hashable ({error})") from error
    return key


# Classes


def class_kind(
    cls: type,
    tag: str | None,
    where: str,
    check_fields: Check,
    pack_fields: Convert,
    pack_large_fields: Convert | None,
    unpack_fields: Convert,
) -> FieldKind:
    """The kind of a nested class, packed as a list of its fields. `tag` is its wire name."""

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
    )


# Unions


def union_kind(kinds: list[FieldKind], where: str) -> FieldKind:
    """The kind of a union. The member is selected by the type of the value.

    If several members are lists on the wire, each is packed as `[tag, list]`. Raises `MessageError`
    if two members are indistinguishable on the wire.
    """
    lists = [kind for kind in kinds if list in kind.wires]
    if len(lists) > 1:
        kinds = [*(kind for kind in kinds if kind not in lists), _tagged(lists, where)]
    by_type: dict[type, FieldKind] = {}
    by_wire: dict[type | int, FieldKind] = {}
    for kind in kinds:
        for wire in kind.wires:
            other = by_wire.setdefault(wire, kind)
            if other is not kind:
                _ambiguous(where, other, kind)
        by_type.update(dict.fromkeys(kind.types, kind))
    if float in by_type and int not in by_type:
        # An int must be packed as a float where it would otherwise be read as an enum member.
        pack_int = (lambda value, _: float(value)) if int in by_wire else None
        by_type[int] = replace(by_type[float], pack=pack_int)
    if float in by_wire:
        by_wire.setdefault(int, by_wire[float])
    names = " | ".join(kind.name for kind in kinds)

    def find(value: object) -> FieldKind:
        return _by_type(by_type, value) or wrong(where, names, value)

    def check(value: object, depth: int) -> None:
        find(value).check(value, depth)

    def pack(value: object, depth: int) -> object:
        pack_member = find(value).pack
        return value if pack_member is None else pack_member(value, depth)

    def pack_large(value: object, depth: int) -> object:
        pack_member = find(value).packing(large=True)
        return value if pack_member is None else pack_member(value, depth)

    def unpack(value: Any, depth: int) -> object:
        if type(value) is msgpack.ExtType:
            kind = by_wire.get(value.code)
        else:
            kind = _by_type(by_wire, value)
        if kind is None:
            wrong(where, names, value)
        return kind.unpack(value, depth)

    same = all(kind.pack is None for kind in kinds)
    large = [kind for kind in kinds if kind.pack_large is not None]
    only_bytes = same and [kind.types for kind in large] == [(bytes,)]
    # The inline expressions may cover only some members; the functions handle the rest.
    inlines = [f"({kind.inline})" for kind in kinds if kind.inline is not None]
    return FieldKind(
        names,
        tuple(by_type),
        tuple(by_wire),
        check,
        unpack,
        None if same else pack,
        inline=" or ".join(inlines) or None,
        pack_large=pack_large if large else None,
        inline_large=f"x if type({{v}}) is not bytes or len(x) < {LARGE_BYTES_MIN} else Large(x)"
        if only_bytes
        else None,
        form="union",
        parts=tuple(kinds),
    )


def _by_type(table: dict[Any, FieldKind], value: object) -> FieldKind | None:
    for cls in type(value).__mro__:
        kind = table.get(cls)
        if kind is not None and (cls is type(value) or type(value) is not bool):
            return kind
    return None


def _ambiguous(where: str, one: FieldKind, other: FieldKind) -> NoReturn:
    raise MessageError(
        f"{where}: {one.name} and {other.name} are indistinguishable when serialized; wrap one of "
        f"them in a @message class"
    )


def _tagged(kinds: list[FieldKind], where: str) -> FieldKind:
    """Combine the list-valued members of a union as `[tag, list]`."""
    by_tag: dict[str, FieldKind] = {}
    by_type: dict[type, FieldKind] = {}
    for kind in kinds:
        if kind.tag is None:
            raise MessageError(
                f"{where}: in a union of several classes or collections, each class needs a wire "
                f"name; decorate {kind.name} with @message"
            )
        other = by_tag.setdefault(kind.tag, kind)
        if other is not kind:
            _ambiguous(where, other, kind)
        by_type.update(dict.fromkeys(kind.types, kind))
    names = " | ".join(kind.name for kind in kinds)

    def find(value: object) -> FieldKind:
        return _by_type(by_type, value) or wrong(where, names, value)

    def check(value: object, depth: int) -> None:
        find(value).check(value, depth)

    def packing(*, large: bool) -> Convert:
        def pack(value: object, depth: int) -> list[Any]:
            kind = find(value)
            pack_list = kind.packing(large=large)
            return [kind.tag, value if pack_list is None else pack_list(value, depth)]

        return pack

    def unpack(value: object, depth: int) -> object:
        if type(value) is not list or len(value) != 2 or type(value[0]) is not str:
            wrong(where, names, value)
        kind = by_tag.get(value[0])
        if kind is None:
            raise MessageError(f"{where}: expected {names}, got {value[0][:100]!r}")
        return kind.unpack(value[1], depth)

    return FieldKind(
        names,
        tuple(by_type),
        (list,),
        check,
        unpack,
        packing(large=False),
        pack_large=packing(large=True) if any(kind.pack_large for kind in kinds) else None,
        form="tagged",
        parts=tuple(kinds),
    )
