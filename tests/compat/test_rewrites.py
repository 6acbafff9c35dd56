"""Rewrites and the records of a projection, across an upgrade and a rollback."""

import functools
import os
import subprocess
import sys

import pytest

from tests.compat import release
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.slow, pytest.mark.core]
PROGRAM = """
import asyncio, enum, sys
from dataclasses import dataclass, field
from decimal import Decimal
from node import ActorSystem, Entity, command, query

journal, migrations, paid, read = sys.argv[1:]

class Colour(enum.Enum):
    RED = "red"

@dataclass
class Details:
    cents: Decimal = Decimal(0)
    colours: list[Colour] = field(default_factory=list)

def double(old: Details) -> Details:
    return Details(2 * old.cents, old.colours)

class Order(Entity[Details], name="order", shard_count=1, upgrades=[double] * int(migrations)):
    @command
    def pay(self) -> None:
        self.state = Details(Decimal(1), [Colour.RED])

    @query
    def get(self) -> str:
        return f"{self.state.cents} {self.state.colours[0].value}"

async def main():
    async with ActorSystem(port=0, found=True, journal=journal) as system:
        orders, seen = system.host(Order), []
        view = system.cluster.projections.start(name="view", source=Order, handler=seen.extend)
        await view.caught_up(60)
        for each in paid:
            await orders[each].pay()
        states = [await orders[each].get() for each in read]
        await view.caught_up(60)
        print([entry.entity_id for entry in seen], states)

asyncio.run(main())
"""


MODELS = """
import asyncio, sys, uuid
from pydantic import BaseModel, Field
from node import ActorSystem, DurableMap, Entity, command

journal, version = sys.argv[1:]

class Card(BaseModel):
    id: uuid.UUID = Field(default_factory=uuid.uuid4)
    tags: set[str] = set("abcdefgh")

class Invoice(BaseModel):
    due_days: int = Field(alias="dueDays")

class Cash(BaseModel):
    cents: int
    if version == "wider":
        receipt: uuid.UUID = Field(default_factory=uuid.uuid4)

class Details(BaseModel):
    payment: Card | Invoice | Cash | None = None

PAYMENTS = {"card": Card, "invoice": lambda: Invoice(dueDays=3), "cash": lambda: Cash(cents=1)}

class Order(Entity[Details], name="order", shard_count=1):
    past = DurableMap[int, Details]()

    @command
    def pay(self, how: str, in_map: bool) -> None:
        if in_map and not self.past:
            self.past[0] = Details(payment=Card())
            self.past[1] = Details(payment=PAYMENTS[how]())
        self.state.payment = self.state.payment or PAYMENTS["card" if in_map else how]()

async def main():
    async with ActorSystem(port=0, found=True, journal=journal) as system:
        orders, seen = system.host(Order), []
        for how in PAYMENTS:
            await orders[how].pay(how, False)
            await orders[f"{how}-map"].pay(how, True)
        view = system.cluster.projections.start(name=version, source=Order, handler=seen.extend)
        await view.caught_up(60)
        print(sorted(entry.entity_id for entry in seen if entry.seq > 1))

asyncio.run(main())
"""


@pytest.fixture(scope="module")
def old(tmp_path_factory):
    return os.environ | release.environment(release.extract(tmp_path_factory.mktemp("release")))


def output(program, folder, variables, *arguments):
    command = sys.executable, "-c", program, f"sqlite://{folder}/journal.db", *map(str, arguments)
    return subprocess.check_output(command, env=variables, text=True, timeout=PATIENCE_S).strip()


def test_a_release_reads_a_rewrite_and_what_it_has_handled_is_not_repeated(old, tmp_path):
    run = functools.partial(output, PROGRAM, tmp_path)
    assert run(old, 0, "ab", "") == "['a', 'b'] []"
    assert run(None, 1, "", "a") == "[] ['2 red']"
    assert run(old, 1, "c", "a") == "['c'] ['2 red']"
    assert run(None, 2, "", "abc") == "[] ['4 red', '4 red', '2 red']"


def test_an_upgrade_of_tenure_rewrites_a_state_only_if_its_class_changed(old, tmp_path):
    """A shape has all classes of a union, so a change to one affects every state."""
    run = functools.partial(output, MODELS, tmp_path)
    assert run(old | {"PYTHONHASHSEED": "1"}, "first") == "[]"
    assert run(os.environ | {"PYTHONHASHSEED": "2"}, "same") == "[]"  # its sets have another order
    # The alias stores all classes.
    assert run(None, "wider").startswith("['card', 'card-map', 'cash', 'cash-map'")
