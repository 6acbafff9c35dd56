"""After a full restart with another `shard_count`, every remembered entity starts, once."""

import asyncio

import pytest

import node.entity_stores.store
from node import Settings
from node.entity_stores.store import MemoryEntityStore
from node.placement.entities.resharding import COUNTS_SHARD
from node.testkit import World
from sharding.settings import shard_of
from tests.scenarios.sharding.meters import TYPE, Meter, Read, Retire

IDS = sorted(f"m-{number}" for number in range(30))


class Store(MemoryEntityStore):
    """Stops replying after `updates_left` updates."""

    updates_left = 10_000

    async def update(self, type_name, shard, **changes):
        self.updates_left -= 1
        await asyncio.sleep(0.001 * (shard % 7) if self.updates_left >= 0 else 1e6)
        await super().update(type_name, shard, **changes)

    def fill(self, count, *, stores_count=True):
        for each in IDS:
            self._shards.setdefault((TYPE, shard_of(each, count)), set()).add(each)
        if stores_count:
            self._shards[TYPE, COUNTS_SHARD] = {str(count)}
        return self


class Meters(World):
    def __init__(self, store, count):
        self.store, self.count, self.born = store, count, []
        super().__init__(1, "a b", settings=Settings(), setup=self.host, one_host=True)

    def host(self, system):
        system.cluster.sharding.start(
            type_name=TYPE,
            actor=Meter,
            args=(self.born,),
            shard_count=self.count,
            remember=self.store,
        )

    def ask(self, meter_id, message):
        return self.run(
            self.system("a").cluster.sharding.get(TYPE)[meter_id].ask(message), node="a"
        )

    def restart_with(self, count):
        self.crash(["a", "b"])
        self.run_for(s=1)
        self.count = count
        self.start(["a", "b"])

    def living(self):
        self.until_all_up().run_for(s=5)
        return sum(n.system.cluster.sharding.state()[0]["entities_here"] for n in self.running)

    def check_each_runs_once(self):
        assert self.living() == len(IDS)
        assert sorted(set(self.born)) == IDS
        assert [self.ask(each, Read()) > 0 for each in IDS] == [True] * len(IDS)
        assert self.living() == len(IDS)
        assert self.store._shards == Store().fill(self.count)._shards


@pytest.mark.parametrize("count", [5, pytest.param(17, marks=pytest.mark.slow)])
def test_every_entity_starts_once_and_can_be_forgotten(count, caplog):
    with Meters(Store(), 12).until_all_up() as world:
        for each in IDS:
            world.ask(each, Read())
        assert "shard_count" not in caplog.text
        world.restart_with(count)
        world.born.clear()
        world.check_each_runs_once()
        assert "shard_count has changed" in caplog.text
        world.ask(IDS[0], Retire())
        world.run_for(s=1)
        world.restart_with(12)
        assert world.living() == len(IDS) - 1


@pytest.mark.parametrize("counts", [[256], [600], [12, 17]], ids=str)
def test_ids_of_release_0_2_are_found_without_a_stored_count(counts):
    """With two counts, that release has stored each entity twice."""
    store = Store()
    for count in counts:
        store.fill(count, stores_count=False)
    with Meters(store, 4) as world:
        world.check_each_runs_once()


def test_a_stored_count_that_a_rollback_has_outdated_runs_no_entity_twice():
    with Meters(Store().fill(4).fill(9, stores_count=False), 4) as world:
        world.check_each_runs_once()


@pytest.mark.slow
@pytest.mark.parametrize("updates", [3, 20, 30])
def test_a_crash_during_the_move_and_a_third_count_lose_no_entity(updates):
    with Meters(Store().fill(12), 40) as world:
        world.store.updates_left = updates
        world.run_until(lambda: world.store.updates_left < 0, within_s=30)
        world.run_for(s=0.1)
        world.restart_with(3)
        world.store.updates_left = 10_000
        world.check_each_runs_once()


def test_ids_that_do_not_fit_are_kept_for_a_greater_count(monkeypatch, caplog):
    monkeypatch.setattr(node.entity_stores.store, "IDS_MAX", 10)
    with Meters(Store().fill(12), 2) as world:
        assert world.living() == 20
        assert "raise shard_count" in caplog.text
        world.restart_with(8)
        world.check_each_runs_once()
