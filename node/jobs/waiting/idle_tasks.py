"""Find out whether a job's tasks only wait, or do work that leaving memory would lose.

Whatever is not recognized as waiting counts as work, so a doubt keeps the job in memory.
"""

import asyncio
import functools
from collections import OrderedDict
from collections.abc import Collection, Container, Iterable
from contextvars import Context
from typing import Any

from node.actors.resumptions import Place
from node.base import interpreter

Task = asyncio.Task[Any]


class JobTasks:
    """The running tasks of an attempt, except those that finished steps have left.

    A task that was found waiting is not examined again until what it awaits is done. So a check
    costs as much as the tasks that have run since the last one.
    """

    def __init__(self) -> None:
        self._coroutines: dict[Task, object] = {}
        self._unchecked: OrderedDict[Task, None] = OrderedDict()
        self._own_semaphores: set[object] = set()

    def add(self, task: Task, coroutine: object) -> None:
        """Follow a task until it ends. `coroutine` is the job's code that it runs."""
        self._coroutines[task] = coroutine
        self._unchecked[task] = None
        task.add_done_callback(self._forget, context=Context())

    def _forget(self, task: Task) -> None:
        self._coroutines.pop(task, None)
        self._unchecked.pop(task, None)

    def abandon(self, tasks: Iterable[Task]) -> None:
        """Forget the tasks of a finished step. To await one of them is work from now on."""
        left = [task for task in tasks if not task.done()]
        for task in left:
            self._forget(task)
        if not all(task.cancelling() for task in left):  # a cancelled one has no work to lose
            self._unchecked = OrderedDict.fromkeys(self._coroutines)

    def clear(self) -> None:
        """Forget all tasks, which refer to their attempt."""
        self._coroutines.clear()
        self._unchecked.clear()
        self._own_semaphores.clear()

    def all_wait(self, waits: Container[object], actor: object) -> bool:
        """Return whether only the futures of the open `waits` can resume any task."""
        while self._unchecked:
            task = next(iter(self._unchecked))
            if not task.done():
                if not self._is_waiting(task, waits, actor):
                    self._unchecked.move_to_end(task)  # the next check gets to the others
                    return False
                resumed = functools.partial(self._resumed, task)
                interpreter.awaited_by(task).add_done_callback(resumed, context=Context())
            del self._unchecked[task]
        return True

    def _resumed(self, task: Task, _awaited: object) -> None:
        if task in self._coroutines:
            self._unchecked[task] = None

    def all_await(self, futures: Container[object], actor: object) -> bool:
        """Like `all_wait`, but for any futures, so it examines every task."""
        return all(t.done() or self._is_waiting(t, futures, actor) for t in self._coroutines)

    @property
    def await_semaphore(self) -> bool:
        """Whether any task waits for a semaphore."""
        running = (each for task, each in self._coroutines.items() if not task.done())
        return any(interpreter.blocked_on(each)[0] == "semaphore" for each in running)

    def all_idle(self, waits: Container[object]) -> bool:
        """Like `all_wait`, but also accept events, locks, queues and libraries' task groups."""
        tasks = self._coroutines
        for task in self._unchecked:
            awaited = interpreter.awaited_by(task)
            if awaited is not None and (awaited in waits or _is_among(awaited, tasks)):
                continue
            if not task.done() and interpreter.blocked_on(tasks[task])[0] == "other":
                return False
        return True

    def _is_waiting(self, task: Task, futures: Container[object], actor: object) -> bool:
        """Return whether a task awaits one of `futures`, or the job's other tasks.

        A semaphore in a local variable is taken to limit these tasks only. Nothing shows which
        other code may release a lock, set an event or fill a queue.
        """
        tasks, awaited = self._coroutines, interpreter.awaited_by(task)
        if awaited is None or awaited.done() or type(awaited) is Place:
            return False
        if awaited in futures or _is_among(awaited, tasks):
            return True
        kind, subject = interpreter.blocked_on(tasks[task])
        if kind == "semaphore":
            own = self._own_semaphores
            if subject not in own and id(subject) in _own_objects(tasks.values(), actor):
                own.add(subject)
            return subject in own
        # `asyncio.wait` may have a future that other code completes.
        return kind == "tasks" and all(_is_among(each, tasks) for each in subject)


def _is_among(future: Any, tasks: Collection[Task]) -> bool:
    """Return whether a future is done, is one of `tasks`, or gathers only such futures."""
    if children := interpreter.gathered(future):
        return all(_is_among(each, tasks) for each in children)
    return bool(future in tasks or future.done())


def _own_objects(coroutines: Iterable[object], actor: object) -> set[int]:
    """Return the ids of the job's local variables, unless its actor or module has them too."""
    shared = {id(value) for each in (actor, type(actor)) for value in vars(each).values()}
    return interpreter.local_objects(coroutines) - shared
