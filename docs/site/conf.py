"""Sphinx's settings for the pages that `python -m docs.site.sources` writes."""

import re
from typing import Any

from sphinx.ext.napoleon.docstring import GoogleDocstring

from lease.version import VERSION

project = "tenure"
release = VERSION
extensions = ["myst_parser", "sphinx.ext.autodoc"]

myst_heading_anchors = 6  # the anchors that Git hosts give to headings
smartquotes = False  # it would turn the two hyphens of a flag into a dash
highlight_language = "text"
# Result files and source files are reached by links, not through the sidebar. A code block that
# the highlighter cannot parse is still shown. Any other warning fails the build.
suppress_warnings = ["toc.not_included", "misc.highlighting_failure"]

autodoc_member_order = "bysource"
autodoc_use_type_comments = False
add_module_names = False
python_use_unqualified_type_names = True
maximum_signature_line_length = 110
toc_object_entries_show_parents = "hide"

html_theme = "furo"
html_title = f"tenure {VERSION}"
html_copy_source = False
html_show_copyright = False
html_static_path = ["static"]
html_css_files = ["tables.css"]


def convert_code_spans(
    app: Any, kind: str, name: str, value: Any, _: Any, lines: list[str]
) -> None:
    """Docstrings mark code with single backticks, as Markdown does; Sphinx expects double ones."""
    text = re.sub(r"(?<!`)`([^`]+)`(?!`)", r"``\1``", "\n".join(lines))
    lines[:] = re.sub(r"(``[^`]+``)(\w?)", _separate_suffix, text).split("\n")


def link_pages(app: Any, kind: str, name: str, value: Any, _: Any, lines: list[str]) -> None:
    """Turn a path such as docs/state.md into a link."""
    lines[:] = [re.sub(r"\b(docs/[\w/-]+)\.md(#[\w-]+)?", r":doc:`/\1`", line) for line in lines]


def parse_sections(app: Any, kind: str, name: str, value: Any, _: Any, lines: list[str]) -> None:
    """Format `Args:` and `Raises:`. As an extension, Napoleon would also take the words before a
    colon in an attribute's description for its type."""
    if kind not in ("attribute", "property"):
        lines[:] = GoogleDocstring(lines, what=kind).lines()


def _separate_suffix(span: re.Match[str]) -> str:
    return f"{span[1]}\\ {span[2]}" if span[2] else span[1]


def setup(app: Any) -> None:
    """Convert each docstring before its sections are parsed."""
    app.connect("autodoc-process-docstring", convert_code_spans, priority=100)
    app.connect("autodoc-process-docstring", link_pages, priority=110)
    app.connect("autodoc-process-docstring", parse_sections, priority=120)
