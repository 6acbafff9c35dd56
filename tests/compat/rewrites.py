"""A program that rewrites stored state under either release, and its models."""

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
