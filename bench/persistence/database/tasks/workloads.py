"""The workloads of tasks, which are the same for every side."""

from __future__ import annotations

import fcntl
import statistics
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from bench.harness.facts import boottime_s
from bench.persistence.database.tasks import task
from bench.persistence.database.tasks.deployment import Deployment
from bench.persistence.database.tasks.ledger import Ledger
from bench.persistence.timing import TIMEOUT_S
from bench.reporting.report import Metric

ENQUEUES = 150
DISTURBED_ENQUEUES = 30
"""These go to enough customers that each of tenure's members gets some."""
ENQUEUE_ALLOWANCE_S = 0.05
RESULTS_S = 0.2
"""A task records its run before its side stores the outcome, which also costs CPU time."""

Figures = Iterator[tuple[str, float]]


def metrics_of(backlogs: Sequence[int], pools: Sequence[str]) -> list[Metric]:
    """Describe what `Workloads.run` yields for a side that runs tasks in `pools`."""
    metrics = [
        Metric("enqueue", "ms", "the median enqueue under light load"),
        Metric("cpu_light", "ms", "CPU time per task under light load"),
    ]
    for size in backlogs:
        metrics.append(Metric(f"drain_{size}", "/s", f"the rate of draining {size:,} tasks"))
        metrics.append(Metric(f"cpu_{size}", "ms", f"CPU time per task, for {size:,} at once"))
    for pool in pools:
        text = f"enqueue while tasks compute in {pool}"
        metrics.append(Metric(f"{pool}_median", "ms", f"the median {text}"))
        metrics.append(Metric(f"{pool}_longest", "ms", f"the longest {text}"))
    metrics.append(Metric("killed", "ms", "the longest enqueue after a container is killed"))
    metrics.append(Metric("repeats", "", "further runs of tasks that had run"))
    return metrics


class Workloads:
    """Measures a deployment once, and leaves it with one worker less."""

    def __init__(self, deployment: Deployment, pools: Sequence[str]) -> None:
        self._deployment = deployment
        self._pools = pools
        self._ledger = Ledger(deployment.directory / task.RUNS)

    def run(self, backlogs: Sequence[int]) -> Figures:
        """Yield each figure with its name. Raises `NotMeasuredError` if a task does not run."""
        self._enqueue("fill", task.CUSTOMERS)  # This opens connections and starts the entities.
        self._finish()
        yield from self._light()
        for size in backlogs:
            yield from self._backlog(size)
        for pool in self._pools:
            yield from self._computing(pool)
        yield from self._killed()
        yield "repeats", self._ledger.repeats

    def _light(self) -> Figures:
        before_s = self._deployment.cpu_s()
        waits_s = self._enqueue("pace", ENQUEUES)["waits_s"]
        self._finish()
        used_s = self._deployment.cpu_s() - before_s
        yield "enqueue", 1000 * statistics.median(waits_s)
        yield "cpu_light", 1000 * used_s / ENQUEUES

    def _backlog(self, size: int) -> Figures:
        with self._closed_gate():
            before_s = self._deployment.cpu_s()
            self._enqueue("fill", size)
            used_s = self._deployment.cpu_s() - before_s
            self._deployment.analyze()
            before_s = self._deployment.cpu_s()
            opened_s = boottime_s()
        took_s = self._finish() - opened_s
        used_s += self._deployment.cpu_s() - before_s
        yield f"drain_{size}", size / took_s
        yield f"cpu_{size}", 1000 * used_s / size

    def _computing(self, pool: str) -> Figures:
        switch = self._deployment.directory / task.COMPUTE
        with self._closed_gate():
            self._enqueue("fill", task.CUSTOMERS, pool)
            switch.touch()
        self._ledger.wait(left=task.CUSTOMERS - task.WORKERS * task.SLOTS)
        waits_s = self._enqueue("pace", DISTURBED_ENQUEUES, pool)["waits_s"]
        switch.unlink()
        self._finish()
        yield f"{pool}_median", 1000 * statistics.median(waits_s)
        yield f"{pool}_longest", 1000 * max(waits_s)

    def _killed(self) -> Figures:
        self._deployment.kill_worker()
        waits_s = self._enqueue("pace", DISTURBED_ENQUEUES)["waits_s"]
        self._finish()
        yield "killed", 1000 * max(waits_s)

    def _enqueue(self, how: str, count: int, pool: str | None = None) -> dict[str, Any]:
        first = self._ledger.issue(count)
        within_s = TIMEOUT_S + count * ENQUEUE_ALLOWANCE_S
        producer = self._deployment.producer
        return producer.ask(how, within_s, first=first, count=count, pool=pool or self._pools[0])

    def _finish(self) -> float:
        last_s = self._ledger.wait()
        time.sleep(RESULTS_S)
        return last_s

    @contextmanager
    def _closed_gate(self) -> Iterator[None]:
        with (self._deployment.directory / task.GATE).open() as gate:
            fcntl.flock(gate, fcntl.LOCK_EX)
            yield
