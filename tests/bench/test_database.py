"""Quick runs of the comparison with PostgreSQL, and of the cost of imports."""

import json
import sys

import pytest

from bench.harness.processes import spawn
from bench.persistence.database.command import COMPARISONS


def medians_of(tmp_path, name, *flags):
    result, log = tmp_path / "result.json", tmp_path / "log"
    outputs = ["--json", str(result), "--results", str(tmp_path)]
    command = [sys.executable, "-m", "bench", name, "--quick", *flags, *outputs]
    assert spawn(command, log).wait(timeout=400) == 0, log.read_text()
    assert f"python -m bench {name}" in (tmp_path / f"{name}.md").read_text()
    return {row["metric"]: row["median"] for row in json.loads(result.read_text())["rows"]}


@pytest.mark.postgresql
def test_each_ratio_divides_the_rates_of_its_two_sides(tmp_path):
    medians = medians_of(tmp_path, "database")

    for other in ("sql", "transaction", "messages"):
        for workload in COMPARISONS[other].targets:
            theirs = medians[f"{workload.replace('memory', 'read')}_{other}"]
            expected = medians[f"{workload}_methods"] / theirs
            assert medians[f"{workload}_vs_{other}"] == pytest.approx(expected, rel=0.02)
    assert medians["python_calls"] > medians["cold_requests"] >= 2


@pytest.mark.postgresql
@pytest.mark.parametrize("other", ["release", "release_methods", "release_production"])
def test_the_programs_also_run_on_the_previous_release(tmp_path, other):
    medians = medians_of(tmp_path, "database", "--against", other)

    assert all(medians[f"{workload}_vs_{other}"] > 0 for workload in COMPARISONS[other].targets)


@pytest.mark.postgresql
def test_sizing_finds_the_resources_of_a_write_and_of_an_entity(tmp_path):
    medians = medians_of(tmp_path, "sizing")

    assert medians["records_all_memory"] > medians["write_all_memory"] > 1000
    assert medians["write_many_wal"] > medians["receipt"] > 50
    assert medians["connections"] >= 3


@pytest.mark.postgresql
def test_waiting_jobs_are_replayed_and_woken_and_survive_a_kill(tmp_path):
    medians = medians_of(tmp_path, "waits")

    expected = medians["cold_command"] / medians["cold_write"]
    assert medians["cold_command_ratio"] == pytest.approx(expected, rel=0.02)
    assert medians["cold_command_requests"] > medians["cold_write_requests"] >= 2
    assert medians["spread_replay_requests"] > medians["burst_replay_requests"] > 0
    assert medians["long_loop_replay"] > 0
    assert (medians["sleeps_lost"], medians["sleeps_doubled"]) == (0, 0)


@pytest.mark.slow
def test_imports_are_divided_by_those_of_the_dependencies(tmp_path):
    medians = medians_of(tmp_path, "imports")

    for name in ("Client", "ActorSystem"):
        expected = medians[name] / medians["dependencies"]
        assert medians[f"{name} / dependencies"] == pytest.approx(expected, rel=0.02)
