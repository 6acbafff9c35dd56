"""Shard moves with busy entities, entities that ask each other, lost messages and failing stores.

Covers I-109, I-112, I-116, I-118 and I-127.
"""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from node import Actor, ActorRef, ActorSystem, Ask, Settings, message, on
from node.actors.events import Terminated
from node.actors.supervision import StopReason
from node.entity_stores.store import MemoryEntityStore
from node.errors import DeadActorError, EntityStoreUnavailableError, SettingsError
from node.placement.entities.handle import Entities
from node.testkit import World
from sharding.settings import shard_of
from tests.node.placement.entities.carts import COUNT, TYPE, Carts, an_id, start
from tests.scenarios.sharding.meters import SHARDS, Meters, Read
from tests.support.marks import slow_after_first


@message("moving.work")
class Work(Ask[str]):
    """Sleep for `s`, then ask `other` if set. The reply is a node name."""

    number: int = 0
    s: float = 0.0
    other: str = ""


@message("moving.bounce")
class Bounce(Ask[str]):
    """Forwarded between two entities, `left` times."""

    left: int
    to: str
    back: str


class Worker(Actor):
    def __init__(self, worker_id: str, world: Workers) -> None:
        self.id, self.world = worker_id, world

    def pre_start(self) -> None:
        self.node = self.world.here().name
        self.world.alive.append((self.id, self.node))

    def post_stop(self, reason: StopReason) -> None:
        self.world.alive.remove((self.id, self.node))

    @on(Work)
    async def work(self, msg: Work) -> str:
        await asyncio.sleep(msg.s)
        self.world.done.append(msg.number)
        if msg.other:
            return await self.world.on[self.node][msg.other].ask(Work())
        return self.node

    @on(Bounce)
    def bounce(self, msg: Bounce) -> str | None:
        if not msg.left:
            return "done"
        to = self.world.on[self.node][msg.to]
        self.context.forward(to, Bounce(msg.left - 1, msg.back, msg.to))
        return None


class Workers(World):
    """Every node hosts the type."""

    def __init__(self, nodes: str = "a b c", **how: Any) -> None:
        self.on: dict[str, Entities[Any]] = {}
        self.alive: list[tuple[str, str]] = []
        self.done: list[int] = []
        super().__init__(5, nodes, setup=self.begin, seeds="a", **how)

    def begin(self, system: ActorSystem) -> None:
        self.on[self.here().name] = system.cluster.sharding.start(
            type_name=TYPE, actor=Worker, args=(self,), shard_count=COUNT
        )

    def spread(self) -> Workers:
        """Run until all members are up and every shard is allocated."""
        self.until_all_up()
        for shard in range(COUNT):
            self.run(self.on["a"][an_id(shard)].ask(Work(), timeout_s=20.0), node="a")
        self.run_for(s=10.0)
        self.done.clear()
        return self

    def here_at(self, name: str) -> list[str]:
        """Return two entity ids of one shard on node `name`."""
        (state,) = self.system(name).cluster.sharding.state()
        shard = state["here"][0]
        return [f"c{n}" for n in range(1000) if shard_of(f"c{n}", COUNT) == shard][:2]


def test_leaving_host_finishes_the_current_message_and_forwards_the_rest_in_order() -> None:
    """I-109: the mailbox holds 30 s of work, and the leave allows 5 s."""
    with Workers("a b") as world:
        world.spread()
        worker = world.here_at("b")[0]
        for number in range(300):
            world["a"].call(world.on["a"][worker].tell, Work(number, 0.1))
        world.run_for(s=0.5)
        begun = world.now
        world.leave("b")
        assert world.now - begun < 8.0
        world.run_for(s=40.0)
        assert world.done == list(range(300))
        assert not world.dead_letters


def test_handler_that_exceeds_the_stop_timeout_is_cancelled_and_fails_its_ask() -> None:
    with Workers("a b") as world:
        world.spread()
        worker = world.here_at("b")[0]
        asked = world.on["a"][worker].ask(Work(1, 60.0), timeout_s=90.0)
        task = world["a"].call(lambda: world["a"].loop.create_task(asked))
        world.run_for(s=0.5)
        begun = world.now
        world.leave("b")
        assert world.now - begun < 8.0
        with pytest.raises(DeadActorError, match="cancelled after the stop timeout"):
            task.result()


@pytest.mark.parametrize("is_built", [True, False])
def test_ask_between_entities_of_a_stopping_shard_is_answered(
    is_built: bool,
) -> None:
    """Otherwise the entity and its shard would wait for each other."""
    with Workers() as world:
        world.spread()
        worker, other = world.here_at("b")
        if is_built:
            world.run(world.on["a"][other].ask(Work()), node="a")
        asked = world.on["a"][worker].ask(Work(1, 0.5, other), timeout_s=30.0)
        task = world["a"].call(lambda: world["a"].loop.create_task(asked))
        world.run_for(s=0.1)
        begun = world.now
        world.leave("b")
        assert world.now - begun < 2.0
        assert task.result() == "b"
        world.run_for(s=5.0)
        assert [where for _, where in world.alive if where == "b"] == []


def test_other_asks_to_a_stopping_shard_wait_for_the_new_home() -> None:
    """Only asks from the shard's own entities bypass the buffer."""
    with Workers() as world:
        world.spread()
        worker, other = world.here_at("b")
        world["a"].call(world.on["a"][worker].tell, Work(1, 2.0))
        world.run_for(s=0.1)
        world["b"].call(world.system("b").cluster.sharding.stop, type_name=TYPE)
        world.run_for(s=0.5)
        asked = world.on["b"][other].ask(Work(2), timeout_s=30.0)
        task = world["b"].call(lambda: world["b"].loop.create_task(asked))
        world.run_for(s=10.0)
        assert world.done == [1, 2]
        assert task.result() != "b"


@pytest.mark.slow
def test_member_whose_report_was_lost_still_gets_shards() -> None:
    """I-112."""
    with Workers() as world:
        world.spread()
        (state,) = world.system("a").cluster.sharding.state()
        coordinator = next(n.name for n in world.nodes if n.address == state["coordinator"])
        name = next(n for n in "bca" if n != coordinator)
        world[name].call(world.system(name).cluster.sharding.stop, type_name=TYPE)
        world.run_for(s=10.0)
        world[name].call(world.begin, world.system(name))
        world.shape(coordinator, to=name, delay_s=(0.05, 0.05))
        world.run_for(s=0.03)  # the coordinator's request is in flight, so the report is lost
        world.shape(name, to=coordinator, loss=1.0)
        world.run_for(s=0.06)
        world.shape(name, to=coordinator, loss=0.0)
        world.shape(coordinator, to=name, delay_s=(0.001, 0.001))
        world.run_for(s=20.0)
        (state,) = world.system(name).cluster.sharding.state()
        assert state["here"]


def test_forwards_between_entities_do_not_wait() -> None:
    """Each forward resets the hop count, so it is not mistaken for a routing loop."""
    with Workers("a b") as world:
        world.spread()
        here, there = world.here_at("a")[0], world.here_at("b")[0]
        asked = world.on["a"][here].ask(Bounce(20, there, here), timeout_s=30.0)
        begun = world.now
        assert world.run(asked, node="a") == "done"
        assert world.now - begun < 0.5


def test_daemons_and_entities_of_one_name_are_told_apart() -> None:
    """I-104: they map ids to shards differently, so one entity would run twice."""

    def begin(system: ActorSystem) -> None:
        name, sharding = world.here().name, system.cluster.sharding
        world.on[name] = (
            sharding.start_daemons(type_name=TYPE, actor=Worker, args=(world,), count=COUNT)
            if name == "a"
            else sharding.start(type_name=TYPE, actor=Worker, args=(world,), shard_count=COUNT)
        )

    class Mixed(Workers):
        def begin(self, system: ActorSystem) -> None:
            begin(system)

    with Mixed("a b", settings=Settings(downing="keep-majority")) as world:
        world.until_all_up()
        world.run_for(s=15.0)
        answers = []
        for name in "ab":
            try:
                answers.append(world.run(world.on[name]["5"].ask(Work()), node=name))
            except DeadActorError as error:
                answers.append(str(error))
        assert sum("8 shards" in each and "8 daemons" in each for each in answers) == 1, answers
        ids = [each for each, _ in world.alive]
        assert len(ids) == len(set(ids))
        sharding = world.system("a").cluster.sharding
        world["a"].call(sharding.stop, type_name=TYPE)
        with pytest.raises(SettingsError, match="daemons=True"):
            world["a"].call(sharding.start_proxy, type_name=TYPE, shard_count=COUNT)


class Watcher(Actor):
    def __init__(self, ref: ActorRef[Any], seen: list[object]) -> None:
        self.ref, self.seen = ref, seen

    def pre_start(self) -> None:
        try:
            self.context.watch(self.ref)
        except TypeError as error:
            self.seen.append(str(error))

    @on(Terminated)
    def gone(self, msg: Terminated) -> None:
        self.seen.append(msg)


def test_entity_ref_cannot_be_watched() -> None:
    """An entity moves or restarts, so it has no final termination."""
    with Workers("a b") as world:
        world.spread()
        for name in "ab":
            seen: list[object] = []
            world.spawn(Watcher, world.on["a"][world.here_at(name)[0]], seen, node="a")
            world.run_for(s=1.0)
            assert len(seen) == 1
            assert "cannot be watched" in str(seen[0])


def test_singleton_cannot_use_the_name_of_a_coordinator() -> None:
    with Carts("a") as world:
        world.spread()
        singleton = world.system("a").cluster.singleton
        for begin in (
            lambda **k: singleton.start(actor=Worker, args=(1, 2), **k),
            singleton.start_proxy,
        ):
            with pytest.raises(SettingsError, match="reserved for shard coordinators"):
                world["a"].call(begin, type_name=f"sharding.{TYPE}")
        start(world, "a")


class FailingStore(MemoryEntityStore):
    """A store whose writes raise or hang, depending on `how`."""

    how = ""

    async def update(self, *args: Any, **named: Any) -> None:
        if self.how == "raises":
            raise EntityStoreUnavailableError("away")
        if self.how == "hangs":
            await asyncio.get_running_loop().create_future()
        await super().update(*args, **named)


@pytest.mark.parametrize("how", slow_after_first(["raises", "hangs"]))
def test_leave_fails_and_logs_if_the_entity_store_cannot_be_written(
    how: str, caplog: pytest.LogCaptureFixture
) -> None:
    store = FailingStore()
    with Meters("a b", store) as world:
        world.ready(6)
        store.how = how
        (state,) = world.system("b").cluster.sharding.state()
        new = next(f"n{n}" for n in range(999) if shard_of(f"n{n}", SHARDS) in state["here"])
        world["b"].call(world.meters["b"][new].tell, Read())
        world.run_for(s=0.5)
        begun = world.now
        with pytest.raises(Exception, match="a shard did not stop, so the leave was not announced"):
            world.leave("b", within_s=60.0)
        assert world.now - begun < 20.0
        (record,) = [r for r in caplog.records if "timed out stopping singletons" in r.message]
        assert "1 shards are still here" in str(record.__dict__["shards"])
