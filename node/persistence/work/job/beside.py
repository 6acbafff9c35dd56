"""Find out whether a job's code does anything beside its waits, which leaving memory would lose.

It notes the tasks and timers that the code starts, through the loop's public methods. Whatever it
cannot recognize as waiting counts as work, so a doubt keeps the job in memory.
"""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Container, Iterable
from types import FrameType
from typing import Any

from node.actors.calls.execution import EXECUTION
from node.actors.gating import frames
from node.actors.gating.guard import Guard, gathered
from node.actors.gating.hook import TaskHook
from node.actors.steps import Place

_INSTALLED = "_tenure_notes_timers"
_AWAITS_TASKS = ("asyncio.tasks", "asyncio.taskgroups")

Task = asyncio.Task[Any]


def note_timers(loop: asyncio.AbstractEventLoop) -> None:
    """Report a loop's tasks and timers to the execution that starts them, from now on.

    The runtime's own timers have a context of their own.
    """
    if _INSTALLED in vars(loop):
        return
    TaskHook.of(loop)
    plain_at, plain_later = loop.call_at, loop.call_later

    def call_at(when: float, callback: Any, *args: Any, context: Any = None) -> Any:
        timer = plain_at(when, callback, *args, context=context)
        if context is None and (execution := EXECUTION.get()) is not None:
            execution.started(timer, when)
        return timer

    def call_later(delay: float, callback: Any, *args: Any, context: Any = None) -> Any:
        timer = plain_later(delay, callback, *args, context=context)
        if context is None and (execution := EXECUTION.get()) is not None:
            execution.started(timer, loop.time() + delay)
        return timer

    vars(loop).update({_INSTALLED: True, "call_at": call_at, "call_later": call_later})


class Started:
    """The tasks and timers of a job's method, or of one step's function."""

    __slots__ = ("_items", "_limit")

    def __init__(self) -> None:
        self._items: dict[Any, float | None] = {}  # with its loop time, unless it is a task
        self._limit = 16

    def add(self, item: Any, when: float | None, now: float) -> None:
        """Note one, and from time to time forget those that have ended."""
        self._items[item] = when
        if len(self._items) > self._limit:
            self._forget_ended(now)
            self._limit = 16 + 2 * len(self._items)

    def _forget_ended(self, now: float) -> None:
        self._items = {
            item: when
            for item, when in self._items.items()
            if not (item.done() if when is None else item.cancelled() or when < now)
        }

    def tasks(self) -> list[Task]:
        """Return the tasks that have not ended."""
        return [item for item, when in self._items.items() if when is None and not item.done()]

    def has_timer(self, now: float) -> bool:
        """Return whether a timer has yet to fire."""
        self._forget_ended(now)
        return any(when is not None for when in self._items.values())


def all_wait(tasks: dict[Task, object], waits: Container[object], actor: object) -> bool:
    """Return whether only the futures of `waits` can resume any of these tasks.

    `tasks` has the coroutine of each. A semaphore in a local variable is taken to limit these tasks
    only. Nothing shows who else may release a lock, set an event or fill a queue.
    """
    semaphores: list[object] = []
    for task, coroutine in tasks.items():
        awaited = getattr(task, "_fut_waiter", None)
        if awaited is None or awaited.done() or type(awaited) is Place:
            return False
        if awaited in waits or _is_among(awaited, tasks):
            continue
        if not (stack := _frames_of(coroutine)):
            return False
        frame = stack[-1]
        module = frame.f_globals.get("__name__")
        if frame.f_code is asyncio.Semaphore.acquire.__code__:
            semaphores.append(frame.f_locals.get("self"))
        elif module not in _AWAITS_TASKS or frame.f_code is asyncio.sleep.__code__:
            return False
        elif not all(_is_among(each, tasks) for each in frame.f_locals.get("fs", ())):
            return False  # `asyncio.wait` has a future that other code completes
    return not semaphores or _own_objects(tasks.values(), actor) >= set(map(id, semaphores))


def _is_among(future: Any, tasks: Collection[Task]) -> bool:
    if children := gathered(future):
        return all(_is_among(each, tasks) for each in children)
    return bool(future in tasks or future.done())


def _frames_of(coroutine: object) -> list[FrameType]:
    inner = coroutine.coroutine if isinstance(coroutine, Guard) else coroutine
    return [frame for call in frames.stack_of(inner) if (frame := frames.frame_of(call))]


def _own_objects(coroutines: Iterable[object], actor: object) -> set[int]:
    """Return the ids of the job's local variables, unless its actor or module has them too."""
    stacks = (frame for each in coroutines for frame in _frames_of(each))
    own = [frame for frame in stacks if frames.package_of(frame) != "asyncio"]
    modules = {id(frame.f_globals): frame.f_globals for frame in own}
    holders = [vars(actor), vars(type(actor)), *modules.values()]
    shared = {id(value) for each in holders for value in each.values()}
    return {id(value) for frame in own for value in frame.f_locals.values()} - shared
