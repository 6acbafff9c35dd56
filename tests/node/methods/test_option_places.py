"""An option in the class body, the class statement or `system.host` works there, or is reported."""

import inspect
import re
import types
from dataclasses import dataclass
from datetime import timedelta

import pytest

from node import DurableActor, DurableMap, Entity, PersistentEntity, Restart, Singleton, query
from node.actors.declaring.option_places import OPTIONS
from node.placement.entities.api import Sharding
from node.placement.singletons.api import Singletons
from node.testkit import World


def to_cents(euros: int) -> int:
    return euros * 100


STATEMENT, BODY, HOST = "in the class statement", "in the body of Wallet", "system.host(Wallet, "
CASES = [
    (Entity, "upgrades", [to_cents], STATEMENT),
    (Singleton, "history", timedelta(days=1), STATEMENT),
    (Entity, "role", "gpu", STATEMENT),
    (Entity, "shard_count", 8, STATEMENT),
    (Entity, "stand_in", True, BODY),
    (PersistentEntity, "snapshot_every", 5, BODY),
    (Entity, "table", "wallets", HOST),
    (Entity, "idle_s", None, HOST),
    (Entity, "lease", False, HOST),
    (Singleton, "supervision", Restart(), HOST),
    (Entity, "retain_events", 5, "only for a class that stores events"),
    (Singleton, "shard_count", 8, "only for an entity"),
    (Singleton, "idle_s", 8, "only for an entity"),
    (Entity, "on_lease_lost", "drain", "only for a singleton"),
]


def misplaced_in(place):
    return pytest.mark.parametrize(
        ("base", "option", "value", "advice"), [case for case in CASES if case[3] != place]
    )


def wallet(base, body=(), **statement):
    namespace = {"__module__": __name__, "__init__": lambda self, entity_id="": None, **dict(body)}
    return types.new_class("Wallet", (base[int],), statement, lambda its: its.update(namespace))


def warnings_of(setup):
    with World(1, "a", setup=setup) as world:
        world.until_all_up()
        return [text for _, text in world.system("a").runtime.diagnostics.warnings]


def refusal_of(setup):
    with World(1, "a") as world, pytest.raises(TypeError) as refusal:
        world["a"].call(setup, world.until_all_up().system("a"))
    return str(refusal.value)


@pytest.mark.parametrize(
    ("base", "option", "value", "advice"), [case for case in CASES[1:] if case[3] != BODY]
)
def test_in_the_body_it_is_warned_of(base, option, value, advice):
    (text,) = warnings_of([wallet(base, {option: value}, name="places")])
    assert f"class attribute {option}," in text
    assert advice in text


@misplaced_in(STATEMENT)
def test_in_the_class_statement_it_is_refused(base, option, value, advice):
    with pytest.raises(TypeError, match=re.escape(advice)):
        wallet(base, name="places", **{option: value})


@misplaced_in(HOST)
def test_in_host_it_is_refused(base, option, value, advice):
    with World(1, "a") as world, pytest.raises(TypeError, match=re.escape(advice)):
        world.system("a").host(wallet(base, name="places"), **{option: value})


def test_a_misspelt_option_is_not_sent_to_another_place():
    with pytest.raises(TypeError, match="did you mean upgrades"):
        wallet(Entity, name="places", upgrade=[to_cents])


@pytest.mark.parametrize(
    "start",
    [
        lambda system, cls: system.cluster.sharding.start(type_name="places", actor=cls),
        lambda system, cls: system.cluster.singleton.start(type_name="places", actor=cls),
        lambda system, cls: system.spawn(cls, persistence_id="places"),
    ],
)
def test_an_inherited_attribute_is_reported_however_the_class_is_started(start):
    class Derived(wallet(DurableActor, {"upgrades": [to_cents]})):
        pass

    class Keeping(wallet(DurableActor, {"history": 60})):
        pass

    assert "class Derived(…, upgrades=…)" in refusal_of(lambda system: start(system, Derived))
    (text,) = warnings_of(lambda system: start(system, Keeping))
    assert "class Keeping(…, history=…)" in text


@pytest.mark.parametrize("each", [to_cents, staticmethod(to_cents), DurableMap.upgrade(to_cents)])
def test_a_migration_in_the_body_is_refused(each):
    actor = wallet(Entity, {"upgrades": [None, each]}, name="places")
    assert STATEMENT in refusal_of(lambda system: system.host(actor))


def test_an_own_list_of_upgrades_is_only_warned_of():
    own = [Ticket, "shield", lambda player, price: None]
    (text,) = warnings_of([wallet(Entity, {"upgrades": own}, name="places")])
    assert "class attribute upgrades," in text


def test_an_attribute_that_is_passed_on_or_is_something_else_is_not_reported():
    class Chat(Entity[int], name="places-chat", upgrades=[to_cents], shard_count=8):
        name = "A chat"
        upgrades = (to_cents,)
        shard_count = 8
        idle_s = 5
        table = ((1, 2), (3, 4))

        @query
        def history(self) -> int:
            return self.state

    assert not warnings_of(lambda system: system.host(Chat, idle_s=Chat.idle_s, role=None))


@pytest.mark.parametrize(("api", "kind"), [(Sharding, "an entity"), (Singletons, "a singleton")])
def test_the_table_has_exactly_the_options_that_host_passes_on(api, kind):
    own = {"self", "declared", "type_name", "actor", "args", "role", "shard_count"}
    listed = {n for n, e in OPTIONS.items() if e.place == "host" and e.only_for in ("", kind)}
    assert listed - {"table"} == inspect.signature(api.start).parameters.keys() - own


@dataclass
class Balance:
    cents: int = 0
    upgrades = (to_cents,)


@dataclass
class Ticket:
    upgrades: tuple[str, ...] = ("seat",)


def test_upgrades_in_the_body_of_a_class_of_the_state_are_refused():
    class Wallet(Entity[dict[str, tuple[Balance, Ticket]]], name="places-state"):
        pass

    class Purse(Entity[Ticket], name="places-field"):
        pass

    assert not warnings_of([Purse])
    text = refusal_of(lambda system: system.host(Wallet))
    assert "Balance.upgrades" in text
    assert STATEMENT in text
