"""Give an instance its own copy of what its initial state shares, such as a dict of defaults.

Copying all of the state would detach what a constructor has built around it, such as a view or a
bound method. So only the parts that something outside the instance refers to are copied. This is
for event-sourced actors and for `pre_start`; a `DurableActor`'s initial state is serialized.
"""

from __future__ import annotations

import copy
import dataclasses
from collections import deque
from enum import Enum
from typing import Any

from node import interpreter
from node.interpreter import SCALARS
from node.serialization.instances import attributes, set_attribute, shallow_copy
from node.serialization.models import is_model


def own_state(actor: Any, *, keeps_aliases: bool) -> None:
    """With `keeps_aliases`, an attribute that was a part of the state becomes that part's copy."""
    if type(getattr(actor, "state", None)) in SCALARS:
        return
    copier = _Copier(interpreter.owned_by(actor))
    state = copier.own(actor.state, is_root=True)
    if state is not actor.state:
        actor.state = state
    if keeps_aliases:
        for name, value in attributes(actor).items():
            if id(value) in copier.results:
                set_attribute(actor, name, copier.results[id(value)])


class _Copier:
    """Copies shared collections and records. Any other shared object may be a service."""

    def __init__(self, owned: set[int]) -> None:
        self.results: dict[int, Any] = {}
        self._owned = owned

    def own(self, value: Any, *, is_root: bool = False) -> Any:
        if type(value) in SCALARS or isinstance(value, Enum | type):
            return value
        if id(value) not in self.results:
            self.results[id(value)] = value
            if isinstance(value, tuple):
                self._own_tuple(value)
            elif isinstance(value, dict | list | deque | set | bytearray) or _is_array(value):
                self._own_collection(value)
            elif is_root or id(value) in self._owned or _is_record(type(value)):
                self._own_attributes(value)
        return self.results[id(value)]

    def _writable(self, value: Any) -> Any:
        if id(value) not in self._owned and self.results[id(value)] is value:
            make = shallow_copy if dataclasses.is_dataclass(value) else copy.copy
            self.results[id(value)] = make(value)
        return self.results[id(value)]

    def _own_tuple(self, value: tuple[Any, ...]) -> None:
        items = [self.own(item) for item in value]
        if any(new is not old for new, old in zip(items, value, strict=True)):
            self.results[id(value)] = tuple.__new__(type(value), items)

    def _own_collection(self, value: Any) -> None:
        result = self._writable(value)
        if isinstance(value, dict | list | deque):
            for key, item in list(value.items() if isinstance(value, dict) else enumerate(value)):
                if (own := self.own(item)) is not item:
                    result[key] = own

    def _own_attributes(self, value: Any) -> None:
        """A constant keeps its identity, unless it holds something mutable."""
        if _is_record(type(value)) and not _is_frozen(type(value)):
            self._writable(value)
        for name, item in attributes(value).items():
            if name != "__pydantic_fields_set__" and (own := self.own(item)) is not item:
                set_attribute(self._writable(value), name, own)


def _is_record(cls: type) -> bool:
    """The runtime's own objects, such as a context, are never data."""
    return (dataclasses.is_dataclass(cls) or is_model(cls)) and not cls.__module__.startswith(
        "node."
    )


def _is_frozen(cls: Any) -> bool:
    return bool(
        cls.model_config.get("frozen") if is_model(cls) else cls.__dataclass_params__.frozen
    )


def _is_array(value: object) -> bool:
    return (type(value).__module__, type(value).__name__) == ("numpy", "ndarray")
