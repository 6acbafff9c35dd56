"""Routing and buffering in a region, and message order across shard moves."""

from __future__ import annotations

from typing import Any

import pytest

from node import Actor, Settings, on
from node.actors.events import Why
from node.errors import DeadActorError
from node.placement.entities.region import Region
from node.placement.entities.router import Regions
from tests.node.placement.entities.carts import (
    COUNT,
    TYPE,
    Carts,
    Count,
    Give,
    Hang,
    Put,
    Rest,
    an_id,
    id_at,
    received_from,
    send_numbers,
)
from tests.support.marks import slow_after_first


def test_each_entity_runs_once_wherever_it_is_asked_from() -> None:
    with Carts() as world:
        world.spread()
        for cart_id in map(an_id, range(COUNT)):
            homes = {world.home(cart_id, name) for name in "abc"}
            assert len(homes) == 1
        assert len(world.alive) == COUNT
        assert sorted(len(world.state(name)["here"]) for name in "abc") == [2, 3, 3]


def test_first_message_bypasses_the_path_router_and_a_region_bug_is_a_dead_letter(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def broken(*_: object) -> None:
        raise RuntimeError("injected bug")

    with Carts("a") as world:
        world.until_all_up()
        routed: list[object] = []
        with monkeypatch.context() as patch:
            patch.setattr(Regions, "deliver", lambda _self, _node, each: routed.append(each))
            world.tell("a", "c1", Put("c1", 1))
            assert routed == []
        world.run_until(lambda: world.taken == [("c1", 1)])

        monkeypatch.setattr(Region, "send", broken)
        world.tell("a", "c2", Put("c2", 2))
        with pytest.raises(DeadActorError):
            world.ask("a", "c2", Count())
        assert [(letter.message, letter.why) for letter in world.dead_letters] == [
            (Put("c2", 2), Why.NOT_SENT),
            (Count(), Why.NOT_SENT),
        ]


def test_serialized_entity_ref_reaches_the_entity() -> None:
    """I-123: also after the entity has moved."""
    with Carts() as world:
        world.spread()
        cart_id = id_at(world, "b")
        got: list[Any] = []

        class Keeper(Actor):
            @on(Give)
            def give(self, msg: Give) -> None:
                got.append(msg.to)
                msg.to.tell(Put("x", msg.number))

        world.spawn(Keeper, name="keeper", node="c")
        far = world.system("a").runtime.ref_at(world.system("c").runtime.here, "/user/keeper")
        world["a"].call(far.tell, Give(world.on["a"][cart_id], 1))
        world.run_for(s=0.5)
        assert world.taken == [("x", 1)]
        world.leave("b")
        world.run_for(s=1.0)
        world["c"].call(got[0].tell, Put("x", 2))
        world.run_for(s=1.0)
        assert world.taken == [("x", 1), ("x", 2)]


def test_entity_ref_outlives_the_node_that_sent_it() -> None:
    """I-123."""
    with Carts() as world:
        world.spread()
        cart_id = id_at(world, "b")
        got: list[Any] = []

        class Keeper(Actor):
            @on(Give)
            def give(self, msg: Give) -> None:
                got.append(msg.to)

        world.spawn(Keeper, name="keeper", node="c")
        far = world.system("a").runtime.ref_at(world.system("c").runtime.here, "/user/keeper")
        world["a"].call(far.tell, Give(world.on["a"][cart_id], 1))
        world.run_for(s=0.5)
        world.leave("a")
        world.run_until(lambda: not world["a"].running, within_s=10)
        world["c"].call(got[0].tell, Put("x", 2))
        world.run_for(s=1.0)
        assert world.taken == [("x", 2)]
        assert got[0] == world.on["c"][cart_id]


def test_duplicate_entity_is_stopped_mid_handler_after_a_split_brain() -> None:
    """At level none, both sides of a partition host the shard until it heals."""
    with Carts("a b c", protection="none", hand_off_timeout_s=60.0) as world:
        world.spread()
        cart_id = id_at(world, "c")
        world.cut("c")
        world.run_for(s=14.0)
        assert world.ask("a", cart_id, Count(), timeout_s=20.0) == 1
        for name in "ac":
            world.tell(name, cart_id, Hang())
        world.run_for(s=1.0)
        assert [x for x, _ in world.alive].count(cart_id) == 2
        world.heal_all()
        world.run_until(lambda: [x for x, _ in world.alive].count(cart_id) == 1, within_s=5)


def test_order_is_kept_when_the_host_leaves() -> None:
    """I-114: each message is delivered exactly once, in order per sender."""
    with Carts() as world:
        world.spread()
        cart_id = id_at(world, "b")
        stop = send_numbers(world, cart_id, "a", "c")
        world.run_for(s=0.5)
        world.leave("b")
        world.run_for(s=2.0)
        count = stop()
        world.run_for(s=2.0)
        assert received_from(world, "a") == list(range(1, count + 1))
        assert received_from(world, "c") == list(range(1, count + 1))
        assert set(world.acting) == {1}
        assert world.home(cart_id) in ("a", "c")
        assert world.dead_letters == []


def test_no_message_is_lost_in_a_rebalance_to_a_new_node() -> None:
    with Carts(absent="c") as world:
        world.until_all_up()
        for cart_id in map(an_id, range(COUNT)):
            world.home(cart_id)
        world.run_for(s=3.0)
        stops = [send_numbers(world, an_id(s), "a", "b", every_s=0.02) for s in range(COUNT)]
        world.taken.clear()
        world.start("c")
        world.until_all_up()
        world.run_until(lambda: len(world.state("c")["here"]) == 2, within_s=30)
        world.run_for(s=1.0)
        count = stops[0]()
        for stop in stops:
            stop()
        world.run_for(s=2.0)
        for name in "ab":
            numbers = received_from(world, name)
            assert sorted(numbers) == sorted([*range(1, count + 1)] * COUNT)
        assert set(world.acting) == {1}
        assert world.dead_letters == []


def test_asks_buffered_during_a_move_are_answered_once() -> None:
    with Carts() as world:
        world.spread()
        cart_id = id_at(world, "b")
        world.tell("b", cart_id, Rest(1.0))
        system = world.system("b")
        leaving = world["b"].call(lambda: world["b"].loop.create_task(system.leave(), name="leave"))
        world.run_for(s=0.1)
        asks = [
            world[name].call(
                lambda n=name: world[n].loop.create_task(world.on[n][cart_id].ask(Count(), 20.0))
            )
            for name in "acac"
        ]
        world.run_for(s=10.0)
        assert sorted(ask.result() for ask in asks) == [1, 2, 3, 4]
        assert leaving.done()


def test_region_with_a_different_shard_count_is_refused_with_the_reason() -> None:
    """I-104."""
    with Carts("a b", absent="b") as world:
        world.until_all_up()
        world.start_settings["shard_count"] = 16
        world.start("b")
        world.until_all_up()
        world.tell("b", "c1", Put("c1", 1))
        world.run_for(s=5.0)
        assert world.taken == []
        assert world.state("b")["here"] == []
        assert "16 shards" in world.state("b")["explain"]
        assert world.state("b")["held"] == 1


def test_refused_region_fails_asks_at_once_and_buffers_tells() -> None:
    """I-104: buffered asks fail too. The tells are delivered once the region is admitted."""
    with Carts("a b", absent="b", protection="none") as world:
        world.until_all_up()
        world.start_settings["shard_count"] = 16
        world.start("b")
        world.run_until(lambda: "b" in world.on)
        world.tell("b", "c1", Put("c1", 1))
        for within_s in (10.0, 0.01):
            with pytest.raises(DeadActorError, match=r"not admitted.* 16 shards"):
                world.run(world.on["b"]["c1"].ask(Count(), 60.0), node="b", within_s=within_s)
        assert world.state("b")["held"] == 1
        world.crash("a")
        world.run_until(lambda: world.taken == [("c1", 1)], within_s=60.0)
        assert world.ask("b", "c1", Count()) == 2


@pytest.mark.parametrize("hand_off_timeout_s", [10.0, 0.5])
def test_order_is_kept_over_a_move_while_an_entity_is_passivated(hand_off_timeout_s: float) -> None:
    """I-120: the former host handles the waiting messages unless the hand-off times out."""
    with Carts("a b", hand_off_timeout_s=hand_off_timeout_s) as world:
        world.spread()
        cart_id = id_at(world, "b")
        world.tell("b", cart_id, Rest(1.0))
        world.run_for(s=0.1)
        world.tell("a", cart_id, Put("a", 0))
        world.run_for(s=0.1)
        world["b"].call(world.system("b").cluster.sharding.stop, type_name=TYPE)
        world.run_for(s=0.3)
        world.tell("a", cart_id, Put("a", 1))
        world.run_for(s=5.0)
        taken = received_from(world, "a")
        assert sorted(taken) == [0, 1]
        assert taken == [0, 1] or hand_off_timeout_s < 1.0
        assert world.home(cart_id) == "a"


def test_leaving_node_waits_to_deliver_its_buffered_messages() -> None:
    """I-112: the shard is moving slowly between two other nodes."""
    with Carts("a b c") as world:
        world.spread()
        cart_id = id_at(world, "c")
        world.tell("c", cart_id, Rest(2.5))
        world.run_for(s=0.1)
        world["c"].call(world.system("c").cluster.sharding.stop, type_name=TYPE)
        world.run_for(s=0.2)
        world.tell("b", cart_id, Put("b", 1))
        asked = world.on["b"][cart_id].ask(Count(), 60.0)
        task = world["b"].call(lambda: world["b"].loop.create_task(asked))
        world.leave("b")
        assert task.result() == 2
        assert received_from(world, "b") == [1]
        assert not [each for each in world.dead_letters if isinstance(each.message, Put)]


@pytest.mark.parametrize("protection", slow_after_first(["none", "downing"]))
def test_entities_of_a_crashed_node_restart_elsewhere(protection: str) -> None:
    """The crashed node also hosted the coordinator."""
    with Carts() as world:
        world.settings = Settings(protection=protection)
        world.spread()
        cart_id = id_at(world, "a")
        world.crash("a")
        world.run_for(s=60.0)
        assert world.home(cart_id, "b") in ("b", "c")
        world.tell("b", cart_id, Put("c1", 1))
        world.run_for(s=1.0)
        assert world.taken == [("c1", 1)]


def test_messages_survive_a_short_partition() -> None:
    """I-119."""
    with Carts() as world:
        world.spread()
        cart_id = id_at(world, "c")
        world.cut("b", from_="c")
        world.run_for(s=0.1)
        for number in range(5):
            world.tell("b", cart_id, Put("b", number))
            world.run_for(s=0.2)
        world.heal_all()
        world.run_for(s=10.0)
        assert received_from(world, "b") == [0, 1, 2, 3, 4]
