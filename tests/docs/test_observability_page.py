"""docs/http-api.md and the list of counters have every metric and event that a member produces."""

import fnmatch
import re

import pytest

from docs.site import counters, sources
from node import Why
from node.management.metrics import metric_name
from tests.api import observed, promised
from tests.api.intended import REMOVED_METRICS
from tests.docs.pages import page
from tests.style.sources import ROOT

PAGE = page("docs/http-api.md")
COUNTERS = counters.page(page(str(sources.COUNTERS)))
PACKAGES = ("node", "gossip", "downing", "singleton", "sharding", "lease")
FILES = [path for name in PACKAGES for path in (ROOT / name).rglob("*.py")]
# `tenure journal copy` counts rows, and does not run in a member.
SOURCE = "".join(path.read_text() for path in FILES if path.parent.name != "copying")


def part(heading):
    """The text of a second-level section, with its subsections."""
    return PAGE.split(f"\n## {heading}\n")[1].split("\n## ")[0]


def listed(text):
    """The names in the first column of the tables in `text`."""
    cells = re.findall(r"(?m)^\| ([^|]+) \|", text)
    return set(re.findall(r"`([\w*]+)`", "".join(cells)))


def bare(counter):
    return metric_name(counter).removeprefix("tenure_")


@pytest.fixture(scope="module")
def scraped(tmp_path_factory):
    """The metric families that a real member with a lease store and a journal serves."""
    routes = ["GET /metrics", "POST /cluster/leave"]
    directory = tmp_path_factory.mktemp("member")
    flags = ["--journal", f"sqlite://{directory}/journal.db"]
    return observed.observe_member(directory, routes, *flags, app="setup_with_journal")["metrics"]


@pytest.mark.slow
def test_gauges_and_their_labels_match_a_real_member(scraped):
    subjects = re.findall(r"(?m)^- (`.+?`): ", part("Metrics"))
    rows = re.findall(r"`(tenure_\w+)([^`]*)`", "".join(subjects))
    assert {name: set(re.findall(r"\w+", labels)) for name, labels in rows} == {
        name: set(family["samples"][0].split()[1:]) - {"le"}
        for name, family in scraped.items()
        if family["type"] != "counter"
    }


@pytest.mark.slow
def test_counters_of_a_real_member_are_documented(scraped):
    patterns = listed(COUNTERS)
    names = [name for name, family in scraped.items() if family["type"] == "counter"]
    assert names
    assert [n for n in names if not any(fnmatch.fnmatch(n, f"tenure_{p}") for p in patterns)] == []


def test_counters_that_appear_on_first_use_are_documented():
    """The source omits prefixes such as `lease_`, which are added when counters are collected."""
    literals = re.findall(r'(?<!parse_)count\("([^"/]+)"', SOURCE)
    literals += re.findall(r'(?<![a-z])(?:counters|counts|ignored)\["([^"/]+)"\]', SOURCE)
    released = [
        name
        for name, metric in promised.released()["counters"].items()
        if "{" not in name and metric not in REMOVED_METRICS
    ]
    names = {bare(name) for name in (*literals, *released, *Why.__members__) if bare(name) != "_"}
    documented = set(re.findall(r"`(?:downing_|lease_)?(\w+)`", COUNTERS))
    names -= {"invalid_client_data", "limited_steps"}  # under `refused_*`; a count of `erase-type`
    assert names - documented - listed(COUNTERS) == set()


@pytest.mark.slow
def test_documented_counters_exist_in_the_source(scraped):
    literals = {bare(text) for text in re.findall(r'"([\w :-]+)(?=")', SOURCE)}
    known = literals | {prefix + name for prefix in ("downing_", "lease_") for name in literals}
    known |= {name.removeprefix("tenure_") for name in scraped}
    known |= {"control_links_lost", "data_links_lost"}  # built from the lane's name
    assert {name for name in listed(COUNTERS) if "*" not in name} - known == set()


def test_the_link_to_the_counters_leads_to_their_page():
    site = sources.Sources(ROOT)
    place = site.add(sources.COUNTERS)
    assert "](site/counters.toml)" in PAGE
    assert site.files[place] == COUNTERS
    assert "| `ask_timeouts`, `ask_failures` | This member's asks" in COUNTERS


@pytest.mark.slow
def test_history_keys_and_events_are_documented(tmp_path, expect_warning):
    expect_warning("downed")
    lines = observed.observe_history(tmp_path)
    written = {line["event"] for line in lines} | {key for line in lines for key in line}
    in_source = re.findall(r'(?:(?:self|log)\.write\(|_both\(\w+, )"(\w+)"', SOURCE)
    assert in_source
    assert {*written, *in_source} - listed(part("The event log")) == set()
