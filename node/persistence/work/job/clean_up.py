"""Find out whether a job's exception may have run clean-up code under its running steps.

An exception that leaves a `with` or `try` statement can close a client or delete a directory that
another step still uses. That step may then return a wrong result, which must not be stored. What
the statement does is unknown, so any one counts in these two cases:

- The step's task was started within it, directly or through other tasks.
- The exception has left it. That excludes one within the failed step's own function, and one that
  each running step has entered itself, such as a semaphore's around every step.
"""

from __future__ import annotations

import ast
import asyncio
import functools
import linecache
import sys
import traceback
from collections.abc import Iterator
from typing import TYPE_CHECKING
from weakref import WeakKeyDictionary

from node import interpreter
from node.persistence.work.job.idle_tasks import Task
from node.persistence.work.job.step_log import steps_around
from node.persistence.work.job.step_path import run_step

if TYPE_CHECKING:
    from node.persistence.work.job.steps import Step

_STATEMENTS = (ast.With, ast.AsyncWith, ast.Try, ast.TryStar)
_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
_NOT_APPLICATION = ("node.", "asyncio.")
_UNKNOWN = range(sys.maxsize)  # stands for the statements of code without source text


class TaskOrigins:
    """The application's lines that have led to the start of each task of one attempt."""

    def __init__(self) -> None:
        self._places: WeakKeyDictionary[Task, set[interpreter.Location]] = WeakKeyDictionary()

    def add(self, task: Task) -> None:
        """Note a task that the running code has just started."""
        places = interpreter.running_coroutines()
        own = {each for each in places if not each.module.startswith(_NOT_APPLICATION)}
        self._places[task] = own | self._of(asyncio.current_task())

    def is_enclosed(self, step: Step) -> bool:
        """Return whether a step's task was started within a `with` or `try` statement."""
        return any(_statements_around(each.file, each.line) for each in self._of(step.task))

    def _of(self, task: Task | None) -> set[interpreter.Location]:
        return set() if task is None else self._places.get(task, set())


def has_left_statement(error: BaseException, steps: list[Step]) -> bool:
    """Return whether `error` has left a statement that may have enclosed one of `steps`."""
    outer_steps = max(map(_ended_outer_steps, steps))
    for place in _lines_left(error, outer_steps):
        for lines in _statements_around(place.file, place.line):
            if lines is _UNKNOWN or not all(_is_within(each, place, lines) for each in steps):
                return True
    return False


def _ended_outer_steps(step: Step) -> int:
    return sum(label not in step.attempt.running for label in steps_around(step.label))


def _lines_left(error: BaseException, outer_steps: int) -> Iterator[interpreter.Location]:
    """Yield the application's lines in a traceback, down through that many steps' functions."""
    for frame, line in traceback.walk_tb(error.__traceback__):
        place = interpreter.location(frame)
        if (place.module, place.function) == (run_step.__module__, run_step.__qualname__):
            if not outer_steps:
                return
            outer_steps -= 1
        if not place.module.startswith(_NOT_APPLICATION):
            yield place._replace(line=line)


@functools.lru_cache(maxsize=1024)
def _statements_around(file: str, line: int) -> list[range]:
    """Return the lines of each `with` and `try` statement around a line, within its function."""
    try:
        tree = ast.parse("".join(linecache.getlines(file)))
    except (SyntaxError, ValueError):
        return [_UNKNOWN]
    found = [_UNKNOWN]
    for node in ast.walk(tree):  # a node comes before those within it
        if isinstance(node, _FUNCTIONS + _STATEMENTS):
            lines = range(node.lineno, (node.end_lineno or node.lineno) + 1)
            if line in lines:
                found = [] if isinstance(node, _FUNCTIONS) else [*found, lines]
    return found


def _is_within(step: Step, place: interpreter.Location, lines: range) -> bool:
    """Return whether a step's own task has entered those lines of the function at `place`."""
    task = step.task
    places = [] if task is None else interpreter.suspended_at(task.get_coro())
    return any(each.line in lines and each._replace(line=place.line) == place for each in places)
