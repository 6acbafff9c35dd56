"""Sharded daemons: a fixed set of entities that run without messages."""

from __future__ import annotations

import itertools
from typing import Any

import pytest

from node import Actor, ActorSystem, on
from node.errors import SettingsError
from node.placement.entities.handle import Entities
from node.testkit import World
from tests.node.placement.entities.carts import (
    End,
    Who,
)


class Daemon(Actor):
    """Logs each start, and stops at once if `fails` is set."""

    def __init__(self, number: str, log: list[tuple[float, str]], fails: bool = False) -> None:
        self.number = number
        self.log = log
        self.fails = fails

    def pre_start(self) -> None:
        self.log.append((self.context.now(), f"{self.number}/{self.context.shard_id}"))
        if self.fails:
            self.context.stop(self.context.self)

    @on(Who)
    def who(self, msg: Who) -> str:
        return self.number

    @on(End)
    def end(self, msg: End) -> None:
        self.context.stop(self.context.self)


class Daemons(World):
    """A world in which every node starts five daemons."""

    def __init__(self, nodes: str, *, fails: bool = False) -> None:
        self.log: list[tuple[float, str]] = []
        self.fails = fails
        self.on: dict[str, Entities[Any]] = {}
        super().__init__(5, nodes, setup=self.begin)

    def begin(self, system: ActorSystem) -> None:
        self.on[self.here().name] = system.cluster.sharding.start_daemons(
            type_name="d", actor=Daemon, count=5, args=(self.log, self.fails)
        )

    def state_of(self, name: str) -> list[int]:
        """Return the numbers of the daemons on node `name`."""
        (state,) = self.system(name).cluster.sharding.state()
        here: list[int] = state["here"]
        return here


def test_daemons_start_unprompted_in_the_shard_of_their_number() -> None:
    """I-124."""
    with Daemons("a b") as world:
        world.until_all_up()
        world.run_for(s=20.0)
        running = [x for name in "ab" for x in world.state_of(name)]
        assert sorted(running) == [0, 1, 2, 3, 4]
        assert {name for _, name in world.log} == {f"{n}/{n}" for n in range(5)}
        assert world.run(world.on["b"]["3"].ask(Who()), node="b") == "3"


def test_daemon_proxy_uses_the_number_as_the_shard() -> None:
    """I-124: hashing the id would route messages through the wrong node."""
    with Daemons("a b") as world:
        world.until_all_up()
        world.run_for(s=5.0)
        proxies = world["b"].call(
            world.system("b").cluster.sharding.start_proxy,
            type_name="others",
            shard_count=5,
            daemons=True,
        )
        assert [proxies[str(number)].shard_id for number in range(5)] == [0, 1, 2, 3, 4]


@pytest.mark.parametrize("daemon_id", ["5", "-1", "x", "", "03", "٣", "1.0"])
def test_invalid_daemon_id_is_refused(daemon_id: str) -> None:
    """I-124: another spelling of a number must not create a second daemon."""
    with Daemons("a") as world:
        world.system("a")
        with pytest.raises(ValueError, match=r"the 5 daemons|invalid entity id ''"):
            world.on["a"][daemon_id]


def test_stopping_daemon_restarts_with_backoff() -> None:
    with Daemons("a", fails=True) as world:
        world.until_all_up()
        world.run_for(s=100.0)
        at = [round(at_s) for at_s, name in world.log if name == "0/0"]
        gaps = [after - before for before, after in itertools.pairwise(at)]
        assert gaps[:6] == [1, 2, 4, 8, 16, 30]


def test_backoff_resets_after_a_daemon_has_run_for_long() -> None:
    with Daemons("a") as world:
        world.until_all_up()
        world.run_for(s=1.0)
        for _ in range(6):
            world["a"].call(world.on["a"]["0"].tell, End())
            world.run_for(s=60.0)
        at = [at_s for at_s, name in world.log if name == "0/0"]
        assert len(at) == 7
        assert all(after - before < 63.0 for before, after in itertools.pairwise(at))


def test_daemons_are_never_idle() -> None:
    """I-122."""
    with Daemons("a") as world:
        world.until_all_up()
        world.run_for(s=600.0)
        assert len(world.log) == 5


@pytest.mark.parametrize("count", [0, -1, 1.5, 20_000, 6])
def test_invalid_daemon_count_is_reported_as_count(count: Any) -> None:
    """`start_daemons` has no `shard_count`. Six is invalid because five are already running."""
    with Daemons("a") as world:
        world.until_all_up()
        sharding = world.system("a").cluster.sharding
        with pytest.raises(SettingsError, match=rf"[^_]count={count}|different .*args and count;"):
            world["a"].call(
                sharding.start_daemons, type_name="d", actor=Daemon, args=(world,), count=count
            )
