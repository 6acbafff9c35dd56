"""Decide for each bug whether a test catches it: one that fails with it and passes without it."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import Literal, NamedTuple

from tests.mutants.catalog import Bug, StaleError
from tests.mutants.tree import BrokenError, Tree

ROUNDS_MAX = 4  # each finds the next failing test of a bug, if the last one proved nothing
SUITES = {"quick": "not slow", "ci": "not slow or (core and not extended)", "all": "not long"}
"""The tests that may catch a bug, as an expression of markers."""


class Result(NamedTuple):
    """`detail` is the test that caught the bug, or a reason."""

    verdict: Literal["caught", "excused", "SURVIVED", "STALE", "BROKEN"]
    detail: str = ""


class Campaign:
    """`hints` has the test that last caught each bug, and is updated. `report` gets each verdict.

    A test gets credit only if, in a process of its own, it fails with the bug and passes without.
    """

    def __init__(
        self,
        tree: Tree,
        hints: dict[str, str],
        report: Callable[[Bug, Result], None],
        suite: str = "all",
    ) -> None:
        self._tree = tree
        self._hints = hints
        self._report = report
        self._suite = SUITES[suite]
        self._passes: dict[str, bool] = {}  # by test, without a bug

    def run(self, bugs: list[Bug]) -> dict[str, Result]:
        results = {}
        for bug in bugs:
            try:
                results[bug.name] = self._judge(bug)
            except StaleError as error:
                results[bug.name] = Result("STALE", str(error))
            except BrokenError as error:
                results[bug.name] = Result("BROKEN", str(error))
            self._report(bug, results[bug.name])
        return results

    def _judge(self, bug: Bug) -> Result:
        if hint := self._hints.get(bug.name):
            with contextlib.suppress(BrokenError):  # the test may have been renamed
                if self._catches(hint, bug):
                    return Result("caught", hint)
        ignored = [test for test, passes in self._passes.items() if not passes]
        for _ in range(ROUNDS_MAX):
            test = self._first_failure(bug, ignored)
            if test is None:
                note = f"ignored as unreliable: {', '.join(ignored)}" if ignored else ""
                return Result("excused", bug.survives) if bug.survives else Result("SURVIVED", note)
            if self._catches(test, bug):
                self._hints[bug.name] = test
                return Result("caught", test)
            ignored.append(test)
        return Result("BROKEN", f"its tests fail for another reason, such as {ignored[-1]}")

    def _catches(self, test: str, bug: Bug) -> bool:
        if self._failure(bug, [test, "-m", self._suite]) is None:
            return False
        if test not in self._passes:
            self._passes[test] = self._tree.run([*bug.options, test]).get(test) == "passed"
        return self._passes[test]

    def _first_failure(self, bug: Bug, ignored: list[str]) -> str | None:
        selection = ["-m", self._suite, *(f"--without={test}" for test in ignored)]
        if bug.first and (test := self._failure(bug, [*bug.first, *selection])):
            return test
        tried = [f"--deselect={path}" for path in bug.first]
        return self._failure(bug, [*bug.tests, *tried, *selection])

    def _failure(self, bug: Bug, arguments: list[str]) -> str | None:
        with self._tree.planted(bug):
            outcomes = self._tree.run(["-x", *bug.options, *arguments])
        return next((test for test, outcome in outcomes.items() if outcome == "failed"), None)
