"""Find colliding keys in JSON, before pydantic builds its sets and dicts."""

import collections
import contextlib
import copy
import functools
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from node.serialization.collisions import COLLISIONS_MAX, check_hashes
from node.serialization.models import nodes_of

Validate = Callable[[Any], Any]


def json_hash_check(core_schema: Callable[[], Any]) -> Validate:
    """Return a `check_hashes` for parsed JSON, from which pydantic will build sets and dicts.

    Only pydantic knows which field gets an array or object, so each long one is read as every kind
    of set or dict in the type.
    """
    readers = functools.cache(lambda: _key_readers(core_schema()))  # a class may contain itself

    def check(value: object) -> object:
        if readers():
            for part in copy.deepcopy(_long_parts(value)):  # a validator may change its input
                for read in readers().get(type(part), ()):
                    check_hashes([*_valid_keys(part, read)])
        return value

    return check


def _long_parts(value: object) -> list[Any]:
    """Return the long arrays and objects. Inner ones are first, because a key may contain a set."""
    parts = [value] if isinstance(value, dict | list) else []
    for part in parts:
        items = part.values() if isinstance(part, dict) else part
        parts += [each for each in items if isinstance(each, dict | list)]
    return [part for part in reversed(parts) if len(part) > COLLISIONS_MAX]


def _key_readers(whole: Any) -> dict[type, list[Validate]]:
    """Return the validators of a type's keys that may collide, by the class of their JSON."""
    from pydantic_core import SchemaValidator

    seen = []
    readers = collections.defaultdict[type, list[Validate]](list)
    for schema in nodes_of(whole):
        match schema:
            case {"type": "set" | "frozenset"}:
                cls: type = list
                key = schema.get("items_schema", {"type": "any"})
            case {"type": str(), "keys_schema": key}:
                cls = dict
            case _:
                continue
        if key["type"] not in ("str", "enum", "literal") and (cls, key) not in seen:
            seen.append((cls, key))
            complete = whole | {"schema": key} if whole["type"] == "definitions" else key
            readers[cls].append(SchemaValidator(complete).validate_python)
    return readers


def _valid_keys(items: Iterable[object], read: Validate) -> Iterator[object]:
    for item in items:
        with contextlib.suppress(Exception):  # the item may be meant for another type
            key = read(item)
            hash(key)
            yield key
