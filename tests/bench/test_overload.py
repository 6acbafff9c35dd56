"""A short overload run on real members accounts for every job, and the accounting finds losses."""

import json
import sys
from array import array
from types import SimpleNamespace

import pytest

from bench.harness.processes import spawn
from bench.overload.run import account


@pytest.mark.slow
def test_every_job_has_one_outcome_through_a_restart(tmp_path):
    result, log = tmp_path / "result.json", tmp_path / "log"
    flags = ["--quick", "--for-s=4", f"--json={result}", f"--results={tmp_path}"]
    process = spawn([sys.executable, "-m", "bench", "overload", *flags], log)
    try:
        assert process.wait(timeout=280) == 0, log.read_text()
    finally:
        process.terminate()
    figures = {row["metric"]: row["median"] for row in json.loads(result.read_text())["rows"]}
    assert figures["restarts"] >= 1
    assert figures["handled"] > 0
    assert figures["unaccounted"] == figures["duplicated"] == figures["sends_dropped"] == 0
    assert "useful_all" in (tmp_path / "overload.md").read_text()


@pytest.mark.slow
@pytest.mark.postgresql
def test_calls_beyond_the_capacity_leave_the_right_totals(tmp_path):
    result, log = tmp_path / "result.json", tmp_path / "log"
    flags = ["--quick", "--only=cpu,outage", f"--json={result}", f"--results={tmp_path}"]
    process = spawn([sys.executable, "-m", "bench", "overload", *flags], log)
    try:
        assert process.wait(timeout=280) == 0, log.read_text()
    finally:
        process.terminate()
    figures = {row["metric"]: row["median"] for row in json.loads(result.read_text())["rows"]}
    assert figures["cpu_wrong_totals"] == figures["outage_wrong_totals"] == 0
    assert "callers fail fast" in (tmp_path / "overload-cpu.svg").read_text()


def test_accounting_finds_lost_duplicated_and_dropped_jobs(tmp_path):
    load = SimpleNamespace(
        streams=[("told", None), ("sent", None)], offered=[2, 2], numbers=lambda: [2, 3, 4, 5]
    )
    (tmp_path / "a.handled").write_bytes(array("I", [2, 4]).tobytes())
    (tmp_path / "b.dead").write_bytes(array("I", [4, 5]).tobytes())
    counts = account(load, tmp_path)
    assert (counts["unaccounted"], counts["duplicated"], counts["sends_dropped"]) == (1, 1, 1)
