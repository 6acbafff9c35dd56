"""Members with many entities do a bounded amount of work in each turn of the event loop."""

import asyncio
import contextlib
import gc
from collections import Counter

import pytest

from node import Actor, Ask, Settings, message, on
from node.actors.cell import Cell
from node.entity_stores.store import MemoryEntityStore
from node.placement.entities import lifecycle, pacing, remembering
from node.system.shutdown import STOP_ALLOWANCE_S, ShutdownPostponed
from node.testkit import World
from sharding.settings import shard_of
from tests.support.marks import slow_after_first

STEPS = 16  # in place of the product's batch, so that a few hundred entities count as many
COUNT = 400


@message("many.touch")
class Touch(Ask[bool]):
    other: str = ""


class Item(Actor):
    def __init__(self, item_id, world):
        self.item_id, self.world = item_id, world
        world.started.append(item_id)

    @on(Touch)
    async def touch(self, msg):
        return not msg.other or await self.world.items["a"][msg.other].ask(Touch(), 60.0)

    async def post_stop(self, reason):
        await self.world.save()
        self.world.saved.append(self.item_id)


class Items(World):
    def __init__(self, nodes="a", *, save_s=0.001, pool=None, settings=None, **options):
        self.started, self.saved, self.items = [], [], {}
        self.save_s, self.pool = save_s, asyncio.Semaphore(pool or COUNT)
        self.options = {"shard_count": 4, **options}
        super().__init__(1, nodes, setup=self.offer, settings=settings or Settings())

    def offer(self, system):
        self.items[self.here().name] = system.cluster.sharding.start(
            type_name="item", actor=Item, args=(self,), **self.options
        )

    async def save(self):
        async with self.pool:
            await asyncio.sleep(self.save_s)

    def fill(self, count=COUNT):
        self.until_all_up()
        self.run_for(s=1)
        for number in range(count):
            self["a"].call(self.items["a"][str(number)].tell, Touch())
        self.run_until(lambda: len(self.started) == count)

    def leave_and_wait(self):
        system = self.system("a")
        self["a"].call(lambda: asyncio.ensure_future(system.leave()))
        self.run_until(lambda: not self["a"].running, within_s=300)


@pytest.fixture(autouse=True)
def small_batches(monkeypatch):
    monkeypatch.setattr(pacing, "STEPS_PER_TURN", STEPS)
    monkeypatch.setattr(pacing, "WINDOW_MIN", 2 * STEPS)


def calls_per_turn(monkeypatch, name):
    """Count the calls of a method of `Cell`, by turn of the event loop."""
    calls, turn, method = Counter(), [0, False], getattr(Cell, name)

    def next_turn():
        turn[:] = turn[0] + 1, False

    def counting(*args, **options):
        calls[turn[0]] += 1
        if not turn[1]:
            turn[1] = True
            asyncio.get_running_loop().call_soon(next_turn)
        return method(*args, **options)

    monkeypatch.setattr(Cell, name, counting)
    return calls


@pytest.mark.parametrize("shard_count", slow_after_first([1, 200]))
@pytest.mark.parametrize("cause", slow_after_first(["leave", "idleness"]))
def test_entities_stop_in_batches(monkeypatch, cause, shard_count):
    with Items(shard_count=shard_count, idle_s=8.0) as world:
        world.fill()
        calls = calls_per_turn(monkeypatch, "stop")
        if cause == "leave":
            world.leave_and_wait()
        world.run_until(lambda: len(world.saved) == COUNT, within_s=12)
        assert 0 < max(calls.values()) <= 2 * STEPS


class CountingStore(MemoryEntityStore):
    running = most = 0

    async def load(self, type_name, shard):
        self.running += 1
        self.most = max(self.most, self.running)
        await asyncio.sleep(0.01)
        self.running -= 1
        return frozenset(str(n) for n in range(COUNT) if shard_of(str(n), 100) == shard)


def test_remembered_entities_of_many_shards_load_and_start_in_batches(monkeypatch):
    calls, store = calls_per_turn(monkeypatch, "gate_by"), CountingStore()
    with Items(shard_count=100, remember=store) as world:
        world.run_until(lambda: len(world.started) == COUNT)
        assert 0 < max(calls.values()) <= 2 * STEPS
        assert store.most == remembering.REQUESTS_MAX


def test_slow_hooks_that_do_not_compete_run_concurrently():
    with Items(save_s=3.0) as world:
        world.fill()
        begun = world.now
        world.leave_and_wait()
        assert len(world.saved) == COUNT
        assert world.now - begun < 6.0


def test_hooks_that_share_a_pool_do_not_time_out_in_its_queue():
    """Started together, the last would wait 8 s, and be cancelled after 5 s."""
    with Items(save_s=0.02, pool=1) as world:
        world.fill()
        world.leave_and_wait()
        assert len(world.saved) == COUNT


def test_entity_that_waits_for_its_turn_to_stop_replies_to_its_shard():
    with Items(shard_count=1, save_s=1.0) as world:
        world.fill()
        items, sharding = world.items["a"], world.system("a").cluster.sharding

        async def ask_while_stopping():
            asking = asyncio.ensure_future(items["0"].ask(Touch(str(COUNT - 1))))
            await asyncio.sleep(0)
            sharding.stop(type_name="item")
            return await asking

        assert world.run(ask_while_stopping(), node="a")
        world.run_until(lambda: len(world.saved) == COUNT)
        assert len(world.started) == COUNT


@pytest.mark.parametrize("limit", ["MEMBER_ENTITIES_MAX", "SHARD_ENTITIES_MAX"])
def test_entities_beyond_a_limit_run_with_one_warning(monkeypatch, caplog, limit):
    monkeypatch.setattr(lifecycle, limit, 5)
    with Items(shard_count=1) as world:
        world.fill(20)
    (record,) = [each for each in caplog.records if "too many entities" in each.message]
    assert limit.partition("_")[0].lower() in record.message


@pytest.mark.parametrize(("save_s", "is_complete"), [(0.004, True), (0.04, False)])
def test_leave_outlasts_its_timeout_only_while_entities_stop_quickly(save_s, is_complete):
    settings = Settings(stop_timeout_s=0.5, shutdown_timeout_s=1.0)
    with Items(save_s=save_s, pool=1, settings=settings) as world:
        world.fill()
        system, begun, postponed = world.system("a"), world.now, []
        world["a"].call(system.events.subscribe, ShutdownPostponed, postponed.append)
        with contextlib.nullcontext() if is_complete else pytest.raises(Exception, match="leave"):
            world.leave_and_wait()
        assert (len(world.saved) == COUNT) is is_complete
        assert bool(postponed) is is_complete
        assert world.now - begun < 1.5 + COUNT * STOP_ALLOWANCE_S


class Restless(Item):
    def pre_start(self):
        self.context.timers.every("poll", 1.0, Touch())
        self.context.become(self.busy)

    async def busy(self, msg):
        await asyncio.sleep(0)


def test_stopped_entities_are_freed_without_the_cycle_collector():
    def cells():
        return sum(type(each) is Cell for each in gc.get_objects())

    with Items(idle_s=4.0) as world:
        world.until_all_up()
        start = world.system("a").cluster.sharding.start
        others = world["a"].call(start, type_name="r", actor=Restless, args=(world,), idle_s=4.0)
        gc.collect()
        gc.disable()
        try:
            before = cells()
            world.fill(20)
            for number in range(20):
                world["a"].call(others[str(number)].tell, Touch())
            world.run_for(s=10)
            assert len(world.saved) == 40
            assert cells() <= before
        finally:
            gc.enable()
