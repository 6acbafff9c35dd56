"""A small run of `persistence faults` on SQLite."""

import json
import sys

import pytest

from bench.harness.processes import spawn
from node.testkit.campaigns.persistence_checker import ANOMALIES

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
