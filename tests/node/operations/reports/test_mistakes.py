"""The warnings about likely mistakes in actors."""

import asyncio
import functools
from dataclasses import dataclass, field
from typing import ClassVar

import pytest

from node import Actor, ActorSystem, Ask, DurableActor, message, on
from node.testkit import World


@message("mistakes.add")
class Add(Ask[None]):
    pass


@dataclass
class Basket:
    items: dict[str, list[int]] = field(default_factory=lambda: {"a": [1]})


class Till(DurableActor[int]):
    __transient__ = ("cache",)
    count = 0
    sold = []  # noqa: RUF012 - the mistake
    seen: ClassVar[list[int]] = []

    def __init__(self, entity_id, change, calls):
        self.change, self.calls = change, calls
        self.total, self.basket, self.cache, self.task = 0, Basket(), {}, None

    @functools.cached_property
    def rate(self):
        return 3

    def pre_start(self):
        self.loaded = [1]

    @on(Add)
    async def add(self, _add):
        await asyncio.sleep(0.1)
        self.change(self)


def warnings_of(caplog, actor, *args, asks=0):
    with World(seed=1, nodes="a") as world:
        sharding = world.until_all_up().system().cluster.sharding
        options = {"type_name": "till", "actor": actor, "args": args, "shard_count": 2}
        tills = world[0].call(sharding.start, **options)
        for number in range(asks):
            world.run(tills[str(number)].ask(Add()))
        assert not world.failures
    return [each.getMessage() for each in caplog.records if each.name.endswith("mistakes")]


@pytest.mark.parametrize(
    ("name", "change"),
    [
        ("total", lambda till: setattr(till, "total", till.total + 1)),
        ("count", lambda till: setattr(till, "count", till.count + 1)),
        ("_new", lambda till: setattr(till, "_new", "text")),
        ("sold", lambda till: till.sold.append(1)),
        ("basket", lambda till: till.basket.items["a"].append(2)),
        ("total", lambda till: (setattr(till, "total", 1), till.context.passivate())),
    ],
)
def test_change_outside_the_state_is_reported_once(caplog, name, change):
    (text,) = warnings_of(caplog, Till, change, [], asks=2)
    assert text.startswith(f"Till changed self.{name}, ")


@pytest.mark.asyncio_versions
def test_class_whose_annotations_were_never_read_starts(caplog):
    class Shelf(DurableActor[int]):
        seen: ClassVar[list[int]] = []

        @on(Add)
        def add(self, _add):
            self.seen.append(1)

    assert warnings_of(caplog, Shelf, asks=1) == []
    assert Shelf.seen == [1]


def test_state_transient_attributes_tasks_and_arguments_may_change(caplog):
    def change(till):
        till.state += till.rate
        till.seen.append(1)
        till.cache["a"] = 1
        till.calls.append(1)
        till.task = till.context.create_task(asyncio.sleep(1))

    assert warnings_of(caplog, Till, change, [], asks=2) == []


@pytest.mark.parametrize(
    ("constructor", "name"),
    [
        (lambda self, limit=10: None, "limit"),
        (lambda self, currency="": None, "currency"),
        (lambda self, tenant_id="main": None, "tenant_id"),
        (lambda self, entity_id="main", limit=10: None, None),
        (lambda self, cart_id=None: None, None),
        (lambda self, name, limit=10: None, None),
        (lambda self, *args: None, None),
    ],
)
def test_defaulted_parameter_that_receives_the_id_is_reported(caplog, constructor, name):
    texts = warnings_of(caplog, type("Cart", (Actor,), {"__init__": constructor}))
    assert [text.partition("=")[0] for text in texts] == [f"Cart({name}"] * bool(name)


async def test_production_system_has_no_checks():
    async with ActorSystem() as system:
        assert system.runtime.checks is None
