"""Published results can be reproduced, have all their rounds, and hide no older figures."""

from __future__ import annotations

import argparse
import re
from pathlib import Path
from unittest.mock import MagicMock

import pytest

from bench.__main__ import BENCHMARKS
from bench.failover import callers
from bench.harness.child import NotMeasuredError
from bench.harness.processes import ROOT
from bench.reporting import pages
from bench.reporting.report import Metric


def test_documented_commands_parse() -> None:
    commands = re.findall(r"(?m)^python -m bench (.+)", (ROOT / "bench/README.md").read_text())
    assert commands
    for name, *words in map(str.split, commands):
        parser = argparse.ArgumentParser(allow_abbrev=False)
        BENCHMARKS[name][0].add_arguments(parser)
        parser.parse_args(words)


def test_summary_omits_sections_of_another_version(tmp_path: Path, monkeypatch) -> None:
    page = pages.Page("page.md", "Title", "Introduction", summary=True)
    for name, version in {"old": "1.0.dev0", "new": "1.0"}.items():
        monkeypatch.setattr(pages, "version_of", {"tenure": version}.get)
        path = page.write(tmp_path, name, "command", [Metric(name, target=1).row([1], 1)])
    assert re.findall(r"`(\w+)`", path.read_text()) == ["new", "new", "old"]


@pytest.mark.parametrize(("name", "rate"), [("load", 50), ("overload", 210)])
def test_rounds_under_load_continue_after_a_failure(name: str, rate: int, monkeypatch) -> None:
    lab, caller = MagicMock(plan=callers.Plan(["none"], 3, 1, 50, 10, 1.0, 1)), MagicMock()
    caller.reply.return_value = {"rate": 100, "waits": [(1.0, 0.5)], "errors": {}}
    cluster = MagicMock(survivors=[caller, caller], stand_ins=lambda: 4)
    lab.clusters.return_value.__enter__.return_value = [cluster]
    losses = [[callers.Loss(1.0, 7.0)], NotMeasuredError("failed"), [callers.Loss(1.0, 9.0)]]
    monkeypatch.setattr(callers, "lose_machines", MagicMock(side_effect=losses))
    rows = callers.EXPERIMENTS[name][0](lab)
    assert [row.median for row in rows] == [rate, 0.5, 0.5, 0.5, 8.0, 4, 0]
    assert all((row.n, row.expected) == (2, 3) and row.error for row in rows)
