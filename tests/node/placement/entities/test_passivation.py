"""Passivation on request, when idle and at the entity limit."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from node import Actor, Ask, message, on
from node.actors.supervision import StopReason
from node.placement.entities.handle import Entities
from node.testkit import World
from tests.node.placement.entities.carts import (
    Carts,
    Count,
    Put,
    Rest,
    id_at,
    received_from,
)


def test_messages_to_a_stopping_entity_go_to_its_successor() -> None:
    """I-122: in order, from local and remote senders."""
    with Carts("a b") as world:
        world.spread()
        cart_id = id_at(world, "b")
        assert world.ask("b", cart_id, Count()) > 0
        world.tell("b", cart_id, Rest(1.0))
        world.run_for(s=0.1)
        for number in range(3):
            for name in "ab":
                world.tell(name, cart_id, Put(name, number))
        world.run_for(s=0.5)
        assert world.taken == []
        world.run_for(s=1.0)
        assert received_from(world, "a") == received_from(world, "b") == [0, 1, 2]
        assert world.built.count(cart_id) == 2
        assert world.ask("a", cart_id, Count()) == 7
        assert world.dead_letters == []


def test_an_idle_entity_is_passivated_and_never_too_early() -> None:
    """I-122."""
    with Carts("a", idle_s=8.0) as world:
        world.spread()
        assert world.ask("a", "c1", Count()) > 0
        world.run_for(s=7.9)
        assert ("c1", "a") in world.alive
        for _ in range(4):
            world.run_for(s=7.0)
            world.tell("a", "c1", Put("c1"))
        assert ("c1", "a") in world.alive
        world.run_for(s=9.5)
        assert world.alive == []
        assert world.state("a")["entities_here"] == 0
        assert world.ask("a", "c1", Count()) == 1


def test_least_recently_used_entities_are_passivated_at_the_limit() -> None:
    """I-122: the limit holds even if messages arrive while entities stop."""
    with Carts("a", shard_count=1, entities_max=3) as world:
        world.until_all_up()
        for number in range(10):
            world.ask("a", f"e{number}", Count())
            world.ask("a", "e0", Count())
        world.run_for(s=1.0)
        assert sorted(name for name, _ in world.alive) == ["e0", "e8", "e9"]
        world.tell("a", "e8", Rest(0.5))
        for number in range(20):
            world.tell("a", f"e{number % 7}", Put("x", number))
        world.run_for(s=2.0)
        assert len(world.alive) == 3
        assert len(world.taken) == 20


@message("regions.busy")
class Busy(Ask[int]):
    """Keep the entity busy: for `s` seconds in the handler or in a pipe, or with a stashed
    message."""

    how: str
    s: float = 0.0


@message("regions.done")
class Done:
    """The piped work has finished."""


class Worker(Actor):
    def __init__(self, _id: str, log: list[str]) -> None:
        self.id = _id
        self.log = log
        log.append(f"{_id} begins")

    def post_stop(self, reason: StopReason) -> None:
        self.log.append(f"{self.id} ends")

    @on(Busy)
    async def busy(self, msg: Busy) -> int:
        if msg.how == "handles":
            await asyncio.sleep(msg.s)
            self.log.append(f"{self.id} is done")
        elif msg.how == "pipes":
            self.context.pipe_to_self(asyncio.sleep(msg.s, Done()))
        elif msg.how == "stashes":
            self.context.stash()
        return 1

    @on(Done)
    def done(self, _msg: Done) -> None:
        self.context.unstash_all()
        self.log.append(f"{self.id} is done")


def workers(world: World, log: list[str], **settings: Any) -> Entities[Any]:
    """Start the worker type on node a."""
    world.until_all_up()
    start = world.system("a").cluster.sharding.start
    refs: Entities[Any] = world["a"].call(
        start, type_name="worker", actor=Worker, args=(log,), shard_count=1, **settings
    )
    world.run_for(s=3.0)
    return refs


@pytest.mark.parametrize("how", ["handles", "pipes", "stashes"])
def test_busy_entities_are_not_passivated_at_the_limit(how: str) -> None:
    """I-122: they are passivated when they finish."""
    log: list[str] = []
    with World(5, "a") as world:
        refs = workers(world, log, entities_max=2)
        for number in range(4):
            world["a"].call(refs[f"w{number}"].tell, Busy(how, 5.0))
        world.run_for(s=4.0)
        assert sorted(log) == [f"w{number} begins" for number in range(4)]
        world["a"].call(refs["idle"].tell, Busy("not"))
        world.run_for(s=0.5)
        assert log[-2:] == ["idle begins", "idle ends"]
        if how == "stashes":
            for number in range(4):
                world["a"].call(refs[f"w{number}"].tell, Done())
        world.run_for(s=3.0)
        count = sum(each.endswith("begins") for each in log)
        assert count - sum(each.endswith("ends") for each in log) == (4 if how == "stashes" else 2)


@pytest.mark.parametrize("how", ["handles", "pipes"])
def test_busy_entity_is_not_idle(how: str) -> None:
    """I-122."""
    log: list[str] = []
    with World(5, "a") as world:
        refs = workers(world, log, idle_s=4.0)
        world["a"].call(refs["w"].tell, Busy(how, 15.0))
        world.run_for(s=14.9)
        assert log == ["w begins"]
        world.run_for(s=5.0)
        assert log == ["w begins", "w is done", "w ends"]


def test_entity_with_stashed_messages_is_not_idle() -> None:
    """I-122: passivating it would only restart it for those messages."""
    log: list[str] = []
    with World(5, "a") as world:
        refs = workers(world, log, idle_s=4.0)
        world["a"].call(refs["w"].tell, Busy("stashes"))
        world.run_for(s=60.0)
        assert log == ["w begins"]


def test_second_start_can_set_the_entity_limit() -> None:
    with Carts("a", shard_count=1) as world:
        world.until_all_up()
        for number in range(5):
            world.ask("a", f"e{number}", Count())
        world.start_settings["entities_max"] = 3
        world["a"].call(world.begin, world.system("a"))
        world.run_for(s=0.1)
        assert len(world.alive) == 3
        for number in range(5):
            world.tell("a", f"e{number}", Put("x", number))
        world.run_for(s=1.0)
        assert len(world.taken) == 5
        assert len(world.alive) == 3
        world.tell("a", "e9", Put("x", 9))
        world.run_for(s=1.0)
        assert len(world.alive) == 3
