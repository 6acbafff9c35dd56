"""Read the documentation's pages, sections and marked code blocks."""

from __future__ import annotations

import re

from tests.style.sources import ROOT


def page(path: str) -> str:
    """The text of the page at `path`, relative to the repository root."""
    return (ROOT / path).read_text()


def section(path: str, heading: str) -> str:
    """The text between `heading` and the next heading of any level."""
    (found,) = re.findall(rf"(?ms)^#+ {re.escape(heading)}\n(.*?)(?=^#+ |\Z)", page(path))
    return found


def block(path: str, marker: str) -> str:
    """The fenced block that follows the comment `<!-- test: MARKER -->`."""
    (found,) = re.findall(rf"(?ms)^<!-- test: {marker} -->\n```\w+\n(.*?)^```$", page(path))
    return found


def markers(path: str, language: str) -> list[str]:
    """The marker of each block in `language`, or an empty string for a block without one."""
    return re.findall(rf"(?m)^(?:<!-- test: (\S+) -->\n)?```{language}$", page(path))
