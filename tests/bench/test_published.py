"""Published results can be reproduced, and meet their guards."""

from __future__ import annotations

import argparse
import re

from bench.__main__ import BENCHMARKS
from bench.harness.processes import ROOT
from bench.reporting.pages import TABLE_HEAD


def test_documented_commands_parse() -> None:
    commands = re.findall(r"(?m)^python -m bench (.+)", (ROOT / "bench/README.md").read_text())
    assert commands
    for name, *words in map(str.split, commands):
        parser = argparse.ArgumentParser(allow_abbrev=False)
        BENCHMARKS[name][0].add_arguments(parser)
        parser.parse_args(words)


def test_published_pages_show_guards_and_miss_none() -> None:
    for path in (ROOT / "bench/results").glob("*.md"):
        assert TABLE_HEAD in path.read_text(), path
        assert "**missed**" not in path.read_text(), path
