"""Each index lists its pages once, by the titles of the sidebar, and the manual stays short."""

from __future__ import annotations

import re

import pytest

from tests.docs.pages import page
from tests.style.sources import ROOT

DIRECTORIES = ["docs", "docs/internals"]


def entries(directory: str) -> list[tuple[str, str]]:
    """The text and target of each link to a page, in the index's table or numbered list."""
    lines = re.findall(r"(?m)^(?:\||\d+\.) .*", page(f"{directory}/README.md"))
    return re.findall(r"\[([^\]]+)\]\(([^)]+\.md)\)", "\n".join(lines))


@pytest.mark.parametrize("directory", DIRECTORIES)
def test_the_index_lists_each_page_once(directory: str) -> None:
    listed = [target for _, target in entries(directory) if "/" not in target]
    present = {path.name for path in (ROOT / directory).glob("*.md")} - {"README.md"}
    assert sorted(listed) == sorted(present)


@pytest.mark.parametrize("directory", DIRECTORIES)
def test_the_index_names_each_page_by_its_title(directory: str) -> None:
    shown = {target: f"# {text}" for text, target in entries(directory)}
    assert shown == {target: page(f"{directory}/{target}").splitlines()[0] for target in shown}


def test_the_index_of_the_examples_lists_each_entry_once() -> None:
    listed = re.findall(r"(?m)^\| \[[^\]]+\]\(([^)]+)\)", page("examples/README.md"))
    present = {path.name for path in (ROOT / "examples").glob("[!._]*")} - {"README.md"}
    assert sorted(listed) == sorted(present)


def test_the_manual_stays_within_its_budget() -> None:
    """Without a bound it grows back. To add a subject, find one that readers do not need."""
    assert sum(len(path.read_text().split()) for path in ROOT.glob("docs/**/*.md")) <= 100_000
