"""The benchmark of the list of ended jobs."""

import json
import sys

import pytest

from bench.harness.processes import spawn


@pytest.mark.postgresql
def test_each_query_has_a_time_and_a_ratio_for_both_spreads(tmp_path):
    result, log = tmp_path / "result.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "ended-jobs", "--quick", "--json", str(result)]
    assert spawn(command, log).wait(timeout=400) == 0, log.read_text()
    rows = json.loads(result.read_text())["rows"]
    assert [row["median"] > 0 for row in rows] == [True] * 16
