"""The benchmark of an SQL table's query for its foreign keys."""

import json
import sys

import pytest

from bench.harness.processes import spawn


@pytest.mark.postgresql
def test_the_ratio_divides_the_times_of_the_two_catalogs(tmp_path):
    result, log = tmp_path / "result.json", tmp_path / "log"
    flags = ["--quick", "--rounds", "1", "--json", str(result)]
    process = spawn([sys.executable, "-m", "bench", "foreign-keys", *flags], log)
    assert process.wait(timeout=400) == 0, log.read_text()
    small, large, ratio = (row["median"] for row in json.loads(result.read_text())["rows"])
    assert ratio == pytest.approx(large / small, rel=0.02)
