"""A change of an event-sourced state outside `apply` fails its command, and a read does not."""

import asyncio
from collections import defaultdict, deque
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cached_property

import pydantic
import pytest

from node import ActorFailedError, ActorSystem, PersistentEntity, command, message, query
from node.storage.state.imprints import imprint
from node.storage.state.policies import WATCH_BYTES_MAX
from node.testkit import World


@message("outside-apply.added")
class Added:
    cents: int


class Plain:
    def __init__(self):
        self.prices = []

    @cached_property
    def total(self):
        return sum(self.prices)


@dataclass
class Lines(Plain):
    prices: list[int] = field(default_factory=list)


class Model(pydantic.BaseModel):
    prices: list[int] = []
    _reads: int = 0

    @cached_property
    def total(self):
        self._reads += 1
        return sum(self.prices)


STATES = {"plain": Plain, "dataclass": Lines, "model": Model}


class Cart(PersistentEntity, name="outside-apply.cart"):
    snapshot_every = None

    def __init__(self, entity_id: str) -> None:
        self.state = STATES[entity_id]()

    def apply(self, event: Added) -> None:
        self.state.prices.append(event.cents)
        vars(self.state).pop("total", None)

    @command
    def add(self, cents: int, times: int = 1, before: int = 0, after: int = 0) -> int:
        self.state.prices.extend([1] * before)
        self.persist(*[Added(cents)] * times)
        self.state.prices.extend([1] * after)
        return self.state.total

    @query
    def total(self) -> int:
        return self.state.total


async def shop(carts):
    for cart in (carts[name] for name in STATES):
        assert [await cart.add(1), await cart.total(), await cart.add(2)] == [1, 1, 3]
        await cart.add(0, times=WATCH_BYTES_MAX - 50)  # each takes one byte
        for mistake in ({"before": 1}, {"after": 1}):
            with pytest.raises(ActorFailedError, match="outside apply"):
                await cart.add(100, **mistake)
            assert await cart.total() == 3
        assert await cart.add(0, times=WATCH_BYTES_MAX) == 3
        assert await cart.add(4) == 7


@pytest.mark.core
@pytest.mark.slow
async def test_a_real_member_refuses_the_change_and_allows_a_cache(tmp_path):
    journal = f"sqlite://{tmp_path}/journal.db"
    async with ActorSystem(port=0, found=True, journal=journal, protection="none") as system:
        await shop(system.host(Cart))


def test_a_world_does_the_same():
    with World(1, "a", setup=[Cart]) as world:
        world.run(shop(world.until_all_up().system().entities(Cart)))


@dataclass
class Books:
    amount: Decimal = Decimal(1)
    tags: set[str] = field(default_factory=set)
    recent: deque[Lines] = field(default_factory=lambda: deque([Lines()]))
    balances: dict[str, int] = field(default_factory=lambda: defaultdict(int))
    carts: dict[str, Lines] = field(default_factory=lambda: defaultdict(Lines))
    changed: asyncio.Event = field(default_factory=asyncio.Event)


@pytest.mark.parametrize(
    ("statement", "is_seen_by_members", "is_seen_by_worlds"),
    [
        ("state.amount += Decimal('0.01')", True, True),
        ("state.tags.add('a')", True, True),
        ("state.recent[0].prices.append(1)", True, True),
        ("state.balances['ann'] += 1", True, True),
        ("state.misspelt = 1", True, True),
        ("state._private = 1", False, True),
        ("state.changed.set()", False, True),
        ("state.balances['ann'], state.carts['ann'], state.recent[0].total", False, False),
    ],
)
def test_what_counts_as_a_change(statement, is_seen_by_members, is_seen_by_worlds):
    for is_thorough, is_seen in ((False, is_seen_by_members), (True, is_seen_by_worlds)):
        state = Books()
        before = imprint(state, is_thorough=is_thorough)
        exec(statement, {"state": state, "Decimal": Decimal})
        assert (imprint(state, is_thorough=is_thorough) != before) == is_seen


def test_a_state_that_contains_itself_is_not_watched():
    state = []
    state.append(state)
    assert imprint(state, is_thorough=False) == b""
