"""The shop's actors: one event-sourced cart per customer, and one payment per order.

A checkout and its payment are commits of two actors. The cart therefore calls the payment through
its outbox, which is stored with the order.
"""

from __future__ import annotations

import os
from dataclasses import dataclass, field
from typing import Annotated

from pydantic import Field

from node import (
    ActorSystem,
    DomainError,
    Entity,
    JobEnded,
    PersistentEntity,
    Run,
    command,
    job,
    message,
    on,
    query,
)

from .gateway import Gateway

PRICES = {"tea": 450, "cup": 1200, "book": 2500}  # in cents


class UnknownItemError(DomainError, name="webshop.unknown-item"):
    """The shop does not sell `item`."""

    item: str


class EmptyCartError(DomainError, name="webshop.empty-cart"):
    """There is nothing to check out."""


@dataclass
class Contents:
    """The reply that describes a cart."""

    items: dict[str, int]
    cents: int


@message("webshop.order")
class Order:
    """Event: the cart was checked out. It is also the reply."""

    order_id: str
    cents: int


@message("webshop.item-added")
class ItemAdded:
    """Event: the price is stored too, because a replay must not depend on today's prices."""

    item: str
    count: int
    cents: int


@dataclass
class CartState:
    """What a cart's events add up to."""

    items: dict[str, int] = field(default_factory=dict)
    cents: int = 0
    orders: int = 0


class Cart(PersistentEntity[CartState], name="cart", shard_count=30):
    """One customer's cart."""

    def __init__(self, cart_id: str) -> None:
        self.state = CartState()
        self._cart_id = cart_id

    def apply(self, event: ItemAdded | Order) -> None:
        """Update the state."""
        state = self.state
        match event:
            case ItemAdded():
                state.items[event.item] = state.items.get(event.item, 0) + event.count
                state.cents += event.cents
            case Order():
                state.items, state.cents = {}, 0
                state.orders += 1

    @query
    def contents(self) -> Contents:
        """Return the items and their total."""
        return Contents(self.state.items, self.state.cents)

    @command
    def add_item(self, item: str, count: Annotated[int, Field(ge=1, le=1000)] = 1) -> Contents:
        """Add an item that the shop sells."""
        if item not in PRICES:
            raise UnknownItemError(item)
        self.persist(ItemAdded(item, count, count * PRICES[item]))
        return Contents(self.state.items, self.state.cents)

    @command
    def check_out(self) -> Order:
        """Store the order and the call of its payment in one commit."""
        if not self.state.items:
            raise EmptyCartError
        order = Order(f"{self._cart_id}:{self.state.orders + 1}", self.state.cents)
        payment = self.context.entities(Payment)[order.order_id]
        self.outbox.send(payment, payment.collect.message(self._cart_id, order.cents))
        self.persist(order)
        return order


class Payment(Entity[int | None], name="payment", shard_count=30):
    """Charges the order with this id. Its state is the gateway's number for the payment."""

    def __init__(self, order_id: str, gateway: Gateway) -> None:
        self.state = None
        self._gateway = gateway

    @command(internal=True)
    def collect(self, customer: str, cents: int) -> None:
        """Store the job, which resumes on the next host after a crash."""
        self.charge.start("charge", self.context.entity_id, customer, cents)

    @job(attempts=None)
    def charge(self, run: Run, order_id: str, customer: str, cents: int) -> int:
        """Runs in a thread. The gateway's key covers a crash between the charge and its commit."""
        return self._gateway.charge(customer, cents, key=order_id)

    @on(JobEnded)
    def charged(self, ended: JobEnded) -> None:
        """A job ends once, however many attempts it took."""
        self.state = ended.result

    @query
    def number(self) -> int | None:
        """Return None until the order is charged."""
        return self.state


def setup(system: ActorSystem) -> None:
    """Offer to host carts and payments. `GATEWAY_DB` names the payment gateway's file."""
    system.host(Cart)
    system.host(Payment, Gateway(os.environ.get("GATEWAY_DB", "gateway.db")))
