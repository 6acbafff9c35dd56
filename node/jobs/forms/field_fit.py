"""Whether the fields of a record that is stored field by field fit their annotations.

A record within a field is judged only by its class, because it has verdicts of its own. So one odd
value does not excuse all around it, and no schema of a record is compiled, which takes seconds for
an SDK. What storing a value may change, such as the subclass of a container, does not count.
"""

import functools
from collections import deque
from collections.abc import Mapping
from typing import Any, Union, get_args, get_origin

from node.errors import MessageError
from node.serialization.annotations import bare
from node.serialization.class_fields import fields_of, is_record
from node.serialization.hints import hints_of, resolved
from node.serialization.models import is_model
from node.serialization.schema import value_schema
from node.serialization.typed_dicts import is_typed_dict
from node.serialization.value_schemas import ValueSchema

_UNRESOLVABLE = (MessageError, NameError, AttributeError, KeyError, SyntaxError, TypeError)
_SEQUENCES = (list, tuple, set, frozenset, deque)


def unfit_positions(cls: type, values: list[object]) -> list[int]:
    """Return those of the fields of `cls` that are not known to fit."""
    hints = _hints(cls)
    return [at for at, hint in enumerate(hints) if hint is None or not _fits(values[at], hint)]


def check_fit(cls: type, position: int, value: object) -> None:
    """Raise `MessageError` if a value is known not to fit a field."""
    hint = _hints(cls)[position]
    if hint is not None and not _fits(value, hint):
        raise MessageError(
            f"{cls.__name__}.{fields_of(cls)[position].name}: the stored {type(value).__name__} "
            f"does not fit the field's new type; restore that type, or widen it"
        )


@functools.cache
def _hints(cls: Any) -> list[Any]:
    """Return the resolved annotation of each field, or None where that is unknown."""
    names = [each.name for each in fields_of(cls)]
    if is_model(cls):
        return [_of_model(cls, name) for name in names]
    try:
        return list(hints_of(cls).values())
    except _UNRESOLVABLE:
        return [None] * len(names)


def _of_model(cls: Any, name: str) -> Any:
    if name not in cls.model_fields:  # it stands for the extra values, or for the set fields
        return Any
    try:
        return resolved(cls.model_fields[name].annotation, cls.__module__)
    except _UNRESOLVABLE:
        return None


def _fits(value: Any, annotation: Any) -> bool:
    annotation = bare(annotation)
    cls, args = get_origin(annotation) or annotation, get_args(annotation)
    if cls is Any or cls is object:
        return True
    if cls is Union:
        return any(_fits(value, each) for each in args)
    if isinstance(cls, type) and is_record(cls):
        generic = getattr(cls, "__pydantic_generic_metadata__", {}).get("origin")
        return isinstance(value, generic or cls)
    if isinstance(cls, type) and issubclass(cls, Mapping) and not is_typed_dict(cls):
        keys, items = (*args, Any, Any)[:2]
        return isinstance(value, Mapping) and all(
            _fits(key, keys) and _fits(item, items) for key, item in value.items()
        )
    if cls in _SEQUENCES:
        if not isinstance(value, cls):
            return False
        if cls is tuple and args and args[1:] != (...,):
            return len(value) == len(args) and all(map(_fits, value, args, strict=True))
        return not args or all(_fits(item, args[0]) for item in value)
    return _is_accepted(value, annotation)


def _is_accepted(value: object, annotation: Any) -> bool:
    try:
        if (schema := _schema_of(annotation)) is not None:
            schema.accept(value)
    except MessageError, TypeError, ValueError, OverflowError:
        return False
    return True


@functools.cache
def _schema_of(annotation: Any) -> ValueSchema | None:
    try:
        return value_schema(annotation, "result")
    except MessageError:
        return None
