"""Find the tasks that an actor's attributes hold, inside containers, queues and records.

A *record* is an object that only stores values. The walk ends at any object that has async methods
or has started one of the tasks: such a client may serve other actors, so its tasks are its own.
It also ends at tenure's objects, such as a map, through which it would reach every task.
"""

from __future__ import annotations

import asyncio
import functools
import gc
from collections import deque
from collections.abc import Collection, Iterable, Iterator, Reversible
from itertools import chain, islice
from types import ModuleType, SimpleNamespace
from typing import Any

from node.actors.gating import frames
from node.actors.gating.guard import Guard

OBJECTS_MAX = 5_000
"""Objects that one walk visits, plus `PER_TASK` for each task that it looks for."""
ITEMS_MAX = 250
"""Items that it reads from each end of a container, plus `PER_TASK` for each task."""
PER_TASK = 10

_BUILT_IN = 1 << 8  # Py_TPFLAGS_IMMUTABLETYPE, which no class statement sets


def held_by(actor: object, guards: list[Guard]) -> Iterator[Guard]:
    """Yield the guards whose tasks the actor holds. Large state cannot hide a nearer task."""
    wanted = {id(guard.task): guard for guard in guards}
    extra = PER_TASK * len(wanted)
    seen = {id(actor), *(guard.starter_id for guard in guards)}
    queue = gc.get_referents(actor)
    for value in queue:  # grows while it is read
        if not wanted:
            return
        if id(value) in wanted:
            yield wanted.pop(id(value))
        elif id(value) not in seen and len(queue) < OBJECTS_MAX + extra:
            seen.add(id(value))
            queue.extend(filter(gc.is_tracked, _contents(value, ITEMS_MAX + extra)))


def _contents(value: Any, limit: int) -> Iterable[object]:
    """Return what `value` holds, without running any of its code."""
    kind: Any = type(value)
    if issubclass(kind, dict):
        return chain(_ends(dict.values(value), limit), _ends(dict.keys(value), limit))
    if kind in (list, tuple, set, frozenset, deque):
        return _ends(value, limit)
    if kind is SimpleNamespace or issubclass(kind, asyncio.Queue) or _is_record(kind):
        return _ends(gc.get_referents(value), limit)
    return ()


def _ends(items: Collection[object], limit: int) -> Iterable[object]:
    if len(items) <= 2 * limit or not isinstance(items, Reversible):
        return islice(items, 2 * limit)
    return chain(islice(items, limit), islice(reversed(items), limit))


@functools.lru_cache(maxsize=1_024)
def _is_record(kind: type) -> bool:
    if kind.__flags__ & _BUILT_IN or issubclass(kind, type | ModuleType):
        return False
    if kind.__module__.startswith("node."):
        return False
    return not any(frames.is_async(each) for base in kind.__mro__ for each in vars(base).values())
