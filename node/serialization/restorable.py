"""Find what the serializer accepts or overlooks in a state, but would restore differently.

A `DurableActor` does this at every message. So the walk goes level by level and handles all objects
of one class together, which leaves the work per object to built-in functions.
"""

from __future__ import annotations

import dataclasses
import functools
import inspect
import operator
from collections import defaultdict, deque
from collections.abc import Callable, Iterable
from itertools import chain, compress, repeat
from types import MappingProxyType
from typing import Any, NamedTuple

from node.errors import MessageError
from node.serialization.fields import ABSENT, DEPTH_MAX
from node.serialization.instances import attributes, managed_fields, slots_of
from node.serialization.models import is_model
from node.serialization.value_paths import path_to

_SCALARS = frozenset({type(None), bool, int, float, str, bytes})
_flatten = chain.from_iterable


class DefaultDictError(MessageError):
    """A state contains a `defaultdict`."""


class Flaw(NamedTuple):
    """An object that would not be restored as it is."""

    value: object
    text: str


Survey = tuple[int, list[Flaw]]
"""The *outline* of a state and its flaws. The outline is a hash of the classes of all its parts,
and of the number of flaws. Two states that serialize alike differ if their outlines do."""

_Parts = Callable[[list[Any], list[Flaw]], Iterable[Any]]


def survey(state: object) -> Survey:
    """Walk a state."""
    outline: list[object] = []
    flaws: list[Flaw] = []
    seen: set[int] = set()
    level: list[Any] = [state]
    for _ in range(2 * DEPTH_MAX):  # deeper ones fail the check of their type
        if _SCALARS.issuperset(map(type, level)):
            break  # their serialized form shows their types
        types = tuple(map(type, level))
        outline.append(types)
        classes = dict.fromkeys(types)
        below: list[Any] = []
        for cls in classes:
            if cls in _SCALARS or (anatomy := _anatomy(cls)) is None:
                continue
            parts_of, is_mutable = anatomy
            group = level
            if len(classes) > 1:
                group = list(compress(level, map(operator.is_, types, repeat(cls))))
            if is_mutable:
                ids = set(map(id, group))
                if len(ids) < len(group) or not seen.isdisjoint(ids):
                    group = _unseen(group, seen, flaws)
                seen |= ids
            if cls is dict and not _SCALARS.issuperset(map(type, _flatten(group))):
                outline.append(tuple(map(type, _flatten(group))))  # of the keys
            below += parts_of(group, flaws)
        level = below
    return hash((len(flaws), *outline)), flaws


def check_restorable(state: object, flaws: list[Flaw] | None = None) -> None:
    """Raise `MessageError` for the first flaw of a state. Pass `flaws` if it has been surveyed."""
    for value, text in (survey(state)[1] if flaws is None else flaws)[:1]:
        error = DefaultDictError if isinstance(value, defaultdict) else MessageError
        raise error(f"{text} (at {path_to(value, state)})")


def _unseen(group: list[Any], seen: set[int], flaws: list[Flaw]) -> list[Any]:
    found = []
    for value in group:
        if id(value) in seen:
            name = type(value).__name__
            flaws.append(Flaw(value, f"one {name} is in two places and would become two"))
        else:
            seen.add(id(value))
            found.append(value)
    return found


@functools.lru_cache(maxsize=4096)
def _anatomy(cls: Any) -> tuple[_Parts, bool] | None:
    """Return the function that lists the parts of instances, and whether these are mutable."""
    if issubclass(cls, dict | list | set) and cls not in (dict, list, set):
        return _subclass_parts, True
    if cls is dict or cls is MappingProxyType:
        return (lambda group, _: _flatten(map(cls.values, group))), cls is dict
    if issubclass(cls, list | set | tuple | frozenset):
        return (lambda group, _: _flatten(group)), cls in (list, set)
    if issubclass(cls, deque):
        return _deque_parts, True
    if is_model(cls):
        return _model_parts(cls), not cls.model_config.get("frozen")
    if dataclasses.is_dataclass(cls):
        return _dataclass_parts(cls), not cls.__dataclass_params__.frozen  # type: ignore[union-attr]
    return None


def _subclass_parts(group: list[Any], flaws: list[Flaw]) -> Iterable[Any]:
    text = "a {} would come back as a plain dict, list or set"
    flaws += [Flaw(each, text.format(type(each).__name__)) for each in group]
    return ()


def _deque_parts(group: list[Any], flaws: list[Flaw]) -> Iterable[Any]:
    text = "a deque would lose its maxlen; use one without a limit"
    flaws += [Flaw(each, text) for each in group if each.maxlen is not None]
    return _flatten(group)


def _not_a_field(record: object, name: str) -> Flaw:
    text = f"{type(record).__name__}.{name} is not a field: annotate it, or correct its name"
    return Flaw(record, text)


def _dataclass_parts(cls: Any) -> _Parts:
    names = [field.name for field in dataclasses.fields(cls)]
    known, has_dict, slots = frozenset(names), bool(cls.__dictoffset__), slots_of(cls).keys()
    is_plain = has_dict and not slots and not managed_fields(cls)
    has_room = has_dict or slots != known

    def parts_of(group: list[Any], flaws: list[Flaw]) -> Iterable[Any]:
        if is_plain:
            dicts: list[Any] = list(map(vars, group))
            if known.issuperset(_flatten(dicts)):
                return _flatten(map(dict.values, dicts))
        for record in group if has_room else ():
            flaws += [
                _not_a_field(record, each) for each in sorted(attributes(record).keys() - known)
            ]
        return _flatten([map(getattr, group, repeat(name), repeat(ABSENT)) for name in names])

    return parts_of


def _model_parts(cls: Any) -> _Parts:
    known = frozenset(cls.model_fields)
    has_extra = cls.model_config.get("extra") == "allow"
    private_of = operator.attrgetter("__pydantic_private__")

    def is_misspelt(name: str) -> bool:  # `model_copy` accepts any name
        is_cached = isinstance(inspect.getattr_static(cls, name, None), functools.cached_property)
        return not (name in known or name.startswith("_") or is_cached)

    def parts_of(group: list[Any], flaws: list[Flaw]) -> Iterable[Any]:
        for model in compress(group, map(private_of, group)):
            name = min(private_of(model))
            flaws.append(Flaw(model, f"{cls.__name__}.{name} is private: make it a field"))
        dicts: list[Any] = list(map(vars, group))
        if not known.issuperset(_flatten(dicts)):
            for model in group:
                flaws += [_not_a_field(model, name) for name in filter(is_misspelt, vars(model))]
            dicts = [{k: v for k, v in each.items() if k in known} for each in dicts]
        if has_extra:
            dicts += [model.model_extra or {} for model in group]
        return _flatten(map(dict.values, dicts))

    return parts_of
