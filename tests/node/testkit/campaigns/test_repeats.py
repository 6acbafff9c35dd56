"""The checker of inner calls and steps, and the injected bugs that it must detect."""

import pytest

from node import Settings
from node.testkit.campaigns.persistence import PersistentWorld
from node.testkit.campaigns.persistence_checker import Verdict
from node.testkit.campaigns.persistence_repeats import Booked, check_repeats
from node.testkit.campaigns.persistence_streams import Stored
from node.testkit.campaigns.repeats_sabotage import SABOTAGES
from node.testkit.campaigns.sabotage import sabotage

ANOMALY_OF = {
    "random-inner-keys": "calls_repeated",
    "commands-not-begun": "calls_repeated",
    "undone-calls-replayed": "orders_unfilled",
    "wake-up-lost": "orders_unfilled",
    "steps-not-replayed": "orders_unfilled",  # the job is parked
}


@pytest.mark.parametrize(
    ("booked", "reports", "rows", "anomalies"),
    [
        ("pair,pair,release", ["pair@2,pair@1,release@3"], 0, set()),
        ("hold,undo hold@1,hold", ["hold@3"], 0, set()),
        ("hold,hold", ["hold@2"], 0, {"calls_repeated"}),
        ("hold,undo hold@1,undo hold@1,hold", ["hold@4"], 0, {"calls_repeated"}),
        ("hold,undo hold@1", ["hold@1"], 0, {"calls_diverged"}),
        ("pair", ["pair@1,pair@1"], 0, {"calls_diverged"}),
        ("take 5", ["take 6@1"], 0, {"calls_diverged"}),
        ("hold", ["hold@1", "hold@1"], 0, {"calls_diverged"}),
        ("release,pair", ["pair@2,release@1"], 0, {"cleaned_up_early"}),
        ("hold", [], 0, {"orders_unfilled"}),
        ("hold", ["hold@1"], 1, {"orders_unfilled"}),
    ],
)
def test_an_order_must_report_exactly_what_it_has_booked(booked, reports, rows, anomalies):
    filled = [Booked("o", "filled", tuple(each.split(","))) for each in reports]
    events = {
        "0": [Booked("o", "placed"), *filled],
        "supplier": [Booked("o", what) for what in booked.split(",")],
    }
    verdict = Verdict()
    check_repeats(verdict, Stored(events, rows), is_drained=True)
    assert verdict.anomalies.keys() == anomalies


@pytest.mark.parametrize(
    ("abandoned", "anomalies"), [(0, {"orders_unfilled": 2}), (1, {"orders_unfilled": 1}), (2, {})]
)
def test_a_call_that_has_begun_must_end_or_be_reported(abandoned, anomalies):
    events = {"supplier": [Booked("o", "hold"), Booked("p", "hold")]}
    verdict, counters = Verdict(), [{"begun commands: abandoned": abandoned}]
    check_repeats(verdict, Stored(events, 0), is_drained=True, counters=counters)
    assert verdict.anomalies == anomalies


@pytest.mark.slow
@pytest.mark.parametrize("bug", SABOTAGES)
def test_an_injected_bug_causes_its_anomaly(bug, monkeypatch):
    def anomalies(seed):
        with PersistentWorld(seed, Settings(downing="none"), 3) as world:
            world.run_scenario()
            return world.verdict.anomalies

    monkeypatch.setattr("node.testkit.campaigns.persistence.DRAINED_WITHIN_S", 60.0)
    with sabotage(bug):
        assert any(anomalies(seed)[ANOMALY_OF[bug]] for seed in range(20))
