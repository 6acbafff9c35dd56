"""Find the tasks that an actor's attributes hold, inside containers, queues and records.

A *record* is an object that only stores values. The walk ends at any object that has async methods
or has started one of the tasks: such a client may serve other actors, so its tasks are its own.
It also ends at tenure's objects, such as a map, through which it would reach every task.
"""

from __future__ import annotations

import asyncio
import functools
from collections import deque
from collections.abc import Iterator
from types import ModuleType, SimpleNamespace

from node import interpreter
from node.actors.gating.guard import Guard
from node.serialization.instances import attributes

_CONTAINERS = (list, tuple, set, frozenset, deque, SimpleNamespace)


def held_by(actor: object, guards: list[Guard]) -> Iterator[Guard]:
    """Yield those of `guards` whose tasks the actor's attributes hold, at any depth."""
    wanted = {id(guard.task): guard for guard in guards}
    seen = {id(actor), *(guard.starter_id for guard in guards)}
    queue = list(attributes(actor).values())
    for value in queue:  # grows while it is read
        if not wanted:
            return
        kind: type = type(value)
        if id(value) in wanted:
            yield wanted.pop(id(value))
        elif id(value) not in seen and _only_stores(kind):
            seen.add(id(value))
            queue.extend(interpreter.possible_holders(interpreter.parts_of(value)))


@functools.lru_cache(maxsize=1_024)
def _only_stores(kind: type) -> bool:
    """Return whether a class is a container, a queue or a record, which the walk enters."""
    if kind in _CONTAINERS or issubclass(kind, dict | asyncio.Queue):
        return True
    if interpreter.is_built_in(kind) or issubclass(kind, type | ModuleType):
        return False
    if kind.__module__.startswith("node."):
        return False
    members = (each for base in kind.__mro__ for each in vars(base).values())
    return not any(map(interpreter.is_async, members))
