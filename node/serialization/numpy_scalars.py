"""Replace the numpy scalars in a value with Python's own. This module never imports numpy."""

import copy
import dataclasses
import sys
from typing import Any

from node.errors import MessageError
from node.serialization.fields import DEPTH_MAX, too_deep
from node.serialization.instances import attributes, set_attribute, set_field, shallow_copy
from node.serialization.models import is_model

# `item()` keeps the meaning of these kinds of dtype. For a datetime64, it can return a bare number
# of nanoseconds.
_EXACT_KINDS = "biufSU"


def is_equal(one: object, other: object) -> bool:
    """Compare values that may hold arrays, which have no truth value and then count as unequal."""
    try:
        return one is other or bool(one == other)
    except ValueError:
        return False


def replace_in_fields(record: object) -> bool:
    """Give a dataclass or model equal values without numpy scalars. Return whether it had any.

    Its recipients then see the same types, whether they are in this process or not.
    """
    plain = try_without_numpy(record)
    if plain is record or isinstance(record, tuple):
        return False
    for name, value in attributes(plain).items():
        set_attribute(record, name, value)
    return True


def try_without_numpy(value: Any) -> Any:
    """Like `without_numpy`, but return a value that is too deep or incomplete as it is."""
    try:
        return without_numpy(value)
    except MessageError, AttributeError:
        return value


def without_numpy(value: Any, depth: int = 0) -> Any:
    """Return a copy with plain scalars. Parts that have no numpy scalar are shared."""
    numpy = sys.modules.get("numpy")
    cls = type(value)
    if numpy is None or not hasattr(numpy, "generic"):  # another thread may be importing it
        return value
    if isinstance(value, numpy.generic):
        item = value.item() if value.dtype.kind in _EXACT_KINDS else value
        return value if isinstance(item, numpy.generic) else item  # a longdouble has no equivalent
    if depth > DEPTH_MAX:
        too_deep(cls.__name__)
    if isinstance(value, dict):
        return _plain_dict(value, depth)
    if isinstance(value, frozendict):
        plain = _plain_dict(items := dict(value), depth)
        return value if plain is items else frozendict(plain)
    if isinstance(value, list | tuple | set | frozenset):
        return _plain_collection(value, depth)
    if is_model(cls):
        return _plain_model(value, depth)
    if dataclasses.is_dataclass(cls):
        return _plain_dataclass(value, depth)
    return value


def _plain_dict(value: dict[Any, Any], depth: int) -> dict[Any, Any]:
    keys = _each(list(value), depth)
    items = _each(list(value.values()), depth)
    if keys is None and items is None:
        return value
    result = copy.copy(value)  # it may be of a subclass
    result.clear()
    result.update(dict(zip(keys or value, items or value.values(), strict=True)))
    return result


def _plain_collection(value: Any, depth: int) -> object:
    if (items := _each(list(value), depth)) is None:
        return value
    if isinstance(value, tuple):
        return tuple.__new__(type(value), items)
    return next(base for base in (list, set, frozenset) if isinstance(value, base))(items)


def _plain_model(value: Any, depth: int) -> object:
    fields = {name: getattr(value, name) for name in type(value).model_fields}
    # These two dicts are no level of the value, so they do not count towards its depth.
    if (parts := _each([fields, value.model_extra], depth - 1)) is None:
        return value
    plain_fields, plain_extras = parts
    result = copy.copy(value)
    vars(result).update(plain_fields)
    if plain_extras:
        result.model_extra.update(plain_extras)
    return result


def _plain_dataclass(value: Any, depth: int) -> object:
    names = [each.name for each in dataclasses.fields(type(value))]
    if (items := _each([getattr(value, name) for name in names], depth)) is None:
        return value
    result = shallow_copy(value)
    for name, item in zip(names, items, strict=True):
        set_field(result, name, item)
    return result


def _each(items: list[Any], depth: int) -> list[Any] | None:
    """Return the converted items, or None if none has changed."""
    found = [without_numpy(item, depth + 1) for item in items]
    return None if all(new is old for new, old in zip(found, items, strict=True)) else found
