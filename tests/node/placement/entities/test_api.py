"""The sharding API: entity ids, and starting and stopping a type."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from node import ActorSystem
from node.errors import MessageError, SettingsError
from node.placement.entities.entity import escaped, unescaped
from node.testkit import World
from sharding.settings import shard_of
from tests.node.placement.entities.carts import (
    COUNT,
    TYPE,
    Cart,
    Carts,
    Child,
    Count,
    Helper,
    Keeps,
    Put,
    Rest,
    Where,
    Who,
    an_id,
    id_at,
    proxy,
    received_from,
    send_numbers,
    start,
)

ODD = [
    "/",
    "%",
    "%2F",
    "%25",
    "a/b",
    "é",
    "🦊",
    "\x00",
    " ",
    ".",
    "..",
    "a" * 256,
    "#",
    "%%2F",
    "?",
]


@given(st.text(min_size=1, max_size=20))
@example("%2F")
@example("%252F")
@example("/%")
def test_id_escaping_round_trips(cart_id: str) -> None:
    """I-121."""
    assert unescaped(escaped(cart_id)) == cart_id
    assert "/" not in escaped(cart_id)


def test_unusual_ids_reach_their_entities() -> None:
    """I-121: locally and remotely."""
    with Carts("a b") as world:
        world.spread()
        for cart_id in ODD:
            for name in "ab":
                said = world.ask(name, cart_id, Who())
                assert said == f"{cart_id} of {shard_of(cart_id, COUNT)}"
        assert sorted(x for x in world.built if x in ODD) == sorted(ODD)
        assert [name for name, _ in world.alive].count("/") == 1


@pytest.mark.parametrize("cart_id", ["", "a" * 257, 7, None])
def test_invalid_id_is_refused(cart_id: Any) -> None:
    with Carts("a") as world:
        world.system("a")
        with pytest.raises(ValueError, match="invalid entity id"):
            world.on["a"][cart_id]


def test_message_field_selects_the_entity() -> None:
    with Carts("a b") as world:
        world.spread()
        for name in "ab":
            world[name].call(world.on[name].tell, Put("c1", 7))
        assert world.run(world.on["a"].ask(Where("c1"))) in ("a", "b")
        world.run_for(s=0.1)
        assert world.taken == [("c1", 7)] * 2
        with pytest.raises(MessageError, match="entity_id="):
            world["a"].call(world.on["a"].tell, Rest())


def test_entity_id_raises_in_a_plain_actor() -> None:
    with World(seed=1) as world:
        ref = world.spawn(Helper)
        with pytest.raises(Exception, match="no sharded entity"):
            world.run(ref.ask(Child()))


def test_child_of_an_entity_sees_its_entity_id_and_shard_id() -> None:
    with Carts("a b") as world:
        world.spread()
        for cart_id in ("a/b", "c1"):
            assert world.ask("a", cart_id, Child()) == f"{cart_id}/{shard_of(cart_id, COUNT)}"


def test_second_start_is_accepted_only_with_the_same_arguments() -> None:
    with Carts("a") as world:
        world.spread()
        start(world, "a")
        assert world.ask("a", "c1", Count()) >= 1
        for other in ({"actor": Keeps}, {"shard_count": 9}, {"args": (world, 1)}):
            with pytest.raises((SettingsError, TypeError)):
                start(world, "a", **other)
        assert world.ask("a", "c1", Count()) >= 1


def test_refused_start_leaves_no_state() -> None:
    """I-127."""
    with World(5, "a") as world:
        world.until_all_up()
        carts = Carts.__new__(Carts)
        carts.built, carts.alive, carts.here = [], [], world.here  # type: ignore[method-assign]
        sharding = world.system("a").cluster.sharding
        proxy(world, "a")
        with pytest.raises(SettingsError, match="shard_count"):
            world["a"].call(
                sharding.start, type_name=TYPE, actor=Cart, args=(carts,), shard_count=9
            )
        with pytest.raises(SettingsError, match="shard_count"):
            proxy(world, "a", shard_count=9)
        entities = world["a"].call(
            sharding.start, type_name=TYPE, actor=Cart, args=(carts,), shard_count=COUNT
        )
        assert world.run(entities["c1"].ask(Count()), node="a") == 1


def test_start_with_an_invalid_lease_leaves_no_state() -> None:
    with Carts("a") as world:
        world.spread()
        with pytest.raises(SettingsError):
            start(world, "a", type_name="leased", lease="nonsense://x")
        entities = start(world, "a", type_name="leased")
        assert world.run(entities["c1"].ask(Count()), node="a") == 1


class HostAndProxy(Carts):
    """Node a hosts the type; node b has only a proxy."""

    def begin(self, system: ActorSystem) -> None:
        if self.here().name == "a":
            super().begin(system)
        else:
            self.on["b"] = system.cluster.sharding.start_proxy(type_name=TYPE, shard_count=COUNT)


def test_start_turns_a_proxy_into_a_host() -> None:
    """I-127."""
    with HostAndProxy("a b") as world:
        world.until_all_up()
        for cart_id in map(an_id, range(COUNT)):
            assert world.home(cart_id, "b") == "a"
        start(world, "b")
        world.run_until(lambda: len(world.state("b")["here"]) == COUNT // 2, within_s=30)
        assert proxy(world, "b")["c1"] is not None
        world.run_for(s=2.0)
        assert {world.home(cart_id, "b") for cart_id in map(an_id, range(COUNT))} == {"a", "b"}


def test_stopped_type_moves_its_shards_away_and_can_be_started_again() -> None:
    """I-116: messages sent from the node that stopped hosting still arrive."""
    with Carts() as world:
        world.spread()
        sharding = world.system("b").cluster.sharding
        cart_id = id_at(world, "b")
        stop = send_numbers(world, cart_id, "a", "b")
        world.run_for(s=0.2)
        world["b"].call(sharding.stop, type_name=TYPE)
        world["b"].call(sharding.stop, type_name=TYPE)
        world["b"].call(sharding.stop, type_name="unknown")
        world.run_until(lambda: world.state("b")["here"] == [], within_s=5)
        world.run_for(s=5.0)
        count = stop()
        world.run_for(s=2.0)
        assert received_from(world, "a") == received_from(world, "b") == list(range(1, count + 1))
        assert all(name != "b" for _, name in world.alive)
        start(world, "b")
        world.run_until(lambda: len(world.state("b")["here"]) >= 2, within_s=30)
        world.run_for(s=2.0)
        assert {world.home(cart_id) for cart_id in map(an_id, range(COUNT))} == {"a", "b", "c"}
        assert set(world.acting) == {1}
        assert world.dead_letters == []


def test_messages_are_buffered_while_no_node_hosts_the_type() -> None:
    with Carts("a b") as world:
        world.spread()
        for name in "ab":
            world[name].call(world.system(name).cluster.sharding.stop, type_name=TYPE)
        world.run_for(s=20.0)
        assert world.alive == []
        world.tell("a", "c1", Put("c1", 1))
        world.run_for(s=1.0)
        assert world.taken == []
        start(world, "b")
        world.run_for(s=10.0)
        assert world.taken == [("c1", 1)]


@pytest.mark.parametrize(
    ("wrong", "error", "says"),
    [
        ({"remember": True}, SettingsError, "must be the URL of a store"),
        ({"remember": 5}, SettingsError, "must be the URL of a store"),
        ({"supervision": 5}, TypeError, "expected Restart"),
        (
            {"remember": "sqlite::memory:", "entities_max": 5},
            SettingsError,
            "entities_max=5 cannot be combined with remember=",
        ),
    ],
)
def test_invalid_options_are_refused_at_the_start(
    wrong: dict[str, Any], error: type[Exception], says: str
) -> None:
    with World(5, "a") as world:
        world.until_all_up()
        start = world.system("a").cluster.sharding.start
        with pytest.raises(error, match=says):
            world["a"].call(start, type_name="late", actor=Keeps, shard_count=2, **wrong)
        assert world["a"].call(start, type_name="late", actor=Keeps, shard_count=2) is not None


def test_id_with_a_lone_surrogate_is_refused() -> None:
    """I-121: it cannot be encoded as UTF-8."""
    with Carts("a") as world:
        world.until_all_up()
        with pytest.raises(ValueError, match="invalid entity id"):
            world.on["a"]["\ud800"]
