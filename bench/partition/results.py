"""The metrics, targets and results page of the partition benchmark."""

from __future__ import annotations

from dataclasses import replace

from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, Samples

PAGE = Page(
    "partition.md",
    "Partition results",
    "Real processes on one machine are partitioned, paused and killed. The singleton records each\n"
    "of its *steps*: a handler call or a coroutine resumption.",
)
SIDE_OF_THREE = (7, 8)  # Cluster sizes whose losing side has three members.
CONTACT_LOSSES_MAX = {"flap, calm": 0.0, "flap, loss": 3.0, "flap, joins": 10.0}
METRICS = (
    Metric("survivor_sides", "", "surviving sides", 1.0, by_worst=True),
    Metric(
        "acting_overlap_s", "s", "two instances starting steps", 0.0, by_worst=True, is_guard=True
    ),
    Metric("overrun_s", "s", "an old step still running after the new instance started"),
    Metric("new_instance_s", "s", "fault → first step of the new instance"),
    Metric("loser_exit_s", "s", "fault → exit of the last downed member"),
    Metric("loser_exit_from_detection_s", "s", "a member's last unreachable event → its exit"),
    Metric(
        "steps_after_pause",
        "",
        "steps between SIGCONT and the exit",
        0.0,
        by_worst=True,
        is_guard=True,
    ),
    Metric("exit_after_pause_s", "s", "SIGCONT → exit"),
    Metric("link_silence_s", "s", "longest time without a step while one link is down"),
    Metric("contact_losses_per_hour", "/h", "authority lost on a healthy host"),
    Metric("frames_per_s", "/s", "control frames sent per node"),
)


def _target(metric: Metric, fault: str, preset: str, members: int) -> float | None:
    match metric.name:
        case "new_instance_s" if fault == "crash":
            return 0.6
        case "new_instance_s" if preset == "wan":
            return 35.0
        case "new_instance_s" if fault == "side":
            return 15.0 if members in SIDE_OF_THREE else None
        case "new_instance_s":
            return 10.0
        case "contact_losses_per_hour":
            return CONTACT_LOSSES_MAX.get(fault)
        case "loser_exit_from_detection_s":
            return (10.0 if preset == "wan" else 5.0) + 1.0  # `down_after_s` plus one second
    return metric.target


def rows_of(samples: Samples, fault: str, preset: str, members: int, setup: str) -> list[Row]:
    metrics = [
        replace(
            metric,
            target=_target(metric, fault, preset, members),
            note=f"{fault}, N={members}, {preset}; {metric.note}; {setup}",
        )
        for metric in METRICS
    ]
    # A round in which no side survives also misses the target.
    return [
        replace(row, met=False) if row.metric == "survivor_sides" and row.min == 0 else row
        for row in samples.rows(metrics)
    ]
