"""Guides describe no past release, and the page of formats has true versions."""

import re

from lease import membership, sqlite_tables
from lease.version import VERSION
from node.client import protocol
from node.control.crash_guard import guard_file
from node.control.discovery import record, state_file
from node.journal import store
from node.network.transport import wire
from tests.compat.release import COMMITS
from tests.docs.pages import page, section
from tests.style.sources import ROOT

HISTORICAL = ("upgrading.md", "support.md", "formats.md")
# The number of a release, unless it is part of an address, a value in code or a quantity.
NUMBER = "|".join(map(re.escape, COMMITS))
MENTION = re.compile(
    rf"(?i)\b(?:releases?|versions?|tenure|of|for|in|on|since|from|with|runs?|a)\s+(?:{NUMBER})(?:\.0)?"
    r"(?!\.?\d|\s+(?:[mµ]?s|%|[kMG]i?B|cores?|to\s+[\d.]+\s+m?s)(?!\w))"
)


def test_the_pattern_tells_releases_from_quantities():
    for text in ("A member of release\n0.2 refuses", "written for 0.1.", "a 0.1 receiver"):
        assert MENTION.search(text), text
    for text in ("in 0.2 s", "of 0.25", "for 0.1 % of asks", "from 0.1 to 0.4 s", "on 127.0.0.1"):
        assert not MENTION.search(text), text


def test_the_pattern_does_not_take_0_10_for_0_1():
    found = MENTION.search("since 0.10")
    assert found is None or found[0] == "since 0.10"


def test_no_other_page_mentions_a_past_release():
    docs = ROOT / "docs"
    pages = [path.relative_to(docs) for path in sorted(docs.rglob("*.md"))]
    assert [
        f"{path}: {found[0]}"
        for path in pages
        if path.name not in HISTORICAL
        for found in MENTION.finditer((docs / path).read_text())
    ] == []


def test_the_table_of_formats_has_the_current_versions():
    table = section("docs/internals/formats.md", "Protocol and format versions")
    shown = dict(re.findall(r"(?m)^\| ([^|]+) \| (\d+(?: to \d+)?) \|$", table))
    assert shown.pop("Data lane") == f"{wire.DATA_VERSION_MIN} to {wire.DATA_VERSION_MAX}"
    current = {
        "Control lane": wire.WIRE_VERSION,
        "Clients": protocol.VERSION,
        "Journal": store.FORMAT,
        "Lease and entity tables": sqlite_tables.FORMAT,
        "Discovery record": record.FORMAT,
        "Membership record": membership.FORMAT,
        "State directory": state_file.FORMAT,
        "Guard file": guard_file.VERSION,
    }
    assert {name: int(shown[name]) for name in current} == current


def test_the_changelog_begins_with_the_safety_fixes_and_has_one_ordered_checklist():
    headings = re.findall(r"(?m)^###? (.+)", page("CHANGELOG.md"))
    assert headings[0].startswith(f"{VERSION.removesuffix('.dev0')} (")
    assert headings[1:3] == ["Safety fixes", f"Upgrading from {list(COMMITS)[-1]}"]
    numbers = [int(each.partition(".")[0]) for each in headings[1:] if each[0].isdecimal()]
    assert numbers == list(range(1, len(numbers) + 1))
    assert headings[3 + len(numbers)] == "Rolling back"
