"""Serialize and survey a state, without repeating that for one that consists of the same objects.

A `DurableActor`'s state is examined before and after each message. For a small state of built-ins
and plain dataclasses, the identities of its parts show more cheaply that a result still holds, and
that a valid state still is.
"""

import dataclasses
import datetime
import decimal
import enum
import functools
import uuid
from itertools import chain, compress, count
from operator import is_not
from typing import Any

from node.serialization.fields import INT_MAX, INT_MIN
from node.serialization.freezing import IMMUTABLE
from node.serialization.instances import allocator, managed_fields, slots_of
from node.serialization.restorable import Flaw, survey
from node.storage.formats.state_forms import StateForm

REMEMBERED_BYTES_MAX = 2048  # of a serialized state, because each of its parts takes memory here
_ATOMS = IMMUTABLE | {uuid.UUID, decimal.Decimal, datetime.datetime, datetime.date}
_SCALAR_OUTLINE = survey(None)[0]
_NOTHING = sentinel("_NOTHING")
_flatten = chain.from_iterable

Examined = tuple[bytes, int, list[Flaw]]
"""The results of `StateForm.dump` and `survey`."""

_Containers = tuple[list[Any], list[Any], list[Any]]  # records, dicts, and lists or sets
_Parts = tuple[list[Any], list[Any], list[Any]]  # values, the keys of dicts, and the layout


class Examiner:
    """Remembers its last result, whether or not that state was committed."""

    __slots__ = ("_containers", "_data", "_form", "_is_valid", "_outline", "_parts", "_state")

    def __init__(self, form: StateForm) -> None:
        self._form = form
        self._state: object = _NOTHING
        self._containers: _Containers | None = None  # None for a scalar
        self._parts: _Parts | None = None
        self._data = b""
        self._outline = 0
        self._is_valid = False  # it has passed a check, and only its scalars have changed since

    def examine(self, state: object, drops_caches: bool = True) -> Examined:
        """Examine any value, which need not be a valid state."""
        if state is self._state and (self._containers is None or self._follow(self._containers)):
            return self._data, self._outline, []
        self._state = _NOTHING
        self._containers = self._parts = None
        self._is_valid = False
        data = self._data = self._form.dump(state)
        if type(state) in IMMUTABLE:
            self._state = state
            self._outline = _SCALAR_OUTLINE
            return data, _SCALAR_OUTLINE, []
        self._outline, flaws = survey(state, drops_caches=drops_caches)
        if not flaws and 0 < len(data) <= REMEMBERED_BYTES_MAX and (found := _containers(state)):
            self._state = state
            self._containers = found
            self._parts = _parts(found)
        return data, self._outline, flaws

    def check(self, state: object, data: bytes, flaws: list[Flaw]) -> None:
        """Like `StateForm.check`, for the last result of `examine`."""
        is_valid = self._is_valid or type(state) is self._form.field_kind.exact
        if not (is_valid and data):  # `dump` refuses invalid text and too large an `int`
            self._form.check(state, data, flaws)
            self._is_valid = self._containers is not None and self._form.accepts_any_scalar

    def _follow(self, containers: _Containers) -> bool:
        """Return whether at most some atoms were replaced, each by another of its class."""
        assert self._parts is not None
        parts = values, keys, layout = _parts(containers)
        before, keys_before, layout_before = self._parts
        # Equal keys can differ, as 1 and True do.
        if layout != layout_before or any(map(is_not, keys, keys_before, strict=False)):
            return False
        changed = list(compress(count(), map(is_not, values, before, strict=False)))
        for at in changed:
            cls = type(values[at])
            if cls is not type(before[at]) or cls not in _ATOMS:
                return False
            is_too_large = cls is int and not INT_MIN <= values[at] <= INT_MAX
            self._is_valid &= cls in IMMUTABLE and not is_too_large
        if changed:
            self._parts = parts
            self._data = self._form.dump(self._state)
        return True


def _parts(containers: _Containers) -> _Parts:
    """The layout has all lengths, and the attribute names and classes of the records."""
    records, dicts, collections = containers
    attributes: list[Any] = [*map(vars, records)]
    values = [*_flatten(map(dict.values, attributes + dicts)), *_flatten(collections)]
    lengths = map(len, attributes + dicts + collections)
    return values, [*_flatten(dicts)], [*lengths, *_flatten(attributes), *map(type, records)]


def _containers(state: object) -> _Containers | None:
    """Return None if the state has a part that could change unnoticed."""
    found: _Containers = [], [], []
    records, dicts, collections = found
    pending: list[Any] = [state]
    for value in pending:  # which grows meanwhile
        cls: Any = type(value)
        if cls in _ATOMS:
            continue
        if cls in (list, set, tuple, frozenset):
            collections.append(value)
            pending += value
        elif cls is dict:
            dicts.append(value)
            pending += chain(value, value.values())
        elif (width := _plain_width(cls)) and len(vars(value)) == width:
            records.append(value)
            pending += vars(value).values()
        elif not isinstance(value, enum.Enum):
            return None
        if len(pending) > REMEMBERED_BYTES_MAX:  # an invalid state can have a cycle
            return None
    return found


@functools.lru_cache(maxsize=1024)
def _plain_width(cls: Any) -> int:
    """Return the number of fields of a dataclass that has them all in its `__dict__`, or else 0."""
    if allocator(cls) is not object.__new__ or slots_of(cls) or managed_fields(cls):
        return 0
    return len(dataclasses.fields(cls)) if dataclasses.is_dataclass(cls) else 0
