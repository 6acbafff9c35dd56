"""The comparison of wrappers judges them by acts, and fails for an overlap under `acquire`."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest

from bench.failover.contest.command import Tally
from bench.failover.wrappers.results import metrics_of, tables
from bench.failover.wrappers.trial import FAULTS
from bench.harness.processes import ROOT, ProcessGroup
from bench.reporting import report
from tests.docs.pages import page


def rows_of(name: str, step: str, *rounds: dict[str, float]) -> list[report.Row]:
    """Each round gives the figures that are not 0."""
    tally = Tally({name: ["idle", step]}, len(rounds), metrics_of)
    for figures in rounds:
        for one in ("idle", step):
            tally.record(name, one, dict.fromkeys(metrics_of(name, one), 0) | figures)
    return tally.rows()


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.parametrize(("name", "code"), [("acquire", 1), ("etcdctl", 0)])
def test_one_late_act_fails_the_run_only_if_it_is_tenures(name, code, fault) -> None:
    assert report.exit_code(rows_of(name, fault, {}, {}, {})) == 0
    assert report.exit_code(rows_of(name, fault, {}, {"late_acts": 1}, {})) == code


def test_every_round_is_held_to_the_targets_without_failing_the_run() -> None:
    def missed(**figures: float) -> list[str]:
        rows = rows_of("acquire", "term", {}, figures, {})
        assert report.exit_code(rows) == 0
        return [row.metric for row in rows if row.met is False]

    assert missed(pss_mb=35, handover_s=0.5) == []
    assert missed(pss_mb=36, handover_s=0.6) == ["acquire_idle_pss_mb", "acquire_term_handover_s"]


@pytest.mark.parametrize(
    ("successors", "text"), [(0, "no successor in 14 s"), (1, "a successor in some rounds")]
)
def test_an_ignored_sigterm_is_not_shown_as_a_short_gap(successors: int, text: str) -> None:
    faults, _costs = tables(rows_of("etcdctl", "term", {}, {"successors": successors}))
    assert faults.splitlines()[2:] == [f"| SIGTERM to the wrapper | {text} | 0 |"]


def test_the_manual_shows_the_committed_results_and_they_meet_their_targets() -> None:
    published = json.loads((ROOT / "bench/results/one-instance.json").read_text())
    rows = [report.Row(**row) for row in published["rows"]]
    assert [row.metric for row in rows if row.error or row.met is False] == []
    faults, costs = tables(rows)
    assert f"\n\n{faults}\n\n" in page("docs/benchmarks.md")
    assert f"\n\n{faults}\n\n{costs}\n\n" in page("bench/results/one-instance.md")


@pytest.mark.core
@pytest.mark.etcd
@pytest.mark.namespaces
def test_a_short_run_reports_the_planted_overlap_and_no_other(tmp_path: Path) -> None:
    command = [
        sys.executable,
        "-m",
        "bench",
        "one-instance",
        "--quick",
        "--only",
        "acquire,planted",
    ]
    command += ["--faults", "wrapper,pause", "--results", str(tmp_path)]
    with ProcessGroup(tmp_path) as group:
        run = group.spawn("run", command, TMPDIR=str(tmp_path))
        assert group.wait_end(run, 500) == 1, run.log()
    rows = json.loads((tmp_path / "one-instance.json").read_text())["rows"]
    assert [row for row in rows if "error" in row] == []
    late = [row["metric"] for row in rows if row["is_guard"] and row["max"]]
    assert late == ["planted_wrapper_late_acts", "planted_pause_late_acts"]
