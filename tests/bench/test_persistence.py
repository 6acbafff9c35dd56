"""Small runs of each part of the persistence benchmark, on SQLite and without peers."""

import json
import sys

import pytest

from bench.harness.processes import spawn
from bench.persistence import applications
from node.simulation.persistence_checker import ANOMALIES

pytestmark = [pytest.mark.slow, pytest.mark.linux("the benchmarks read /proc")]


def medians(directory, *flags):
    result, log = directory / "result.json", directory / "log"
    command = [sys.executable, "-m", "bench", "persistence", *flags, "--quick", "--stores=sqlite"]
    process = spawn([*command, f"--json={result}", f"--results={directory}"], log)
    try:
        assert process.wait(timeout=280) == 0, log.read_text()
    finally:
        process.terminate()
    assert f"## {flags[0].title()} on sqlite" in (directory / "persistence.md").read_text()
    rows = json.loads(result.read_text())["rows"]
    return {row["metric"].removeprefix("sqlite_"): row["median"] for row in rows}


def test_real_members_keep_one_history_through_each_fault(tmp_path):
    counts = medians(tmp_path, "faults")
    assert [counts[name] for name in ANOMALIES] == [0] * len(ANOMALIES)
    assert counts["acknowledged"] >= 1000
    assert all(counts[name] for name in ("kills", "pauses", "partitions", "reads", "reminders"))
    assert counts["transfers"] >= 200
    assert counts["jobs"]


def test_speed_reports_each_figure_that_needs_no_peer(tmp_path):
    figures = medians(tmp_path, "speed")
    assert figures.keys() == {
        "many_tenure", "unkeyed_tenure", "one_tenure", "replay_tenure",
        "recovery_short_ms", "recovery_long_ms", "recovery_long_vs_short", "idle_entity_kb",
        "keyed_one", "keyed_many", "keyed_shared", "durable_one", "durable_many",
        "retained_growth", "retained_kb",
    }  # fmt: skip
    assert all(figure > 0 for figure in figures.values())


def test_applications_reports_every_figure(tmp_path):
    figures = medians(tmp_path, "applications")
    plan = applications.Plan(rounds=1, for_s=1, transfers=1, commits=1)
    assert figures.keys() == {metric.name for metric in applications.metrics(plan)}
    assert all(figure >= 0 for figure in figures.values())


def test_state_reports_the_ratios_and_the_recovery(tmp_path):
    figures = medians(tmp_path, "state")
    assert {"query_ratio", "entry_ratio", "history_ratio", "map_recovery"} <= figures.keys()
    assert all(figure > 0 for figure in figures.values())


def test_size_reports_both_kinds_of_actor(tmp_path):
    figures = medians(tmp_path, "size", "--events=2000")
    assert len(figures) == 4
    assert 0 < figures["durable_size"] < figures["retention_size"]
