"""The manual's failover comparison shows the committed results."""

from __future__ import annotations

import json
import re

from bench.failover.contest.results import CRASH_GUARD_GAP_S, Results
from bench.failover.contest.roster import FAULTS
from bench.harness.processes import ROOT
from bench.reporting.report import Row
from tests.docs.pages import page, section

# Each row of the README's table: a phrase of its label, and its metric in the two benchmarks.
HEADLINES = [
    ("under the supervisor", "supervised", "tenure_process"),
    ("without a supervisor", "container", "tenure_container"),
    ("in a sidecar", "sidecar", "tenure_sidecar_container"),
    ("Machine lost", "lost", "tenure_lost"),
    ("Two of three", "majority", None),
]


def peer_rows() -> list[Row]:
    published = json.loads((ROOT / "bench/results/failover-peers.json").read_text())
    return [Row(**row) for row in published["rows"]]


def level_gap_s(fault: str, level: str) -> float:
    """The median on PostgreSQL, whose sections follow those of other stores and strategies."""
    pattern = rf"`lan_{fault}_{level}_singleton_s` \| ([\d.]+) s"
    return float(re.findall(pattern, page("bench/results/failover-hosts.md"))[-1])


def test_the_tables_are_those_of_the_committed_results() -> None:
    tables = Results(peer_rows()).tables()
    assert len(tables) == 5
    for path in ("docs/benchmarks.md", "bench/results/failover-peers.md"):
        for table in tables:
            assert f"\n\n{table}\n\n" in page(path), path


def test_the_published_crash_guard_meets_its_targets_and_is_faster_than_restate() -> None:
    rows = peer_rows()
    assert [row.metric for row in rows if row.error or row.met is False] == []
    medians = {row.metric: row.median for row in rows}
    for gap_s in (medians["tenure_sidecar_container_gap_s"], level_gap_s("sibling", "lease")):
        assert gap_s <= CRASH_GUARD_GAP_S
        assert gap_s < medians["restate_container_gap_s"]


def test_the_table_of_the_readme_has_the_measured_gaps_and_agrees_with_the_chart() -> None:
    chart = {row.metric: row.median for row in peer_rows()}
    lines = section("README.md", "Protection levels").splitlines()
    for phrase, fault, contestant in HEADLINES:
        [line] = [line for line in lines if line.startswith("|") and phrase in line]
        gaps_s = [level_gap_s(fault, level) for level in ("none", "downing", "lease")]
        if contestant:
            gaps_s[-1] = chart[f"{contestant}_gap_s"]
        rounded = [f"{gap_s:.2f}" if gap_s < 1 else f"{gap_s:.2g}" for gap_s in gaps_s]
        assert line.strip("| ").split(" | ")[1:] == rounded


def test_the_published_run_has_no_late_act_under_the_defaults() -> None:
    worst = {row.metric: row.max for row in peer_rows()}
    assert worst["advisory_block_late_acts"] > 0
    assert [worst[f"tenure_{fault}_late_acts"] for fault in FAULTS] == [0] * len(FAULTS)
