"""The application's own tables."""

import uuid

from django.db import models


class Order(models.Model):
    customer = models.BigIntegerField(db_index=True)
    cents = models.PositiveIntegerField()
    is_billed = models.BooleanField(default=False)


class Invoice(models.Model):
    order = models.ForeignKey(Order, models.PROTECT)
    day = models.DateField(auto_now_add=True)


class Report(models.Model):
    day = models.DateField(primary_key=True)
    cents = models.BigIntegerField()


class Due(models.Model):  # an order that the relay has yet to submit
    order = models.ForeignKey(Order, models.CASCADE)
    key = models.UUIDField(default=uuid.uuid4)


class Fence(models.Model):
    name = models.CharField(primary_key=True, max_length=100)
    token = models.BigIntegerField(default=0)
