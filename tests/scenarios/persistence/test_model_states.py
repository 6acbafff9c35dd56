"""A pydantic state with a union of models, through a deploy and a rollback."""

import pytest

from node.testkit import World
from tests.support.marks import slow_after_first

APP = """
from typing import Annotated, Literal
from pydantic import BaseModel, ConfigDict, Field
from node import DurableMap, Entity, command

class Card(BaseModel):
    model_config = ConfigDict({config})
    kind: Literal["card"] = "card"
    {name}: int = 0
    {former}

class Invoice(BaseModel):
    kind: Literal["invoice"] = "invoice"

class Wallet(BaseModel):
    method: Annotated[Card | Invoice, Field(discriminator="kind")] = Invoice()
    visits: int = 0

class Customer(Entity[Wallet], name="model-customer"):
    past = DurableMap[int, Wallet]()

    @command
    def top_up(self) -> None:
        self.state.method = Card.model_construct({name}=500)

    @command
    def visit(self) -> list[int]:
        self.state.visits += 1
        self.past[self.state.visits] = self.state.model_copy(deep=True)
        return [each.method.{name} for each in self.past.values()]

def setup(system):
    system.host(Customer, table="customers")
"""
ALIASES = "alias_generator=lambda name: name.replace('_', '')"
VERSIONS = {"credit_left": "", "cents": "__former_fields__ = {'credit_left': 'cents'}"}


@pytest.mark.parametrize("config", slow_after_first([ALIASES, ""]))
def test_a_renamed_field_keeps_its_value_and_is_an_object_in_sql(config, tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    prefix = f"wallets_{len(config)}"
    for name, former in VERSIONS.items():
        source = APP.format(name=name, former=former, config=config)
        (tmp_path / f"{prefix}_{name}.py").write_text(source)

    with World(seed=1, nodes="a") as world:
        for visits, name in enumerate(["credit_left", "cents", "credit_left"], 1):
            app, system = world.deploy(f"{prefix}_{name}"), world.system()
            customer = system.entities(app.Customer)["1"]
            if visits == 1:
                world.run(customer.top_up())
            assert world.run(customer.visit()) == [500] * visits
            world.run(system.cluster.projections.get("table.customers").caught_up())
            query = f"SELECT json_extract(state, '$.method.{name}'), error FROM customers"
            assert world.database().execute(query).fetchall() == [(500, None)]
