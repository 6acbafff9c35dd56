"""Detect the tests whose behaviour depends on `TENURE_TEST_LOOP`.

These are coroutine tests, and tests that pass `loop_name()` to a process, either directly or
through a fixture or helper. Tests in the simulator and tests under `on_both_loops` do not qualify.
"""

from __future__ import annotations

import functools
import inspect
from collections.abc import Iterator
from types import CodeType

import pytest


def uses_real_loop(item: pytest.Item) -> bool:
    """Return True if the test has to run once per event loop."""
    if item.get_closest_marker("asyncio"):
        return True
    if not isinstance(item, pytest.Function):
        return False
    fixtures = [
        each.func for found in item._fixtureinfo.name2fixturedefs.values() for each in found
    ]
    return any(_reaches_loop_name(root) for root in (item.function, *fixtures))


@functools.cache
def _reaches_loop_name(root: object) -> bool:
    """Follow global names from `root` through the functions and classes of the test suite."""
    pending, seen = [root], set()
    while pending:
        current = pending.pop()
        current = inspect.unwrap(getattr(current, "__func__", current))
        if id(current) in seen or not _in_suite(getattr(current, "__module__", None)):
            continue
        seen.add(id(current))
        if inspect.isclass(current):
            pending += filter(_is_code, (*vars(current).values(), *current.__bases__))
        elif inspect.isfunction(current):
            names = set(_names(current.__code__))
            if "loop_name" in names:
                return True
            found = [current.__globals__.get(name) for name in names]
            for module in [each for each in found if inspect.ismodule(each)]:
                if _in_suite(module.__name__):
                    found += [vars(module).get(name) for name in names]
            for table in [each for each in found if isinstance(each, dict | list | tuple)]:
                found += table.values() if isinstance(table, dict) else table
            pending += filter(_is_code, found)
    return False


def _in_suite(module: str | None) -> bool:
    return module is not None and module.startswith(("tests.", "test_"))


def _is_code(value: object) -> bool:
    return inspect.isroutine(value) or inspect.isclass(value)


def _names(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _names(constant)
