"""A state in a reply from a host with an older version is migrated, and no other reply is."""

import asyncio
import logging
from dataclasses import dataclass
from typing import Any

import pytest

from node import ActorFailedError, DurableMap, Entity, command, message, query
from node.storage.formats.class_versions import histories
from node.testkit import World


@dataclass
class Purse:
    amount: int = 0


@dataclass
class Fee:
    amount: int = 0


@message("migrated-replies.statement")
class Statement:
    purse: Purse


class Euros(Entity[Purse], name="migrated-replies", shard_count=2):
    fees = DurableMap[str, Fee]()

    @command
    def fill(self, amount: int) -> Purse:
        self.state.amount = amount
        self.fees["a"] = Fee(3)
        return self.state

    @query
    def nested(self) -> tuple[dict[str, Purse | None], list[Fee], int]:
        return {"a": self.state, "b": None}, list(self.fees.values()), self.state.amount

    @query
    def untyped(self) -> Any:
        return Statement(self.state)


def to_cents(old: Purse) -> Purse:
    assert old.amount >= 0
    return Purse(100 * old.amount)


def fee_to_cents(old: Fee) -> Fee:
    return Fee(100 * old.amount)


def plus_one(old: Purse) -> Purse:
    return Purse(old.amount + 1)


def cents():
    class Cents(Euros, upgrades=[to_cents, DurableMap.upgrade(fee_to_cents)]):
        pass

    return Cents


def replace(world, name, actor):
    world.leave(name)
    world.setup = [actor]
    world.restart(name)
    world.until_all_up().run_for(s=1)


def call(world, node, method, *args):
    caller = world.system(node) if node in "abc" else world.clients[node]
    return world.run(getattr(caller.entities(Euros)["x"], method)(*args), node=node)


@pytest.fixture
def world(caplog):
    caplog.set_level(logging.CRITICAL)
    with World(seed=1, nodes="a b c", setup=[Euros]) as made:
        replace(made.until_all_up(), "c", cents())
        made.clients = {"web": made.client("web")}
        yield made


@pytest.mark.parametrize("node", ["c", "web"])
def test_new_code_gets_the_new_form_before_and_after_the_last_old_host_stops(world, node):
    """Covers I-983."""
    assert call(world, node, "fill", 2) == Purse(200)
    assert call(world, node, "nested") == ({"a": Purse(200), "b": None}, [Fee(300)], 2)
    assert call(world, node, "untyped") == Statement(Purse(200))
    assert {call(world, old, "nested")[0]["a"].amount for old in "ab"} == {2}
    for name in "ab":
        replace(world, name, cents())
    assert call(world, node, "nested") == ({"a": Purse(200), "b": None}, [Fee(300)], 200)


def test_a_migration_that_raises_fails_only_that_call(world):
    with pytest.raises(ActorFailedError, match="the migration to_cents raised AssertionError"):
        call(world, "c", "fill", -1)
    assert call(world, "c", "fill", 1) == Purse(100)


@pytest.mark.slow
def test_a_reply_passes_only_through_the_later_migrations(world):
    class Later(Euros, upgrades=[to_cents, DurableMap.upgrade(fee_to_cents), plus_one]):
        pass

    for name in "ab":
        replace(world, name, cents())
    replace(world, "c", Later)
    assert call(world, "c", "fill", 2) == Purse(3)
    assert call(world, "c", "nested")[1] == [Fee(3)]


@pytest.mark.slow
def test_no_reply_is_missed_or_migrated_twice_while_the_old_hosts_leave(world):
    async def read():
        for _ in range(400):
            seen.add((await purse.nested())[0]["a"].amount)
            await asyncio.sleep(0.001)

    call(world, "a", "fill", 2)
    seen, purse = set(), world.system("c").entities(Euros)["x"]
    task = world["c"].loop.create_task(read())
    world.run_for(s=0.05)
    for name in "ab":
        world.leave(name)
    assert not task.done()
    world.run_until(task.done)
    assert (task.result(), seen) == (None, {200})


def test_an_old_host_goes_on_calling_the_other_actors_of_a_new_member(world):
    class Shop(Entity[None], name="migrated-replies-shop"):
        @query
        def price(self) -> Purse:
            return Purse(7)

    async def host():
        system.host(Shop)

    system = world.system("c")
    world.run(host(), node="c")
    assert world.run(world.system("a").entities(Shop)["x"].price(), node="a") == Purse(7)


def test_an_old_member_that_does_not_host_a_type_refuses_its_state_from_any_actor(
    world, monkeypatch
):
    class Teller(Entity[None], name="migrated-replies-teller"):
        @query
        def purse(self) -> Purse:
            return Purse(700)

    async def host():
        system.host(Teller)

    world.leave("b")
    world.setup = []
    world.restart("b")
    system = world.until_all_up().system("c")
    world.run(host(), node="c")
    # All members of a world share their imports, so hide the new class from the caller.
    monkeypatch.setitem(histories().imported_versions, "migrated-replies", 1)
    with pytest.raises(ActorFailedError, match="NewerReplyError"):
        world.run(world.system("b").entities(Teller)["x"].purse(), node="b")
