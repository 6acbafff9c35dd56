"""The web site. It has no authentication, to keep the example short."""

import uuid

from django.db import connection, transaction
from django.forms import modelform_factory
from django.http import JsonResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from billing.actors import Billing, Statement
from billing.models import Order
from node import AskTimeoutError, JobNotFoundError
from proj import cluster

OrderForm = modelform_factory(Order, fields=["cents"])


@require_POST
def place_order(request, customer):
    form = OrderForm(request.POST, instance=Order(customer=customer))
    if not form.is_valid():
        return JsonResponse(form.errors, status=400)
    billing = cluster.client.entities(Billing)[str(customer)]
    with transaction.atomic():
        order = form.save()
        cluster.client.send_in(connection, billing.submit.message(order.id))
    return JsonResponse({"order": order.id}, status=201)


@require_POST
def request_statement(request, customer):
    task_id = str(uuid.uuid4())
    cluster.client.entities(Statement)[str(customer)].begin(task_id, customer)  # stores the job
    return redirect(read_statement, customer, task_id)


def read_statement(request, customer, task_id):
    statement = cluster.client.entities(Statement)[str(customer)]
    try:
        return JsonResponse({"cents": statement.add_up.result(str(task_id), timeout_s=5)})
    except AskTimeoutError:
        return JsonResponse({"status": "pending"}, status=202)
    except JobNotFoundError:
        return JsonResponse({"status": "unknown"}, status=404)
