"""Sharded shopping carts: one actor per cart id, on one node at a time.

Start several members with `--app examples.carts:setup`. A cart starts at its first message, on the
node that hosts its shard, and is passivated after two idle minutes. It loses its in-memory items
when its shard moves. `cart.py` has a durable one, without message classes.
"""

from __future__ import annotations

from node import Actor, ActorSystem, Ask, message, on

SHARD_COUNT = 60
"""Must never change, and must be the same on all members: ids map to shards by hash."""


@message("carts.add-item", entity_id="cart_id")  # the field that holds the entity id
class AddItem(Ask[int]):
    """Add an item. The reply is the number of items in the cart."""

    cart_id: str
    item: str


class Cart(Actor):
    """One cart. Its id is the first argument, and is also in `self.context.entity_id`."""

    def __init__(self, cart_id: str) -> None:
        self.cart_id = cart_id
        self.items: list[str] = []

    @on(AddItem)
    def add(self, msg: AddItem) -> int:
        """A cart handles one message at a time. Different carts run independently."""
        self.items.append(msg.item)
        return len(self.items)


def setup(system: ActorSystem) -> None:
    """Offer to host carts. Called once on each member, before it joins.

    The result of `start` works on every member: `await carts.ask(AddItem("c-42", "book"))` or
    `await carts["c-42"].ask(…)` reaches the cart wherever it is, and waits while it moves.
    """
    system.cluster.sharding.start(type_name="cart", actor=Cart, shard_count=SHARD_COUNT)
