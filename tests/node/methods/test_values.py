"""Arguments and replies are the same on the caller's member as on any other."""

import enum
from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

import numpy as np
import pytest
from pydantic import BaseModel

from node import ActorRef, Entity, Run, command, job, query, ref_of
from tests.node.methods.hosted import hosted


class Colour(enum.StrEnum):
    RED = "red"


@dataclass
class Basket:
    items: list[str]


class Order(BaseModel):
    items: list[str]


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (float, 3),
        (float | None, 3),
        (list[float], [1, 2.5]),
        (str, Colour.RED),
        (dict[str, int], defaultdict(int, a=1)),
        (Any, {"a": ([Colour.RED],)}),
        (datetime, datetime(2026, 1, 1, tzinfo=ZoneInfo("UTC"))),
        (Basket, Basket(["a"])),
        (Order, Order(items=["a"])),
        (np.ndarray, np.arange(3)),
    ],
)
def test_local_call_has_the_values_of_a_remote_one(kind, value):
    seen = []

    class Echo(Entity[None], name="values-echo"):
        @query
        def echo(self, given: kind) -> kind:
            seen.append(given)
            return value

    with hosted(Echo) as host:
        local = host.run(host.proxy.echo(value))
        far = host.world.client("web").entities(Echo)["x"]
        remote = host.world.run(far.echo(value), node="web")
    assert [repr(each) for each in (*seen, local)] == [repr(remote)] * 3
    assert seen[0] is not value


def test_each_tick_and_attempt_gets_its_own_arguments():
    seen = []

    class Eater(Entity[None], name="values-eater"):
        @command
        def begin(self) -> None:
            self.context.timers.every("eat", 1, self.eat.message(Basket(["tick"])))
            self.chew.start("chew", ["attempt"])

        @command
        def eat(self, basket: Basket) -> None:
            seen.append(basket.items.pop())

        @job
        async def chew(self, run: Run, items: list[str]) -> None:
            seen.append(items.pop())
            if run.attempt == 1:
                raise TimeoutError

    with hosted(Eater) as host:
        host.run(host.proxy.begin())
        host.world.run_for(s=3.5)
    assert sorted(seen) == ["attempt"] * 2 + ["tick"] * 3


def test_method_that_changes_its_argument_leaves_that_of_its_caller():
    class Document(Entity[None], name="values-document"):
        @command
        def share(self, readers: list[ActorRef]) -> str:
            return readers.pop().path

    with hosted(Document) as host:
        readers = [ref_of(host.proxy)]
        assert host.run(host.proxy.share(readers)) == readers[0].path
