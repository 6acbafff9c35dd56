"""The benchmark of common paths measures every row, and fails for a missed guard."""

import asyncio
import gc
import json
import sys

import pytest

from bench.harness.processes import spawn
from bench.paths import counts
from bench.paths.command import PARTS
from bench.paths.measuring import Ratio, measure
from bench.reporting.report import exit_code


@pytest.mark.parametrize(("guard", "code"), [(3.5, 0), (2.5, 1)])
def test_a_row_is_the_median_ratio_of_its_rounds_without_the_first(guard, code):
    measured, baseline = [99.0, 2.0, 12.0, 9.0], [1.0, 1.0, 4.0, 1.0]

    async def next_of(costs):
        assert not gc.isenabled()
        return costs.pop(0)

    ratio = Ratio("row", "", lambda: next_of(measured), lambda: next_of(baseline), guard=guard)
    row = asyncio.run(measure(ratio, 3))
    assert (row.min, row.median, row.max, exit_code([row])) == (2, 3, 9, code)
    assert gc.isenabled()


@pytest.mark.core
@pytest.mark.slow
async def test_the_counts_meet_their_guards():
    rows = [await measure(each, 1) async for each in counts.ratios(None)]
    assert {row.metric: row.met and row.median > 0 for row in rows} == {
        "client_modules": True,
        "cold_query_requests": True,
    }


@pytest.mark.slow
@pytest.mark.parametrize("part", PARTS)
def test_a_quick_run_measures_each_row(tmp_path, part):
    result, log = tmp_path / "paths.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "paths", "--quick", f"--parts={part}"]
    code = spawn([*command, f"--json={result}"], log).wait(timeout=280)
    assert result.exists(), log.read_text()
    rows = json.loads(result.read_text())["rows"]
    assert all(row["median"] > 0 and row["is_guard"] and "error" not in row for row in rows)
    assert code == any(not row["met"] for row in rows)  # one round on a busy machine may miss
