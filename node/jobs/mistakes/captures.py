"""Find the data that a wait's function holds, without calling the function."""

import dataclasses
from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal
from enum import Enum
from functools import partial
from types import BuiltinMethodType, CellType, CodeType, FunctionType, MethodType, NoneType
from typing import Any
from uuid import UUID

from node.base.interpreter import parts_of
from node.serialization.class_fields import is_record
from node.serialization.models import is_model

_SCALARS = (int, float, str, bytes, date, timedelta, Decimal, UUID, Enum)
_MUTABLE = (list, dict, set, bytearray)
_VIEWS: tuple[type, ...] = (type({}.keys()), type({}.values()), type({}.items()))
_HOLDERS = (FunctionType, CellType, tuple, frozenset, *_VIEWS)


@dataclasses.dataclass(slots=True)
class Held:
    """What a function or a state refers to, at any depth."""

    # These are the ids of the containers and records that a command could change in place.
    mutable: set[int] = dataclasses.field(default_factory=set)
    # These are the records that a command can only replace, by their ids.
    frozen: dict[int, object] = dataclasses.field(default_factory=dict)
    # These are the attributes and globals that its functions name.
    names: set[str] = dataclasses.field(default_factory=set)
    has_scalars: bool = False
    # Any object that is not data may lead to the actor.
    has_others: bool = False

    @property
    def is_only_data(self) -> bool:
        """Whether it holds something, but nothing through which it could read the actor."""
        return bool(self.mutable or self.has_scalars) and not self.has_others

    def watched(self) -> set[int]:
        """Return the ids of the values that a function may expect to change.

        A frozen record counts only if one of its attributes is named. Otherwise it may be a key,
        or an earlier value to compare the state with.
        """
        read = {key for key, record in self.frozen.items() if self.names.intersection(dir(record))}
        return self.mutable | read


def held_by(root: object, actor: object) -> Held:
    """Search functions, containers and records, but not the actor or any other object."""
    held = Held()
    seen: set[int] = set()
    pending: list[Any] = [root]
    while pending:
        value = pending.pop()
        if id(value) in seen or isinstance(value, NoneType | type):
            continue
        seen.add(id(value))
        if isinstance(value, _SCALARS):
            held.has_scalars = True
        elif value is actor or (parts := _parts(value)) is None:
            held.has_others = True
        else:
            pending += parts
            if _is_mutable(value):
                held.mutable.add(id(value))
            elif isinstance(value, FunctionType):
                held.names.update(_names_in(value.__code__))
            elif is_record(type(value)):
                held.frozen[id(value)] = value
    return held


def code_of(function: object) -> object:
    """Return what all functions from one place in the source have in common."""
    while isinstance(function, partial):
        function = function.func
    return getattr(function, "__code__", type(function))


def _names_in(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for inner in code.co_consts:
        if isinstance(inner, CodeType):
            yield from _names_in(inner)


def _parts(value: Any) -> list[object] | None:
    """Return None for an object that is not searched, such as the runtime's own records."""
    cls = type(value)
    if isinstance(value, _MUTABLE + _HOLDERS):
        return parts_of(value)
    if isinstance(value, partial):
        return [value.func, *value.args, *value.keywords.values()]
    if isinstance(value, MethodType | BuiltinMethodType):
        return [value.__self__]
    if is_model(cls):
        return [*vars(value).values(), *(value.model_extra or {}).values()]
    if dataclasses.is_dataclass(cls) and not cls.__module__.startswith("node."):
        return [getattr(value, each.name, None) for each in dataclasses.fields(cls)]
    return None


def _is_mutable(value: Any) -> bool:
    if is_model(type(value)):
        return not value.model_config.get("frozen")
    if dataclasses.is_dataclass(type(value)):
        return not value.__dataclass_params__.frozen
    return isinstance(value, _MUTABLE)
