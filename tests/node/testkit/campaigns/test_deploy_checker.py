"""The checker of the deploy scenario, on histories with one known fault each."""

import pytest

from node.testkit.campaigns.persistence_checker import Verdict
from node.testkit.campaigns.persistence_deploy_checker import Stored, check_releases
from node.testkit.campaigns.persistence_releases import Noted

OPENED = Noted("opened", at_s=10)
ORDERS = [Noted(what, order) for order in "xy" for what in ("ordered", "renewed", "exported")]
INVOICES = [Noted("invoiced", "x"), Noted("invoiced", "y")]
TICKS = [Noted("ticked", at_s=30), Noted("ticked", at_s=240)]


def bills(*runs):
    return [Noted("billed", at_s=at_s, due_s=due_s) for due_s, at_s in runs]


BILLS = bills((60, 59.5), (120, 190), (240, 240))  # early by drift, and late by an outage


@pytest.mark.parametrize(
    ("changes", "anomaly"),
    [
        ({}, None),
        ({"bills": bills((60, 60), (180, 180), (240, 240))}, "runs_dropped"),
        ({"bills": BILLS[:1]}, "runs_dropped"),
        ({"ticks": TICKS[:1]}, "runs_dropped"),
        ({"bills": [BILLS[0], *BILLS]}, "runs_doubled"),
        ({"ticks": [TICKS[0], *TICKS]}, "runs_doubled"),
        ({"orders": [*ORDERS, ORDERS[1]]}, "work_repeated"),
        ({"invoices": [*INVOICES, INVOICES[1]]}, "work_repeated"),
        ({"invoices": INVOICES[:1]}, "work_unfinished"),
        ({"pending": ["a row"]}, "work_unfinished"),
        ({"invoices": INVOICES[::-1]}, "outbox_out_of_order"),
        ({"acknowledged": "xyz"}, "lost"),
    ],
)
def test_each_fault_is_reported_as_its_anomaly(changes, anomaly):
    parts = {"orders": ORDERS, "bills": BILLS, "ticks": TICKS, "invoices": INVOICES} | changes
    notes = [OPENED, *parts["orders"], *parts["bills"], *parts["ticks"]]
    stored = Stored({"0": notes}, {"0": parts["invoices"]}, parts.get("pending", []))
    check_releases(verdict := Verdict(), stored, parts.get("acknowledged", "xy"), 250.0)
    assert list(verdict.anomalies) == [anomaly] * bool(anomaly)
