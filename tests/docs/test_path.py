"""The pages of a new user's path link to each other."""

import re

from tests.docs.pages import markers, page, section

NAMES = (
    "getting-started",
    "how-it-works",
    "state",
    "jobs",
    "feeds",
    "testing",
    "production",
)
PATH = [f"docs/{name}.md" for name in NAMES]


def test_the_index_and_each_page_lead_along_the_path():
    assert f"]({PATH[0]})" in section("README.md", "Documentation")
    (required,) = re.findall(r"- \*\*A service with state.*", page("docs/README.md"))
    shortest = re.findall(r"\]\((.+?)\.md\)", required)
    assert shortest == [name for name in NAMES if name in shortest]
    assert re.findall(r"(?m)^Next: .*\((.+)\.md\)", "".join(map(page, PATH))) == [*NAMES[1:]]


def test_the_overview_has_no_untested_example():
    assert markers("docs/how-it-works.md", "python") == []
