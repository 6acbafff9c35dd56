"""The checker of feeds, seeded simulations, and the injected bugs that they must detect."""

import json

import pytest

from node import Settings
from node.testkit.campaigns import command as simulate
from node.testkit.campaigns.feeds import FeedsWorld
from node.testkit.campaigns.feeds_checker import Received, Session, Verdict, check, check_presence
from node.testkit.campaigns.feeds_sabotage import SABOTAGES
from node.testkit.campaigns.sabotage import sabotage


def received(*offsets):
    return [Received(offset, "abcde"[offset - 1]) for offset in offsets]


@pytest.mark.parametrize(
    ("deliveries", "options", "anomalies"),
    [
        (received(2, 3, 4), {}, {}),
        (received(2, 4), {}, {"skipped": 1}),
        (received(3, 4), {}, {"skipped": 1}),
        (received(1, 2, 3, 3, 4), {}, {"repeated": 2}),
        (received(3, 2, 4), {}, {"reordered": 1}),
        (received(2, 3, 4, 5), {}, {"not_durable": 1}),
        ([Received(2, "b", stored=1), *received(3, 4)], {}, {"not_durable": 1}),
        ([Received(2, "x"), *received(3, 4)], {}, {"diverged": 1}),
        (received(2), {}, {"behind": 2}),
        (received(2), {"gap_at": 4, "is_open": False}, {"false_gap": 1}),
        ([], {"gap_at": 4, "is_open": False}, {}),
    ],
)
def test_the_checker_counts_each_anomaly(deliveries, options, anomalies):
    session = Session("ann", "room", 1, deliveries, **options)
    assert check([session], {"room": "abcd"}, keep=2).anomalies == anomalies


@pytest.mark.parametrize(
    ("items", "live", "anomalies"),
    [
        ("+ann x +bob -ann", ["bob"], {}),
        ("+ann", None, {}),
        ("+ann", [], {"ghost": 1}),
        ("+ann -ann", ["ann"], {"unreported": 1}),
        ("+ann +ann -bob", ["ann"], {"reported_twice": 2}),
    ],
)
def test_the_checker_counts_each_anomaly_of_presence(items, live, anomalies):
    check_presence(verdict := Verdict(), "room", items.split(), live)
    assert verdict.anomalies == anomalies


@pytest.mark.slow
@pytest.mark.parametrize("level", ["none", "downing+lease"])
@pytest.mark.core
def test_no_level_has_a_violation(level, tmp_path):
    path = tmp_path / "runs.json"
    flags = ["--subject=feeds", f"--protection={level}", "--nodes=3", "--seeds=2", "--jobs=1"]
    assert simulate.main([*flags, f"--json={path}"]) == 0
    assert json.loads(path.read_text())["coverage_resumption"] > 0


ANOMALY_OF = {
    "push-before-commit": "not_durable",
    "resume-at-end": "skipped",
    "resume-early": "repeated",
    "reversed-pages": "reordered",
    "no-presence-scan": "ghost",
    "no-resumption": "behind",
}


@pytest.mark.slow
@pytest.mark.parametrize("bug", SABOTAGES)
def test_an_injected_bug_causes_its_anomaly(bug):
    def anomalies(seed):
        with FeedsWorld(seed, Settings(downing="keep-majority"), 3) as world:
            world.run_scenario()
            return world.feeds_verdict.anomalies

    with sabotage(bug):
        assert any(anomalies(seed)[ANOMALY_OF[bug]] for seed in range(30))


@pytest.mark.slow
@pytest.mark.parametrize("seed", [28, 57])
def test_subscribers_go_on_after_contact_returns_or_all_addresses_change(seed):
    assert simulate.main(["--subject=feeds", "--nodes=3", f"--first={seed}", "--seeds=1"]) == 0
