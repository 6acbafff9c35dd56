"""The manual's failover comparison shows the committed results."""

from __future__ import annotations

import json

from bench.failover.contest.results import Results
from bench.harness.processes import ROOT
from bench.reporting.report import Row


def rows_of(name: str) -> list[Row]:
    published = json.loads((ROOT / f"bench/results/{name}.json").read_text())
    return [Row(**row) for row in published["rows"]]


def test_the_tables_are_those_of_the_committed_results() -> None:
    tables = Results(rows_of("failover-peers")).tables()
    assert len(tables) == 4
    for page in ("docs/benchmarks.md", "bench/results/failover-peers.md"):
        for table in tables:
            assert f"\n\n{table}\n\n" in (ROOT / page).read_text(), page


def test_the_published_crash_guard_meets_its_targets_and_is_faster_than_restate() -> None:
    rows = rows_of("failover-container")
    assert [row.metric for row in rows if row.error or row.met is False] == []
    medians = {row.metric: row.median for row in rows}
    for guard in ("sidecar", "sibling"):
        assert medians[f"tenure_{guard}_container_gap_s"] < medians["restate_container_gap_s"]
    gaps, *_, sidecar = Results(rows).tables()
    for table in (gaps, sidecar):
        assert f"\n\n{table}\n\n" in (ROOT / "docs/benchmarks.md").read_text()
