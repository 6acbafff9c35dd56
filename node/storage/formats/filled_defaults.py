"""The defaults that a class fills into stored values which lack some of its fields.

Such a default is in effect stored data, so a later release must be able to tell whether it has
changed. `Default` describes it in a way that survives the changes of a class that are allowed.
"""

import contextlib
import decimal
import enum
import hashlib
from collections import deque
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple, get_origin

from node.actors.calls.digests import canonical
from node.errors import MessageError
from node.serialization.class_fields import fields_of, is_record
from node.serialization.fields import Field, FieldKind
from node.serialization.models import EXTRA, FIELDS_SET
from node.serialization.plain_types import kinds_within
from node.serialization.pydantic_json import unfolded
from node.serialization.schema import schema_of
from node.serialization.shape_format import Untyped
from node.serialization.shape_reader import concrete, item_types, local_class
from node.serialization.shapes import READER, strict_shape
from node.serialization.value_schemas import ValueSchema

PARTS_MAX = 32
"""A collection with more parts counts as one, so that its length does not enlarge a `Default`."""
TEXT_MAX = 80


class Reading(NamedTuple):
    """How this code reads one kind of stored values. No deploy changes the `name` of a kind."""

    name: str
    shape: bytes
    target: type | ValueSchema


class Default(NamedTuple):
    """A default as JSON data. Its `text` is only for people.

    `parts` maps the digest of each path within it to the digests of a name and a value. An enum
    member or a record has the name of that member or class, and any other part has none.
    """

    text: str
    parts: Mapping[str, list[str]]
    is_declared: bool  # in `__former_defaults__`


class Filled(NamedTuple):
    """A field that a stored class lacks."""

    keys: list[str]  # identify it across releases: by its name, and then by each former one
    stored_class: str
    local_class: str
    field: str
    default: Default
    unused_names: frozenset[str]  # digests of the members and classes that `default` does not use

    def agrees_with(self, earlier: Default) -> bool:
        """Return whether the default is the same, apart from renames and added or removed fields.

        An enum member may get another value or another name, unless its old name still exists.
        """
        for path in self.default.parts.keys() & earlier.parts.keys():
            name, value = self.default.parts[path]
            old_name, old_value = earlier.parts[path]
            is_renamed = value == old_value and old_name not in self.unused_names
            if not (is_renamed or name == old_name != ""):
                return False
        return True


def filled_in(reading: Reading) -> Iterator[Filled]:
    """Yield the fields that get a constant default. Raises `MessageError` for a damaged shape."""
    root, target = strict_shape(reading.shape).root(), reading.target
    pairs = [(root, target)] if isinstance(target, type) else _classes(root, target.kind)
    pending: list[tuple[str, Any, Any]] = [("", written, cls) for written, cls in pairs]
    for holder, written, cls in pending:  # which grows meanwhile
        with contextlib.suppress(MessageError):  # the search for unreadable values reports that
            positions = READER.match_fields(written, cls)[0]
            for at, (field, kind) in zip(positions, schema_of(cls).fields, strict=True):
                if at is None:
                    place = f"{reading.name} {holder} {written.name}"
                    yield from _filled(place, written.name, get_origin(cls) or cls, field, kind)
                    continue
                inner = f"{written.name}.{written.field_names[at]}"
                found = [(inner, *pair) for pair in _classes(written.parts[at], kind)]
                pending += [each for each in found if each not in pending]


def _classes(
    written: Any, kind: FieldKind, *, is_tagged: bool = False
) -> Iterator[tuple[Any, Any]]:
    """Yield the outermost classes of a written type, each with the local class that reads it."""
    if isinstance(written, Untyped):
        if written.inner is not None and written.is_plain:
            yield from _classes(written.inner, kind)
        elif written.inner is not None and kind.adapted:  # the shape only lists its classes
            local = {cls.__name__: cls for cls in kind.adapted.classes}
            stored = [each for each in written.inner.parts if each.form == "class"]
            yield from ((each, local[each.name]) for each in stored if each.name in local)  # type: ignore[attr-defined]
    elif kind.adapted:
        for each in kind.adapted.alternatives:
            yield from _classes(written, each, is_tagged=is_tagged)
    elif written.form == "class":
        with contextlib.suppress(MessageError):
            yield written, local_class(written, kind, "", is_tagged=is_tagged)
    elif written.form in ("union", "tagged"):
        for each in written.choices.values():
            yield from _classes(each, kind, is_tagged=written.form == "tagged")
    elif kind.form in ("union", "tagged"):
        for each in kind.parts:
            yield from _classes(written, each)
    elif written.form == "keys":
        for key, part in kind.parts_by_key().items() if kind.form == "keys" else ():
            if key in written.choices:
                yield from _classes(written.choices[key], part)
    else:  # the items of a list may have become those of a fixed tuple, or the reverse
        count = max(len(written.parts), len(kind.parts))
        for pair in zip((written.parts * count)[:count], kind.parts * count, strict=False):
            yield from _classes(*pair)


def _filled(place: str, stored: str, cls: Any, field: Field, kind: FieldKind) -> Iterator[Filled]:
    """Yield nothing if the default varies on purpose, or if the class may compute the field."""
    is_computed = not field.is_argument and hasattr(cls, "__post_init__")
    if field.name in (FIELDS_SET, EXTRA) or is_computed or not field.is_constant:
        return
    assert field.if_absent is not None
    try:
        value = field.if_absent({})
        if value is not None:
            kind.check(value, 0)
    except Exception:  # noqa: BLE001 - a default need not be a valid value
        return
    parts = list(_parts("", value))
    if parts != list(_parts("", field.if_absent({}))):  # the hook of a record may vary
        return
    digests = {_digest(path): [name and _digest(name), _digest(of)] for path, name, of in parts}
    is_declared = field.name in getattr(cls, "__former_defaults__", ())
    default = Default(_text(value), digests, is_declared)
    unused = frozenset(map(_digest, _names_within(kind) - {name for _, name, _ in parts}))
    former = [
        old for old, new in getattr(cls, "__former_fields__", {}).items() if new == field.name
    ]
    keys = [f"{place}.{name}" for name in (field.name, *former)]
    yield Filled(keys, stored, cls.__name__, field.name, default, unused)


def _parts(path: str, value: Any) -> Iterator[tuple[str, str, str]]:
    """Yield the path, name and value of each part. They are equal in every process."""
    cls: type = type(value)
    if isinstance(value, enum.Enum):
        yield path, value.name, _scalar(value.value)
    elif is_record(cls):
        yield path, cls.__name__, "record"
        for field in fields_of(cls):
            if field.name != FIELDS_SET:
                yield from _parts(f"{path}.{field.name}", getattr(value, field.name, None))
    elif isinstance(value, Mapping | list | tuple | deque | set | frozenset):
        yield path, "", f"{len(value)} items"
        yield from _items(path, value)
    else:
        yield path, "", _scalar(value)


def _items(path: str, collection: Any) -> list[tuple[str, str, str]]:
    items = list(collection.items() if isinstance(collection, Mapping) else collection)
    if isinstance(collection, Mapping | set | frozenset):
        items.sort(key=lambda item: [value for _, _, value in _parts("", item)])
    parts = [part for at, item in enumerate(items) for part in _parts(f"{path}[{at}]", item)]
    if len(parts) <= PARTS_MAX:
        return parts
    parts.sort()  # fields may be reordered
    names = [name or value for _, name, value in parts]
    return [(f"{path}[*]", _digest(names), _digest([value for _, _, value in parts]))]


def _scalar(value: object) -> str:
    """Equal numbers have one form, whatever their types."""
    if isinstance(value, int | float | decimal.Decimal):
        value = decimal.Decimal(float.__repr__(value) if isinstance(value, float) else value)
    cls = type(value)
    shows_address = cls.__repr__ is object.__repr__ and cls.__str__ is object.__str__
    return "object" if shows_address else ascii(canonical(value))


def _digest(value: object) -> str:
    return hashlib.sha256(ascii(value).encode()).hexdigest()[:12]


def _text(value: object) -> str:
    text = f"{type(value).__name__}.{value.name}" if isinstance(value, enum.Enum) else repr(value)
    return text if len(text) <= TEXT_MAX else f"{text[:TEXT_MAX]}..."


def _names_within(kind: FieldKind) -> set[str]:
    """Return the names of the classes and enum members that a type allows."""
    names: set[str] = set()
    roots = kind.adapted.alternatives if kind.adapted else [kind]
    for each in kinds_within(roots, schema_of):
        cls: Any = each.types[0] if each.form in ("class", "enum") else None
        if cls is not None:
            names |= {member.name for member in cls} if each.form == "enum" else {cls.__name__}
    return names


def classes_held(packed: Any, written: Any) -> Iterator[str]:
    """Yield the name of each class that a stored value holds. Raises `MessageError`."""
    if isinstance(written, Untyped):
        if found := unfolded(packed, written, ""):
            yield from classes_held(*found)
        elif packed and written.inner is not None:  # pydantic's JSON does not name its classes
            yield from (each.name for each in written.classes)
        return
    value, written, _ = concrete(packed, written, "")
    parts: Iterator[tuple[Any, Any]]
    if written.form in ("class", "fixed"):
        parts = zip(value, written.parts, strict=False)
    elif written.form in ("map", "keys", "pairs"):
        pairs = value if written.form == "pairs" else value.items()
        parts = (e for p in pairs for e in zip(p, item_types(written, p[0], ""), strict=False))
    else:
        parts = ((item, part) for part in written.parts for item in value)
    if written.form == "class":
        yield written.name
    for part in parts:
        yield from classes_held(*part)
