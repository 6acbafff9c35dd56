"""Decide for each bug whether a test catches it: one that fails with it and passes without it."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import Literal, NamedTuple

from tests.mutants.catalog import Bug, StaleError
from tests.mutants.tree import BrokenError, Tree

ROUNDS_MAX = 4  # each finds the next failing test of a bug, if its last fails without it too


class Result(NamedTuple):
    """`detail` is the test that caught the bug, or a reason."""

    verdict: Literal["caught", "excused", "SURVIVED", "STALE", "BROKEN"]
    detail: str = ""


class Campaign:
    """`hints` has the test that last caught each bug, and is updated. `report` gets progress."""

    def __init__(
        self,
        tree: Tree,
        hints: dict[str, str],
        report: Callable[[Bug, Result], None],
        *,
        is_quick: bool = False,
    ) -> None:
        self._tree = tree
        self._hints = hints
        self._report = report
        self._is_quick = is_quick
        self._unreliable: set[str] = set()  # the tests that fail without a bug

    def run(self, bugs: list[Bug]) -> dict[str, Result]:
        results = {}
        for _ in range(ROUNDS_MAX):
            for bug in bugs:
                results[bug.name] = self._attack(bug)
                self._report(bug, results[bug.name])
            bugs = [bug for bug in bugs if results[bug.name].verdict == "caught"]
            self._check_without_bugs({results[bug.name].detail for bug in bugs})
            bugs = [bug for bug in bugs if results[bug.name].detail in self._unreliable]
        for bug in bugs:
            results[bug.name] = Result("BROKEN", "its tests also fail without it")
        return results

    def _check_without_bugs(self, tests: set[str]) -> None:
        """One process checks all tests of a round, because its start costs more than most."""
        outcomes = self._tree.run(sorted(tests)) if tests else {}
        self._unreliable |= {test for test in tests if outcomes.get(test) != "passed"}

    def _attack(self, bug: Bug) -> Result:
        try:
            with self._tree.planted(bug):
                test = self._first_failure(bug)
        except StaleError as error:
            return Result("STALE", str(error))
        except BrokenError as error:
            return Result("BROKEN", str(error))
        if test is None:
            return Result("excused", bug.survives) if bug.survives else Result("SURVIVED")
        self._hints[bug.name] = test
        return Result("caught", test)

    def _first_failure(self, bug: Bug) -> str | None:
        if hint := self._hints.get(bug.name):
            with contextlib.suppress(BrokenError):  # the test may have been renamed
                if test := self._failure([hint]):
                    return test
        stages = [[*bug.first]] if bug.first else []
        rest = [*bug.tests, *(f"--deselect={path}" for path in bug.first)]
        stages.append([*rest, "-m", "not slow"])
        if not self._is_quick:
            stages.append([*rest, "-m", "slow"])
        return next(filter(None, map(self._failure, stages)), None)

    def _failure(self, arguments: list[str]) -> str | None:
        left_out = [f"--deselect={test}" for test in sorted(self._unreliable)]
        outcomes = self._tree.run(["-x", *arguments, *left_out])
        return next((test for test, outcome in outcomes.items() if outcome == "failed"), None)
