"""The time that the methods of persistent actors take, and the actors that are busiest. No I/O.

Totals are kept for the metrics. The *recent* figures cover this period and the one before it, so
they need no earlier report.
"""

from collections import defaultdict
from collections.abc import Container
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from node.actors.reporting.meters import Histogram
from node.serialization.domain_errors import DomainError
from node.serialization.messages import READ_ONLY

BOUNDS_S = (0.0001, 0.001, 0.005, 0.025, 0.1, 0.25, 1.0, 2.5, 10.0, 60.0, 600.0)
PERIOD_S = 60.0
RUN_ITEMS_MAX = 5 * 256
ACTORS_MAX = 2_000  # per period. Beyond that, only the busiest are kept.
ACTORS_KEPT = 100  # by calls, and as many by time
OK, REFUSED, FAILED, INTERRUPTED, WAITING = "ok", "refused", "failed", "interrupted", "waiting"


class Method(NamedTuple):
    """The labels of a method. `kind` is "command", "query" or "job"."""

    type: str
    method: str
    kind: str


class Totals(NamedTuple):
    """The runs of a method that have ended."""

    calls: int = 0
    failures: int = 0
    spent_s: float = 0.0


@dataclass(slots=True)
class Period:
    """The handlers' runs by the path of their actor, and the methods' totals at its start."""

    began_at: float
    before: dict[Method, Totals] = field(default_factory=dict)
    calls: dict[str, int] = field(default_factory=dict)
    spent_s: dict[str, float] = field(default_factory=dict)

    def busiest(self, count: int) -> list[str]:
        """Return the actors with the most calls, and then those that have taken the most time."""
        by_calls = sorted(self.calls, key=self.calls.__getitem__, reverse=True)
        by_time = sorted(self.spent_s, key=self.spent_s.__getitem__, reverse=True)
        return list(dict.fromkeys(by_calls[:count] + by_time[:count]))


class Figures:
    """Those of one runtime. Handlers of the `internal` message classes are left out."""

    def __init__(self, now: float, internal: Container[type]) -> None:
        self._internal = internal
        self._methods: dict[Method, dict[str, Histogram]] = {}  # by outcome
        # Five items per run of this period. Keeping tuples would cause garbage collections.
        self._runs: list[Any] = []
        self._current = Period(now)
        self._previous = Period(now)
        self._period_end = now + PERIOD_S

    def handled(
        self, type_name: str, kind: type, outcome: str, path: str, took_s: float, now: float
    ) -> None:
        """Note a handler's run. Every call passes through this, and a batch is cheaper to count."""
        if now >= self._period_end or len(self._runs) >= RUN_ITEMS_MAX:
            self._advance(now)
        self._runs += (type_name, kind, outcome, path, took_s)

    def worked(self, type_name: str, job: str, outcome: str, took_s: float, now: float) -> None:
        """Count a job's run. It does not make its actor busy, which goes on answering."""
        self._advance(now)
        self._histogram(Method(type_name, job, "job"), outcome).observe(took_s)

    def methods(self) -> dict[Method, dict[str, Histogram]]:
        """Return the durations of all runs, by method and outcome."""
        self._count_runs()
        return self._methods

    def _count_runs(self) -> None:
        items, self._runs = iter(self._runs), []
        calls, spent_s = self._current.calls, self._current.spent_s
        durations: dict[tuple[str, type, str], list[float]] = defaultdict(list)
        for type_name, kind, outcome, path, took_s in zip(*[items] * 5, strict=True):
            if kind not in self._internal:
                durations[type_name, kind, outcome].append(took_s)
                calls[path] = calls.get(path, 0) + 1
                spent_s[path] = spent_s.get(path, 0.0) + took_s
        for (type_name, kind, outcome), values in durations.items():
            name = kind.__name__.rpartition(".")[2]  # a method's message is `Class.method`
            method = Method(type_name, name, "query" if kind in READ_ONLY else "command")
            self._histogram(method, outcome).observe_all(values)
        if len(calls) > ACTORS_MAX:
            kept = self._current.busiest(ACTORS_KEPT)
            self._current.calls = {each: calls[each] for each in kept}
            self._current.spent_s = {each: spent_s[each] for each in kept}

    def _histogram(self, method: Method, outcome: str) -> Histogram:
        outcomes = self._methods.setdefault(method, {})
        if outcome not in outcomes:
            outcomes[outcome] = Histogram(BOUNDS_S)
        return outcomes[outcome]

    def _advance(self, now: float) -> None:
        """Periods have a fixed length, so all that `_current` holds has happened within it."""
        self._count_runs()
        if now >= self._period_end:
            skipped = (now - self._period_end) // PERIOD_S
            began_at, totals = self._period_end + skipped * PERIOD_S, self._totals()
            self._previous = Period(began_at - PERIOD_S, totals) if skipped else self._current
            self._current = Period(began_at, totals)
            self._period_end = began_at + PERIOD_S

    def _totals(self) -> dict[Method, Totals]:
        return {
            method: Totals(
                sum(sum(each.counts) for each in outcomes.values()),
                sum(outcomes[FAILED].counts) if FAILED in outcomes else 0,
                sum(each.sum for each in outcomes.values()),
            )
            for method, outcomes in self._methods.items()
        }

    def recent(self, now: float) -> tuple[dict[Method, Totals], Period]:
        """Return the recent runs by method, and by actor as one period that lasts until `now`."""
        self._advance(now)
        methods, joined = {}, Period(self._previous.began_at)
        for method, (calls, failures, spent_s) in self._totals().items():
            old = self._previous.before.get(method, Totals())
            if calls > old.calls:
                methods[method] = Totals(
                    calls - old.calls, failures - old.failures, spent_s - old.spent_s
                )
        for period in (self._previous, self._current):
            for path, calls in period.calls.items():
                joined.calls[path] = joined.calls.get(path, 0) + calls
                joined.spent_s[path] = joined.spent_s.get(path, 0.0) + period.spent_s[path]
        return methods, joined


def outcome_of(error: BaseException | None) -> str:
    """Return the outcome of a run. A cancellation is not the method's failure."""
    if error is None:
        return OK
    if isinstance(error, DomainError):
        return REFUSED
    return FAILED if isinstance(error, Exception) else INTERRUPTED
