"""Quick runs of the benchmarks report every metric without errors."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest

from bench.harness.processes import spawn
from node import Settings

pytestmark = [pytest.mark.slow, pytest.mark.linux("the benchmarks read /proc")]

METRICS = {
    "start_s",
    "imports3_s",
    "join3_s",
    "join3_http_s",
    "kill9_gap_s",
    "leave_gap_ms",
    "idle_rss_mb",
    "idle_rss_http_mb",
    "simulate_60s_s",
}


def test_quick_smoke_run_reports_every_metric(tmp_path: Path) -> None:
    result, log = tmp_path / "smoke.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "smoke", "--quick", "--json", str(result)]
    assert spawn(command, log).wait(timeout=240) == 0, log.read_text()
    rows = {row["metric"]: row for row in json.loads(result.read_text())["rows"]}
    assert set(rows) == METRICS
    for metric, row in rows.items():
        assert "error" not in row, row
        assert 0 < row["median"] < 600, metric


def test_quick_failover_run_writes_consistent_results(tmp_path: Path) -> None:
    out, log = tmp_path / "out", tmp_path / "log"
    words = ["--quick", "--levels", "none,lease", "--faults", "crash", "--out", str(out)]
    command = [sys.executable, "-m", "bench", "failover", *words]
    assert spawn(command, log).wait(timeout=240) == 0, log.read_text()
    rows = json.loads((out / "failover.json").read_text())["rows"]
    cells = {(row["level"], row["fault"], row["metric"]): row for row in rows}
    assert not [row for row in rows if "error" in row]
    assert cells["lease", "crash", "acting_overlap_s"]["max"] == 0
    # A proven crash needs no timeout, but the crashed holder's lease lasts for the rest of its TTL.
    assert cells["none", "crash", "unavailable_s"]["median"] < Settings().hand_over_timeout_s
    assert cells["lease", "crash", "after_expiry_s"]["min"] > -0.1
    assert {row["store"] for row in rows} == {None, "sqlite"}
    for level in ("none", "lease"):
        count = {
            metric: cells[level, "crash", metric]["median"]
            for metric in ("sent", "handled_once", "handled_twice", "lost")
        }
        assert count["sent"] == count["handled_once"] + count["handled_twice"] + count["lost"] > 0
    assert "downing + lease" in (out / "failover.md").read_text()
    assert "<svg" in (out / "failover.svg").read_text()
    assert "failover.svg" in (out / "failover.html").read_text()


def test_failover_runs_with_the_timings_of_a_configuration(tmp_path: Path) -> None:
    result, log, file = tmp_path / "failover.json", tmp_path / "log", tmp_path / "cluster.toml"
    file.write_text('app = "missing"\nhand_over_timeout_s = 20\n')
    command = [sys.executable, "-m", "bench", "failover", "--quick", "--config", str(file)]
    command += ["--levels", "none", "--faults", "crash-unproven", "--json", str(result)]
    assert spawn(command, log).wait(timeout=240) == 0, log.read_text()
    rows = {row["metric"]: row for row in json.loads(result.read_text())["rows"]}
    assert rows["unavailable_s"]["median"] > 20


def test_failover_partitions_with_proxies(tmp_path: Path) -> None:
    """Instances overlap at level none, with a warning, and never with a lease and the crash
    guard."""
    result, log = tmp_path / "failover.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "failover", "--quick", "--network", "proxies"]
    command += ["--levels", "none,lease+guard", "--faults", "partition", "--json", str(result)]
    assert spawn(command, log).wait(timeout=240) == 0, log.read_text()
    rows = json.loads(result.read_text())["rows"]
    worst = {(row["level"], row["metric"]): row["max"] for row in rows}
    assert worst["none", "not_warned"] == 0
    for metric in ("acting_overlap_s", "authoritative_overlap_s"):
        assert worst["none", metric] > 0
        assert worst["lease+guard", metric] == 0


def test_failover_runs_with_the_strategy_store(tmp_path) -> None:
    result, log, config = (tmp_path / file for file in ("result.json", "log", "cluster.toml"))
    config.write_text('downing = "store"')
    flags = [f"--config={config}", "--levels=downing", "--faults=partition", f"--json={result}"]
    command = [sys.executable, "-m", "bench", "failover", "--quick", *flags]
    assert spawn(command, log).wait(timeout=240) == 0, log.read_text()
    worst = {row["metric"]: row["max"] for row in json.loads(result.read_text())["rows"]}
    assert worst["acting_overlap_s"] == 0
