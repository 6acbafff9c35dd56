"""A quick run of the size benchmark reports every metric."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest

from bench.harness.processes import spawn


def rows_of(directory: Path, *words: str) -> dict[str, dict]:
    result, log = directory / "size.json", directory / "log"
    command = [sys.executable, "-m", "bench", "size", "--quick", *words]
    command += ["--json", str(result), "--results", str(directory)]
    assert spawn(command, log).wait(timeout=280) == 0, log.read_text()
    assert "Smoke test" in (directory / "size.md").read_text()
    return {row["metric"]: row for row in json.loads(result.read_text())["rows"]}


@pytest.mark.slow
def test_simulated_parts_compare_two_sizes(tmp_path: Path) -> None:
    rows = rows_of(tmp_path, "--parts", "cost,join", "--levels", "downing+lease")
    names = ("downing+lease idle", "downing+lease crash", "none join")
    assert set(rows) == {f"{name} {size}" for name in names for size in ("6", "8", "8 / 6")}
    for name in names:
        ratio = rows[f"{name} 8"]["median"] / rows[f"{name} 6"]["median"]
        assert rows[f"{name} 8 / 6"]["median"] == pytest.approx(ratio, rel=0.01)


@pytest.mark.long
def test_real_parts_report_every_metric(tmp_path: Path) -> None:
    """A stalled machine can down a member here, so this is not among the regular tests."""
    rows = rows_of(tmp_path, "--parts", "idle,kill")
    assert rows["real idle downing / none"]["median"] > 0
    assert rows["removed_s"]["median"] > 0
    assert rows["healthy_downed"]["max"] == 0
