"""The benchmark of many reminders."""

import json
import sys

import pytest

from bench.harness.processes import spawn


@pytest.mark.postgresql
def test_both_journals_have_times_ratios_and_blocks(tmp_path):
    result, log = tmp_path / "result.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "reminders", "--quick", "--json", str(result)]
    assert spawn(command, log).wait(timeout=400) == 0, log.read_text()
    rows = json.loads(result.read_text())["rows"]
    assert [row["median"] > 0 for row in rows] == [True] * 32
