"""Limit the values in a client's message, because a member builds them all on its event loop.

The client counts the packed message before it sends it, and the member before it converts it. The
member also counts a reply before it converts that to JSON.
"""

import contextlib
import functools
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from operator import itemgetter
from typing import Any, get_origin

import msgpack

from node.errors import ActorFailedError, MessageError
from node.serialization.class_fields import is_pydantic_dataclass
from node.serialization.collisions import may_collide
from node.serialization.fields import DEPTH_MAX, FieldKind
from node.serialization.messages import message_class
from node.serialization.models import is_model
from node.serialization.plain_types import kinds_within
from node.serialization.schema import schema_of
from node.serialization.shapes import Shape
from node.services.feeds import topics

VALUES_MAX = 1_200_000
# The weights follow the time that a member needs for a value.
_COLLECTION = 2  # or a record
_COSTLY_COLLECTION = 8
_MODEL = 14
_COSTLY = 15  # a value that is parsed
UNCOUNTED_BYTES_MAX = VALUES_MAX // _COSTLY  # a value takes at least one byte

_NESTED = (list, tuple, dict)
_PLAIN = (type(None), int, float, str, bytes, *_NESTED)
_MALFORMED = (ValueError, TypeError, RecursionError, msgpack.UnpackException)

# A value without a kind has instead the packed types that are costly in it, apart from extensions.
_Type = FieldKind | tuple[type, ...]
_IN_JSON = (str, list, dict)  # a model's field as pydantic has written it
_IN_EXACT = (list,)  # or in its exact form
_EXACT_STARTS = (b"\x92\xc4", b"\x92\xc5", b"\x92\xc6")  # a pair that begins with bytes
_LEVELS_MAX = 4 * DEPTH_MAX  # no valid message has more, and each may copy an exact form

_Column = tuple[_Type, Iterable[Any]]  # packed values of one type


def check_values(tag: str, shape: Shape | None, fields: list[Any]) -> None:
    """Raise `MessageError` if the packed fields of a message have too many values."""
    if _exceeds_limit(_of_message(tag, shape, fields)):
        raise MessageError(
            f"{tag}: a client's message may have at most {VALUES_MAX} values, where a "
            f"collection or record counts twice, and a model, datetime or Decimal about "
            f"{_COSTLY} times; send it in parts, or as bytes"
        )


def check_json_reply(kind: FieldKind, tag: str, shape: Shape, body: list[Any]) -> None:
    """Raise `ActorFailedError` if a packed reply has too many values. A `tag` overrides `kind`."""
    if _exceeds_limit(_of_message(tag, shape, body) if tag else [(kind, body)]):
        raise ActorFailedError(
            "MessageError",
            f"the call has run, but a reply in JSON may have at most {VALUES_MAX} values, or fewer "
            f"if they are costly to convert; read it with a Client",
        )


@functools.lru_cache(maxsize=1024)
def may_have_collisions(cls: type) -> bool:
    """Return whether a message class has a set or dict whose keys can have the same hash."""
    kinds = kinds_within((kind for _, kind in schema_of(cls).fields), schema_of)
    return any(k.form in ("set", "frozenset", "pairs") and may_collide(k.parts[0]) for k in kinds)


def _exceeds_limit(columns: Iterable[_Column]) -> bool:
    """Count level by level, which takes a fraction of the conversion."""
    left = VALUES_MAX
    for _ in range(_LEVELS_MAX):
        level: dict[int, tuple[_Type, list[Any]]] = {}
        for declared, part in columns:
            level.setdefault(id(declared), (declared, []))[1].extend(part)
        count = sum(len(values) for _, values in level.values())
        if not 0 < count <= left:
            return count > left
        below: list[Iterator[_Column]] = []
        for declared, values in level.values():
            counts = Counter(map(type, values))
            for cls, count in counts.items():
                member = _member(declared, cls)
                left -= count * _weight(member, cls)
                if issubclass(cls, (bytes, *_NESTED)) and cls is not msgpack.ExtType:
                    alike = values if len(counts) == 1 else [e for e in values if type(e) is cls]
                    below.append(_parts(member, alike))
        if left < 0:
            return True
        columns = chain.from_iterable(below)
    return True


def _member(declared: _Type, cls: type) -> _Type:
    """Return the type as which packed values of this class are read."""
    if isinstance(declared, tuple):
        return declared
    if declared.form == "adapted":
        return declared if cls is bytes else _IN_JSON
    wire = list if issubclass(cls, tuple) else next((e for e in _PLAIN if issubclass(cls, e)), None)
    if declared.form == "union":
        return next((_member(each, cls) for each in declared.parts if wire in each.wires), ())
    return declared if wire in declared.wires else ()


def _weight(declared: _Type, cls: type) -> int:
    if cls is msgpack.ExtType or not issubclass(cls, _PLAIN):
        return _COSTLY
    if isinstance(declared, tuple):
        is_costly = issubclass(cls, declared)
    elif declared.form == "class":
        record = get_origin(declared.record) or declared.record
        if is_model(record):
            return _MODEL
        is_costly = is_pydantic_dataclass(record)
    elif declared.form == "adapted":
        return _COSTLY_COLLECTION
    else:
        is_costly = declared.form == "str" and declared.types != (str,)  # such as a path
    if issubclass(cls, _NESTED):
        return _COSTLY_COLLECTION if is_costly else _COLLECTION
    return _COSTLY if is_costly else 1


def _of_message(tag: str, shape: Shape | None, fields: Any) -> Iterator[_Column]:
    cls = message_class(tag)
    if cls is None or shape is None or not shape.is_that_of(cls) or type(fields) is not list:
        yield (), [fields]  # the sender, which has this version of the class, has counted exactly
    elif cls is topics.Publish:  # a member also unpacks its item
        for item in _unpacked(fields[:1]):
            match item:
                case [str(name), bytes(written), inner]:
                    if name and message_class(name) is not topics.Publish:
                        yield from _of_message(name, Shape(written), inner)
                case _:
                    yield _IN_EXACT, [item]
    else:
        yield from _by_position([kind for _, kind in schema_of(cls).fields], [fields])


def _parts(declared: _Type, values: list[Any]) -> Iterator[_Column]:
    """Yield the parts of values with one class, so that a costly one makes no other costly."""
    items = chain.from_iterable(map(dict.values, values) if isinstance(values[0], dict) else values)
    if isinstance(values[0], bytes):
        if declared is _IN_EXACT:  # a model in it may have a field in that form too
            values = [each for each in values if each.startswith(_EXACT_STARTS)]
        elif isinstance(declared, tuple) or declared.form != "adapted":
            return
        yield _IN_EXACT, (each[-1] for each in _unpacked(values) if type(each) is list and each)
    elif isinstance(declared, tuple):
        yield declared, items
    elif declared.form == "class":
        yield from _by_position([kind for _, kind in schema_of(declared.record).fields], values)
    elif declared.form == "fixed":
        yield from _by_position(declared.parts, values)
    elif declared.form == "pairs":
        yield replace(declared, form="fixed"), items
    elif declared.form == "keys":
        yield from _by_name(declared.parts_by_key(), chain.from_iterable(map(dict.items, values)))
    elif declared.form == "tagged":
        pairs = (each for each in values if len(each) == 2 and type(each[0]) is str)
        yield from _by_name({each.tag: each for each in declared.parts}, pairs)
    else:
        yield declared.parts[-1] if declared.parts else (), items


def _by_position(kinds: Sequence[FieldKind], rows: list[Any]) -> Iterator[_Column]:
    shortest = min(map(len, rows), default=0)
    for index, kind in enumerate(kinds):
        if index >= shortest:  # the reader also takes a record with fewer or more fields
            rows = [each for each in rows if len(each) > index]
        yield kind, map(itemgetter(index), rows)


def _by_name(kinds: Mapping[Any, FieldKind], pairs: Iterable[Any]) -> Iterator[_Column]:
    found = defaultdict[object, list[object]](list)
    for name, value in pairs:
        found[name].append(value)
    for name, values in found.items():
        yield kinds.get(name, ()), values


def _unpacked(values: list[Any]) -> Iterator[Any]:
    for data in values:
        with contextlib.suppress(*_MALFORMED):  # its reader reports that
            yield msgpack.unpackb(data, strict_map_key=False)
