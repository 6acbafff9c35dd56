"""The pages and anchors that released programs print in errors and warnings stay in place."""

import re

import pytest

from tests.docs.pages import page

PRINTED = [
    "custom-stores.md",
    "database-copies.md#moving-to-another-database",
    "journal-stores.md#a-renamed-schema",
    "journal-stores.md#postgresql",
    "postgresql.md",
    "postgresql.md#long-running-snapshots",
    "postgresql.md#privileges",
]


@pytest.mark.parametrize("target", PRINTED)
def test_a_printed_link_leads_somewhere(target):
    name, _, anchor = target.partition("#")
    headings = re.findall(r"(?m)^#+ (.+)$", page(f"docs/{name}"))
    anchors = [re.sub(r"[^\w -]", "", each.lower()).replace(" ", "-") for each in headings]
    assert not anchor or anchors.count(anchor) == 1
