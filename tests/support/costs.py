"""A pytest plugin that decides from measurements which tests are quick, and keeps them quick.

`tests/costs.txt` lists each test that was over the budget when it was last measured. A listed test
is `slow`, unless it is marked `quick` or is the cheapest case of a scenario. The selection depends
only on that file, so every machine runs the same tests. `--record-costs` updates the lines of the
tests that it runs, and `--quick` fails an unlisted test that is far over the budget.

CPU times are scaled down on a slow machine, so that no test fails there for its speed.
"""

from __future__ import annotations

import resource
import sys
import time
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

import pytest

FILE = Path("tests/costs.txt")
HEADER = "# Written by `pytest --record-costs`: CPU seconds, elapsed seconds, test.\n"

BUDGET_CPU_S = 0.06
BUDGET_ELAPSED_S = 0.5
LIMIT_CPU_S = 1.5
"""Fails an unlisted test. The margin over the budget absorbs cold caches and a busy machine."""
SCENARIOS = "tests/scenarios/"
SCENARIO_CPU_S = 1.0
"""Above this are campaigns of many seeds, large clusters and long partitions."""

IMPORT_CPU_S = 0.003
"""Allowed for each module that a test imports, because only the first test to need it pays."""
REFERENCE_LOOP_CPU_S = 0.0075
SLOWEST = 10


@dataclass(frozen=True, order=True)
class Cost:
    cpu_s: float
    elapsed_s: float

    @property
    def is_over_budget(self) -> bool:
        return self.cpu_s > BUDGET_CPU_S or self.elapsed_s > BUDGET_ELAPSED_S


def read(file: Path) -> dict[str, Cost]:
    lines = file.read_text("utf-8").split("\n") if file.exists() else []
    rows = [line.split(" ", 2) for line in lines if line and not line.startswith("#")]
    return {test: Cost(float(cpu_s), float(elapsed_s)) for cpu_s, elapsed_s, test in rows}


def write(file: Path, costs: Mapping[str, Cost]) -> None:
    lines = [
        f"{cost.cpu_s:.2f} {cost.elapsed_s:.1f} {test}\n" for test, cost in sorted(costs.items())
    ]
    file.write_text(HEADER + "".join(lines), "utf-8")


def slow_tests(tests: Iterable[str], costs: Mapping[str, Cost]) -> set[str]:
    """Return the listed ones among `tests`, but leave one case of each scenario quick."""
    cases: dict[str, list[str]] = {}
    for test in tests:
        cases.setdefault(test.partition("[")[0], []).append(test)
    slow = set()
    for function, its_cases in cases.items():
        listed = sorted((test for test in its_cases if test in costs), key=costs.__getitem__)
        lacks_quick_case = function.startswith(SCENARIOS) and len(listed) == len(its_cases)
        if lacks_quick_case and costs[listed[0]].cpu_s <= SCENARIO_CPU_S:
            del listed[0]
        slow.update(listed)
    return slow


def _cpu_s() -> float:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


def _slowdown() -> float:
    """Return how many times more CPU time this machine needs than the reference machine."""
    rounds = []
    for _ in range(5):
        began = time.process_time()
        sorted({str(number): number for number in range(40_000)})
        rounds.append(time.process_time() - began)
    return max(1.0, min(rounds) / REFERENCE_LOOP_CPU_S)


class Stopwatch:
    """Measures this process and the children that it has waited for."""

    def __init__(self) -> None:
        self._cpu_s = _cpu_s()
        self._began = time.monotonic()
        self._modules = len(sys.modules)

    def read(self, slowdown: float) -> Cost:
        imports_s = IMPORT_CPU_S * max(0, len(sys.modules) - self._modules)
        cpu_s = (_cpu_s() - self._cpu_s) / slowdown - imports_s
        return Cost(max(0.0, cpu_s), time.monotonic() - self._began)


class Costs:
    """Measures in the process that runs a test, and collects in the one that reports it."""

    def __init__(self, config: pytest.Config, never_quick: Iterable[str]) -> None:
        """`never_quick` are the markers of tests that `--quick` leaves out at any cost."""
        self._config = config
        self._never_quick = frozenset(never_quick)
        self._file = config.rootpath / FILE
        self._listed = read(self._file)
        self._slowdown = _slowdown()
        self._stopwatch = Stopwatch()
        self._shared_fixtures: dict[object, Cost] = {}
        self._measured: dict[str, Cost] = {}
        self._not_recorded: set[str] = set()

    def mark(self, items: list[pytest.Item]) -> None:
        """Add the `slow` marker to each test that `--quick` leaves out."""
        candidates = {item.nodeid for item in items if self._could_be_quick(item)}
        slow = slow_tests(sorted(candidates), self._listed)
        for item in items:
            is_over_budget = item.nodeid in slow and not item.get_closest_marker("quick")
            if is_over_budget or item.nodeid not in candidates:
                item.add_marker(pytest.mark.slow)

    def _could_be_quick(self, item: pytest.Item) -> bool:
        return self._never_quick.isdisjoint(marker.name for marker in item.iter_markers())

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self):
        self._stopwatch = Stopwatch()
        return (yield)

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef):
        if fixturedef.scope == "function":
            return (yield)
        stopwatch = Stopwatch()
        try:
            return (yield)
        finally:
            self._shared_fixtures[fixturedef] = stopwatch.read(self._slowdown)

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item: pytest.Function, call):
        report = yield
        if call.when != "teardown":
            return report
        cost = self._cost_of(item)
        report.cost = (cost.cpu_s, cost.elapsed_s)
        report.could_be_quick = self._could_be_quick(item)
        is_limited = self._config.getoption("--quick") and item.nodeid not in self._listed
        if is_limited and report.passed and cost.cpu_s > LIMIT_CPU_S:
            report.outcome = "failed"
            report.longrepr = (
                f"this test used {cost.cpu_s:.1f} s of CPU, and a quick test has {BUDGET_CPU_S} s: "
                f"make it cheaper, or run `pytest --record-costs {item.location[0]}` and commit "
                f"{FILE}, which moves it to `make test-all`"
            )
        return report

    def _cost_of(self, item: pytest.Function) -> Cost:
        """A test costs at least as much as a shared fixture of its own, whichever test built it."""
        costs = [self._stopwatch.read(self._slowdown)]
        for definitions in item._fixtureinfo.name2fixturedefs.values():
            costs += filter(None, map(self._shared_fixtures.get, definitions))
        return Cost(max(cost.cpu_s for cost in costs), max(cost.elapsed_s for cost in costs))

    def pytest_runtest_logreport(self, report) -> None:
        if not report.passed or not getattr(report, "could_be_quick", True):
            self._not_recorded.add(report.nodeid)
        if report.when == "teardown" and hasattr(report, "cost"):
            self._measured[report.nodeid] = Cost(*report.cost)

    def pytest_terminal_summary(self, terminalreporter) -> None:
        if self._config.getoption("--record-costs"):
            write(self._file, self._updated())
        if len(self._measured) <= SLOWEST:
            return
        total_s = sum(cost.cpu_s for cost in self._measured.values())
        terminalreporter.write_sep("-", f"slowest tests; all used {total_s:.0f} s of CPU")
        ranked = sorted(self._measured.items(), key=lambda each: -each[1].elapsed_s)
        for test, cost in ranked[:SLOWEST]:
            terminalreporter.write_line(f"{cost.elapsed_s:6.1f} s {cost.cpu_s:5.1f} s CPU  {test}")

    def _updated(self) -> dict[str, Cost]:
        costs = read(self._file)
        for test, cost in self._measured.items():
            if test in self._not_recorded:
                continue
            if cost.is_over_budget:
                costs[test] = cost
            else:
                costs.pop(test, None)
        return costs
