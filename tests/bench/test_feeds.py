"""A small run of the check of feeds under faults."""

import json
import sys

import pytest

from bench.feeds.faults import ANOMALIES
from bench.harness.processes import spawn

FAULTS = ("kills", "pauses", "partitions", "client_pauses", "rolling_restarts")


@pytest.mark.slow
@pytest.mark.alone
def test_subscribers_get_every_item_through_each_fault(tmp_path):
    result, log = tmp_path / "result.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "feeds", "--quick"]
    process = spawn([*command, f"--json={result}", f"--results={tmp_path}"], log)
    try:
        assert process.wait(timeout=280) == 0, log.read_text()
    finally:
        process.terminate()
    medians = {row["metric"]: row["median"] for row in json.loads(result.read_text())["rows"]}
    assert [medians[name] for name in ANOMALIES] == [0] * len(ANOMALIES)
    assert all(medians[name] for name in FAULTS)
    assert medians["subscribers"] == 100
    assert medians["deliveries"] > medians["items"] >= 200
    assert "## Faults" in (tmp_path / "feeds.md").read_text()
