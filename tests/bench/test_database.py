"""Quick runs of the benchmarks of persistence."""

import asyncio
import json
import sys
from collections import Counter
from contextlib import ExitStack

import pytest

from bench.harness.databases import open_store
from bench.harness.processes import spawn
from bench.persistence.database import sides, workloads, write_cost
from bench.persistence.database.command import COMPARISONS, Run, rows_of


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
            forms = ("", "_4", "_16") if other == "sql" and "_one" not in workload else ("",)
            name = workload.replace("memory", "read")
            theirs = max(medians[f"{name}{form}_{other}"] for form in forms)
            expected = medians[f"{workload}_methods"] / theirs
            assert medians[f"{workload}_vs_{other}"] == pytest.approx(expected, rel=0.02)
    for name in ("write_one", "write_many", "read_one", "read_many"):
        forms = ("",) if "_one" in name else ("", "_4", "_16")
        theirs = max(medians[f"{name}{form}_sql"] for form in forms)
        expected = medians[f"cold_{name}_cold"] / theirs
        assert medians[f"cold_{name}_vs_sql_cold"] == pytest.approx(expected, rel=0.02)
    assert medians["python_calls"] > medians["cold_requests"] >= 2


@pytest.mark.postgresql
def test_each_run_is_one_sample_and_the_page_says_so(tmp_path):
    medians_of(tmp_path, "database", "--against", "transaction", "--runs", "2", "--rounds", "3")

    assert {row["n"] for row in json.loads((tmp_path / "result.json").read_text())["rows"]} == {2}
    assert "Runs: 2, each with a new PostgreSQL server" in (tmp_path / "database.md").read_text()


def test_the_range_of_a_ratio_is_that_of_the_medians_of_the_runs():
    def run_of(ours):
        rates = {("write_many", "production"): ours, ("write_many", "release_production"): [10] * 3}
        return Run(rates, {case: [{"caller": 1}] * 3 for case in rates}, [])

    runs = [run_of([1, 20, 900]), run_of([30, 2, 800]), run_of([700, 70, 3])]
    ratio, *_ = rows_of("release_production", runs)

    assert (ratio.n, ratio.min, ratio.median, ratio.max) == (3, 2, 3, 7)


@pytest.mark.parametrize("kind", ["state", "map"])
@pytest.mark.parametrize("errors", [{3: -1}, {3: 1}, {3: -1, 4: 1}], ids=str)
def test_a_lost_or_doubled_write_fails_the_run(monkeypatch, kind, errors):
    stored = Counter()

    async def write(number):
        stored[number] += 1

    async def total(number):
        return stored[number]

    async def requests():
        yield {"row": "prepare", "workload": f"{kind}_many"}
        yield {"row": f"{kind}_many", "for_s": 0.001}
        yield {"row": "verify"}
        stored.update(errors)
        yield {"row": "verify"}

    said = []
    monkeypatch.setattr(workloads, "requests", requests)
    monkeypatch.setattr(workloads, "say", lambda **reply: said.append(reply))
    with pytest.raises(RuntimeError, match=f"'{kind}' to account 3"):
        asyncio.run(workloads.serve({kind: write, f"fill_{kind}": total, f"{kind}_total": total}))
    assert said.count({"verified": True}) == 1


@pytest.mark.postgresql
@pytest.mark.parametrize(
    "other", ["release", "release_methods", "release_production", "release_backlog"]
)
def test_the_programs_also_run_on_the_previous_release(tmp_path, other):
    medians = medians_of(tmp_path, "database", "--against", other)

    assert all(medians[f"{workload}_vs_{other}"] > 0 for workload in COMPARISONS[other].targets)


@pytest.mark.postgresql
@pytest.mark.parametrize("name", ["jobs", "embedded"])
def test_both_forms_of_a_job_finish(tmp_path, name):
    with open_store("postgresql", tmp_path) as store, ExitStack() as stack:
        side = sides.start(name, store, tmp_path, stack)
        side.caller.reply(120)
        for workload in COMPARISONS["dbos"].targets:
            assert side.measure(workload, 0.05)[0] > 0


@pytest.mark.postgresql
def test_sizing_finds_the_resources_of_a_write_and_of_an_entity(tmp_path):
    medians = medians_of(tmp_path, "sizing")

    assert medians["records_all_memory"] > medians["write_all_memory"] > 1000
    assert medians["write_many_wal"] > medians["receipt"] > 50
    assert medians["connections"] >= 3


@pytest.mark.postgresql
def test_capacity_measures_a_sustained_load_and_each_ceiling(tmp_path):
    medians = medians_of(tmp_path, "capacity")

    assert 1000 * medians["wal"] > medians["state"] > 150
    for rate in ("writes", "small_rows", "large_rows", "limited_steps", "full_writes", "swept"):
        assert medians[rate] > 0


@pytest.mark.postgresql
@pytest.mark.skipif(sys.version_info[:2] != write_cost.PYTHON, reason="bytecodes differ by version")
@pytest.mark.alone  # The count includes periodic work, which grows with the elapsed time.
def test_a_write_stays_within_its_budget(tmp_path):
    result, log = tmp_path / "result.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "write-cost", "--json", str(result)]
    assert spawn(command, log).wait(timeout=400) == 0, log.read_text()

    rows = json.loads(result.read_text())["rows"]
    assert [row["median"] > 0.9 * row["target"] for row in rows] == [True] * 3, "lower the budget"


@pytest.mark.slow
def test_timeouts_fire_after_their_commit(tmp_path):
    medians = medians_of(tmp_path, "timeouts")

    assert min(medians["one_job"], medians["many_entities"], medians["unfired"]) > 0


@pytest.mark.slow
def test_steps_are_compared_with_those_of_the_release(tmp_path):
    medians = medians_of(tmp_path, "step-rate")

    assert min(medians["short_jobs"], medians["long_job"], medians["long_replay"]) > 0
