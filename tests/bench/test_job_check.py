"""The benchmark of the check `jobs`."""

import json
import sys

import pytest

from bench.harness.processes import spawn


@pytest.mark.postgresql
@pytest.mark.linux("it reads /proc")
def test_each_database_has_times_and_a_peak_with_and_without_other_entities(tmp_path):
    result, log = tmp_path / "result.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "job-check", "--quick", "--json", str(result)]
    assert spawn(command, log).wait(timeout=400) == 0, log.read_text()
    rows = json.loads(result.read_text())["rows"]
    assert [row["median"] > 0 for row in rows] == [True] * 12
