"""The metrics and tables of the wrappers."""

from __future__ import annotations

from collections.abc import Sequence

from bench.failover.contest.lane import IDLE
from bench.failover.contest.results import metric_name, table, with_range, worst
from bench.failover.wrappers.contestants import WRAPPERS, Acquire
from bench.failover.wrappers.trial import FAULTS, PATIENCE_S
from bench.reporting.report import Metric, Row

TARGETS = {"handover_s": 0.5, "pss_mb": 35.0}
UNITS = {"cpu": "%", "s": "s", "mb": "MB"}  # The last word of a key selects its unit.
COSTS = {
    "Hand-over after SIGTERM to the wrapper, s": ("term", "handover_s"),
    "Hand-over after SIGTERM to all processes, s": ("term-all", "handover_s"),
    "Idle holder, % of a core": (IDLE, "cpu"),
    "Idle holder, RSS in MB": (IDLE, "rss_mb"),
    "Idle holder, PSS in MB": (IDLE, "pss_mb"),
    "Idle holder, PSS without mapped files in MB": (IDLE, "own_mb"),
}


def metrics_of(name: str, step: str) -> dict[str, Metric]:
    """Return the metrics of one step of a wrapper, by the keys of the step's figures."""
    wrapper = WRAPPERS[name]

    def metric(key: str) -> Metric:
        full_name = metric_name(name, step, key)
        if key == "late_acts" and wrapper.is_guarded(step):
            return Metric(full_name, target=0, by_worst=True, is_guard=True)
        target = TARGETS.get(key) if isinstance(wrapper, Acquire) else None
        unit = UNITS.get(key.rpartition("_")[2], "")
        return Metric(full_name, unit, target=target, by_worst=True)

    keys = ["gap_s", "late_acts"]
    if step == IDLE:
        keys = [key for of_step, key in COSTS.values() if of_step == IDLE]
    elif step == "term" and not wrapper.forwards_sigterm:
        keys = ["successors", "late_acts"]
    elif step in ("term", "term-all"):
        keys += ["start_s", "handover_s"]
    return {key: metric(key) for key in keys}


def _cell(row: Row) -> str:
    if row.metric.endswith("late_acts"):
        return worst(row)
    if row.metric.endswith("successors"):
        return "a successor in some rounds" if row.max else f"no successor in {PATIENCE_S:g} s"
    return with_range(row)


def tables(rows: Sequence[Row]) -> list[str]:
    """Return the Markdown tables of the faults and of the costs."""
    by_name = {row.metric: row for row in rows}
    names = [name for name in WRAPPERS if metric_name(name, IDLE, "cpu") in by_name]
    labels = [WRAPPERS[name].label for name in names]

    def line(step: str, key: str) -> list[Row | None]:
        found = (by_name.get(metric_name(name, step, key)) for name in names)
        if key not in ("gap_s", "handover_s"):
            return list(found)
        pairs = zip(found, line(step, "successors"), strict=True)
        return [time or successors for time, successors in pairs]

    heads = [f"{what}, {label}" for what in ("Gap in s", "Late acts") for label in labels]
    faults = {text: line(one, "gap_s") + line(one, "late_acts") for one, text in FAULTS.items()}
    costs = {text: line(*cell) for text, cell in COSTS.items()}
    return [table(["Fault", *heads], faults, _cell), table(["Cost", *labels], costs, _cell)]
