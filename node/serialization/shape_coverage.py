"""Decide from a writer's shape alone whether every value that it can describe is readable here.

If not, only the values tell: a field that the reader lacks may hold its default in all of them, and
an enum member that it lacks may be unused.
"""

from typing import Any

from node.errors import MessageError
from node.serialization.fields import FieldKind
from node.serialization.schema import schema_of
from node.serialization.shape_notes import split_note
from node.serialization.shape_reader import local_class
from node.serialization.shapes import READER, SHAPES, Shape
from node.serialization.value_schemas import ValueSchema


def reads_all(shape: Shape, target: type | ValueSchema) -> bool:
    """Return whether `target` can read any value of the shape. It may err towards False."""
    if split_note(shape.data)[0] == SHAPES[target]:
        return True
    try:
        if isinstance(target, ValueSchema):
            return _covers(shape.root(), target.kind, set())
        return shape.root().form == "class" and _covers_class(shape.root(), target, set())
    except MessageError:
        return False


def hides_classes(target: type | ValueSchema) -> bool:
    """Return whether a type has classes in pydantic's JSON form, which no shape describes."""
    if isinstance(target, ValueSchema):
        pending = [target.kind]
    else:
        pending = [kind for _, kind in schema_of(target).fields]
    seen = set()
    while pending:
        kind = pending.pop()
        if kind.form == "adapted" and kind.values:
            return True
        pending += kind.parts
        if kind.record is not None and kind.record not in seen:
            seen.add(kind.record)
            pending += [part for _, part in schema_of(kind.record).fields]
    return False


def _covers(written: Any, kind: FieldKind, seen: set[Any], *, is_tagged: bool = False) -> bool:
    form = written.form
    if form in ("union", "tagged"):
        members = written.choices.values()
        return all(_covers(each, kind, seen, is_tagged=form == "tagged") for each in members)
    if form in ("enum", "literal"):
        for choice in written.choices:
            READER.read_as(choice[1] if form == "literal" else choice, written, kind, "", 0)
        return True
    if form == "class":
        return _covers_class(written, local_class(written, kind, "", is_tagged=is_tagged), seen)
    if form == "any":
        return _covers_untyped(written, kind, seen)
    local = _alternative(kind, form)
    if local is None:
        return False
    if form == "keys":
        return _covers_keys(written, local, seen)
    return len(written.parts) == len(local.parts) and all(
        _covers(part, of, seen) for part, of in zip(written.parts, local.parts, strict=True)
    )


def _covers_untyped(written: Any, kind: FieldKind, seen: set[Any]) -> bool:
    """The type "any" may be a field of a model, whose real type the shape has as `inner`."""
    if kind.form == "any":
        return True
    if getattr(written, "inner", None) is None:
        return kind.form == "adapted"
    native = kind.adapted.native if kind.form == "adapted" else kind
    return written.is_plain and native is not None and _covers(written.inner, native, seen)


def _covers_keys(written: Any, local: FieldKind, seen: set[Any]) -> bool:
    """The writer's `TypedDict` must have every required key, and no unknown one."""
    if any(is_required and key not in written.choices for key, is_required in local.values):
        return False
    kinds = local.parts_by_key()
    return all(
        key in kinds and _covers(part, kinds[key], seen) for key, part in written.choices.items()
    )


def _alternative(kind: FieldKind, form: str) -> FieldKind | None:
    if kind.form in ("union", "tagged"):
        return next(filter(None, (_alternative(part, form) for part in kind.parts)), None)
    return kind if kind.form == form else None


def _covers_class(written: Any, cls: Any, seen: set[Any]) -> bool:
    if (written, cls) in seen:
        return True
    seen.add((written, cls))
    positions, unknown = READER.match_fields(written, cls)
    return not unknown and all(
        index is None or _covers(written.parts[index], kind, seen)
        for index, (_, kind) in zip(positions, schema_of(cls).fields, strict=True)
    )
