"""The checker of job queues accepts correct histories, and names each kind of anomaly."""

import pytest

from node.testkit.campaigns.persistence_checker import Verdict
from node.testkit.campaigns.persistence_queues import Tracked, check_queues
from node.testkit.campaigns.persistence_streams import Stored


@pytest.mark.parametrize(
    ("history", "rows", "anomalies"),
    [
        ("ran a, ran a, done a, cancelled b", 0, set()),
        ("cleared 1, ran a, done a", 0, set()),
        ("ran a, ran b, done a, done b", 0, {"queue_out_of_order"}),
        ("ran a, done a, done a, cancelled b", 0, {"queue_out_of_order"}),
        ("done a, cancelled b", 0, {"queue_out_of_order"}),
        ("cleared 0, cancelled a, cancelled b", 0, {"queue_out_of_order"}),
        ("ran a, done a", 0, {"queue_unfinished"}),
        ("cancelled a, cancelled b", 1, {"queue_unfinished"}),
    ],
)
def test_queued_jobs_must_run_in_turn_and_end_once(history, rows, anomalies):
    events = [
        Tracked(what, "q", count=int(name)) if what == "cleared" else Tracked(what, "q", name)
        for what, name in map(str.split, f"queued a, queued b, {history}".split(","))
    ]
    verdict = Verdict()
    check_queues(verdict, Stored({"0": events}, rows), is_drained=True)
    assert verdict.anomalies.keys() == anomalies
