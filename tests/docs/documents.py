"""The Markdown files whose links and examples are checked."""

from __future__ import annotations

from tests.style.sources import ROOT

DOCUMENTS = sorted(
    [
        *ROOT.glob("*.md"),
        ROOT / "bench/README.md",
        ROOT / "examples/README.md",
        ROOT / "tests/README.md",
        *(ROOT / "docs").rglob("*.md"),
    ]
)
