"""The benchmark of a restart after `kill -9`."""

import json
import sys

import pytest

from bench.harness.processes import spawn
from tests.support.guard_directory import local_tmp_path

__all__ = ["local_tmp_path"]


@pytest.mark.slow
@pytest.mark.linux("the lock gives the proof")
def test_a_setup_has_two_times_and_their_ratio(local_tmp_path):
    result, log = local_tmp_path / "result.json", local_tmp_path / "log"
    command = [sys.executable, "-m", "bench", "restart", "--quick", "--setups", "sqlite-one"]
    spawn([*command, f"--json={result}"], log, TMPDIR=str(local_tmp_path)).wait(timeout=400)
    assert result.exists(), log.read_text()
    clean, killed, ratio = (row["median"] for row in json.loads(result.read_text())["rows"])
    assert ratio == pytest.approx(killed / clean, rel=0.05)
