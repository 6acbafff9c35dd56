"""The data of the workloads `state` and `map`, for every side. Standard library only."""

from __future__ import annotations

import itertools
import random
import uuid
from dataclasses import dataclass, field

STATE_ITEMS = 68  # tenure stores them in 5.0 kB
MAP_ITEMS = 300
WORDS = ("steel", "oak", "linen", "desk", "lamp", "shelf", "black", "white", "large", "folding")

_turns = itertools.count()


@dataclass
class Item:
    """Each write adds 1 to the `shipped` of one item."""

    product_id: str
    title: str
    cents: int
    ordered: int
    shipped: int = 0


@dataclass
class Order:
    customer: str = ""
    address: str = ""
    items: list[Item] = field(default_factory=list)


def new_order(number: int, items: int) -> Order:
    """The values vary, because PostgreSQL would compress identical items to almost nothing."""
    rng = random.Random(number)

    def new_item() -> Item:
        product_id, title = uuid.UUID(int=rng.getrandbits(128)), " ".join(rng.sample(WORDS, 5))
        return Item(str(product_id), title, rng.randrange(100, 50_000), rng.randrange(1, 20))

    address = f"{number} Harbour Street, Bristol"
    return Order(f"customer-{number}", address, [new_item() for _ in range(items)])


def next_place(items: int) -> int:
    """Take the items in turn, so that concurrent writes to one map change different entries."""
    return next(_turns) % items
