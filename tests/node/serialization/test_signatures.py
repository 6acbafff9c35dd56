"""Annotations that name a later class, or one that only the type checker imports."""

import sys
import types

import pytest

from node.testkit import World

SOURCE = """
from dataclasses import dataclass
from typing import TYPE_CHECKING, Generic, TypeVar
from node import DomainError, Entity, command, job, message
if TYPE_CHECKING:
    from sqlite3 import Connection
    from node import Page, Run, StopReason

T = TypeVar("T")

class Refused(DomainError, name="lazy.refused"):
    why: Later

@dataclass
class Box(Generic[T]):
    item: T
    others: list[Later]
    def __post_init__(self) -> Connection: ...

def fetch(db: Connection) -> Box[Later]:
    return Box(Later(1), [Later(2)])

def update(page: Page, db: Connection) -> None: ...

class Shop(Entity[int], name="lazy-shop"):
    cache: dict[str, Connection] = {}
    def __init__(self, entity_id: str, db: Connection) -> None: self.state = 0
    def post_stop(self, reason: StopReason) -> None: ...
    @command
    def echo(self, one: Later, more: list[Later] | None) -> list[Later]:
        self.work.start("key", one)
        return [one, *more]
    @command
    def refuse(self) -> Later | None:
        raise Refused(Later(3))
    @job
    async def work(self, run: Run, one: Later) -> Box[Later]:
        return await run.step("fetch", fetch, None)

@dataclass
class Later:
    number: int

def setup(system):
    system.host(Shop, None)
    system.cluster.projections.start(name="p", source=Shop, handler=update, store="sqlite:view.db")
"""


def test_a_module_with_lazy_annotations_is_hosted_and_its_values_keep_their_types(monkeypatch):
    app = types.ModuleType("lazy_app")
    monkeypatch.setitem(sys.modules, app.__name__, app)
    exec(SOURCE, vars(app))
    one, two = app.Later(1), app.Later(2)
    with World(seed=1, nodes="a", setup=app) as world:
        shop = world.until_all_up().client("web").entities(app.Shop)["1"]
        assert world.run(shop.echo(one, [two]), node="web") == [one, two]
        assert world.run(shop.work.result("key"), node="web") == app.Box(one, [two])
        with pytest.raises(app.Refused) as refusal:
            world.run(shop.refuse(), node="web")
        assert refusal.value.why == app.Later(3)
