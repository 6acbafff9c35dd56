"""A rewrite repeats no effect of a projection, and hides no state from it."""

import asyncio
import dataclasses
import random
from collections import Counter

import pytest

from node import Ask, DurableActor, DurableMap, message, on
from node.journal.store import Name, Range
from node.operations.states.states import keeper_of
from node.services.projections import handled
from node.testkit import World
from tests.support.marks import slow_after_first

STORES = [None, "sqlite:view.db"]
Plain = dataclasses.make_dataclass("Details", [("paid", int, 0)])
Wider = dataclasses.make_dataclass("Details", [("paid", int, 0), ("note", str, "")])
_NUMBERED = ("number", float, dataclasses.field(default_factory=random.random))
Numbered = dataclasses.make_dataclass("Details", [("paid", int, 0), _NUMBERED])


@message("rewrites.pay")
class Pay(Ask[None]):
    times: int = 1
    key: str = ""


def same(old: Plain) -> Plain:
    return old


def order_class(state=Plain, migrations=0):
    class Order(DurableActor[state], upgrades=[same] * migrations):
        items = DurableMap[str, int]()

        @on(Pay)
        def pay(self, request):
            self.state.paid += request.times
            if request.key:
                self.items[request.key] = 1

    return Order


class Shop(World):
    """`effects` counts the states that the handler took for new, and `rewrites` the others."""

    def __init__(self, store=None, nodes="a", seed=1, **options):
        self.options = {"store": store, **options}
        self.effects, self.rewrites, self.refused = Counter(), Counter(), set()
        super().__init__(seed, nodes, setup=self.release(), one_host=True)
        self.until_all_up()

    def release(self, state=Plain, migrations=0, has_projection=True):
        actor = order_class(state, migrations)

        def setup(system):
            orders = system.cluster.sharding.start(type_name="order", actor=actor, shard_count=2)
            if has_projection:
                start = system.cluster.projections.start
                start(name="rewards", source=orders, handler=self.reward, **self.options)

        return setup

    async def reward(self, page, database=None):
        assert page or page.erasures or page.maps
        assert self.refused.isdisjoint(entry.entity_id for entry in page)
        for entity_id, _, event in page:
            (self.rewrites if event.is_rewrite else self.effects)[entity_id, event.state.paid] += 1
        await asyncio.sleep(0)

    def pay(self, ids, times=1, key=""):
        orders = self.system("a").cluster.sharding.get("order")
        for each in ids:
            self.run(orders[each].ask(Pay(times, key), 30), node="a")

    def touch(self, ids):
        self.pay(ids, times=0)

    @property
    def projection(self):
        return self.system("a").cluster.projections.get("rewards")

    def caught_up(self):
        self.run(self.projection.caught_up(60), node="a")
        return self.effects

    def seq(self, entity_id):
        return self.run(self.journal.head(Name("tenure", "order", entity_id.encode()))).seq


def once(ids, paid=1):
    return {(each, paid): 1 for each in ids}


@pytest.mark.parametrize("store", STORES)
@pytest.mark.parametrize(
    "change", [{"state": Wider}, *slow_after_first([{"migrations": 1}, {"state": Numbered}])]
)
def test_a_state_that_is_stored_again_in_a_new_form_has_no_second_effect(store, change):
    """Covers I-990."""
    with Shop(store) as shop:
        shop.pay("ab")
        shop.caught_up()
        for _ in range(2):
            shop.deploy(shop.release(**change))
            shop.touch("ab")
            assert (shop.caught_up(), shop.seq("a")) == (once("ab"), 2)
        assert shop.rewrites == (once("ab") if store else {})
        shop.pay("a")
        assert shop.caught_up() == once("ab") | once("a", paid=2)


@pytest.mark.parametrize("store", slow_after_first(STORES))
def test_a_projection_that_lags_through_two_migrations_gets_exactly_what_it_has_not_had(store):
    """Covers I-990. It passes the places of the deleted states before it meets their rewrites."""
    with Shop(store, page_size=1) as shop:
        shop.pay("ab")
        shop.caught_up()
        shop.deploy(shop.release(has_projection=False))
        shop.pay("bcd")
        for migrations in (1, 2):
            shop.deploy(shop.release(migrations=migrations, has_projection=False))
            shop.touch("abc")
        shop.run(shop.journal.compact())
        shop.deploy(shop.release(migrations=2))
        assert shop.caught_up() == once("abcd") | once("b", paid=2)


@pytest.mark.parametrize("store", slow_after_first(STORES))
def test_a_rebuild_gets_every_rewritten_state(store):
    """Covers I-990."""
    with Shop(store, page_size=1) as shop:
        shop.pay("abc")
        shop.caught_up()
        shop.deploy(shop.release(migrations=1))
        shop.touch("abc")
        shop.caught_up().clear()
        shop.run(shop.projection.rebuild())
        assert shop.caught_up() == once("abc")


def test_an_operators_migration_is_a_rewrite_and_a_repair_is_not():
    with Shop() as shop:
        shop.pay("ab")
        shop.caught_up()
        shop.deploy(shop.release(migrations=1))
        keeper = keeper_of(shop.system().runtime.persistence(), "order", None)
        assert shop.run(keeper.migrate(["a", "b"], 2, False)) == {"outcomes": {"a": "", "b": ""}}
        assert shop.run(keeper.set("b", 2, 2, {"paid": 7}, "test")) == {"seq": 3}
        assert (shop.caught_up(), shop.seq("a")) == (once("ab") | once("b", paid=7), 2)


def test_a_restored_store_gets_the_states_that_it_has_lost():
    with Shop(STORES[1]) as shop:
        shop.pay("a")
        shop.caught_up()
        backup = shop.database(STORES[1]).execute("SELECT position FROM tenure_projections")
        position = backup.fetchone()
        shop.pay("b")
        shop.caught_up().clear()
        shop.deploy(shop.release(migrations=1, has_projection=False))
        with shop.database(STORES[1]) as database:
            database.execute("UPDATE tenure_projections SET position = ?", position)
        shop.touch("b")
        shop.deploy(shop.release(migrations=1))
        assert shop.caught_up() == once("b")
        shop.touch("a")
        assert (shop.caught_up(), shop.rewrites) == (once("b"), once("a"))


def test_the_rewrite_of_a_skipped_state_is_handled():
    with Shop() as shop:
        shop.refused = {"b"}
        shop.pay("abc")
        shop.run_for(s=3)
        shop.run(shop.projection.skip("b", 1))
        assert shop.caught_up() == once("ac")
        shop.refused = set()
        shop.deploy(shop.release(migrations=1))
        shop.touch("abc")
        assert shop.caught_up() == once("abc")


def test_a_commit_that_changes_a_followed_map_is_not_a_rewrite():
    with Shop(STORES[1], maps=True) as shop:
        shop.pay("a")
        shop.caught_up()
        shop.deploy(shop.release(Wider))
        shop.pay("a", times=0, key="k")
        assert (shop.caught_up(), shop.rewrites) == ({("a", 1): 2}, {})


def test_an_erasure_deletes_the_record_of_its_entity():
    def records():
        shop.caught_up()
        shop.run_for(s=1)
        head = shop.run(shop.journal.head(Name("tenure", "projection.rewards", b"")))
        return len(shop.run(shop.journal.values([Range(head, b"H\0", b"I")]))[0])

    with Shop() as shop:
        shop.pay("ab")
        assert records() == 2
        shop.run(shop.system().journal.erase("order", "a"))
        assert records() == 1


@pytest.mark.long
@pytest.mark.parametrize("store", STORES)
@pytest.mark.parametrize("seed", range(3))
def test_no_last_state_is_missed_through_migrations_crashes_and_rebuilds(store, seed, monkeypatch):
    monkeypatch.setattr(handled, "PAGE_EVENTS", 2)
    rng, paid = random.Random(seed), Counter()
    with Shop(store, "a b c", seed, page_size=2) as shop:
        for migrations in range(1, 7):
            shop.refused = set(rng.sample("stuvwxyz", rng.randrange(2)))
            shop.pay(ids := rng.sample("stuvwxyz", 3))
            paid.update(ids)
            shop.crash(node := rng.choice("bc"))
            shop.restart(node)
            shop.until_all_up()
            shop.deploy(shop.release(migrations=migrations), rolling=True)
            shop.touch(rng.sample(sorted(paid), 3))
            if rng.random() < 0.3:
                shop.run(shop.projection.rebuild(), node="a")
                shop.effects.clear()
        shop.refused = set()
        shop.run(shop.projection.retry(), node="a")
        assert set(paid.items()) <= set(shop.caught_up())
