"""The benchmark of SQL transactions, without the peers, which it would have to install."""

import json
import sys

import pytest

from bench.harness.child import NotMeasuredError
from bench.harness.databases import open_store
from bench.harness.processes import spawn
from bench.persistence.sql_calls import sides

pytestmark = [pytest.mark.postgresql, pytest.mark.linux("the benchmark reads /proc")]


def test_a_quick_run_measures_each_part(tmp_path):
    result, log = tmp_path / "result.json", tmp_path / "log"
    outputs = ["--json", str(result), "--results", str(tmp_path)]
    command = [sys.executable, "-m", "bench", "sql", "--quick", "--no-peers", *outputs]
    assert spawn(command, log).wait(timeout=400) == 0, log.read_text()

    medians = {row["metric"]: row["median"] for row in json.loads(result.read_text())["rows"]}
    for name in ("delay_tenure", "backlog_tenure", "after_pause", "steps_many_tenure"):
        assert medians[name] > 0
    for ratio, above, below in (
        ("spread_time_growth", "spread_time_large", "spread_time_small"),
        ("hot_memory_growth", "hot_memory_large", "hot_memory_small"),
        ("healthy_growth", "healthy_beside", "healthy_alone"),
    ):
        assert medians[ratio] == pytest.approx(medians[above] / medians[below], rel=0.01)
    assert (tmp_path / "sql.md").read_text().count("python -m bench sql --only") == 5


async def test_a_call_that_is_handled_twice_fails_the_run(tmp_path):
    with open_store("postgresql", tmp_path) as store:
        async with sides.started(sides.TENURE, store) as side:
            await side.commit("a")
            assert len(await side.delays_s()) == 1
            (handled,) = tmp_path.glob("*.handled")
            handled.write_text(2 * handled.read_text())
            await side.commit("a")
            with pytest.raises(NotMeasuredError, match="call 0 twice"):
                await side.delays_s()
