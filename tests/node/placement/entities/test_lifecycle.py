"""Entities that stop, fail or hang, and their restarts."""

from __future__ import annotations

from typing import Any

import pytest

from node import Actor, on
from node.actors.supervision import Stop
from node.errors import AskTimeoutError
from node.placement.entities.handle import Entities
from node.testkit import World
from tests.node.placement.entities.carts import (
    COUNT,
    TYPE,
    Carts,
    Count,
    End,
    Hang,
    Keeps,
    Put,
    Rest,
    Who,
    id_at,
    received_from,
)


def test_stopped_or_failed_entity_is_recreated_by_its_next_message() -> None:
    with Carts("a", supervision=Stop()) as world:
        world.spread()
        for fails in (False, True):
            world.tell("a", "c1", End(fails))
            world.tell("a", "c1", Put("c1", 1))
            world.run_for(s=1.0)
            assert world.ask("a", "c1", Count()) >= 1
        assert world.state("a")["entities_here"] == len(world.alive)


def test_failing_constructors_leave_no_entities_or_buffered_messages() -> None:
    with Carts("a", supervision=Stop()) as world:
        world.spread()
        here = world.state("a")["entities_here"]
        for number in range(20):
            world.tell("a", f"broken{number}", Put("x"))
        world.run_for(s=120.0)
        assert world.ask("a", "c1", Count()) >= 1
        assert world.state("a")["entities_here"] <= here + 1
        assert world.state("a")["held"] == 0


def test_hung_entity_is_force_stopped_and_its_messages_are_handled_elsewhere() -> None:
    """I-120: after `hand_off_timeout_s`, and in order."""
    with Carts("a b", hand_off_timeout_s=2.0) as world:
        world.spread()
        cart_id = id_at(world, "b")
        world.tell("b", cart_id, Hang())
        world.run_for(s=0.1)
        for number in range(3):
            for name in "ab":
                world.tell(name, cart_id, Put(name, number))
        world.run_for(s=0.1)
        world["b"].call(world.system("b").cluster.sharding.stop, type_name=TYPE)
        world.run_for(s=0.5)
        for name in "ab":
            world.tell(name, cart_id, Put(name, 3))
        world.run_for(s=1.0)
        assert world.taken == []
        world.run_until(lambda: world.state("a")["here"] == list(range(COUNT)), within_s=10)
        world.run_for(s=1.0)
        # b returns a's earlier messages, so they may follow those that a buffered in the meantime.
        assert sorted(received_from(world, "a")) == received_from(world, "b") == [0, 1, 2, 3]
        assert world.home(cart_id) == "a"


class Refuses(Actor):
    """Stops without handling its messages while `willing` is empty. Its id selects how."""

    def __init__(
        self, cart_id: str, built: list[str], taken: list[int], willing: list[int]
    ) -> None:
        self.how = cart_id
        built.append(cart_id)
        self.taken = taken
        self.willing = willing

    def pre_start(self) -> None:
        if self.how == "ends" and not self.willing:
            self.context.stop(self.context.self, drain=False)

    @on(Put)
    def put(self, msg: Put) -> None:
        if self.how == "stashes" and not self.willing:
            self.context.stash()
            self.context.passivate()
            return
        self.taken.append(msg.number)
        if self.how == "one each":
            self.context.stop(self.context.self, drain=False)


def refusing(world: World, built: list[str], taken: list[int], willing: list[int]) -> Entities[Any]:
    """Start the type with one shard on node a."""
    world.until_all_up()
    refs: Entities[Any] = world["a"].call(
        world.system("a").cluster.sharding.start,
        type_name="refuses",
        actor=Refuses,
        args=(built, taken, willing),
        shard_count=1,
    )
    world.run_for(s=3.0)
    return refs


@pytest.mark.parametrize("how", ["ends", "stashes"])
def test_entity_that_stops_without_progress_restarts_with_backoff(
    how: str,
) -> None:
    """I-118, I-122: the first instance that makes progress handles its messages in order."""
    built, taken, willing = list[str](), list[int](), list[int]()
    with World(5, "a") as world:
        refs = refusing(world, built, taken, willing)
        for number in range(3):
            world["a"].call(refs[how].tell, Put(how, number))
        world.run_for(s=0.5)
        assert len(built) <= 2
        world["a"].call(refs[how].tell, Put(how, 3))
        world.run_for(s=30.0)
        assert 5 <= len(built) <= 7
        willing.append(1)
        world.run_for(s=31.0)
        assert taken == [0, 1, 2, 3]


def test_ask_timeout_reports_the_last_stop_reason_of_the_entity() -> None:
    with World(5, "a") as world:
        refs = refusing(world, [], [], [])
        with pytest.raises(AskTimeoutError, match="last stopped with: stopped"):
            world.run(refs["ends"].ask(Count(), 2.5), node="a")


def test_entity_that_stops_after_each_message_restarts_at_once() -> None:
    """I-122: backoff applies only to entities that make no progress."""
    built, taken = list[str](), list[int]()
    with World(5, "a") as world:
        refs = refusing(world, built, taken, [])
        for number in range(50):
            world["a"].call(refs["one each"].tell, Put("one each", number))
        world.run_for(s=0.5)
        assert taken == list(range(50))
        assert len(built) == 50


def test_hand_over_state_is_never_restored_into_an_entity() -> None:
    """The entities of a region share one HandOver object."""
    with World(5, "a") as world:
        world.until_all_up()
        carts = world["a"].call(
            world.system("a").cluster.sharding.start, type_name="keeps", actor=Keeps, shard_count=2
        )
        assert world.run(carts["one"].ask(Who()), node="a") == ""
        world["a"].call(carts["one"].tell, Rest())
        world.run_for(s=0.1)
        assert world.run(carts["two"].ask(Who()), node="a") == ""
        assert world.run(carts["one"].ask(Who()), node="a") == ""
