"""Decide from a type whether pydantic's JSON for it can be read without pydantic."""

import itertools
from collections.abc import Iterable, Iterator
from typing import Any

from node.serialization.fields import FieldKind
from node.serialization.models import EXTRA, FIELDS_SET, has_validators, is_model, is_root_model
from node.serialization.shape_format import SchemaOf, packed_as

_JSON_TYPES = {
    **dict.fromkeys(("class", "keys", "map", "pairs"), dict),
    **dict.fromkeys(("list", "tuple", "set", "frozenset", "fixed"), list),
}
_TEXTS = ("str", "bytes", "datetime", "date", "timedelta", "uuid", "decimal")


def kinds_within(roots: Iterable[FieldKind], schema_of: SchemaOf) -> Iterator[FieldKind]:
    """Yield some kinds and all that they consist of, with each class only once."""
    pending = list(roots)
    seen = {None}
    for kind in pending:  # which grows meanwhile
        yield kind
        pending += kind.parts
        if kind.record not in seen:
            seen.add(kind.record)
            for field, part in schema_of(kind.record).fields:
                if field.name not in (FIELDS_SET, EXTRA):
                    pending += with_native(part)


def with_native(kind: FieldKind) -> tuple[FieldKind, ...]:
    """Return the kind of a field and, if pydantic serializes that, also tenure's own for it."""
    native = kind.adapted and kind.adapted.native
    return (kind, native) if native else (kind,)


def is_determined(kind: FieldKind, schema_of: SchemaOf) -> bool:
    """Return whether the JSON of a kind, apart from its parts, has only one reading."""
    if kind.form == "enum":  # a shape has the values of an enum only if it is packed by them
        enum: Any = kind.types[0]
        return all(packed_as(kind, member) == member.value for member in enum)
    if any(part.form == "adapted" and part.values for part in kind.parts):
        return False  # only a field has a place for the description of its classes
    if kind.form != "union":
        return True
    members = [p for m in kind.parts for p in (m.parts if m.form == "tagged" else (m,))]
    return all(_are_distinct(*pair, schema_of) for pair in itertools.combinations(members, 2))


def has_lookalikes(kind: FieldKind, schema_of: SchemaOf) -> bool:
    """Return whether the same JSON may be valid for two classes of a union that differ."""
    classes = [part for part in kind.parts if part.form == "class" and kind.form == "tagged"]

    def layout(of: FieldKind) -> dict[str, str]:
        fields = schema_of(of.record).fields
        return {field.name: "str" if part.form in _TEXTS else part.name for field, part in fields}

    pairs = itertools.combinations(classes, 2)
    return any(layout(a) == layout(b) and not _are_distinct(a, b, schema_of) for a, b in pairs)


def _are_distinct(one: FieldKind, other: FieldKind, schema_of: SchemaOf) -> bool:
    """Twins count too: pydantic takes the first of them, so the other is never stored as JSON."""
    if any(each.form == "class" and is_root_model(each.types[0]) for each in (one, other)):
        return "none" in (one.form, other.form)
    json_types = {_json_type(one), _json_type(other)}
    if len(json_types) > 1 or {one.exact, other.exact} - {None, bytes}:  # JSON's own types win
        return True
    if json_types != {dict} or not one.form == other.form == "class":
        return False
    first, second = ({f.name: part for f, part in schema_of(e.record).fields} for e in (one, other))
    for name in first.keys() & second.keys():
        is_tag = first[name].form == second[name].form == "literal"
        if is_tag and not {*first[name].values} & {*second[name].values}:
            return True
    if first.keys() - {FIELDS_SET} != second.keys() - {FIELDS_SET}:
        return EXTRA not in first and EXTRA not in second
    return _rules_of(one.types[0]) == _rules_of(other.types[0])


def _json_type(kind: FieldKind) -> type:
    if kind.form == "class" and issubclass(kind.types[0], tuple):
        return list
    return _JSON_TYPES.get(kind.form, object)


def _rules_of(cls: Any) -> object:
    """Return something that is equal for two classes only if they accept the same JSON."""
    if not hasattr(cls, "__pydantic_core_schema__"):
        is_simple = not hasattr(cls, "__post_init__")
        return (
            {name: each.type for name, each in cls.__dataclass_fields__.items()}
            if is_simple
            else cls
        )
    if not is_model(cls) or has_validators(cls) or cls.__pydantic_post_init__:
        return cls
    fields = cls.model_fields.items()
    return cls.model_config, {n: (f.annotation, f.metadata, f.validation_alias) for n, f in fields}
