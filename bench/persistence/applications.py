"""Measure the outbox, sagas, resumption and projections. Ratios are taken within a round.

Every round is a new process with empty databases; `applications_subject` is that process.
"""

from __future__ import annotations

import sys
from dataclasses import dataclass

from bench.harness.child import Child, NotMeasuredError
from bench.harness.databases import Store
from bench.reporting.report import Metric, Row, Samples

MEASURED_WITHIN_S = 240.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The sizes of a run. `for_s` is the length of each timed loop."""

    rounds: int
    for_s: float
    transfers: int
    commits: int


def metrics(plan: Plan) -> list[Metric]:
    """Return all metrics, in the order of the table."""
    transfers = f"{plan.transfers:,} transfers among 8 accounts"
    against = "against as many keyed writes in sequence"
    return [
        Metric("outbox_vs_keyed", "×", "deliveries against keyed writes", 0.4, at_least=True),
        Metric("outbox_transfers_vs_writes", "×", f"{transfers} by outbox, {against}", 10.0),
        Metric("saga_transfers_vs_writes", "×", f"{transfers} as sagas, {against}", 10.0),
        Metric("job_resumes_ms", "ms", "from the start of its shard on a new member", 1000.0),
        Metric("outbox_drains_ms", "ms", "the same, until 100 messages are applied", 1000.0),
        Metric("projection_p50_ms", "ms", "from a write's ask to the handler, 2 members", 50.0),
        Metric("projection_max_ms", "ms", f"the slowest of {plan.commits} idle commits"),
        Metric("keyed", "/s", "keyed writes to 256 entities"),
        Metric("outbox", "/s", "deliveries among 256 entities, each caused by an ask"),
        Metric("sequential_writes_s", "s", f"{plan.transfers:,} keyed writes of one caller"),
        Metric("outbox_transfers_s", "s", f"{transfers} by outbox"),
        Metric("saga_transfers_s", "s", f"{transfers} as sagas"),
    ]


def run(store: Store, plan: Plan) -> list[Row]:
    """Run the plan on one store."""
    samples = Samples()
    samples.expect(*(metric.name for metric in metrics(plan)), count=plan.rounds)
    for _ in range(plan.rounds):
        urls = [store.new_url() for _ in range(4)]
        sizes = map(str, (plan.for_s, plan.transfers, plan.commits))
        command = [sys.executable, "-m", "bench.persistence.applications_subject", *sizes, *urls]
        try:
            with Child(command, store.directory / "applications.log") as child:
                figures = child.reply(MEASURED_WITHIN_S)
        except NotMeasuredError as error:
            samples.fail(error)
            continue
        figures["outbox_vs_keyed"] = figures["outbox"] / figures["keyed"]
        for way in ("outbox", "saga"):
            ratio = figures[f"{way}_transfers_s"] / figures["sequential_writes_s"]
            figures[f"{way}_transfers_vs_writes"] = ratio
        for name, figure in figures.items():
            samples.add(name, figure)
    return samples.rows(metrics(plan))
