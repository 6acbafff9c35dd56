"""Warn of likely mistakes in an application's actors, in tests and under `tenure dev`.

The checks are heuristics and take time, so a production member does not load this module.
"""

from __future__ import annotations

import enum
import functools
import logging
from collections import deque
from collections.abc import Mapping
from datetime import date, time, timedelta
from decimal import Decimal
from itertools import islice
from typing import TYPE_CHECKING
from uuid import UUID

from node.serialization.class_fields import is_record
from node.serialization.instances import attributes
from node.serialization.signatures import own_annotations, signature_of

if TYPE_CHECKING:
    from node.actors.cell import Cell
    from node.actors.reporting.diagnostics import Diagnostics

logger = logging.getLogger(__name__)

VALUES_MAX = 1_000  # compared per attribute
_SCALARS = (type(None), int, float, str, bytes, Decimal, UUID, date, time, timedelta, enum.Enum)
_COLLECTIONS = (list, tuple, set, frozenset, deque, bytearray)

Fingerprints = dict[str, list[object]]


class Mistakes:
    """Implements `node.actors.interfaces.Checks`. It reports each mistake of a class once."""

    def __init__(self) -> None:
        self._reported: set[tuple[type, str]] = set()
        # By path: the ids of the constructor's arguments, and the attributes after `pre_start`.
        self._instances: dict[str, tuple[set[int], Fingerprints]] = {}

    def entity_class(self, cls: type, diagnostics: Diagnostics) -> None:
        """Warn if the entity id would replace the default of a parameter with another meaning."""
        first = next(iter(signature_of(cls).parameters.values()), None)
        if first is None or first.default is first.empty:
            return
        name = first.name.lstrip("_")
        is_placeholder = first.default is None or (type(first.default) is str and not first.default)
        if name == "entity_id" or (is_placeholder and (name == "id" or name.endswith("_id"))):
            return
        text = (
            "%s(%s=…) receives the entity id in place of its default, because an entity is built "
            "as actor(entity_id, *args); add a first parameter entity_id, or, if this is "
            "intended, rename it to entity_id or remove its default"
        )
        self._warn(diagnostics, text, cls, first.name)

    def started(self, cell: Cell, args: tuple[object, ...]) -> None:
        """Remember the attributes of a `DurableActor`."""
        if cell.executor is None:
            return
        from node.persistence.actor import DurableActor

        if isinstance(cell.actor, DurableActor):
            # An object that was passed in belongs to the caller, like a test's list of calls.
            shared = {id(each) for each in args if not isinstance(each, _SCALARS)}
            self._instances[cell.path] = shared, self._fingerprints(cell, shared)

    def rested(self, cell: Cell) -> None:
        """Warn of the attributes that have changed since the start."""
        if cell.path not in self._instances:
            return
        shared, before = self._instances[cell.path]
        text = (
            "%s changed self.%s, which is lost at a restart or a move, because only self.state is "
            "stored; keep it in self.state, or, if this is intended, list its name in the class "
            "attribute __transient__"
        )
        for name, fingerprint in self._fingerprints(cell, shared).items():
            if fingerprint != before.get(name):
                self._warn(cell.runtime.diagnostics, text, cell.cls, name)

    def ending(self, cell: Cell) -> None:
        """Check an instance for the last time, before its `post_stop`."""
        self.rested(cell)
        self._instances.pop(cell.path, None)

    def _fingerprints(self, cell: Cell, shared: set[int]) -> Fingerprints:
        exempt = {"state", "context", *_transient(cell.cls)}
        values = {**_class_collections(cell.cls), **attributes(cell.actor)}
        found = {
            name: _fingerprint(value, shared)
            for name, value in values.items()
            if name not in exempt
            and "_tenure" not in name
            and (cell.cls, name) not in self._reported
        }
        # None is what a closed connection or a finished task leaves behind.
        return {name: each for name, each in found.items() if each not in ([], [None])}

    def _warn(self, diagnostics: Diagnostics, text: str, cls: type, name: str) -> None:
        if (cls, name) not in self._reported:
            self._reported.add((cls, name))
            logger.warning(text, cls.__qualname__, name)  # the pytest plugin reads this logger
            diagnostics.list_warning(cls.__qualname__, (text % ("", name)).lstrip())


def _transient(cls: type) -> list[str]:
    """Return the names that are declared as transient, and those of cached properties."""
    names: list[str] = []
    for base in cls.__mro__:
        declared = vars(base).get("__transient__", ())
        names.extend([declared] if isinstance(declared, str) else declared)
        names.extend(
            name for name, each in vars(base).items() if isinstance(each, functools.cached_property)
        )
    return names


def _class_collections(cls: type) -> dict[str, object]:
    """Return defaults such as `items = []`, which a handler can change without an assignment."""
    return {
        name: value
        for base in reversed(cls.__mro__)
        # A copy, because reading the annotations adds a cache to the class.
        for name, value in list(vars(base).items())
        if isinstance(value, list | dict | set | deque)
        and not name.startswith("__")
        and "ClassVar" not in str(own_annotations(base).get(name))
    }


def _fingerprint(value: object, shared: set[int]) -> list[object]:
    """List the plain data in a value. Connections, tasks and refs could not be stored anyway."""
    found: list[object] = []
    pending = [value]
    for each in pending:  # grows while it is read
        left = max(0, VALUES_MAX - len(pending))
        if id(each) in shared:
            continue
        if isinstance(each, _SCALARS):
            found.append(each)
        elif isinstance(each, Mapping):
            found.append(len(each))
            pending.extend(islice(each.items(), left))
        elif isinstance(each, _COLLECTIONS):
            found.append(len(each))
            pending.extend(islice(each, left))
        elif is_record(type(each)):
            pending.extend(islice(attributes(each).values(), left))
    return found
