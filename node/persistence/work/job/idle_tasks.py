"""Find out whether a job's tasks only wait, or do work that leaving memory would lose.

Whatever is not recognized as waiting counts as work, so a doubt keeps the job in memory.
"""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Container, Iterable
from typing import Any

from node import interpreter
from node.actors.resumptions import Place

Task = asyncio.Task[Any]


class Started:
    """The tasks of a job's method, or of one step's function."""

    __slots__ = ("_limit", "_tasks")

    def __init__(self) -> None:
        self._tasks: list[Task] = []
        self._limit = 16

    def add(self, task: Task) -> None:
        """Note a task, and from time to time forget those that have ended."""
        self._tasks.append(task)
        if len(self._tasks) > self._limit:
            self._tasks = self.tasks()
            self._limit = 16 + 2 * len(self._tasks)

    def tasks(self) -> list[Task]:
        """Return the tasks that have not ended."""
        return [task for task in self._tasks if not task.done()]


def all_idle(tasks: dict[Task, object], waits: Container[object]) -> bool:
    """Like `all_wait`, but also accept events, locks, queues and the task groups of libraries."""
    for task, coroutine in tasks.items():
        awaited = interpreter.awaited_by(task)
        if awaited is not None and (awaited in waits or _is_among(awaited, tasks)):
            continue
        if interpreter.blocked_on(coroutine)[0] == "other":
            return False
    return True


def all_wait(tasks: dict[Task, object], waits: Container[object], actor: object) -> bool:
    """Return whether only the futures of `waits` can resume any of these tasks.

    `tasks` has the coroutine of each. A semaphore in a local variable is taken to limit these tasks
    only. Nothing shows who else may release a lock, set an event or fill a queue.
    """
    semaphores: list[object] = []
    for task, coroutine in tasks.items():
        awaited = interpreter.awaited_by(task)
        if awaited is None or awaited.done() or type(awaited) is Place:
            return False
        if awaited in waits or _is_among(awaited, tasks):
            continue
        kind, subject = interpreter.blocked_on(coroutine)
        if kind == "semaphore":
            semaphores.append(subject)
        elif kind != "tasks":
            return False
        elif not all(_is_among(each, tasks) for each in subject):
            return False  # `asyncio.wait` has a future that other code completes
    return not semaphores or _own_objects(tasks.values(), actor) >= set(map(id, semaphores))


def _is_among(future: Any, tasks: Collection[Task]) -> bool:
    """Return whether a future is done, is one of `tasks`, or gathers only such futures."""
    if children := interpreter.gathered(future):
        return all(_is_among(each, tasks) for each in children)
    return bool(future in tasks or future.done())


def _own_objects(coroutines: Iterable[object], actor: object) -> set[int]:
    """Return the ids of the job's local variables, unless its actor or module has them too."""
    shared = {id(value) for each in (actor, type(actor)) for value in vars(each).values()}
    return interpreter.local_objects(coroutines) - shared
