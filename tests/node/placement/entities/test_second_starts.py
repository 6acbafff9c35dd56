"""Starting a type again, with other options, or while its node leaves (I-104, I-116, I-127)."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from lease import Lease
from node import Actor, ActorSystem
from node.entity_stores.store import MemoryEntityStore
from node.errors import SettingsError
from node.testkit import World
from node.testkit.stores import SimStore
from sharding.settings import shard_of
from tests.node.placement.entities.carts import COUNT, TYPE, Cart, Carts, Rest, an_id, id_at, start
from tests.scenarios.leases.leased import Leased, TokenLedger
from tests.scenarios.sharding.meters import SHARDS, Apart, Meter, Meters, Read
from tests.scenarios.sharding.meters import TYPE as METER
from tests.scenarios.subject import SUBJECT


def stop(world: World, name: str, type_name: str) -> None:
    """Stop the type on node `name` and let its shards move."""
    world[name].call(world.system(name).cluster.sharding.stop, type_name=type_name)
    world.run_for(s=10.0)


@pytest.mark.parametrize(
    ("given", "word"),
    [
        ({"role": "carts"}, "role"),
        ({"lease": "sqlite:absent.db"}, "lease"),
        ({"remember": MemoryEntityStore()}, "remember"),
        ({"shard_count": 9, "role": "carts"}, "shard_count and role"),
    ],
)
def test_cluster_wide_options_cannot_change_while_the_type_runs(
    given: dict[str, Any], word: str
) -> None:
    """I-104: the coordinator would refuse the node."""
    with Carts("a") as world:
        world.spread()
        with pytest.raises(SettingsError, match=f"different {word}; "):
            start(world, "a", **given)
        assert world.home("c1") == "a"


def meter(world: Meters, name: str, store: MemoryEntityStore | None) -> None:
    start_: Callable[..., object] = world.system(name).cluster.sharding.start
    world[name].call(
        lambda: start_(
            type_name=METER, actor=Meter, args=(world.born,), shard_count=SHARDS, remember=store
        )
    )


@pytest.mark.parametrize("remembers", [True, False])
def test_stopped_type_can_restart_with_another_store(remembers: bool) -> None:
    """The coordinator is the same instance and uses the new store."""
    with Meters("a") as world:
        world.ready(2)
        stop(world, "a", METER)
        store = MemoryEntityStore() if remembers else None
        meter(world, "a", store)
        world.run_for(s=10)
        assert world.ask("a", "m-7", Read()) == 1
        assert world.stored() == {"m-0", "m-1"}
        if store is not None:
            shard = shard_of("m-7", SHARDS)
            assert world.run(store.load(METER, shard), node="a") == {"m-7"}


def test_the_store_of_the_latest_start_is_written() -> None:
    """I-104: a stop and a start fix a node that began with the wrong store."""
    with Apart() as world:
        world.until_all_up()
        world.run_for(s=10)
        stop(world, "c", METER)
        meter(world, "c", world.store)
        world.run_for(s=1)
        first = {f"m-{number}" for number in range(24)}
        for name in sorted(first):
            world.ask("a", name, Read())
        world.run_for(s=30)
        more = {f"n-{number}" for number in range(24)}
        for name in sorted(more):
            world.ask("a", name, Read())
        assert world.system("c").cluster.sharding.state()[0]["here"] != []
        assert world.stored() == first | more


def test_stopping_type_cannot_restart_with_another_store() -> None:
    """Running shards must write to the store that they were loaded from."""
    with Meters("a") as world:
        world.ready(12)
        world.store.is_down = True
        world["a"].call(world.meters["a"]["new"].tell, Read())
        world["a"].call(world.system("a").cluster.sharding.stop, type_name=METER)
        world.run_for(s=0.1)
        with pytest.raises(SettingsError, match="still stopping"):
            meter(world, "a", MemoryEntityStore())
        world.store.is_down = False
        world.run_for(s=30)
        meter(world, "a", MemoryEntityStore())


def test_new_allocation_strategy_applies_from_the_next_start() -> None:
    """Rendezvous hashing places the shards regardless of which node starts first."""
    with Carts("a b") as world:
        world.spread()
        homes = []
        for names in ("ab", "ba"):
            for name in names:
                stop(world, name, TYPE)
            for name in names:
                start(world, name, allocation="rendezvous")
            for shard in range(COUNT):
                world.home(an_id(shard))
            world.run_for(s=30.0)
            homes.append([world.home(an_id(shard)) for shard in range(COUNT)])
        assert homes[0] == homes[1]
        assert homes[0].count("a") != COUNT // 2, "least-shard would make it even"


def test_start_right_after_stop_cancels_the_pending_stop() -> None:
    """I-116."""
    with Carts() as world:
        world.spread()
        world["b"].call(world.system("b").cluster.sharding.stop, type_name=TYPE)
        start(world, "b")
        world.run_for(s=4.9)
        for shard in world.state("b")["here"]:
            world.home(an_id(shard))
        alive = {each for each in world.alive if each[1] == "b"}
        assert alive
        world.run_for(s=2.0)
        assert world.system("b").counters()["sharding: stopped without a move"] == 0
        assert alive <= set(world.alive)


class Idle(Actor):
    """A singleton."""


def again(system: ActorSystem, world: Carts) -> object:
    """Start the running type again."""
    return system.cluster.sharding.start(
        type_name=TYPE, actor=Cart, args=(world,), shard_count=COUNT
    )


STARTS: dict[str, Callable[[ActorSystem, Carts], object]] = {
    "again": again,
    "type": lambda system, world: system.cluster.sharding.start(
        type_name="o", actor=Cart, args=(world,), shard_count=4
    ),
    "proxy": lambda system, _: system.cluster.sharding.start_proxy(type_name="o", shard_count=4),
    "singleton": lambda system, _: system.cluster.singleton.start(type_name="s", actor=Idle),
    "singleton's proxy": lambda system, _: system.cluster.singleton.start_proxy(type_name="s"),
}


@pytest.mark.parametrize("which", STARTS)
def test_a_start_while_the_node_leaves_does_not_hold_it_up(which: str) -> None:
    with Carts("a b") as world:
        world.spread()
        world.tell("b", id_at(world, "b"), Rest(1.0))
        world.run_for(s=0.1)
        system, began_at = world.system("b"), world.now
        world["b"].call(lambda: world["b"].loop.create_task(system.leave()))
        world.run_for(s=0.2)
        world["b"].call(lambda: STARTS[which](system, world))
        world.run_until(lambda: not world["b"].running, within_s=60)
        assert world.now - began_at < 6.0


@pytest.mark.parametrize("is_another", [False, True])
def test_leased_singleton_cannot_restart_with_another_lease(
    is_another: bool,
) -> None:
    """The lease of the first start may still be held."""
    with Leased(1) as world:
        world.ready()
        system = world.system("a")

        def start_again(lease: bool | Lease) -> object:
            return system.cluster.singleton.start(
                type_name=SUBJECT, actor=TokenLedger, args=(world.log, world.taken, world.tokens),
                lease=lease,
            )  # fmt: skip

        def another() -> Lease:
            return system.lease("other", store=world.store.door("a"))

        world["a"].call(system.cluster.singleton.stop, type_name=SUBJECT)
        world.run_for(s=10.0)
        with pytest.raises(SettingsError, match="with a different lease"):
            world["a"].call(lambda: start_again(another() if is_another else False))
        first = system.leases.by_name()["ledger"][0]
        world["a"].call(start_again, first)
        world.run_for(s=10.0)
        assert world.acting == ["a"]


def test_leased_sharded_type_cannot_restart_without_its_lease() -> None:
    """Its coordinator would wait for a lease that is never requested."""
    with Carts("a") as world:
        world.spread()
        system = world.system("a")
        store = SimStore(world, 1).door("a")
        lease = world["a"].call(system.lease, "carts", store=store)
        start(world, "a", type_name="apart", lease=lease)
        stop(world, "a", "apart")
        with pytest.raises(SettingsError, match="with a different lease"):
            start(world, "a", type_name="apart")
