"""Describe the layout of a message class, and read values that were packed with another layout.

`schema` packs an object as a list of its fields, without names. A *shape* holds what that list
omits: the name and type of every field, recursively. Given the writer's shape, a reader whose class
has changed matches fields by name, or raises `MessageError` naming the field. This module knows
nothing about connections or storage:

    data, packed = describe(Pay), schema_of(Pay).pack(pay)  # writer: keep `data` once per class
    pay = Shape(data).read(packed, Pay)                     # reader: any later version of Pay

A shape is the msgpack encoding of `[1, type, definitions]`, where 1 is the format version. Shapes
may be stored, so the meaning of format 1 never changes. A type is one of:

- the name of a scalar (`_SCALARS`), or "any" for any plain value (see `TUPLE_MARK`);
- an index into `definitions`;
- `["list" | "tuple" | "set" | "frozenset", item]` or `["fixed", item, ...]`;
- `["map" | "pairs", key, value]`: a dict, packed as a map or as a list of pairs;
- `["keys", [key, type], ...]`: a `TypedDict`, packed as a map;
- `["union", member, ...]`, whose members differ in their msgpack type;
- `["tagged", [tag, member], ...]`, whose values are packed as `[tag, value]`;
- `["literal", [packed value, type], ...]`.

A definition is `["enum", name, [[packed value, [member name, alias, ...]], ...]]` or
`["class", name, wire name or nil, [[field, type], ...], {former field: field or nil}]`.

The shape of a stored event has a note (`shape_notes`) with its defaults, as the msgpack encoding of
`[[index of a class, field, msgpack of the packed default], ...]`.

docs/messaging.md states the evolution rules that `Shape.read` implements.
"""

from __future__ import annotations

import contextlib
import enum
import functools
import math
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NoReturn, TypeVar, get_origin

import msgpack

from node.errors import MessageError
from node.serialization import scalars
from node.serialization.fields import ABSENT, DEPTH_MAX, TUPLE_MARK, Extension, FieldKind, too_deep
from node.serialization.models import FIELDS_SET
from node.serialization.registry import wire_name
from node.serialization.schema import ValueSchema, schema_of
from node.serialization.shape_notes import split_note, with_note

T = TypeVar("T")

FORMAT = 1
SHAPE_BYTES_MAX = 1024 * 1024
_TYPE_DEPTH_MAX = 4 * DEPTH_MAX

# How each form appears after msgpack has read it; an int is the code of an extension.
_SCALARS: dict[str, type | int] = {
    "none": type(None),
    "bool": bool,
    "int": int,
    "float": float,
    "str": str,
    "bytes": bytes,
    "ref": Extension,
    "datetime": scalars.DATETIME_CODE,
    "date": scalars.DATE_CODE,
    "timedelta": scalars.TIMEDELTA_CODE,
    "uuid": scalars.UUID_CODE,
    "decimal": scalars.DECIMAL_CODE,
}
_SEQUENCES = ("list", "tuple", "set", "frozenset", "fixed")
_DICTS = ("map", "pairs")
_LITERALS = (type(None), bool, int, float, str, bytes, msgpack.ExtType)


# Describing


def describe(target: type | ValueSchema) -> bytes:
    """Return the shape of a dataclass, a named tuple or a value schema. The result is cached.

    Raises `MessageError` if the type cannot be serialized or its shape exceeds `SHAPE_BYTES_MAX`.
    """
    return SHAPES[target]


class _Shapes(dict[type | ValueSchema, bytes]):
    def __missing__(self, target: type | ValueSchema) -> bytes:
        describer = _Describer()
        if isinstance(target, ValueSchema):
            name, root = target.name, describer.type_of(target.kind)
        else:
            name, root = target.__name__, describer.index_of(target)
        try:
            data: bytes = msgpack.packb([FORMAT, root, describer.definitions])
        except (TypeError, ValueError, OverflowError) as error:
            raise MessageError(f"{name}: cannot serialize its shape ({error})") from error
        if len(data) > SHAPE_BYTES_MAX:
            raise MessageError(
                f"{name}: its field and enum names take {len(data)} bytes, and the limit is "
                f"{SHAPE_BYTES_MAX}; use str instead of a very large enum"
            )
        self[target] = data
        return data


SHAPES: dict[type | ValueSchema, bytes] = _Shapes()
"""`SHAPES[target]` is `describe(target)` without a function call."""


def describe_stored(cls: type) -> bytes:
    """Return the shape with its defaults, so that a reader can tell which fields were not used."""
    shape, describer, defaults = SHAPES[cls], _Describer(), []
    describer.index_of(cls)
    for each, index in describer.indexes.items():
        for local, kind in () if isinstance(each, enum.EnumType) else schema_of(each).fields:
            if local.if_absent is not None and local.is_constant and local.name != FIELDS_SET:
                with contextlib.suppress(Exception):  # a default need not be a valid value
                    default = local.if_absent({})
                    kind.check(default, 0)
                    defaults.append([index, local.name, msgpack.packb(_packed(kind, default))])
    noted = with_note(shape, msgpack.packb(defaults))
    return noted if defaults and len(noted) <= SHAPE_BYTES_MAX else shape


@functools.lru_cache(maxsize=64)
def field_names(shape: bytes) -> frozenset[str]:
    """Return the names of the fields of all classes in a valid shape."""
    classes = [raw for raw in msgpack.unpackb(shape)[2] if raw[0] == "class"]
    return frozenset(name for raw in classes for name, _ in raw[3])


class _Describer:
    def __init__(self) -> None:
        self.definitions: list[list[Any]] = []
        self.indexes: dict[Any, int] = {}

    def type_of(self, kind: FieldKind) -> object:
        form = kind.form
        if form in ("class", "enum"):
            return self.index_of(kind.record or kind.types[0])
        if form == "adapted":
            return "any"
        if form == "keys":
            keys = zip(kind.values, kind.parts, strict=True)
            return [form, *([key, self.type_of(part)] for (key, _), part in keys)]
        if form == "tagged":
            return [form, *([part.tag, self.type_of(part)] for part in kind.parts)]
        if form == "literal":
            parts = dict(zip(kind.types, kind.parts, strict=True))
            pairs = [[_packed(kind, v), self.type_of(parts[type(v)])] for v in kind.values]
            return [form, *pairs]
        return form if form in _SCALARS or form == "any" else [form, *map(self.type_of, kind.parts)]

    def index_of(self, record: Any) -> int:
        if record in self.indexes:
            return self.indexes[record]
        cls = get_origin(record) or record
        index = self.indexes[record] = len(self.definitions)
        definition: list[Any] = []
        self.definitions.append(definition)  # before its fields, which may refer to it
        if issubclass(cls, enum.Enum):
            kind = scalars.enum_kind(cls, cls.__name__)
            names: dict[object, list[str]] = {}
            for name, member in cls.__members__.items():
                names.setdefault(_packed(kind, member), []).append(name)
            definition += ["enum", cls.__name__, list(names.items())]
        else:
            fields = [[each.name, self.type_of(kind)] for each, kind in schema_of(record).fields]
            definition += ["class", cls.__name__, wire_name(cls), fields, _former_fields(record)]
        return index


def _packed(kind: FieldKind, value: object) -> object:
    return value if kind.pack is None else kind.pack(value, 0)


def _former_fields(record: Any) -> dict[str, str | None]:
    cls = get_origin(record) or record
    former = getattr(cls, "__former_fields__", {})
    names = [each.name for each, _ in schema_of(record).fields]
    if not isinstance(former, Mapping) or not all(
        type(old) is str and old not in names and (new is None or new in names)
        for old, new in former.items()
    ):
        raise MessageError(
            f"{cls.__name__}: invalid __former_fields__ {former!r}: expected a dict that maps "
            f"names no longer in use to a current field ({', '.join(names)}), or to None"
        )
    for each, kind in schema_of(record).fields:
        if each.name in getattr(cls, "__former_defaults__", ()):
            kind.check(cls.__former_defaults__[each.name], 0)
    return dict(former)


# Parsing


@dataclass(slots=True, eq=False)
class _Type:
    """A type of the writer. `wires` holds the msgpack types that its values can have."""

    form: str
    wires: tuple[type | int, ...]
    parts: tuple[_Type, ...] = ()
    choices: dict[Any, Any] | None = None  # by msgpack type, tag or packed value


@dataclass(slots=True, eq=False)
class _Definition(_Type):
    """A class or enum of the writer. `plans` caches, per local class, where each field is."""

    name: str = ""
    tag: str | None = None
    is_strict: bool = False
    field_names: tuple[str, ...] = ()
    former: dict[str, str | None] = field(default_factory=dict)
    defaults: dict[str, object] = field(default_factory=dict)  # packed; only if `is_strict`
    plans: dict[type, tuple[list[int | None], list[int]]] = field(default_factory=dict)


_ANY = _Type("any", ())
_NAMED = {"any": _ANY, **{form: _Type(form, (wire,)) for form, wire in _SCALARS.items()}}
_NAMED["float"].wires = (float, int)  # a float field packs an int as it is
_ANY_TUPLE = _Type("tuple", (list,), (_ANY,))
_ANY.choices = {
    **{wire: _NAMED[form] for form, wire in _SCALARS.items() if isinstance(wire, type)},
    list: _Type("list", (list,), (_ANY,)),
    dict: _Type("map", (dict,), (_ANY, _ANY)),
}


def _parse(data: bytes, is_strict: bool = False) -> _Type:
    try:
        if len(data) > SHAPE_BYTES_MAX:
            raise ValueError(f"it exceeds {SHAPE_BYTES_MAX} bytes")
        version, *content = msgpack.unpackb(data)
        if version != FORMAT:
            raise ValueError(f"it has format {version!r}, and this release reads format {FORMAT}")
        root, raws = content
        definitions = [_declare(raw) for raw in raws]
        for definition, raw in zip(definitions, raws, strict=True):
            definition.is_strict = is_strict
            if definition.form == "class":
                definition.parts = tuple(_parse_type(each, definitions, 0) for _, each in raw[3])
        if is_strict and (note := split_note(data)[1]) is not None:
            for index, name, default in msgpack.unpackb(note):
                definitions[index].defaults[name] = msgpack.unpackb(default, strict_map_key=False)
        return _parse_type(root, definitions, 0)
    except (ValueError, TypeError, IndexError, RecursionError, msgpack.UnpackException) as error:
        raise MessageError(f"the writer's shape is unreadable: {str(error)[:200]}") from None


def _declare(raw: object) -> _Definition:
    match raw:
        case ["enum", str(name), list(members)]:
            choices = {value: list(map(_text, names)) for value, names in members}
            return _Definition("enum", tuple({*map(type, choices)}), choices=choices, name=name)
        case ["class", str(name), str() | None as tag, list(fields), dict(former)]:
            names = tuple(_text(each) for each, _ in fields)
            if len(set(names)) != len(names):
                raise ValueError("a class has two fields of one name")
            former = {_text(old): new if new is None else _text(new) for old, new in former.items()}
            return _Definition(
                "class", (list,), name=name, tag=tag, field_names=names, former=former
            )
    raise ValueError("invalid definition")


def _text(value: object) -> str:
    if type(value) is not str:
        raise ValueError("a name is not a string")
    return value


def _parse_type(raw: Any, definitions: list[_Definition], depth: int) -> _Type:
    def parse(inner: object, *excluded: str) -> _Type:
        found = _parse_type(inner, definitions, depth + 1)
        if found.form in excluded:
            raise ValueError(f"misplaced {found.form}")
        return found

    if depth > _TYPE_DEPTH_MAX:
        raise ValueError(f"a type is nested deeper than {_TYPE_DEPTH_MAX} levels")
    match raw:
        case str() if raw in _NAMED:
            return _NAMED[raw]
        case int() if 0 <= raw < len(definitions):
            return definitions[raw]
        case ["list" | "tuple" | "set" | "frozenset" as form, item]:
            return _Type(form, (list,), (parse(item),))
        case ["fixed", *items]:
            return _Type("fixed", (list,), tuple(map(parse, items)))
        case ["map" | "pairs" as form, key, value]:
            return _Type(form, (dict if form == "map" else list,), (parse(key), parse(value)))
        case ["keys", *members]:
            return _Type("keys", (dict,), choices={_text(key): parse(of) for key, of in members})
        case ["union", *members]:
            parsed = [parse(member, "union") for member in members]
            parsed.sort(key=lambda member: member.form != "float")  # others get the int first
            choices: dict[Any, _Type] = {wire: each for each in parsed for wire in each.wires}
            return _Type("union", tuple(choices), choices=choices)
        case ["tagged", *members]:
            choices = {_text(tag): parse(member, "union", "tagged") for tag, member in members}
            return _Type("tagged", (list,), choices=choices)
        case ["literal", *members]:
            choices = {(_wire(v), v): parse(of, "union", "tagged", "literal") for v, of in members}
            return _Type("literal", tuple({wire for wire, _ in choices}), choices=choices)
    raise ValueError("invalid type")


def _wire(value: Any) -> type | int:
    if type(value) is msgpack.ExtType:
        return int(value.code)
    return Extension if isinstance(value, Extension) else type(value)


# Reading


class Shape:
    """A writer's shape, as returned by `describe`. It is parsed only if it differs from ours.

    The read methods take a value as msgpack read it. They raise only `MessageError`, also when the
    shape or the value is corrupt. A `strict` shape, for stored data, never drops a field of the
    writer unless it has the writer's default, or `__former_fields__` declares its removal.
    """

    __slots__ = ("_is_strict", "_root", "data")

    def __init__(self, data: bytes, *, strict: bool = False) -> None:
        self.data = data
        self._is_strict = strict
        self._root: _Type | None = None

    def read(self, packed: object, cls: type[T]) -> T:
        """Build an instance of `cls` from the packed fields of the writer's class."""
        if self.data == SHAPES[cls]:
            return schema_of(cls).unpack(packed)
        name = wire_name(cls) or cls.__name__
        try:
            root = self.root()
            if root.form != "class" or type(packed) is not list:
                _corrupt(cls.__name__)
            result: T = _read_class(packed, root, cls, 0)
        except MessageError as error:
            raise MessageError(f"cannot read {name}: {error}") from error
        return result

    def read_value(self, packed: object, schema: ValueSchema, depth: int = 0) -> Any:
        """Build a value of the type that `schema` describes."""
        if self.data == SHAPES[schema]:
            return schema.kind.unpack(packed, depth)
        try:
            return read_as(packed, self.root(), schema.kind, schema.where, depth)
        except MessageError as error:
            raise MessageError(f"cannot read the {schema.where}: {error}") from error

    def collection_levels(self) -> float:
        """How many levels of a packed value can hold a collection of unbounded length.

        For example, 0 for `int`, 1 for `list[int]`, and infinity for `Any`.
        """
        try:
            return _collection_levels(self.root(), {})
        except (MessageError, RecursionError):
            return math.inf

    def root(self) -> _Type:
        """Return the parsed type of the whole value. Raises `MessageError`."""
        if self._root is None:
            self._root = _parse(self.data, self._is_strict)
        return self._root


def _collection_levels(written: _Type, known: dict[_Type, float]) -> float:
    if written is _ANY or written.form in ("enum", "literal"):
        return math.inf if written is _ANY else 0
    if written not in known:
        known[written] = math.inf  # the result if the type contains itself
        parts = written.parts if written.choices is None else written.choices.values()
        inner = max((_collection_levels(part, known) for part in parts), default=0)
        if written.form in ("class", "fixed", "tagged", "pairs", "keys") and inner:
            inner += 1  # a list of fixed length wraps the parts
        known[written] = inner + (written.form in ("list", "tuple", "set", "frozenset", *_DICTS))
    return known[written]


def concrete(value: Any, written: _Type, where: str) -> tuple[Any, Any, bool]:
    """Resolve unions and literals: return the untagged value, its type, and if it had a tag."""
    is_tagged = False
    while written.form in ("union", "tagged", "literal", "any"):
        if written is _ANY and type(value) is list and value[:1] == [TUPLE_MARK]:
            return value[1:], _ANY_TUPLE, is_tagged
        key: object = _wire(value)
        if written.form == "tagged":
            if type(value) is not list or len(value) != 2 or type(value[0]) is not str:
                _corrupt(where)
            (key, value), is_tagged = value, True
        elif written.form == "literal":
            key = (key, value) if type(value) in _LITERALS else None
        assert written.choices is not None
        written = written.choices.get(key) or _corrupt(where)
    if _wire(value) not in written.wires:
        _corrupt(where)
    return value, written, is_tagged


def read_as(value: Any, written: _Type, kind: FieldKind, where: str, depth: int) -> Any:
    """Convert a value of the writer's type `written` to the local type `kind`."""
    if kind.form == "adapted" and written is _ANY:
        return kind.unpack(value, depth)
    value, written, is_tagged = concrete(value, written, where)
    form = written.form
    if form in _SCALARS:
        if type(value) is msgpack.ExtType and value.code not in kind.wires:
            raise _retyped(where, written, kind)
        is_exact = form == "float" and float(value) == value
        read = kind.unpack(float(value) if is_exact else value, depth)
        if form == "int" and kind.form == "float" and type(read) is not float:
            raise MessageError(f"{where}: the field is now a float, which cannot hold {value}")
        return read
    if form == "enum":
        return _read_enum(value, written, kind, where)
    if depth >= DEPTH_MAX:
        too_deep(where)
    if form == "class":
        cls = local_class(written, kind, where, is_tagged=is_tagged)
        return _read_class(value, written, cls, depth + 1)
    if form in ("keys", "map") and (found := _members(kind, "keys")):
        return _read_keys(value, written, found[0], where, depth)
    if form in _DICTS or form == "keys":
        return _read_dict(value, written, kind, where, depth)
    return _read_sequence(value, written, kind, where, depth)


def _members(kind: FieldKind, *forms: str) -> list[FieldKind]:
    """The alternatives of a local type that have one of these forms."""
    if kind.form in ("union", "tagged", "literal"):
        return [member for part in kind.parts for member in _members(part, *forms)]
    return [kind] if kind.form in forms else []


def _read_enum(value: object, written: Any, kind: FieldKind, where: str) -> object:
    names = written.choices.get(value) or _corrupt(where)
    enums: list[Any] = [member.types[0] for member in _members(kind, "enum")]
    if not enums:
        return kind.unpack(value, 0)
    enums = [cls for cls in enums if cls.__name__ == written.name] or enums
    if len(enums) > 1:
        raise _retyped(where, written, kind)
    for name in names:
        member = enums[0].__members__.get(name)
        if member is not None:
            kind.check(member, 0)  # a Literal accepts only some members
            return member
    raise MessageError(f"{where}: {enums[0].__name__} has no member {names[0][:100]!r} here")


def _read_sequence(
    value: list[Any], written: _Type, kind: FieldKind, where: str, depth: int
) -> object:
    found = _members(kind, "any", *_SEQUENCES)
    form = "tuple" if written.form == "fixed" else written.form
    same = [member for member in found if member.form == written.form]
    found = same or [member for member in found if member.form == form] or found
    if len(found) != 1:
        raise _retyped(where, written, kind)
    local, count = found[0], len(value)
    sources = written.parts if written.form == "fixed" else written.parts * count
    targets = local.parts if local.form == "fixed" else (local.parts or (local,)) * count
    if len(sources) != count:
        _corrupt(where)
    if len(targets) != count:
        raise MessageError(f"{where}: expected {local.name}, got {count} items")
    inner = f"{where}[*]"
    items = [
        read_as(item, source, target, inner, depth + 1)
        for item, source, target in zip(value, sources, targets, strict=True)
    ]
    if local.form == "any":
        return tuple(items) if written is _ANY_TUPLE else items
    return items if local.types[0] is list else _collect(local.types[0], items, where)


def _read_dict(value: Any, written: _Type, kind: FieldKind, where: str, depth: int) -> object:
    found = _members(kind, "any", *_DICTS)
    if len(found) != 1:
        raise _retyped(where, written, kind)
    local = found[0]
    key_kind, item_kind = local.parts or (local, local)
    pairs = []
    for pair in value if written.form == "pairs" else value.items():
        if type(pair) not in (list, tuple) or len(pair) != 2:
            _corrupt(where)
        key_type, item_type = item_types(written, pair[0], where)
        key = read_as(pair[0], key_type, key_kind, f"{where} key", depth + 1)
        pairs.append((key, read_as(pair[1], item_type, item_kind, f"{where}[*]", depth + 1)))
    result = _collect(dict, pairs, where)
    if local.form == "any":
        local.check(dict.fromkeys(result), depth)  # a plain dict allows only some types of key
    return result if local.form == "any" or local.types[0] is dict else local.types[0](result)


def item_types(written: _Type, key: object, where: str) -> tuple[_Type, ...]:
    """Return the types of a key and its value in a dict of the writer."""
    if written.choices is None:
        return written.parts
    return _NAMED["str"], written.choices.get(key) or _corrupt(where)


def _read_keys(value: Any, written: _Type, kind: FieldKind, where: str, depth: int) -> object:
    """Read a `TypedDict`. Dropping an unknown key could hide a rename, so it is refused."""
    kinds = {key: part for (key, _), part in zip(kind.values, kind.parts, strict=True)}
    result = {
        key: read_as(
            item, item_types(written, key, where)[1], kinds[key], f"{where}.{key}", depth + 1
        )
        if key in kinds
        else item
        for key, item in value.items()
    }
    kind.check(result, depth)
    return result


def _collect(cls: type, items: list[Any], where: str) -> Any:
    try:
        result = cls(items)
    except Exception as error:
        why = f"{type(error).__name__}: {error}"
        raise MessageError(f"{where}: an item is not hashable ({why})") from error
    if len(result) != len(items):
        raise MessageError(f"{where}: a {cls.__name__} would drop items that are equal here")
    return result


def local_class(written: Any, kind: FieldKind, where: str, *, is_tagged: bool) -> Any:
    """Match by wire name if both classes have one; otherwise by class name, or the only class."""
    members = _members(kind, "class")
    for member in members:
        if member.tag is not None and written.tag is not None:
            if member.tag == written.tag:
                return member.record
        elif member.name == written.name or (len(members) == 1 and not is_tagged):
            return member.record
    raise _retyped(where, written, kind)


def _read_class(values: list[Any], written: Any, cls: type, depth: int) -> Any:
    if len(values) != len(written.parts):
        _corrupt(cls.__name__)
    schema: Any = schema_of(cls)
    name, plan = cls.__name__, written.plans.get(cls)
    if plan is None:
        plan = written.plans[cls] = match_fields(written, cls)
    positions, unknown = plan
    for position in unknown:
        stored = written.field_names[position]
        if not _is_same(values[position], written.defaults.get(stored, ABSENT)):
            raise MessageError(
                f"the stored field {name}.{stored[:100]} is unknown here; run the code that wrote "
                f"it, or declare its removal in __former_fields__"
            )
    return schema.build(
        [
            ABSENT
            if index is None
            else read_as(values[index], written.parts[index], kind, f"{name}.{local.name}", depth)
            for index, (local, kind) in zip(positions, schema.fields, strict=True)
        ]
    )


def _is_same(packed: object, other: object) -> bool:
    return packed == other or repr(packed) == repr(other)  # NaN is not equal to itself


def match_fields(written: _Definition, cls: type) -> tuple[list[int | None], list[int]]:
    """Return each local field's position in the writer's list, or None to use its default.

    The second list has the positions of the unknown fields that must have the writer's default.
    """
    former = _former_fields(cls)
    unused = {name: index for index, name in enumerate(written.field_names)}
    fields = [local for local, _ in schema_of(cls).fields]
    plan = [unused.pop(local.name, None) for local in fields]
    defaulted = []
    for position, local in enumerate(fields):
        if plan[position] is not None:
            continue
        aliases = [old for old, new in former.items() if new == local.name]
        aliases += filter(None, [written.former.get(local.name)])
        alias = next((name for name in aliases if name in unused), None)
        if alias is not None:
            plan[position] = unused.pop(alias)
        elif local.if_absent is None:
            raise MessageError(
                f"{cls.__name__}.{local.name} is missing: the writer's class has only "
                f"({', '.join(written.field_names)[:300]}); give the field a default, or declare "
                f"a rename in __former_fields__"
            )
        elif local.name not in written.former and local.name != FIELDS_SET:
            defaulted.append(local.name)
    unknown = [name for name in unused if name not in former and name != FIELDS_SET]
    if unknown and defaulted:
        # An undeclared rename would silently replace the writer's value with the default.
        raise MessageError(
            f"{cls.__name__}.{defaulted[0]} is missing while the writer's field "
            f"{unknown[0][:100]!r} is unknown here, so one may be a rename of the other; declare "
            f"the rename or the removal in __former_fields__ of the newer class"
        )
    return plan, [unused[name] for name in unknown if written.is_strict]


def _retyped(where: str, written: _Type, kind: FieldKind) -> MessageError:
    sent = (written.tag or written.name) if isinstance(written, _Definition) else written.form
    sent = {"map": "dict", "keys": "dict", "pairs": "dict", "fixed": "tuple"}.get(sent, sent)
    return MessageError(f"{where}: expected {kind.name}, got {sent[:100]}")


def _corrupt(where: str) -> NoReturn:
    raise MessageError(f"{where}: the value does not match the writer's shape")


@functools.lru_cache(maxsize=1024)
def strict_shape(data: bytes) -> Shape:
    """Return a shared reader for stored data, which drops no field silently."""
    return Shape(data, strict=True)
