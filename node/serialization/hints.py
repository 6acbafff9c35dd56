"""The annotations of records, reduced like those of a schema, but with the notes of `Annotated`."""

import collections
import typing
from typing import Any, get_origin

from node.serialization.annotations import Bindings, bindings_by_class, expanded
from node.serialization.class_fields import fields_of
from node.serialization.registry import defining_scope
from node.serialization.signatures import own_annotations
from node.serialization.typed_dicts import is_typed_dict, unqualified, without_qualifiers


def resolved(annotation: Any, module: str, bindings: Bindings | None = None) -> Any:
    """Expand aliases, type variables and abstract collections, and keep the constraints."""

    def evaluate(part: Any, module: str) -> Any:
        holder = type("Holder", (), {"__annotations__": {"value": part}, "__module__": module})
        return typing.get_type_hints(holder, include_extras=True)["value"]

    return expanded(evaluate(annotation, module), bindings or {}, evaluate, keeps_notes=True)


def hints_of(record: Any, *, notes_of_keys: bool = True) -> dict[str, Any]:
    """Return the resolved annotations of a class, which may have type arguments.

    `notes_of_keys` keeps the outermost notes on the keys of a `TypedDict`.
    """
    cls = get_origin(record) or record
    hints = typing.get_type_hints(cls, localns=defining_scope(cls), include_extras=True)
    by_class = bindings_by_class(record, _argument)
    bindings = collections.defaultdict[str, dict[Any, Any]](dict)
    for owner, known in by_class.items():
        for name in own_annotations(owner):
            bindings[name] |= known
    if is_typed_dict(cls):
        hints = {
            name: without_qualifiers(hint) if notes_of_keys else unqualified(cls, name, hint)[0]
            for name, hint in hints.items()
        }
    names = hints if is_typed_dict(cls) else [each.name for each in fields_of(cls)]
    return {name: resolved(hints[name], cls.__module__, bindings[name]) for name in names}


def _argument(annotation: Any, bindings: Bindings, cls: type) -> Any:
    try:
        return resolved(annotation, cls.__module__, bindings)
    except NameError:  # no field has this type, or else the class would have no schema
        return Any
