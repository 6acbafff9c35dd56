"""Limit the values in a client's message, because a member builds them all on its event loop.

The client counts the packed message before it sends it, and the member before it converts it.
"""

import contextlib
import functools
from collections import Counter
from collections.abc import Iterator
from itertools import chain
from typing import Any, get_origin

import msgpack

from node.errors import MessageError
from node.serialization.class_fields import is_pydantic_dataclass
from node.serialization.collisions import may_collide
from node.serialization.fields import FieldKind
from node.serialization.messages import message_class
from node.serialization.models import is_model
from node.serialization.plain_types import kinds_within
from node.serialization.schema import schema_of
from node.serialization.shapes import Shape
from node.services.feeds import topics

VALUES_MAX = 1_200_000
# The weights follow the time that a member needs for a value.
_COLLECTION = 2  # or a record
_COSTLY_COLLECTION = 8  # a model is two of these: its fields, and the names of those that are set
_COSTLY = 15  # a value that is parsed
UNCOUNTED_BYTES_MAX = VALUES_MAX // _COSTLY  # a value takes at least one byte

_PLAIN = (type(None), int, float, str, bytes, list, tuple, dict)
_MALFORMED = (ValueError, TypeError, RecursionError, msgpack.UnpackException)

_Costly = tuple[type, ...]  # the types of packed values that are costly, apart from extensions


def check_values(tag: str, shape: Shape | None, fields: list[Any]) -> None:
    """Raise `MessageError` if the packed fields of a message have too many values."""
    left = VALUES_MAX
    for value, costly in _parts(tag, shape, fields):
        left -= _count(value, costly, left)
        if left < 0:
            raise MessageError(
                f"{tag}: a client's message may have at most {VALUES_MAX} values, where a "
                f"collection or record counts twice, and a model, datetime or Decimal about "
                f"{_COSTLY} times; send it in parts, or as bytes"
            )


@functools.lru_cache(maxsize=1024)
def may_have_collisions(cls: type) -> bool:
    """Return whether a message class has a set or dict whose keys can have the same hash."""
    kinds = kinds_within((kind for _, kind in schema_of(cls).fields), schema_of)
    return any(k.form in ("set", "frozenset", "pairs") and may_collide(k.parts[0]) for k in kinds)


def _parts(tag: str, shape: Shape | None, fields: Any) -> Iterator[tuple[object, _Costly]]:
    """Split a message into its fields, so that a model in one does not make the others costly."""
    cls = message_class(tag)
    if cls is None or shape is None or not shape.is_that_of(cls):
        yield fields, ()  # the sender, which has this version of the class, has counted exactly
        return
    pending = _with_kinds(fields, cls)
    for value, kind in pending:  # grows while it is read
        if kind is not None and kind.form == "class" and len(pending) < 10_000:
            pending += _with_kinds(value, kind.record)
        elif type(value) is bytes and (cls is topics.Publish or (kind and kind.form == "adapted")):
            yield from _inside(value, is_item=cls is topics.Publish)
        else:
            yield value, () if kind is None else _costly_in([kind])


def _with_kinds(fields: Any, record: Any) -> list[tuple[Any, FieldKind | None]]:
    kinds = [kind for _, kind in schema_of(record).fields]
    if type(fields) is list and len(fields) == len(kinds):
        return list(zip(fields, kinds, strict=True))
    return [(fields, None)]


def _inside(data: bytes, *, is_item: bool) -> Iterator[tuple[object, _Costly]]:
    """A member also unpacks a topic's item, and a model's field in its exact form."""
    with contextlib.suppress(*_MALFORMED):  # its reader reports that
        match msgpack.unpackb(data, strict_map_key=False):
            case [str(tag), bytes(shape), fields] if is_item:
                if tag and message_class(tag) is not topics.Publish:
                    yield from _parts(tag, Shape(shape), fields)
            case other:
                yield other, (list,)


def _costly_in(kinds: list[FieldKind]) -> _Costly:
    costly: set[type] = set()
    records = set()
    for kind in kinds:  # grows while it is read
        kinds += kind.parts
        if kind.form == "adapted":
            costly |= {str, list, dict}
        elif kind.form == "str" and kind.types != (str,):  # such as a path
            costly.add(str)
        elif kind.record is not None and kind.record not in records:
            records.add(kind.record)
            kinds += [each for _, each in schema_of(kind.record).fields]
            cls = get_origin(kind.record) or kind.record
            if is_model(cls) or is_pydantic_dataclass(cls):
                costly.add(list)
    return tuple(costly)


@functools.lru_cache(maxsize=1024)
def _weight(cls: type, costly: _Costly) -> int:
    if cls is msgpack.ExtType or not issubclass(cls, _PLAIN):
        return _COSTLY
    if issubclass(cls, list | tuple | dict):
        return _COSTLY_COLLECTION if issubclass(cls, costly) else _COLLECTION
    return _COSTLY if issubclass(cls, costly) else 1


def _count(value: object, costly: _Costly, limit: int) -> int:
    """Count level by level, which takes a fraction of the conversion, and stop beyond `limit`."""
    total = 0
    level: list[Any] = [value]
    while level:
        counts = Counter(map(type, level))
        total += sum(count * _weight(cls, costly) for cls, count in counts.items())
        nested = {cls for cls in counts if issubclass(cls, list | tuple | dict)} - {msgpack.ExtType}
        level = [each for each in level if type(each) in nested] if nested else []
        if (at_least := total + sum(map(len, level))) > limit:
            return at_least
        level = list(chain.from_iterable(e.values() if isinstance(e, dict) else e for e in level))
    return total
