"""Walk the collections and records of a value, without a schema."""

import dataclasses
from collections import deque
from collections.abc import Iterator, Mapping
from typing import Any

from node.serialization.models import is_model


def parts_within(value: object) -> list[Any]:
    """Return a value and its parts at any depth."""
    found = [value]
    for each in found:  # which grows meanwhile
        found += _parts_of(each)
    return found


def paired_parts(one: Any, other: Any) -> Iterator[tuple[Any, Any]]:
    """Yield two equal values, and each part of one with its twin in the other."""
    yield one, other
    twins = _parts_of(other)
    if isinstance(one, Mapping | set | frozenset):  # their order may differ
        keys = {key: key for key in other}
        twins = [keys[key] for key in one]
        twins += [other[key] for key in one] if isinstance(one, Mapping) else []
    for part, twin in zip(_parts_of(one), twins, strict=False):
        if part is not twin and (part == twin) is True:  # `==` may leave out a record's field
            yield from paired_parts(part, twin)


def _parts_of(value: Any) -> list[Any]:
    if isinstance(value, Mapping):
        return [*value, *value.values()]
    if isinstance(value, list | tuple | set | frozenset | deque):
        return list(value)
    if dataclasses.is_dataclass(value):
        return [getattr(value, field.name, None) for field in dataclasses.fields(value)]
    if is_model(type(value)):
        return [getattr(value, name, None) for name in type(value).model_fields]
    return []
