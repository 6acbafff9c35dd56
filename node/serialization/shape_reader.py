"""Convert packed values from the types of their writer to the local types."""

import math
from collections.abc import Callable, Sequence
from typing import Any, NoReturn

import msgpack

from node.errors import MessageError
from node.serialization.class_fields import fields_of
from node.serialization.collisions import COLLISIONS_MAX, CollisionError, check_outside
from node.serialization.fields import ABSENT, DEPTH_MAX, TUPLE_MARK, FieldKind, too_deep
from node.serialization.models import FIELDS_SET
from node.serialization.pydantic_json import naive_datetime, unfolded
from node.serialization.registry import wire_name
from node.serialization.shape_format import (
    ANY,
    ANY_TUPLE,
    NAMED,
    SCALAR_WIRES,
    Definition,
    SchemaOf,
    Untyped,
    WrittenType,
    former_fields,
    wire_of,
)
from node.serialization.value_schemas import ValueSchema

_SEQUENCES = ("list", "tuple", "set", "frozenset", "fixed")
# `_read_scalar` has no rule for these forms unless the field is a float, so they skip that call.
_UNCONVERTED = frozenset(("none", "bool", "int", "str", "bytes", "ref"))
_DICTS = ("map", "pairs")
_LITERALS = (type(None), bool, int, float, str, bytes, msgpack.ExtType)


class UnknownFieldError(MessageError):
    """A strict reader lacks a field whose value is not the writer's default."""

    def __init__(self, field: str) -> None:
        super().__init__(
            f"the stored field {field} is unknown here; restore its declaration in the class, "
            f"also after a rollback. Only to delete its values, declare its removal in "
            f"__former_fields__"
        )
        self.field = field


class ShapeReader:
    """Applies the evolution rules. Its methods raise only `MessageError`."""

    def __init__(self, schema_of: SchemaOf) -> None:
        self.schema_of = schema_of

    def read_value(
        self, packed: object, root: Callable[[], WrittenType], schema: ValueSchema, depth: int
    ) -> Any:
        """Convert a whole value. `root` parses its shape, whose errors also name the value."""
        try:
            return self.read_as(packed, root(), schema.kind, schema.where, depth)
        except MessageError as error:
            raise MessageError(f"cannot read the {schema.where}: {error}") from error

    def read_as(
        self, value: Any, written: WrittenType, kind: FieldKind, where: str, depth: int
    ) -> Any:
        """Convert a value of the writer's type `written` to the local type `kind`."""
        if kind.form == "adapted":
            if isinstance(written, Untyped):
                return kind.adapted.read(value, written, self, depth)
            if written is ANY:
                return kind.unpack(value, depth)
            # Text, which an earlier version of the field may have had, is for pydantic to parse.
            if kind.adapted.alternatives and not (written.form == "str" and type(value) is str):
                return self.read_any_of(value, written, kind.adapted.alternatives, where, depth)
        elif getattr(written, "inner", None) and kind.form != "any":  # it was an adapted field
            value, written = unfolded(value, written, where) or (value, written)
        value, written, is_tagged = concrete(value, written, where)
        form = written.form
        if form in SCALAR_WIRES:
            if form in _UNCONVERTED and kind.form != "float":
                return kind.unpack(value, depth)
            return _read_scalar(value, written, kind, where, depth)
        if form == "enum":
            return _read_enum(value, written, kind, where)
        if depth >= DEPTH_MAX:
            too_deep(where)
        if form == "class":
            cls = local_class(written, kind, where, is_tagged=is_tagged)
            return self.read_class(value, written, cls, depth + 1)
        if form in ("keys", "map") and (found := members_of(kind, "keys")):
            return self._read_keys(value, written, found[0], where, depth)
        if form in _DICTS or form == "keys":
            return self._read_dict(value, written, kind, where, depth)
        return self._read_sequence(value, written, kind, where, depth)

    def read_any_of(
        self, value: Any, written: WrittenType, kinds: Sequence[FieldKind], where: str, depth: int
    ) -> Any:
        """Convert a value to the first of these kinds that holds it."""
        errors = []
        for each in kinds:
            try:
                return self.read_as(value, written, each, where, depth)
            except MessageError as error:
                errors.append(error)
        raise errors[0]

    def _read_sequence(
        self, value: list[Any], written: WrittenType, kind: FieldKind, where: str, depth: int
    ) -> object:
        local = _sequence_for(written, kind, where)
        count = len(value)
        sources = written.parts if written.form == "fixed" else written.parts * count
        targets = local.parts if local.form == "fixed" else (local.parts or (local,)) * count
        if len(sources) != count:
            corrupt(where)
        if len(targets) != count:
            raise MessageError(f"{where}: expected {local.name}, got {count} items")
        inner = f"{where}[*]"
        items = [
            self.read_as(item, source, target, inner, depth + 1)
            for item, source, target in zip(value, sources, targets, strict=True)
        ]
        if local.form == "any":
            return tuple(items) if written is ANY_TUPLE else items
        return items if local.types[0] is list else collect(local.types[0], items, where)

    def _read_dict(
        self, value: Any, written: WrittenType, kind: FieldKind, where: str, depth: int
    ) -> object:
        found = members_of(kind, "any", *_DICTS)
        if len(found) != 1:
            raise _retyped(where, written, kind)
        local = found[0]
        key_kind, item_kind = local.parts or (local, local)
        pairs = []
        for pair in value if written.form == "pairs" else value.items():
            if type(pair) not in (list, tuple) or len(pair) != 2:
                corrupt(where)
            key_type, item_type = item_types(written, pair[0], where)
            key = self.read_as(pair[0], key_type, key_kind, f"{where} key", depth + 1)
            pairs.append(
                (key, self.read_as(pair[1], item_type, item_kind, f"{where}[*]", depth + 1))
            )
        result = collect(dict, pairs, where)
        if local.form == "any":
            local.check(dict.fromkeys(result), depth)  # a plain dict allows only some types of key
        return result if local.form == "any" or local.types[0] is dict else local.types[0](result)

    def _read_keys(
        self, value: Any, written: WrittenType, kind: FieldKind, where: str, depth: int
    ) -> object:
        """Read a `TypedDict`. Dropping an unknown key could hide a rename, so it is refused."""
        kinds = kind.parts_by_key()
        result = {
            key: self.read_as(
                item, item_types(written, key, where)[1], kinds[key], f"{where}.{key}", depth + 1
            )
            if key in kinds
            else item
            for key, item in value.items()
        }
        kind.check(result, depth)
        return result

    def read_class(self, values: list[Any], written: Any, cls: type, depth: int) -> Any:
        """Build a local class from the packed fields of the writer's class."""
        if len(values) != len(written.parts):
            corrupt(cls.__name__)
        schema: Any = self.schema_of(cls)
        name = cls.__name__
        plan = written.plans.get(cls)
        if plan is None:
            plan = self.match_fields(written, cls)
            written.plans[cls] = plan
        positions, unknown = plan
        for position in unknown:
            stored = written.field_names[position]
            if not is_default(values[position], written, stored):
                raise UnknownFieldError(f"{name}.{stored[:100]}")
        return schema.build(
            [
                ABSENT
                if index is None
                else self.read_as(
                    values[index], written.parts[index], kind, f"{name}.{local.name}", depth
                )
                for index, (local, kind) in zip(positions, schema.fields, strict=True)
            ]
        )

    def match_fields(self, written: Definition, cls: type) -> tuple[list[int | None], list[int]]:
        """Return each local field's position in the writer's list, or None to use its default.

        The second list locates the unknown fields that must have the writer's default.
        """
        schema = self.schema_of(cls)
        former = former_fields(cls, schema)
        unused = {name: index for index, name in enumerate(written.field_names)}
        fields = [local for local, _ in schema.fields]
        plan = [unused.pop(local.name, None) for local in fields]
        defaulted = []
        for position, local in enumerate(fields):
            if plan[position] is not None:
                continue
            alias = _written_name(local.name, former, written, unused)
            if alias is not None:
                plan[position] = unused.pop(alias)
            elif local.if_absent is None:
                raise MessageError(
                    f"{cls.__name__}.{local.name} is missing: the writer's class has only "
                    f"({', '.join(written.field_names)[:300]}); give the field a default, or "
                    f"declare a rename in __former_fields__"
                )
            elif local.name not in written.former and local.name != FIELDS_SET:
                defaulted.append(local.name)
        unknown = [name for name in unused if name not in former and name != FIELDS_SET]
        if unknown and defaulted:
            raise _possible_rename(cls, defaulted[0], unknown[0])
        needed = [unused[name] for name in unknown if name not in written.optional]
        return plan, needed if written.is_strict else []


def _written_name(
    name: str, former: dict[str, str | None], written: Definition, unused: dict[str, int]
) -> str | None:
    """Return the writer's name for a renamed field. Either class may be the newer one."""
    for old, new in former.items():
        if new == name and old in unused:
            return old
    newer = written.former.get(name)
    return newer if newer and newer in unused else None


def _possible_rename(cls: type, missing: str, unknown: str) -> MessageError:
    """An undeclared rename would silently replace the writer's value with the default."""
    return MessageError(
        f"{cls.__name__}.{missing} is missing while the writer's field "
        f"{unknown[:100]!r} is unknown here, so one may be a rename of the other; "
        f"restore that field's declaration, or declare the rename in __former_fields__ of "
        f"the newer class. Declaring its removal there deletes its values"
    )


def collection_levels(written: WrittenType, known: dict[WrittenType, float]) -> float:
    """Count the levels that can hold an unbounded collection. `known` caches the results."""
    if written.form in ("any", "enum", "literal"):
        return math.inf if written.form == "any" else 0
    if written not in known:
        known[written] = math.inf  # the result if the type contains itself
        parts = written.parts if written.choices is None else written.choices.values()
        inner = max((collection_levels(part, known) for part in parts), default=0)
        if written.form in ("class", "fixed", "tagged", "pairs", "keys") and inner:
            inner += 1  # a list of fixed length wraps the parts
        known[written] = inner + (written.form in ("list", "tuple", "set", "frozenset", *_DICTS))
    return known[written]


def concrete(value: Any, written: WrittenType, where: str) -> tuple[Any, Any, bool]:
    """Resolve unions and literals: return the untagged value, its type, and if it had a tag."""
    is_tagged = False
    while written.form in ("union", "tagged", "literal", "any"):
        if written.form == "any" and type(value) is list and value[:1] == [TUPLE_MARK]:
            return value[1:], ANY_TUPLE, is_tagged
        key: object = wire_of(value)
        if written.form == "tagged":
            if type(value) is not list or len(value) != 2 or type(value[0]) is not str:
                corrupt(where)
            key, value = value
            is_tagged = True
        elif written.form == "literal":
            key = (key, value) if type(value) in _LITERALS else None
        assert written.choices is not None
        written = written.choices.get(key) or corrupt(where)
    if wire_of(value) not in written.wires:
        corrupt(where)
    return value, written, is_tagged


def members_of(kind: FieldKind, *forms: str) -> list[FieldKind]:
    """The alternatives of a local type that have one of these forms."""
    if kind.form in ("union", "tagged", "literal"):
        return [member for part in kind.parts for member in members_of(part, *forms)]
    return [kind] if kind.form in forms else []


def _read_scalar(value: Any, written: WrittenType, kind: FieldKind, where: str, depth: int) -> Any:
    form = written.form
    if form == "float":
        # The writer's field may have held an int, which stays one if a float would round it.
        number = float(value)
        return kind.unpack(number if number == value else value, depth)
    if form == "datetime" and members_of(kind, form) and (naive := naive_datetime(value)):
        return naive
    if type(value) is msgpack.ExtType and value.code not in kind.wires:
        raise _retyped(where, written, kind)
    read = kind.unpack(value, depth)
    if form == "int" and kind.form == "float" and type(read) is not float:
        raise MessageError(f"{where}: the field is now a float, which cannot hold {value}")
    return read


def _sequence_for(written: WrittenType, kind: FieldKind, where: str) -> FieldKind:
    """Return the local alternative that is most like the writer's list, tuple or set."""
    found = members_of(kind, "any", *_SEQUENCES)
    if len(found) > 1:
        similar_form = "tuple" if written.form == "fixed" else written.form
        same = [member for member in found if member.form == written.form]
        similar = [member for member in found if member.form == similar_form]
        found = same or similar
    if len(found) != 1:
        raise _retyped(where, written, kind)
    return found[0]


def _read_enum(value: object, written: Any, kind: FieldKind, where: str) -> object:
    names = written.choices.get(value) or corrupt(where)
    enums: list[Any] = [member.types[0] for member in members_of(kind, "enum")]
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
    raise MessageError(
        f"{where}: {enums[0].__name__} has no member {names[0][:100]!r} here; restore or add its "
        f"declaration"
    )


def item_types(written: WrittenType, key: object, where: str) -> tuple[WrittenType, ...]:
    """Return the types of a key and its value in a dict of the writer."""
    if written.choices is None:
        return written.parts
    return NAMED["str"], written.choices.get(key) or corrupt(where)


def collect(cls: type, items: list[Any], where: str) -> Any:
    """Build a collection that has all the items. Raises `MessageError`."""
    try:
        if len(items) > COLLISIONS_MAX and cls in (set, frozenset, dict):
            check_outside([key for key, _ in items] if cls is dict else items, where)
        result = cls(items)
    except CollisionError:
        raise
    except Exception as error:
        why = f"{type(error).__name__}: {error}"
        raise MessageError(f"{where}: an item is not hashable ({why})") from error
    if len(result) != len(items):
        raise MessageError(f"{where}: a {cls.__name__} would drop items that are equal here")
    return result


def local_class(written: Any, kind: FieldKind, where: str, *, is_tagged: bool) -> Any:
    """Match by wire name if both classes have one; otherwise by class name, or the only class."""
    members = members_of(kind, "class")
    for member in members:
        if written.tag is not None and wire_name(member.types[0]) is not None:
            if member.tag == written.tag:
                return member.record
        elif member.name == written.name or (len(members) == 1 and not is_tagged):
            return member.record
    known = {each.name for each in written.classes}
    renamed = [each for each in members if each.name not in known and _has_fields(each, written)]
    if written.tag is None and len(renamed) == 1:
        return renamed[0].record
    raise _retyped(where, written, kind)


def _has_fields(kind: FieldKind, written: Definition) -> bool:
    names = [each.name for each in fields_of(kind.types[0])]
    return {*written.field_names} <= {*names, *getattr(kind.types[0], "__former_fields__", ())}


def is_default(packed: object, written: Definition, name: str) -> bool:
    """Return whether a field has the writer's default."""
    default = written.defaults.get(name, ABSENT)
    if packed == default or repr(packed) == repr(default):  # NaN is not equal to itself
        return True
    part = written.parts[written.field_names.index(name)]
    try:
        return default is not ABSENT and _content(packed, part) == _content(default, part)
    except MessageError, ValueError, TypeError, RecursionError:
        return False


def _content(value: Any, written: Any) -> object:
    """Omit which fields of a model were set, which pydantic's JSON does not tell."""
    value, written = unfolded(value, written, "") or (value, written)
    value, written, _ = concrete(value, written, "")
    if written.form == "class":
        fields = zip(written.field_names, value, written.parts, strict=True)
        return written.name, [_content(v, part) for name, v, part in fields if name != FIELDS_SET]
    if written.form in ("list", "tuple"):
        return [_content(item, written.parts[0]) for item in value]
    return repr(value)


def _retyped(where: str, written: WrittenType, kind: FieldKind) -> MessageError:
    sent = (written.tag or written.name) if isinstance(written, Definition) else written.form
    sent = {"map": "dict", "keys": "dict", "pairs": "dict", "fixed": "tuple"}.get(sent, sent)
    return MessageError(f"{where}: expected {kind.name}, got {sent[:100]}")


def corrupt(where: str) -> NoReturn:
    """Raise the `MessageError` for a value that contradicts its own shape."""
    raise MessageError(f"{where}: the value does not match the writer's shape")
