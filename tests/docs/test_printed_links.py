"""The pages and anchors exist that the source names, or that the latest release prints."""

import re

import pytest

from tests.docs.pages import page
from tests.style.sources import ROOT, WHEEL_PACKAGES, files

PRINTED = [
    "custom-stores.md",
    "database-copies.md#moving-to-another-database",
    "journal-stores.md#a-renamed-schema",
    "journal-stores.md#postgresql",
    "postgresql.md",
    "postgresql.md#long-running-snapshots",
    "postgresql.md#privileges",
    "projections.md#foreign-keys",
]
NAMED = {
    target
    for path in files(*WHEEL_PACKAGES, "examples")
    for target in re.findall(r"\bdocs/([\w/-]+\.md(?:#[\w-]+)?)", (ROOT / path).read_text())
}


@pytest.mark.parametrize("target", sorted({*PRINTED, *NAMED}))
def test_a_printed_link_leads_somewhere(target):
    name, _, anchor = target.partition("#")
    headings = re.findall(r"(?m)^#+ (.+)$", page(f"docs/{name}"))
    anchors = [re.sub(r"[^\w -]", "", each.lower()).replace(" ", "-") for each in headings]
    assert not anchor or anchors.count(anchor) == 1
