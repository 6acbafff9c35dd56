"""Bytes that differ once an event-sourced state has been changed in place.

Such a state need not be serializable, so this needs no annotation. It errs on the side of missing a
change, because a false alarm would fail a correct program in production. So it leaves out what a
mere read may change, such as a cache, and does not look into objects of unknown classes.
"""

import dataclasses
import functools
import inspect
import operator
from collections import defaultdict, deque
from collections.abc import Callable, Hashable
from types import MappingProxyType
from typing import Any

import msgpack

from node.serialization.instances import attributes, slots_of
from node.serialization.models import is_model

_EMPTY_BY_DEFAULT = (int, float, str, list, set, dict, deque)

_Convert = Callable[[Any], object]


def imprint(state: object, *, is_thorough: bool) -> bytes:
    """Return about as many bytes as the serialized state has, or none if that fails.

    `is_thorough` adds the state's private attributes, and the `repr` of unknown objects.
    """
    convert = _convert_thoroughly if is_thorough else _convert
    # The default buffer of 256 KiB would cost more than the packing.
    packer = msgpack.Packer(
        default=convert, strict_types=True, unicode_errors="surrogatepass", buf_size=256
    )
    try:
        data: bytes = packer.pack([state, *_other_attributes(state, is_thorough)])
    except Exception:  # noqa: BLE001 - a property, a hash or a repr may raise anything
        return b""
    return data


def _other_attributes(state: object, is_thorough: bool) -> list[object]:
    """Return the values that the state itself has beside its fields, as a plain class does."""
    cls: type = type(state)
    stored = attributes(state) if slots_of(cls) else getattr(state, "__dict__", {})
    return [stored[name] for name in _watched(cls, tuple(stored), is_thorough)]


@functools.lru_cache(maxsize=1024)
def _watched(cls: type, names: tuple[str, ...], is_thorough: bool) -> list[str]:
    hidden = "__" if is_thorough else "_"
    fields = _field_names(cls)
    return [n for n in names if not (n.startswith(hidden) or n in fields or _is_cache(cls, n))]


def _is_cache(cls: type, name: str) -> bool:
    """A descriptor without a setter, such as any library's `cached_property`, stores a cache."""
    declared = inspect.getattr_static(cls, name, None)
    return hasattr(declared, "__get__") and not inspect.isdatadescriptor(declared)


def _field_names(cls: Any) -> list[str]:
    if is_model(cls):
        return [*cls.model_fields, "__pydantic_extra__"]
    return [each.name for each in dataclasses.fields(cls)] if dataclasses.is_dataclass(cls) else []


def _convert(value: object) -> object:
    cls: type = type(value)
    return (_converter(cls) or _identity)(value)


def _convert_thoroughly(value: object) -> object:
    cls: type = type(value)
    parts = _converter(cls)
    return parts(value) if parts else hash(repr(value))


@functools.lru_cache(maxsize=4096)
def _converter(cls: type) -> _Convert | None:
    """Return the function that lists the parts of a collection or a record."""
    if issubclass(cls, defaultdict):
        return _written_items
    if issubclass(cls, dict | MappingProxyType | frozendict):
        return dict
    if issubclass(cls, list | tuple | set | frozenset | deque):
        return list
    if names := _field_names(cls):
        read = operator.attrgetter(*names)
        return (lambda record: [*read(record)]) if names[1:] else lambda record: [read(record)]
    return operator.methodcaller("tobytes") if hasattr(cls, "tobytes") else None


def _written_items(items: defaultdict[Any, Any]) -> object:
    """Reading a `defaultdict` adds items, which only an empty default tells from written ones."""
    is_known = items.default_factory in _EMPTY_BY_DEFAULT
    return {key: item for key, item in items.items() if is_known and item}


def _identity(value: object) -> int:
    """The hash of a value such as a `Decimal` follows its content, and any other is constant."""
    return hash(value) if isinstance(value, Hashable) else id(value)
