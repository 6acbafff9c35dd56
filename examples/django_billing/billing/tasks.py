"""The work itself: plain Django code."""

import random
import statistics

from django.db import transaction
from django.db.models import Sum

from billing.models import Fence, Invoice, Order, Report


def total(**filters):
    invoices = Invoice.objects.filter(**filters)
    return invoices.aggregate(cents=Sum("order__cents", default=0))["cents"]


def bill(connection, order_id):
    Invoice.objects.create(order_id=order_id)


@transaction.atomic
def write_report(day, token):
    Fence.objects.get_or_create(name="nightly")
    if not Fence.objects.filter(name="nightly", token__lte=token).update(token=token):
        raise RuntimeError(f"token {token} is stale: a later host has written")
    Report.objects.update_or_create(day=day, defaults={"cents": total(day=day)})


def forecast(customer):
    """Estimate the total of the next twelve orders, which keeps a core busy."""
    cents = list(Order.objects.filter(customer=customer).values_list("cents", flat=True)) or [0]
    return statistics.median_low(sum(random.choices(cents, k=12)) for _ in range(100_000))
