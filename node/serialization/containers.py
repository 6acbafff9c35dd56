"""Field kinds of lists, tuples, sets and dicts."""

from collections import deque
from collections.abc import Callable, Collection, Iterable
from dataclasses import replace
from types import MappingProxyType
from typing import Any, NoReturn

from node.errors import MessageError
from node.serialization.collisions import COLLISIONS_MAX, check_outside, may_collide
from node.serialization.fields import (
    DEPTH_MAX,
    INT_MAX,
    INT_MIN,
    Check,
    Convert,
    FieldKind,
    too_deep,
    wrong,
)


def _unchanged(value: Any, _depth: int) -> Any:
    return value


def _check_all(item: FieldKind) -> Callable[[Collection[Any], int], None]:
    """Return a function that checks a collection, without a call per item for atoms."""
    check_item = item.check
    exact = item.exact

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
    """Return the kind of `list[item]`."""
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
            why = f"{type(error).__name__}: {error}"
            raise MessageError(f"{where}: an item is not hashable ({why})") from error

    return replace(result, unpack=unpack)


def deque_kind(item: FieldKind, where: str) -> FieldKind:
    """The kind of `deque[T]`, which is packed as a list."""
    result = _items_kind(deque, f"deque[{item.name}]", item, where)

    def check(value: Any, depth: int) -> None:
        result.check(value, depth)
        if value.maxlen is not None:
            raise MessageError(f"{where}: a deque would lose its maxlen; use one without a limit")

    return replace(result, check=check, form="list")


def _items_kind(cls: type[Any], name: str, item: FieldKind, where: str) -> FieldKind:
    check_items = _check_all(item)
    unpack_items = _unpack_all(item)
    has_keys = cls in (set, frozenset) and may_collide(item)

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
        if cls is list:
            return result
        if has_keys and len(result) > COLLISIONS_MAX:
            check_outside(result, where)
        return cls(result)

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
        if not isinstance(value, tuple):
            wrong(where, name, value)
        if len(value) != len(items):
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
    check_keys = _check_all(key)
    check_items = _check_all(item)

    def check(value: object, depth: int) -> None:
        if not isinstance(value, dict):
            wrong(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        check_keys(value.keys(), depth + 1)
        check_items(value.values(), depth + 1)

    if key.types in ((str,), (int,), (bytes,)) and key.pack is None:
        return _map_kind(name, key, item, check, where)
    return _pairs_kind(name, key, item, check, where)


def _map_kind(name: str, key: FieldKind, item: FieldKind, check: Check, where: str) -> FieldKind:
    """The kind of a dict whose keys msgpack takes as they are."""
    unpack_key = key.unpack
    unpack_item = item.unpack
    has_atoms = key.exact is not None and item.exact is not None
    key_types = {key.exact}
    item_types = {item.exact}

    def packing(pack_item: Convert) -> Convert:
        return lambda value, depth: {k: pack_item(v, depth + 1) for k, v in value.items()}

    def unpack(value: object, depth: int) -> dict[Any, Any]:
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

    return FieldKind(
        name,
        (dict,),
        (dict,),
        check,
        unpack,
        None if item.pack is None else packing(item.pack),
        pack_large=None if item.pack_large is None else packing(item.pack_large),
        tag="[dict]",
        form="map",
        parts=(key, item),
    )


def _pairs_kind(name: str, key: FieldKind, item: FieldKind, check: Check, where: str) -> FieldKind:
    """The kind of a dict that is packed as `[[key, value], ...]`."""
    pack_key = key.pack or _unchanged
    unpack_key = key.unpack
    unpack_item = item.unpack

    def packing(pack_item: Convert) -> Convert:
        return lambda value, depth: [
            [pack_key(k, depth + 1), pack_item(v, depth + 1)] for k, v in value.items()
        ]

    def unpack(value: object, depth: int) -> dict[Any, Any]:
        if type(value) is not list:
            wrong(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        keys = []
        items = []
        for pair in value:
            if type(pair) is not list or len(pair) != 2:
                wrong(where, f"{name} as pairs", pair)
            items.append(unpack_item(pair[1], depth + 1))
            keys.append(unpack_key(pair[0], depth + 1))
        try:
            if len(keys) > COLLISIONS_MAX:
                check_outside(keys, where)
            return dict(zip(keys, items, strict=True))
        except MessageError:
            raise
        except Exception as error:
            why = f"{type(error).__name__}: {error}"
            raise MessageError(f"{where} key: not hashable ({why})") from error

    return FieldKind(
        name,
        (dict,),
        (list,),
        check,
        unpack,
        packing(item.pack or _unchanged),
        pack_large=None if item.pack_large is None else packing(item.pack_large),
        tag="[dict]",
        form="pairs",
        parts=(key, item),
    )


def mapping_kind(cls: type, plain: FieldKind) -> FieldKind:
    """The kind of a mapping class or, if `cls` is dict, of `Mapping`. `plain` is the dict's."""

    def as_dict(value: Any) -> object:
        return dict(value) if isinstance(value, MappingProxyType | frozendict) else value

    pack = plain.pack or _unchanged
    return replace(
        plain,
        types=(dict, MappingProxyType, frozendict) if cls is dict else (cls, dict),
        check=lambda value, depth: plain.check(as_dict(value), depth),
        pack=lambda value, depth: pack(as_dict(value), depth),
        unpack=plain.unpack
        if cls is dict
        else lambda value, depth: cls(plain.unpack(value, depth)),
    )
