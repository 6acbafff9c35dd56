"""Remembered entities restart wherever their shard moves, without needing a message."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

import node.entity_stores.store
from node import message, on
from node.actors.supervision import StopReason
from node.entity_stores.store import MemoryEntityStore
from sharding.settings import shard_of
from tests.scenarios.sharding.meters import SHARDS, TYPE, Apart, Break, Meter, Meters, Read, Retire


@pytest.mark.slow
def test_remembered_entities_restart_after_a_crash_without_a_message() -> None:
    """I-115."""
    with Meters() as world:
        names = world.ready(24)
        assert world.stored() == set(names)
        row = world["b"].system.cluster.sharding.state()[0]
        there = row["entities_here"]
        world.born.clear()
        world.crash("b")
        world.run_until(lambda: world.living() == len(names), within_s=10)
        assert len(world.born) == there
        assert world.stored() == set(names)


def test_remembered_entities_follow_their_shards_on_leave_and_join() -> None:
    with Meters(nodes="a b c d", absent="d") as world:
        names = world.ready(24)
        world["a"].call(lambda: world["a"].loop.create_task(world["a"].system.leave()))
        world.run_until(lambda: not world["a"].running, within_s=10)
        world.run_until(lambda: world.living() == len(names), within_s=10)
        world.start("d")
        world.until_all_up()
        world.run_until(lambda: world.is_even() and world.living() == len(names), within_s=20)
        assert world.living() == len(names)
        assert world["d"].system.cluster.sharding.state()[0]["entities_here"] > 0


def test_only_passivation_forgets_an_entity() -> None:
    """I-122, I-123: an entity that stops in any other way is restarted."""
    with Meters() as world:
        names = world.ready(4)
        assert world.ask("b", "m-1", Retire())
        world.run_until(lambda: world.living() == 3, within_s=5)
        assert world.stored() == {*names} - {"m-1"}
        world.born.clear()
        assert world.ask("b", "m-2", Break())
        world.run_until(lambda: world.born == ["m-2"], within_s=5)
        assert world.stored() == {*names} - {"m-1"}
        assert world.ask("c", "m-1", Read()) == 1
        assert world.stored() == {*names}


@message("story.meter.busy")
class Busy:
    """Keep the entity busy for half a second."""


class SlowMeter(Meter):
    """A meter that takes a second to stop."""

    @on(Busy)
    async def busy(self, _msg: Busy) -> None:
        await asyncio.sleep(0.5)

    async def post_stop(self, reason: StopReason) -> None:
        await asyncio.sleep(1.0)


class SlowMeters(Meters):
    actor = SlowMeter

    def one_at(self, node: str, names: list[str]) -> str:
        """Return a meter that runs on `node`."""
        here = self[node].system.cluster.sharding.state()[0]["here"]
        return next(name for name in names if shard_of(name, SHARDS) in here)

    def move_all_from(self, node: str) -> None:
        """Stop the type on `node`."""
        self[node].call(self[node].system.cluster.sharding.stop, type_name=TYPE)


def test_entity_that_passivates_during_a_shard_move_is_forgotten() -> None:
    """I-115, I-122: it passivates while draining its mailbox."""
    with SlowMeters() as world:
        names = world.ready(12)
        name = world.one_at("b", names)
        world["b"].call(world.meters["b"][name].tell, Busy())
        ask = world.meters["b"][name].ask(Retire(), timeout_s=30)
        asked = world["b"].call(lambda: world["b"].loop.create_task(ask))
        world.move_all_from("b")
        world.run_until(asked.done, within_s=5)
        assert asked.result() is True
        world.run_for(s=10)
        assert world.stored() == {*names} - {name}
        assert world.living() == 11


def test_entity_that_passivated_just_before_a_shard_move_is_forgotten() -> None:
    """I-115, I-122: its post_stop is still running."""
    with SlowMeters() as world:
        names = world.ready(12)
        name = world.one_at("b", names)
        assert world.ask("b", name, Retire())
        world.run_for(s=0.2)
        world.move_all_from("b")
        world.run_for(s=10)
        assert (world.stored(), world.living()) == ({*names} - {name}, 11)


def test_message_to_a_passivating_entity_restarts_it_after_the_shard_move() -> None:
    """I-122."""
    with SlowMeters() as world:
        names = world.ready(12)
        name = world.one_at("b", names)
        assert world.ask("b", name, Retire())
        world.run_for(s=0.2)
        ask = world.meters["b"][name].ask(Read(), timeout_s=30)
        asked = world["b"].call(lambda: world["b"].loop.create_task(ask))
        world.run_for(s=0.1)
        world.move_all_from("b")
        world.run_until(asked.done, within_s=10)
        assert asked.result() == 1
        world.run_for(s=5)
        assert (world.stored(), world.living()) == ({*names}, 12)


def test_shard_is_not_handed_off_before_passivations_are_stored() -> None:
    """I-115: otherwise the next home would restart the entity."""
    with SlowMeters() as world:
        names = world.ready(12)
        name = world.one_at("b", names)
        assert world.ask("b", name, Retire())
        world.run_for(s=0.2)
        world.store.is_down = True
        world.move_all_from("b")
        world.run_for(s=5)
        shard = shard_of(name, SHARDS)
        assert world["b"].system.cluster.sharding.state()[0]["here"] == [shard]
        world.store.is_down = False
        world.run_for(s=15)
        assert (world.stored(), world.living()) == ({*names} - {name}, 11)


def test_losing_owner_of_a_duplicate_shard_does_not_write_to_the_store() -> None:
    """I-115."""
    with SlowMeters() as world:
        names = world.ready(12)
        name = world.one_at("b", names)
        regions = world["b"].system._node.regions
        assert regions is not None
        assert world.ask("b", name, Retire())
        world.run_for(s=0.2)
        world["b"].call(regions.by_type[TYPE].lifecycle.close_shard, shard_of(name, SHARDS), 0.0)
        world.run_for(s=3)
        assert world.stored() == {*names}


@pytest.mark.slow
def test_remembered_entity_is_not_passivated_when_idle() -> None:
    with Meters() as world:
        world.ready(4)
        world.run_for(s=300)
        assert world.living() == 4
        assert world.ask("c", "m-0", Read()) == 2


def test_store_outage_delays_only_new_entities() -> None:
    """The message is buffered until its entity is stored."""
    with Meters() as world:
        world.ready(4)
        world.store.is_down = True
        asked = world["b"].call(
            lambda: world["b"].loop.create_task(world.meters["b"]["m-9"].ask(Read(), timeout_s=30))
        )
        assert world.ask("a", "m-0", Read()) == 2
        world.run_for(s=5)
        assert not asked.done()
        assert "m-9" not in world.born
        world.store.is_down = False
        world.run_until(asked.done, within_s=6)
        assert asked.result() == 1
        assert "m-9" in world.stored()


def test_buffer_is_bounded_during_a_store_outage() -> None:
    """I-118: a dropped message neither starts nor stores its entity."""
    with Meters("a", start={"buffer_size": 10}) as world:
        world.ready(1)
        world.store.is_down = True
        for number in range(200):
            world["a"].call(world.meters["a"][f"x-{number}"].tell, Read())
        world.run_for(s=1)
        assert world.living() == 11
        assert len(world.dead_letters) == 190
        world.store.is_down = False
        world.run_for(s=30)
        assert world.stored() == {"m-0", *(f"x-{number}" for number in range(10))}
        assert world.ask("a", "x-100", Read()) == 1


def test_a_shard_opens_once_its_store_answers() -> None:
    """Messages are buffered while the store is unavailable during a move."""
    with Meters() as world:
        names = world.ready(12)
        world.store.is_down = True
        address = world["b"].address
        world.crash("b")
        world.run_until(
            lambda: address not in world["a"].system.cluster.sharding.state()[0]["counts"],
            within_s=5,
        )
        asked = [
            world["a"].call(
                lambda name=name: world["a"].loop.create_task(
                    world.meters["a"][name].ask(Read(), timeout_s=60)
                )
            )
            for name in names
        ]
        world.run_for(s=8)
        assert any(task.done() for task in asked)
        assert not all(task.done() for task in asked)
        world.store.is_down = False
        world.run_until(lambda: all(task.done() for task in asked), within_s=10)
        assert sorted({task.result() for task in asked}) == [1, 2]
        world.run_until(lambda: world.living() == len(names), within_s=10)


def test_entities_are_restored_in_batches_and_on_demand() -> None:
    with Meters(nodes="a") as world:
        world.until_all_up()
        ids = [f"m-{number}" for number in range(6000)]
        region = world.meters["a"]
        by_shard: dict[int, list[str]] = {}
        for entity_id in ids:
            by_shard.setdefault(region[entity_id].shard_id, []).append(entity_id)
        world["a"].call(lambda: world["a"].loop.create_task(world["a"].system.leave()))
        world.run_until(lambda: not world["a"].running, within_s=10)
        for shard, some in by_shard.items():
            world.store._shards[TYPE, shard] = set(some)
        world.born.clear()
        world.start("a")
        world.run_until(lambda: bool(world.born), within_s=20)
        last = by_shard[0][-1]
        assert world.ask("a", max(by_shard[0]), Read()) == 1
        assert last in ids
        assert world.living() < len(ids)
        world.run_until(lambda: world.living() == len(ids), within_s=10)
        assert len(world.born) == len(ids)


def test_closing_region_starts_no_more_entities() -> None:
    """This covers both unrestored entities and those with waiting messages."""
    with SlowMeters(nodes="a") as world:
        world.ready(1)
        world.leave("a")
        ids = [f"n-{number}" for number in range(6000)]
        for shard in range(SHARDS):
            world.store._shards[TYPE, shard] = {x for x in ids if shard_of(x, SHARDS) == shard}
        world.born.clear()
        world.start("a")
        world.run_until(lambda: bool(world.born), within_s=20)
        system = world["a"].system
        assert world.ask("a", "n-1", Retire())
        world.run_for(s=0.01)
        world["a"].call(world.meters["a"]["n-1"].tell, Read())
        regions = system._node.regions
        assert regions is not None
        world["a"].call(regions.close)
        assert len(world.dead_letters) == 1
        count = len(world.born)
        assert count < len(ids)
        world.run_for(s=10)
        assert len(world.born) == count
        assert len(world.dead_letters) == 1


class OddStore(MemoryEntityStore):
    """A custom store that raises errors outside the contract."""

    def __init__(self) -> None:
        super().__init__()
        self.errors: list[BaseException] = []

    async def load(self, type_name: str, shard: int) -> frozenset[str]:
        if self.errors:
            raise self.errors.pop()
        return await super().load(type_name, shard)

    async def update(self, type_name: str, shard: int, **how: Any) -> None:
        if self.errors:
            raise self.errors.pop()
        await super().update(type_name, shard, **how)


ODD_ERRORS = [ConnectionResetError("reset"), KeyError("x"), asyncio.CancelledError()]


@pytest.mark.parametrize("error", ODD_ERRORS, ids=lambda error: type(error).__name__)
def test_write_is_retried_after_any_exception(
    error: BaseException, caplog: pytest.LogCaptureFixture
) -> None:
    """The error is reported, and neither the writer nor the shutdown fails."""
    with Meters("a b", store=OddStore()) as world:
        world.ready(4)
        assert isinstance(world.store, OddStore)
        world.store.errors = [error] * 3
        asked = world["b"].call(
            lambda: world["b"].loop.create_task(world.meters["b"]["m-9"].ask(Read(), timeout_s=50))
        )
        world.run_for(s=0.6)
        reasons = [node.system.ready()[1] for node in world.running]
        assert any(f"is unavailable: {type(error).__name__}" in reason for reason in reasons)
        world.run_until(asked.done, within_s=10)
        assert asked.result() == 1
        assert [node.system.ready() for node in world.running] == [(True, "up")] * 2
        traced = [r for r in caplog.records if r.exc_info and "unexpected exception" in r.message]
        assert len(traced) == 1
        world.leave("b")
        world.run_until(lambda: world.living() == 5, within_s=10)


@pytest.mark.parametrize("error", ODD_ERRORS, ids=lambda error: type(error).__name__)
def test_read_is_retried_after_any_exception(error: BaseException) -> None:
    with Meters("a b", store=OddStore()) as world:
        world.ready(24)
        assert isinstance(world.store, OddStore)
        world.store.errors = [error] * 3
        world.crash("b")
        world.run_until(lambda: world.living() == 24, within_s=20)


class Losing(MemoryEntityStore):
    """A store that can lose all its data."""

    def __init__(self) -> None:
        super().__init__()
        self.lost = 0

    def lose(self) -> None:
        self._shards.clear()
        self.lost += 1

    async def losses(self) -> int:
        return self.lost


def test_lost_store_data_is_rewritten_and_logged(
    caplog: pytest.LogCaptureFixture,
) -> None:
    """I-115: this needs no other write, and passivated entities stay forgotten."""
    with Meters("a b", store=Losing()) as world:
        assert isinstance(world.store, Losing)
        names = world.ready(24)
        world.run_for(s=20)
        assert not [r for r in caplog.records if r.levelname == "ERROR"]
        world.store.lose()
        assert world.ask("a", "m-1", Retire())
        world.run_for(s=6)
        assert world.stored() == {*names} - {"m-1"}
        errors = [r for r in caplog.records if r.levelname == "ERROR"]
        assert len(errors) == 2
        assert all("lost its data" in r.message for r in errors)
        assert [node.system.ready() for node in world.running] == [(True, "up")] * 2
        world.crash("b")
        world.run_until(lambda: world.living() == 23, within_s=10)


def test_lost_store_data_is_rewritten_before_a_shard_moves() -> None:
    """Otherwise the next home would restore no entities."""
    with Meters("a b", store=Losing()) as world:
        assert isinstance(world.store, Losing)
        names = world.ready(24)
        world.store.lose()
        world["a"].call(world["a"].system.cluster.sharding.stop, type_name=TYPE)
        world.run_for(s=4)
        here = [row["entities_here"] for row in world["b"].system.cluster.sharding.state()]
        assert here == [24]
        world.run_for(s=2)
        assert world.stored() == {*names}


def test_pending_rewrite_of_lost_data_is_reported() -> None:
    with Meters("a", store=Losing()) as world:
        assert isinstance(world.store, Losing)
        names = world.ready(4)
        world.store.is_down = True
        world.store.lose()
        world.run_for(s=6)
        world.store.lose()
        world.run_for(s=6)
        (row,) = world["a"].system.cluster.sharding.state()
        assert "lost its data" in row["explain"]
        assert "is unavailable" in row["explain"]
        assert "the entity store" in world["a"].system.ready()[1]
        world.store.is_down = False
        world.run_for(s=6)
        assert world.stored() == {*names}
        assert world["a"].system.ready() == (True, "up")


class Lagging(MemoryEntityStore):
    """A store with slow writes, so that updates accumulate."""

    async def update(self, type_name: str, shard: int, **how: Any) -> None:
        await asyncio.sleep(0.1)
        await super().update(type_name, shard, **how)


def test_full_shard_refuses_only_the_ids_that_do_not_fit(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A passivation makes room for a refused id. Readiness reports the problem until then."""
    with Meters("a", store=Lagging()) as world:
        world.ready(0)
        ids = [f"z-{n}" for n in range(200) if shard_of(f"z-{n}", SHARDS) == 3]
        old, new, odd = ids[:4], ids[4:10], ids[10]
        monkeypatch.setattr(node.entity_stores.store, "IDS_MAX", 5)
        for each in (*old, odd):
            assert world.ask("a", each, Read()) == 1
        asks = [(odd, Retire()), (old[0], Retire()), (old[1], Retire())]
        for each, msg in [*asks, *((one, Read()) for one in new)]:
            ask = world.meters["a"][each].ask(msg, 10.0)
            world["a"].call(lambda ask=ask: world["a"].loop.create_task(ask))
        world.run_for(s=5)
        assert world.stored() == {*old[2:], *new[:3]}
        assert world.living() == 8
        assert "is full" in world["a"].system.ready()[1]
        for count, each in enumerate(new[:3], 4):
            assert world.ask("a", each, Retire())
            world.run_for(s=2)
            assert world.stored() == {*old[2:], *new[count - 3 : count]}
        assert world["a"].system.ready() == (True, "up")


def test_full_shard_is_no_longer_reported_after_it_has_moved(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    with Meters("a b") as world:
        world.ready(0)
        monkeypatch.setattr(node.entity_stores.store, "IDS_MAX", 1)
        for number in range(40):
            assert world.ask("a", f"z-{number}", Read()) == 1
        assert world.living() == 40
        world["a"].call(world["a"].system.cluster.sharding.stop, type_name=TYPE)
        world.run_for(s=10)
        assert world["a"].system.ready() == (True, "up")
        assert len(world.stored()) == SHARDS < world.living() < 40


def test_store_error_is_no_longer_reported_after_the_type_stops() -> None:
    with Meters() as world:
        world.ready(12)
        world.store.is_down = True
        world.crash("b")
        world.run_for(s=8)
        system = world["a"].system
        assert "is unavailable" in system.ready()[1]
        world["a"].call(system.cluster.sharding.stop, type_name=TYPE)
        world.run_for(s=10)
        assert system.ready() == (True, "up")


@pytest.mark.slow
def test_node_with_a_different_store_hosts_nothing_and_reports_why() -> None:
    """I-104: otherwise the entities that the others remember would not be restored."""
    with Apart() as world:
        world.until_all_up()
        names = [f"m-{number}" for number in range(24)]
        for name in names:
            assert world.ask("c", name, Read()) >= 1
        world.run_for(s=10)
        assert world.stored() == set(names)
        assert world.living() == len(names)
        (row,) = world["c"].system.cluster.sharding.state()
        assert row["here"] == []
        assert "hosts nothing" in row["explain"]
        assert "start all members alike" in row["explain"]


def test_the_only_host_leaves_at_once() -> None:
    """There is no successor to wait for."""
    with Meters(nodes="a b", absent="b") as world:
        world.until_all_up()
        world.run_until(world.is_even, within_s=10)
        assert world.ask("a", "m-1", Read()) == 1
        began_at = world.now
        world.leave("a")
        assert world.now - began_at < 1.0


def test_store_outage_is_reported_in_shard_state_and_readiness() -> None:
    with Meters(nodes="a") as world:
        world.ready(2)
        world.store.is_down = True
        asked = world["a"].call(
            lambda: world["a"].loop.create_task(world.meters["a"]["m-9"].ask(Read(), timeout_s=30))
        )
        world.run_for(s=2)
        (row,) = world["a"].system.cluster.sharding.state()
        assert "the entity store is unavailable" in row["explain"]
        assert "the entity store is unavailable" in world["a"].system.ready()[1]
        world.store.is_down = False
        world.run_until(asked.done, within_s=6)
        assert world["a"].system.ready() == (True, "up")
