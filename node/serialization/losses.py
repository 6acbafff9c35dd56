"""Find what a restored copy lacks, beyond the field values that serialization keeps."""

import functools
import inspect
from collections import deque
from collections.abc import Iterator, Mapping
from typing import Any

from node.serialization.class_fields import fields_of, is_record
from node.serialization.fields import ABSENT, ALWAYS_VALID, DEPTH_MAX
from node.serialization.instances import attributes, managed_fields, set_attribute
from node.serialization.models import FIELDS_SET, is_model
from node.serialization.numpy_scalars import is_equal

_PRIVATE = "__pydantic_private__"

_Pairs = Iterator[tuple[object, object]]


@functools.lru_cache(maxsize=4096)
def _field_names(cls: type) -> list[str]:
    return [each.name for each in fields_of(cls) if each.name != FIELDS_SET]


def other_attributes(record: object) -> dict[str, Any]:
    """Return what a record stores beside its fields, including private attributes, but no cache."""
    cls: type = type(record)
    stored = attributes(record)
    known = {*_field_names(cls), *(f"_{name}" for name in managed_fields(cls))}
    return {
        name: item
        for name, item in (stored | (stored.get(_PRIVATE) or {})).items()
        if name not in known
        and not name.startswith("__")
        and not isinstance(inspect.getattr_static(cls, name, None), functools.cached_property)
    }


def set_other_attribute(record: Any, name: str, value: object) -> None:
    """Reverse `other_attributes` for one of them."""
    if name in getattr(type(record), "__private_attributes__", ()):
        set_attribute(record, _PRIVATE, (getattr(record, _PRIVATE, None) or {}) | {name: value})
    else:
        set_attribute(record, name, value)


def losses(value: Any, copy: Any, depth: int = 0) -> Iterator[str]:
    """Yield a short description of each thing that `copy` lacks."""
    cls: Any = type(value)
    if cls in ALWAYS_VALID or cls is int or depth > DEPTH_MAX:
        return
    parts: _Pairs | None
    if is_record(cls):
        yield from _lost_attributes(value, copy, depth)
        names = _field_names(cls)
        parts = ((getattr(value, name, None), getattr(copy, name, None)) for name in names)
    else:
        parts = _paired_items(value, copy)
    if cls is not type(copy):
        if parts is None and not is_equal(value, copy) and repr(copy) != "nan":
            yield f"a part of a {cls.__name__}"  # such as the nanoseconds of a pandas Timestamp
        if isinstance(value, dict | list | set | tuple) and cls.__module__ != "builtins":
            yield f"the class {cls.__name__}"
    if isinstance(value, deque) and value.maxlen is not None:
        yield "the maxlen of a deque"
    for part, copied in parts or ():
        yield from losses(part, copied, depth + 1)


def _paired_items(value: object, copy: object) -> _Pairs | None:
    """Pair each key and item with its copy. Return None unless both are similar collections."""
    if isinstance(value, Mapping) and isinstance(copy, Mapping):
        return zip([*value, *value.values()], [*copy, *copy.values()], strict=False)
    if isinstance(value, set | frozenset) and isinstance(copy, set | frozenset):
        copies = {each: each for each in copy}
        return ((each, copies[each]) for each in value if each in copies)
    if isinstance(value, list | tuple | deque) and isinstance(copy, list | tuple | deque):
        return zip(value, copy, strict=False)
    return None


def _lost_attributes(record: Any, copy: object, depth: int) -> Iterator[str]:
    cls: Any = type(record)
    if not is_record(type(copy)):  # a named tuple that is declared as a tuple
        return
    kept = other_attributes(copy)
    for name, item in other_attributes(record).items():
        copied = kept.get(name, ABSENT)
        if not is_equal(item, copied) or any(losses(item, copied, depth + 1)):
            yield f"{cls.__name__}.{name}"
    # Such a model mirrors a document, which is rebuilt from the fields that were set.
    is_open = is_model(cls) and cls.model_config.get("extra") == "allow"
    if is_open and (record.model_fields_set ^ getattr(copy, FIELDS_SET)) & cls.model_fields.keys():
        yield f"{cls.__name__}.{FIELDS_SET}"
