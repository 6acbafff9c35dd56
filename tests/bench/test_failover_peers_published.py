"""The manual's failover comparison shows the committed results."""

from __future__ import annotations

import json

from bench.failover.contest.results import Results
from bench.harness.processes import ROOT
from bench.reporting.report import Row


def test_the_tables_are_those_of_the_committed_results() -> None:
    published = json.loads((ROOT / "bench/results/failover-peers.json").read_text())
    tables = Results([Row(**row) for row in published["rows"]]).tables()
    assert len(tables) == 4
    for page in ("docs/benchmarks.md", "bench/results/failover-peers.md"):
        for table in tables:
            assert f"\n\n{table}\n\n" in (ROOT / page).read_text(), page
