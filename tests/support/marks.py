"""Marks for single cases of a parametrized test, such as the expensive ones."""

from __future__ import annotations

from collections.abc import Iterable

import pytest

SECOND_LOOPBACK = pytest.mark.linux("binds a second loopback address")


def slow(*values: object) -> object:
    """One case that `make test` leaves out."""
    return pytest.param(*values, marks=pytest.mark.slow)


def slow_after_first(cases: Iterable[object]) -> list[object]:
    """Cases of one parameter, of which `make test` runs only the first."""
    first, *others = cases
    return [first, *map(slow, others)]


def slow_after_first_row(rows: Iterable[tuple[object, ...]]) -> list[object]:
    """Like `slow_after_first`, for cases of several parameters."""
    first, *others = rows
    return [first, *(slow(*row) for row in others)]


def long_after(count: int, cases: Iterable[object]) -> list[object]:
    """Cases that differ only in a seed or a store. `make test-all` runs the first `count`."""
    return [
        case if index < count else pytest.param(case, marks=pytest.mark.long)
        for index, case in enumerate(cases)
    ]
