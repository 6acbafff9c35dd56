"""The structure of a simulated experiment, and a runner that spreads it over processes."""

from __future__ import annotations

import gc
import math
import multiprocessing
import time
import traceback
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from multiprocessing.connection import Connection, wait
from typing import Any, NamedTuple

from bench.reporting.report import Metric, Row

Outcome = Mapping[str, Any]

SEEDS_MIN = 2  # These seeds always run; further ones run if time allows.


@dataclass(frozen=True, slots=True, kw_only=True)
class Scale:
    """The size of a run. `members` and `seeds` override the experiment's own choices."""

    members: tuple[int, ...] | None = None
    seeds: int | None = None
    is_full: bool = False
    is_quick: bool = False

    def sizes(
        self, *, quick: Sequence[int], usual: Sequence[int], full: Sequence[int]
    ) -> list[int]:
        return list(self.members or self.pick(quick=quick, usual=usual, full=full))

    def pick(self, *, quick: Any, usual: Any, full: Any) -> Any:
        return quick if self.is_quick else full if self.is_full else usual

    def seeds_of(self, *, usual: int, full: int, quick: int = 1) -> range:
        count = self.seeds or self.pick(quick=quick, usual=usual, full=full)
        return range(1, count + 1)


@dataclass(frozen=True, slots=True, kw_only=True)
class Run:
    """The parameters of one simulation. `cell` holds its conditions."""

    experiment: str
    members: int
    seed: int
    cell: Mapping[str, Any] = field(default_factory=dict)

    def __str__(self) -> str:
        words = " ".join(f"{key}={value}" for key, value in self.cell.items())
        return f"{self.experiment} N={self.members} {words} seed={self.seed}".replace("  ", " ")


@dataclass(slots=True)
class Results:
    """The outcomes and failures of a plan's runs."""

    outcomes: list[tuple[Run, Outcome]] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)
    planned: int = 0

    def of(self, members: int | None = None, **cell: object) -> list[Outcome]:
        """Return the outcomes under these conditions, ordered by seed."""
        found = [
            (run.seed, outcome)
            for run, outcome in self.outcomes
            if (members is None or run.members == members)
            and all(run.cell.get(key) == value for key, value in cell.items())
        ]
        return [outcome for _, outcome in sorted(found, key=lambda one: one[0])]

    def sizes(self, **cell: object) -> list[int]:
        """Return the sorted cluster sizes that ran under these conditions."""
        return sorted(
            {
                run.members
                for run, _ in self.outcomes
                if all(run.cell.get(key) == value for key, value in cell.items())
            }
        )

    def values(self, key: str, **cell: Any) -> list[Any]:
        """Collect one figure from each outcome, flattening lists."""
        found: list[Any] = []
        for outcome in self.of(**cell):
            value = outcome[key]
            if isinstance(value, list | tuple):
                found.extend(value)
            else:
                found.append(value)
        return found

    def row(
        self,
        metric: str,
        unit: str,
        samples: Sequence[float],
        *,
        target: float | None = None,
        at_least: bool = False,
        note: str = "",
        why_none: str = "",
    ) -> Row:
        """Summarize samples. A failed run is an error in every row, as is `why_none` if empty."""
        failures = [*self.failures, *([] if samples or not why_none else [why_none])]
        described = Metric(metric, unit, note, target, at_least=at_least)
        return described.row(samples, max(len(samples), 1), failures)


class Experiment(NamedTuple):
    """`plan` lists the runs and `simulate` performs one. The other fields report the outcomes."""

    plan: Callable[[Scale], list[Run]]
    simulate: Callable[[Run], Outcome]
    rows: Callable[[Results], list[Row]]
    plot: Callable[[Results], str | None]
    note: str = ""


def run_all(
    runs: Sequence[Run],
    simulate: Callable[[Run], Outcome],
    jobs: int,
    *,
    extra_until: float = math.inf,
) -> Iterator[tuple[Run, Outcome | str]]:
    """Yield each finished run with its outcome, including `cpu_s`, or with an error message.

    With several jobs, each run has its own process, so that running out of memory does not end the
    benchmark. Seeds above `SEEDS_MIN` run last and do not start after the monotonic time
    `extra_until`.
    """
    waiting = deque(sorted(runs, key=lambda run: max(SEEDS_MIN, run.seed)))

    def has_next() -> bool:
        if waiting and waiting[0].seed > SEEDS_MIN and time.monotonic() >= extra_until:
            waiting.clear()
        return bool(waiting)

    if jobs <= 1:
        while has_next():
            run = waiting.popleft()
            yield run, _outcome_of(simulate, run)
        return
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(["bench.gossip.simulate"])
    running: dict[Connection, tuple[Run, Any]] = {}
    try:
        while has_next() or running:
            while len(running) < jobs and has_next():
                run = waiting.popleft()
                ours, theirs = context.Pipe(duplex=False)
                process = context.Process(target=_simulate_into, args=(theirs, simulate, run))
                process.start()
                theirs.close()
                running[ours] = (run, process)
            for ready in wait(list(running)):
                assert isinstance(ready, Connection)
                run, process = running.pop(ready)
                try:
                    yield run, ready.recv()
                except EOFError:
                    process.join()
                    yield run, f"{run}: its process ended with {process.exitcode}"
                ready.close()
                process.join()
    finally:
        for _, process in running.values():
            process.kill()
            process.join()


def _simulate_into(pipe: Connection, simulate: Callable[[Run], Outcome], run: Run) -> None:
    pipe.send(_outcome_of(simulate, run))
    pipe.close()


def _outcome_of(simulate: Callable[[Run], Outcome], run: Run) -> Outcome | str:
    began = time.process_time()
    # A network has millions of long-lived objects and few cycles. Collection would take a third of
    # the run time.
    gc.disable()
    try:
        return {**simulate(run), "cpu_s": time.process_time() - began}
    except Exception:  # noqa: BLE001 - report the failed run and continue
        return f"{run}: {traceback.format_exc(limit=-2)}"
    finally:
        gc.enable()
        gc.collect()
