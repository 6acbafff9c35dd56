"""Run these with `pytest` in this directory."""

import time
import uuid
from datetime import date

import pytest
from django.db import transaction

from billing import tasks
from billing.actors import Billing, Forecast, Nightly
from billing.models import Due, Invoice, Order, Report


def wait_until_billed(cluster, customer):
    deadline = time.monotonic() + 60
    while Due.objects.exists():
        assert time.monotonic() < deadline, "the relay is stuck"
        time.sleep(0.05)
    cluster.entities(Billing)[customer].bill.result("orders")  # waits until the queue is empty


def test_orders_are_billed_in_order(client, cluster):
    for cents in (300, 100, 200):
        client.post("/customers/7/orders", {"cents": cents})
    wait_until_billed(cluster, "7")
    assert [each.order.cents for each in Invoice.objects.order_by("id")] == [300, 100, 200]


def test_a_rollback_starts_no_job(client, cluster):
    with transaction.atomic():
        assert client.post("/customers/7/orders", {"cents": 1}).status_code == 201
        transaction.set_rollback(True)
    client.post("/customers/7/orders", {"cents": 2})
    wait_until_billed(cluster, "7")
    assert Invoice.objects.get().order.cents == 2


def test_an_invalid_order_is_refused(client, db):
    assert client.post("/customers/7/orders", {"cents": "many"}).status_code == 400


def test_a_repeated_job_bills_once(db):
    order = Order.objects.create(customer=7, cents=500)
    tasks.bill(order.id)
    tasks.bill(order.id)
    assert Invoice.objects.count() == 1


def test_a_statement_returns_its_result(client, cluster):
    tasks.bill(Order.objects.create(customer=7, cents=500).id)
    assert client.post("/customers/7/statements", follow=True).json() == {"cents": 500}
    assert client.get(f"/customers/7/statements/{uuid.uuid4()}").status_code == 404


def test_a_forecast_reads_the_test_database(cluster):
    Order.objects.create(customer=7, cents=500)
    forecast = cluster.entities(Forecast)["7"]
    forecast.begin("year", 7)
    assert forecast.simulate.result("year") == 6000


def test_the_report_adds_up_a_day(cluster):
    tasks.bill(Order.objects.create(customer=7, cents=500).id)
    nightly = cluster.singleton(Nightly)
    nightly.run_now(Invoice.objects.get().day)
    nightly.report.result("days")
    assert Report.objects.get().cents == 500


def test_a_former_host_cannot_write(db):
    tasks.write_report(date(2030, 1, 1), token=9)
    with pytest.raises(RuntimeError, match="stale"):
        tasks.write_report(date(2030, 1, 2), token=7)
    assert Report.objects.count() == 1
