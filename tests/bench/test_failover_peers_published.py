"""The manual's failover comparison shows the committed results."""

from __future__ import annotations

import json
import re

from bench.failover.contest.results import CRASH_GUARD_GAP_S, Results, rounded
from bench.failover.contest.roster import FAULTS
from bench.harness.processes import ROOT
from bench.reporting.report import Row
from tests.docs.pages import page, section

# Each row of the README's table: a phrase of its label, and its fault.
HEADLINES = [
    ("Process killed", "supervised"),
    ("Container killed", "container"),
    ("Machine lost", "lost"),
]


def peer_rows() -> list[Row]:
    published = json.loads((ROOT / "bench/results/failover-peers.json").read_text())
    return [Row(**row) for row in published["rows"]]


def level_gap_s(fault: str, level: str, subject: str = "singleton") -> float:
    pattern = rf"`lan_{fault}_{level}_{subject}_s` \| ([\d.]+) s"
    [median] = re.findall(pattern, page("bench/results/failover-hosts.md"))
    return float(median)


def test_the_tables_are_those_of_the_committed_results() -> None:
    tables = Results(peer_rows()).tables()
    assert len(tables) == 5
    assert f"\n\n{tables[0]}\n\n" in page("docs/benchmarks.md")
    for table in tables:
        assert f"\n\n{table}\n\n" in page("bench/results/failover-peers.md")


def test_the_published_crash_guard_meets_its_targets_and_is_faster_than_restate() -> None:
    rows = peer_rows()
    assert [row.metric for row in rows if row.error or row.met is False] == []
    medians = {row.metric: row.median for row in rows}
    for gap_s in (medians["tenure_sidecar_container_gap_s"], level_gap_s("sidecar", "lease")):
        assert gap_s <= CRASH_GUARD_GAP_S
        assert gap_s < medians["restate_container_gap_s"]


def test_the_table_of_the_readme_has_the_measured_gaps() -> None:
    lines = section("README.md", "Protection levels").splitlines()
    for phrase, fault in HEADLINES:
        [line] = [line for line in lines if line.startswith("|") and phrase in line]
        assert line.strip("| ").split(" | ")[1:] == [
            " / ".join(rounded(level_gap_s(fault, level, each)) for each in ("singleton", "entity"))
            for level in ("none", "downing", "lease")
        ]


def test_the_published_run_has_no_late_act_under_the_defaults() -> None:
    worst = {row.metric: row.max for row in peer_rows()}
    assert worst["advisory_block_late_acts"] > 0
    assert [worst[f"tenure_{fault}_late_acts"] for fault in FAULTS] == [0] * len(FAULTS)
