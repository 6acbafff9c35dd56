"""The sustained capacity, on which `--callers calm` and `--callers overload` base their rates."""

import json
import sys

import pytest

from bench.failover.callers_capacity import TRIALS, highest
from bench.harness.child import NotMeasuredError
from bench.harness.processes import spawn


@pytest.mark.parametrize("limit", [100, 1700, 3199])
def test_the_capacity_is_a_rate_that_held_close_to_the_limit(limit):
    assert limit - 3200 / 2**TRIALS < highest(lambda rate: rate <= limit, 3200) <= limit


def test_a_cluster_that_holds_no_rate_has_no_capacity():
    with pytest.raises(NotMeasuredError, match="even 100 asks"):
        highest(lambda _rate: False, 3200)


@pytest.mark.alone
@pytest.mark.namespaces
@pytest.mark.postgresql
@pytest.mark.parametrize(
    ("experiment", "name", "share"),
    [
        ("calm", "calm", 0.8),
        pytest.param("overload", "overload_downing", 1.05, marks=pytest.mark.long),
    ],
)
def test_the_offered_rate_is_a_share_of_the_sustained_capacity(tmp_path, experiment, name, share):
    result, log = tmp_path / "callers.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "failover", "--separate-hosts", "--quick"]
    command += ["--callers", experiment, "--levels", "downing", "--json", str(result)]
    assert spawn(command, log).wait(timeout=400) == 0, log.read_text()
    rows = {row["metric"]: row["median"] for row in json.loads(result.read_text())["rows"]}

    assert 0 < rows[f"{name}_capacity"] < rows[f"{name}_peak"]
    assert rows[f"{name}_rate"] == pytest.approx(share * rows[f"{name}_capacity"])
