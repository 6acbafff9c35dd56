"""Run these with `pytest` in this directory."""

import time
import uuid
from datetime import date

import pytest
from django.db import transaction

from billing import tasks
from billing.actors import Billing, Forecast, Nightly
from billing.models import Invoice, Order, Report


def billed(count):
    """Wait for this many invoices, and return the amounts of all."""
    deadline = time.monotonic() + 60
    while Invoice.objects.count() < count:
        assert time.monotonic() < deadline, "an order was not billed"
        time.sleep(0.05)
    return [each.order.cents for each in Invoice.objects.order_by("id")]


def add_invoice(cents):
    return Invoice.objects.create(order=Order.objects.create(customer=7, cents=cents))


def test_orders_are_billed_in_order(client, cluster):
    for cents in (300, 100, 200):
        client.post("/customers/7/orders", {"cents": cents})
    assert billed(3) == [300, 100, 200]


def test_a_rollback_starts_no_job(client, cluster):
    with transaction.atomic():
        assert client.post("/customers/7/orders", {"cents": 1}).status_code == 201
        transaction.set_rollback(True)
    client.post("/customers/7/orders", {"cents": 2})
    assert billed(1) == [2]
    cluster.entities(Billing)["7"].bill.result("orders")  # waits until the queue is empty
    assert Invoice.objects.count() == 1


def test_an_invalid_order_is_refused(client, db):
    assert client.post("/customers/7/orders", {"cents": "many"}).status_code == 400


def test_a_job_that_fails_after_its_commit_bills_once(client, cluster, monkeypatch):
    def fail():
        raise ConnectionError("the reply to the commit was lost")

    def bill(connection, order_id, bill=tasks.bill):
        bill(connection, order_id)
        transaction.on_commit(fail)

    monkeypatch.setattr(tasks, "bill", bill)
    for cents in (500, 600):
        client.post("/customers/7/orders", {"cents": cents})
    assert billed(2) == [500, 600]


def test_a_statement_returns_its_result(client, cluster):
    add_invoice(500)
    assert client.post("/customers/7/statements", follow=True).json() == {"cents": 500}
    assert client.get(f"/customers/7/statements/{uuid.uuid4()}").status_code == 404


def test_a_forecast_reads_the_test_database(cluster):
    Order.objects.create(customer=7, cents=500)
    forecast = cluster.entities(Forecast)["7"]
    forecast.begin("year", 7)
    assert forecast.simulate.result("year") == 6000


def test_the_report_adds_up_a_day(cluster):
    nightly = cluster.singleton(Nightly)
    nightly.run_now(add_invoice(500).day)
    nightly.report.result("days")
    assert Report.objects.get().cents == 500


def test_a_former_host_cannot_write(db):
    tasks.write_report(date(2030, 1, 1), token=9)
    with pytest.raises(RuntimeError, match="stale"):
        tasks.write_report(date(2030, 1, 2), token=7)
    assert Report.objects.count() == 1
