"""The application's own tables."""

from django.db import models


class Order(models.Model):
    customer = models.BigIntegerField(db_index=True)
    cents = models.PositiveIntegerField()


class Invoice(models.Model):
    order = models.ForeignKey(Order, models.PROTECT)
    day = models.DateField(auto_now_add=True)


class Report(models.Model):
    day = models.DateField(primary_key=True)
    cents = models.BigIntegerField()


class Fence(models.Model):
    name = models.CharField(primary_key=True, max_length=100)
    token = models.BigIntegerField(default=0)
