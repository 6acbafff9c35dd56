"""Published results can be reproduced, have all their rounds, and hide no older figures."""

from __future__ import annotations

import argparse
import re
from pathlib import Path

from bench.__main__ import BENCHMARKS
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
