"""Convert the JSON that pydantic writes for a type to tenure's packed form of that type.

It needs no class of the application, so the result can be shown from a shape alone, and
`shape_reader` evolves it like any other value. The type must be *plain*; see `adapted`.
"""

import contextlib
import datetime as dt
import functools
import json
import re
from typing import Any

import msgpack

from node.errors import MessageError
from node.serialization import scalars
from node.serialization.fields import DEPTH_MAX, too_deep
from node.serialization.models import EXTRA, FIELDS_SET
from node.serialization.shape_format import SCALAR_WIRES, Untyped, WrittenType, packed_as

_DURATION = r"(-?)P(?:(\d+)Y)?(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+)(?:\.(\d{1,6}))?S)?)?"


def unfolded(value: Any, written: WrittenType, where: str) -> tuple[Any, WrittenType] | None:
    """Return the packed value and type in a model's field, if the shape or the value has them."""
    if not isinstance(written, Untyped) or not written.is_of_model:
        return None
    with contextlib.suppress(MessageError):
        if type(value) is bytes:
            return written.open_exact(value)[:2]
        if written.inner is not None and written.is_plain:
            return packed_from_pydantic(value, written.inner, where), written.inner
    return None


def packed_from_pydantic(value: Any, written: Any, where: str, depth: int = 0) -> Any:
    """Raises `MessageError` if pydantic would not have written `value` for that type."""
    form = written.form
    if form == "any" or (form != "bytes" and SCALAR_WIRES.get(form) is type(value)):
        return value
    if depth > 2 * DEPTH_MAX:  # a union takes a level of its own
        too_deep(where)
    try:
        return _packed(value, written, where, depth + 1)
    except MessageError:
        raise
    except ValueError, TypeError, KeyError, ArithmeticError:
        raise MessageError(f"{where}: expected {form}, got {value!r:.80}") from None


def _packed(value: Any, written: Any, where: str, depth: int) -> Any:
    def inner(item: object, part: WrittenType) -> Any:
        return packed_from_pydantic(item, part, where, depth)

    match written.form, value:
        case "class", _:
            return _record(value, written, where, depth)
        case "union" | "tagged" | "literal", _:
            return _member(value, written, where, depth)
        case "list" | "tuple" | "set" | "frozenset", list():
            return [inner(item, written.parts[0]) for item in value]
        case "fixed", list():
            return [inner(*pair) for pair in zip(value, written.parts, strict=True)]
        case "keys", dict():
            return {key: inner(item, written.choices[key]) for key, item in value.items()}
        case "map" | "pairs", dict():
            return _dict(value, written, where, depth)
        case "enum", _ if type(value) in written.wires and value in written.choices:
            return value
        case "float", int() if type(value) is int:
            return value
        case "bytes", str():
            return value.encode()
        case "timedelta", str():
            return packed_as(scalars.timedelta_kind(where), _duration(value))
        case "datetime", str() if dt.datetime.fromisoformat(value).tzinfo is None and "T" in value:
            return msgpack.ExtType(scalars.DATETIME_CODE, value.encode())
        case form, str() if form in ("datetime", "date", "uuid", "decimal"):
            return scalars.packed_from_text(form, value, where)
    raise ValueError


def naive_datetime(packed: Any) -> dt.datetime | None:
    """Only pydantic's JSON has a datetime without a zone. Its extension holds the text."""
    if type(packed) is msgpack.ExtType and packed.code == scalars.DATETIME_CODE:
        with contextlib.suppress(ValueError):
            # The text is longer than a packed datetime with a fixed offset.
            if len(packed.data) >= len("2027-01-31T12:00:00"):
                return dt.datetime.fromisoformat(packed.data.decode())
    return None


def packed_key(key: str, written: WrittenType, where: str) -> Any:
    """Like `packed_from_pydantic`, for the key of a dict, which JSON has turned into a string."""
    try:
        return packed_from_pydantic(key, written, where)
    except MessageError:
        with contextlib.suppress(ValueError, RecursionError):
            return packed_from_pydantic(json.loads(key), written, where)
        raise


def _duration(text: str) -> dt.timedelta:
    if (found := re.fullmatch(_DURATION, text)) is None:
        raise ValueError
    years, days, hours, minutes, seconds = (int(each or 0) for each in found.groups()[1:6])
    micros = int((found[7] or "").ljust(6, "0"))
    length = dt.timedelta(365 * years + days, seconds, micros, hours=hours, minutes=minutes)
    return -length if found[1] else length


def _dict(value: dict[str, Any], written: WrittenType, where: str, depth: int) -> object:
    key_type, item_type = written.parts
    pairs = [
        [packed_key(key, key_type, where), packed_from_pydantic(item, item_type, where, depth)]
        for key, item in value.items()
    ]
    return pairs if written.form == "pairs" else dict(pairs)


def _record(value: Any, written: Any, where: str, depth: int) -> list[Any]:
    names = written.field_names
    if type(value) is list and FIELDS_SET not in names:  # a named tuple
        value = dict(zip(names, value, strict=True))
    elif written.is_root:
        value = {"root": value}
    if type(value) is not dict:
        raise ValueError
    extras = {key: item for key, item in value.items() if key not in names}
    if extras and EXTRA not in names:
        raise ValueError
    state = {FIELDS_SET: None, EXTRA: extras}
    return [
        state[name] if name in state else packed_from_pydantic(value[name], part, where, depth)
        for name, part in zip(names, written.parts, strict=True)
    ]


def _has_keys(value: dict[str, Any], written: Any) -> bool:
    return bool(written.is_root or {*written.field_names} - value.keys() <= {FIELDS_SET, EXTRA})


@functools.lru_cache(maxsize=256)
def _by_tag(union: Any) -> tuple[str, dict[object, dict[Any, Any]]]:
    """Return a literal field that tells all of a union's members apart, and them by its values."""
    tags: dict[str, list[tuple[object, Any]]] = {}
    for key, member in union.choices.items():
        for name, part in zip(getattr(member, "field_names", ()), member.parts, strict=False):
            if part.form == "literal":
                tags.setdefault(name, []).extend((value, key) for _, value in part.choices)
    for name, pairs in tags.items():
        if len(dict(pairs)) == len(pairs) and {key for _, key in pairs} == union.choices.keys():
            return name, {value: {key: union.choices[key]} for value, key in pairs}
    return "", {}


def _member(value: Any, written: Any, where: str, depth: int) -> Any:
    """Like pydantic, take the member that has the value's own type, or else the first that fits."""
    same = written.choices.get(type(value))
    if same is not None and SCALAR_WIRES.get(same.form) is type(value):
        return value
    if written.form == "literal" and type(value) is str and (str, value) in written.choices:
        return value
    members = written.choices
    if written.form == "tagged" and type(value) is dict:
        name, by_tag = _by_tag(written)
        if isinstance(tag := value.get(name), str | int):
            members = by_tag.get(tag, members)
    for key, member in members.items():
        if type(value) is dict and member.form == "class" and not _has_keys(value, member):
            continue  # an exception would cost more
        try:
            packed = packed_from_pydantic(value, member, where, depth)
        except MessageError:
            continue
        if written.form != "literal" or packed == key[1]:
            return [key, packed] if written.form == "tagged" else packed
    raise ValueError
