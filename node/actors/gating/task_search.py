"""Find the tasks that an actor's attributes or a coroutine's variables hold.

The search follows containers, records, suspended generators and entered context managers. It does
not enter *clients*: objects of installed packages, and objects that have async methods or start
tasks themselves. Their background tasks may serve other actors, and must keep running.
"""

from __future__ import annotations

import asyncio
import functools
import gc
import sys
from collections import deque
from collections.abc import Collection, Iterable, Iterator, Reversible
from inspect import CO_ASYNC_GENERATOR, CO_COROUTINE, unwrap
from itertools import chain, islice
from types import CellType, CodeType, FunctionType, SimpleNamespace
from typing import TYPE_CHECKING, Any

from node.actors.gating import frames

if TYPE_CHECKING:
    from node.actors.gating.guard import Guard

OBJECTS_MAX = 5_000
"""Objects that one search visits, plus `PER_TASK` for each task that it looks for."""
ITEMS_MAX = 250
"""Items that it reads from each end of a container, plus `PER_TASK` for each task."""
PER_TASK = 10

_CONTAINERS = (list, tuple, set, frozenset, deque)
_STARTS_TASKS = frozenset({"create_task", "ensure_future"})


def held_by_actor(actor: object, wanted: Collection[int], application: str) -> list[object]:
    """Return the tasks that the actor's attributes hold, of those whose `id` is in `wanted`."""
    return _search(_attributes(actor), wanted, application)


def held_by_coroutine(
    coroutine: object, actor: object, wanted: Collection[int], application: str
) -> list[object]:
    """Return the `wanted` tasks that application code on the coroutine's stack holds."""
    shared = {id(each) for each in _attributes(actor)}
    return _search(frames.stack_of(coroutine), wanted, application, shared)


def is_actors_code(guard: Guard, actor: object, cls: type, application: str) -> bool:
    """Return whether a task runs application code on behalf of the actor.

    That is code defined in the actor's class, a plain function that such code has started, or a
    function that was given the actor.
    """
    coroutine = guard.coroutine
    frame = frames.frame_of(coroutine)
    if frame is None or frames.is_library(frame, application):
        return False
    if _is_defined_in(cls, frame.f_globals.get("__name__"), frame.f_code):
        return True
    is_method = "." in frame.f_code.co_qualname.rpartition("<locals>.")[2]
    if not is_method and guard.started_by is not None and _is_defined_in(cls, *guard.started_by):
        return True
    return actor is not None and any(
        each is actor or (type(each) is CellType and id(actor) in map(id, gc.get_referents(each)))
        for each in gc.get_referents(coroutine)
    )


def _is_defined_in(cls: type, module: object, code: CodeType) -> bool:
    for base in cls.__mro__:
        prefix = f"{base.__qualname__}."
        if base.__module__ == module and code.co_qualname.startswith(prefix):
            member = vars(base).get(code.co_qualname.removeprefix(prefix).partition(".")[0])
            if not isinstance(member, type):  # a nested class may be a client
                return True
    return False


def _search(
    roots: Iterable[object],
    wanted: Collection[int],
    application: str,
    shared: Collection[int] = (),
) -> list[object]:
    """Search breadth first, so that large state cannot hide a task that is near the roots."""
    extra = PER_TASK * len(wanted)
    found: list[object] = []
    queue = list({id(each): each for each in roots}.values())
    seen = {id(each) for each in queue}
    for value in queue:  # grows while it is read
        if len(found) == len(wanted):
            break
        if id(value) in wanted:
            found.append(value)
        elif len(queue) < OBJECTS_MAX + extra:
            for each in _contents(value, ITEMS_MAX + extra, application, shared):
                if gc.is_tracked(each) and id(each) not in seen:
                    seen.add(id(each))
                    queue.append(each)
    return found


def _contents(value: Any, limit: int, application: str, shared: Collection[int]) -> Iterable[Any]:
    """Return what `value` holds, without running any of the application's code."""
    kind: Any = type(value)
    if issubclass(kind, dict):
        return chain(_ends(dict.values(value), limit), _ends(dict.keys(value), limit))
    if kind in _CONTAINERS:
        return _ends(value, limit)
    if kind in frames.CALLS:
        is_library = frames.is_library(frames.frame_of(value), application)
        return () if is_library else frames.held_by(value)
    manager = frames.manager_of(value)
    if manager is not None:
        if id(manager) not in shared and _cancels_on_exit(value, application):
            return _attributes(manager)
        return frames.wrapped_by(manager)
    if issubclass(kind, asyncio.Queue):
        return [vars(value).get("_queue")]
    if kind.__name__ == "_GatheringFuture":
        return [value._children]
    if _is_record(kind, application):
        return _ends(_attributes(value), limit)
    return ()


def _ends(items: Collection[object], limit: int) -> Iterable[object]:
    if len(items) <= 2 * limit or not isinstance(items, Reversible):
        return islice(items, 2 * limit)
    return chain(islice(items, limit), islice(reversed(items), limit))


def _attributes(value: object) -> list[object]:
    """Return the values in an object's slots and `__dict__`, or the items of a built-in."""
    found = gc.get_referents(value)
    if not type(value).__dictoffset__:
        return found
    attributes = object.__getattribute__(value, "__dict__")
    return [*attributes.values(), *(each for each in found if each is not attributes)]


def _cancels_on_exit(method: Any, application: str) -> bool:
    """True for an application's `__exit__` or `__aexit__` that cancels a task."""
    code = getattr(method.__func__, "__code__", None)
    is_library = _is_library_class(type(method.__self__), application)
    return not is_library and code is not None and "cancel" in code.co_names


@functools.lru_cache(maxsize=1_024)
def _is_record(kind: type, application: str) -> bool:
    if kind in (SimpleNamespace, CellType):
        return True
    if _is_library_class(kind, application):
        return kind.__module__ in ("builtins", "itertools") and hasattr(kind, "__next__")
    if issubclass(kind, type):
        return False
    bases = [base for base in kind.__mro__ if base.__module__ not in ("builtins", "typing", "abc")]
    if any(frames.package_of(base.__module__) == "node" for base in bases):
        return False
    return not any(
        code.co_flags & (CO_COROUTINE | CO_ASYNC_GENERATOR) or _STARTS_TASKS & set(code.co_names)
        for base in bases
        for code in _methods(base)
    )


def _methods(kind: type) -> Iterator[CodeType]:
    for each in vars(kind).values():
        if type(each) in (FunctionType, classmethod, staticmethod):
            code = getattr(unwrap(each), "__code__", None)
            if code is not None:
                yield code


def _is_library_class(kind: type, application: str) -> bool:
    package = frames.package_of(kind.__module__)
    if package == application:
        return False
    path = getattr(sys.modules.get(kind.__module__), "__file__", None) or ""
    return package in sys.stdlib_module_names or frames.is_installed(package, path)
