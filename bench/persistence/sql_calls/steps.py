"""Measure `run.transaction` beside a transaction of DBOS. The two take turns in each round."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from contextlib import ExitStack

from bench.harness.child import Child
from bench.harness.databases import Store
from bench.harness.environments import CACHE, interpreter_of
from bench.persistence.capacity.cluster import Sample
from bench.persistence.database.sides import DBOS
from bench.persistence.sql_calls.sides import PACKAGE, TENURE
from bench.persistence.timing import TIMEOUT_S
from bench.reporting.report import Metric

CALLERS = {"one": (1, "one caller"), "many": (16, "16 callers")}


def measure(store: Store, peers: Sequence[str], for_s: float, rounds: int) -> list[Sample]:
    """Return the rates of steps, in jobs of ten that each insert a row."""
    pythons = {TENURE: sys.executable}
    if DBOS.name in peers:
        pythons[DBOS.name] = str(interpreter_of(DBOS, CACHE))
    samples: list[Sample] = []
    with ExitStack() as stack:
        sides: dict[str, Child] = {}
        for name, python in pythons.items():
            command = [python, "-m", f"{PACKAGE}.{name}_steps_app", store.new_url()]
            sides[name] = Child(command, store.directory / f"{name}-steps.log")
            stack.callback(sides[name].kill)
            sides[name].reply(TIMEOUT_S)
            _rate(sides[name], CALLERS["many"][0], for_s)  # opens the connections
        for workload, (callers, text) in [*CALLERS.items()] * rounds:
            rates = {name: _rate(side, callers, for_s) for name, side in sides.items()}
            for name, rate in rates.items():
                samples.append((Metric(f"steps_{workload}_{name}", "/s", text), rate))
            if DBOS.name in rates:
                metric = Metric(f"steps_{workload}_vs_dbos", "", "tenure's rate divided by theirs")
                samples.append((metric, rates[TENURE] / rates[DBOS.name]))
    return samples


def _rate(side: Child, callers: int, for_s: float) -> float:
    return float(side.ask("jobs", for_s + TIMEOUT_S, callers=callers, for_s=for_s)["rate"])
