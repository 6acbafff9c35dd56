"""Marks for single cases of a parametrized test, such as the expensive ones."""

from __future__ import annotations

from collections.abc import Iterable

import pytest

SECOND_LOOPBACK = pytest.mark.linux("binds a second loopback address")


def slow(*values: object) -> object:
    """One case that `--quick` leaves out."""
    return pytest.param(*values, marks=pytest.mark.slow)


def slow_after_first(cases: Iterable[object]) -> list[object]:
    """Cases of one parameter, of which `--quick` runs only the first."""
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


def seeds(*, ci: int, test_all: int, long: int) -> list[object]:
    """Slow cases from 0, with the number that CI, `make test-all` and `make test-long` run."""
    marks = [pytest.mark.core] * ci + [pytest.mark.extended] * (test_all - ci)
    marks += [pytest.mark.long] * (long - test_all)
    return [pytest.param(seed, marks=[pytest.mark.slow, mark]) for seed, mark in enumerate(marks)]
