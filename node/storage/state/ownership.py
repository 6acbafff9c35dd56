"""Give an instance its own copy of what its initial state shares, such as a dict of defaults.

Copying all of the state would detach what a constructor has built around it, such as a view or a
bound method. So only the parts that something outside the instance refers to are copied. This is
for event-sourced actors and for `pre_start`; a `DurableActor`'s initial state is serialized.

Two outcomes give wrong results, so both are reported: a shared object that is not copied, and an
attribute that still refers to the original of a copy.
"""

import copy
import dataclasses
import functools
import logging
import sys
from collections import deque
from collections.abc import Iterator
from datetime import tzinfo
from enum import Enum
from types import FunctionType, ModuleType
from typing import Any

from node.base import interpreter
from node.base.interpreter import SCALARS
from node.serialization.instances import attributes, set_attribute, shallow_copy
from node.serialization.models import is_model

_COLLECTIONS: tuple[Any, ...] = (dict, list, deque, set, frozenset, tuple)
_CONSTANTS = (*SCALARS, Enum, type, ModuleType, tzinfo, logging.Logger)
_TRUSTED_PACKAGES = frozenset({*sys.stdlib_module_names, "pydantic", "pydantic_core"})
SHARED_PARTS_MAX = 200
"""Bounds the search of what an attribute shares with other actors, which every start repeats."""


def own_state(actor: Any, *, keeps_aliases: bool) -> list[str]:
    """Replace the shared parts of `actor.state` with copies, and return warnings for its class.

    With `keeps_aliases`, an attribute that was a part of the state becomes that part's copy.
    """
    if type(getattr(actor, "state", None)) in SCALARS:
        return []
    copier = _Copier(interpreter.owned_by(actor))
    state = copier.own(actor.state, is_root=True)
    if state is not actor.state:
        actor.state = state
    if keeps_aliases:
        for name, value in attributes(actor).items():
            if id(value) in copier.results:
                set_attribute(actor, name, copier.results[id(value)])
    shared = [
        f"has a {kind} in its initial state that is shared or in a reference cycle, so a change to "
        "it may reach other instances; create one for each instance, make it a dataclass, or keep "
        "it outside the state"
        for kind in sorted(copier.shared_classes)
    ]
    return shared + [
        f"got a copy of a part of its initial state, but self.{name} still refers to the original "
        "and will miss its changes; read that part through self.state, or copy it yourself before "
        "a global, an argument or a log record shares it"
        for name in copier.detached_attributes(actor)
    ]


class _Copier:
    """Copies shared collections and records. Any other shared object may be a service."""

    def __init__(self, owned: set[int]) -> None:
        self.results: dict[int, Any] = {}
        self.shared_classes: set[str] = set()  # of the mutable objects that were not copied
        self._owned = owned

    def own(self, value: Any, *, is_root: bool = False) -> Any:
        if type(value) in SCALARS or isinstance(value, Enum | type):
            return value
        if id(value) not in self.results:
            self.results[id(value)] = value
            if isinstance(value, tuple):
                self._own_tuple(value)
            elif isinstance(value, frozendict):
                self._own_frozendict(value)
            elif isinstance(value, dict | list | deque | set | bytearray) or _is_array(value):
                self._own_collection(value)
            elif is_root or id(value) in self._owned or _is_record(type(value)):
                self._own_attributes(value)
            if self.results[id(value)] is value:
                self._note_if_shared(value)
            if isinstance(value, dict | frozendict | set | frozenset):
                for key in value:  # a copy of a key might not equal it
                    self._note_if_shared(key)
        return self.results[id(value)]

    def _note_if_shared(self, value: object) -> None:
        kind: type = type(value)
        if id(value) not in self._owned and _may_change(kind):
            self.shared_classes.add(kind.__qualname__)

    def detached_attributes(self, actor: object) -> Iterator[str]:
        """Yield the name of each attribute that leads to an original whose copy is in the state."""
        originals = {key for key, result in self.results.items() if id(result) != key}
        if not originals:
            return
        own = self._owned | set(map(id, self.results.values()))
        for name, value in attributes(actor).items():
            if not originals.isdisjoint(_reachable(value, own)):
                yield name

    def _writable(self, value: Any) -> Any:
        if id(value) not in self._owned and self.results[id(value)] is value:
            make = shallow_copy if dataclasses.is_dataclass(value) else copy.copy
            self.results[id(value)] = make(value)
        return self.results[id(value)]

    def _own_tuple(self, value: tuple[Any, ...]) -> None:
        items = [self.own(item) for item in value]
        if any(new is not old for new, old in zip(items, value, strict=True)):
            self.results[id(value)] = tuple.__new__(type(value), items)

    def _own_frozendict(self, value: frozendict[Any, Any]) -> None:
        items = {key: self.own(item) for key, item in value.items()}
        if any(item is not value[key] for key, item in items.items()):
            self.results[id(value)] = frozendict(items)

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


def _reachable(root: object, own: set[int]) -> set[int]:
    """Return the ids of what `root` leads to, through the `own` objects and a few shared ones."""
    queue, seen, left = [root], set[int](), SHARED_PARTS_MAX
    for value in queue:  # grows while it is read
        kind: Any = type(value)
        if id(value) in seen or _is_constant(kind):
            continue
        seen.add(id(value))
        if id(value) not in own:
            size = next((each.__len__(value) for each in _COLLECTIONS if each in kind.__mro__), 1)
            if size > left:
                continue
            left -= size
        queue += interpreter.parts_of(value)
    return seen


@functools.lru_cache(maxsize=1_024)
def _is_constant(cls: type) -> bool:
    """Return whether a class holds no data that events change, like a logger or a reference."""
    is_runtime = any(base.__module__.startswith("node.") for base in cls.__mro__)
    return is_runtime or cls is object or issubclass(cls, _CONSTANTS)


@functools.lru_cache(maxsize=1_024)
def _may_change(cls: type) -> bool:
    """Return whether an event could modify an instance of a class."""
    if _is_constant(cls) or issubclass(cls, tuple | frozenset | FunctionType):
        return False
    if _is_record(cls):
        return not _is_frozen(cls)
    # Only these packages and extensions can be trusted to hash just immutable values.
    package = cls.__module__.partition(".")[0]
    is_trusted = package in _TRUSTED_PACKAGES or interpreter.is_built_in(cls)
    return not is_trusted or cls.__hash__ in (None, object.__hash__)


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
