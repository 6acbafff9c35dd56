"""Choose the queries around which a large state is compared with its copy.

A comparison costs time in proportion to the state. So each query pays for `QUERY_BYTES` of it, and
the state is compared once all of it is paid for. The queries in between are *trusted*: only the top
level of the state is checked. A deeper change that one makes is never stored, because every command
and hook starts with a comparison, which undoes and reports it.
"""

import operator
from collections import deque
from dataclasses import dataclass, field
from typing import Any

from node.serialization.class_fields import is_record
from node.serialization.instances import attributes

QUERY_BYTES = 1024

_COLLECTIONS = frozenset({list, dict, set, deque})


@dataclass(slots=True, eq=False, repr=False)
class QueryChecks:
    """For one instance of a `DurableActor`."""

    _size: int = 0
    _paid: int = 0
    _compared: set[type] = field(default_factory=set)  # the first query of each class always is
    _top: tuple[list[Any], list[int]] = field(default_factory=lambda: ([], []))
    _is_trusting: bool = False  # of the running or the last query
    _has_run: bool = False  # a query has, since the last commit or unchanged comparison
    _is_suspect: bool = False  # a query may have changed the state, so none is trusted any more

    def note(self, actor: Any, size: int) -> None:
        """Take the actor's state, which has this serialized size, as correct."""
        self._size = size
        self._top = _top_level(actor)
        self._has_run = False

    def compared(self, actor: Any, *, was_changed: bool) -> None:
        """Take the outcome of a comparison, after which the actor's state is correct again."""
        self._is_suspect |= was_changed and self._has_run
        self.note(actor, self._size)

    def trusts(self, actor: Any, query: type) -> bool:
        """Decide whether the query that starts now is trusted."""
        self._paid += QUERY_BYTES
        self._is_trusting = (
            self._paid < self._size and query in self._compared and self.looks_same(actor)
        )
        if not self._is_trusting:
            self._paid = 0
            self._compared.add(query)
        return self._is_trusting

    def still_trusts(self, actor: Any) -> bool:
        """Return whether the query that has just ended needs no comparison."""
        self._has_run = True
        return self._is_trusting and self.looks_same(actor)

    def looks_same(self, actor: Any) -> bool:
        """Return whether nothing suggests that the state has changed."""
        (objects, lengths), (before, lengths_before) = _top_level(actor), self._top
        return (
            not self._is_suspect
            and lengths == lengths_before
            and len(objects) == len(before)
            and all(map(operator.is_, objects, before, strict=False))
        )


def _top_level(actor: Any) -> tuple[list[Any], list[int]]:
    """Return the state with its attributes, and the lengths of the collections among them."""
    state: Any = getattr(actor, "state", None)
    objects = [state, *attributes(state).values()] if is_record(type(state)) else [state]
    return objects, [len(each) for each in objects if type(each) in _COLLECTIONS]
