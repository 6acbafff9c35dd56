"""One entity, client or job harms only itself."""

import asyncio

import pytest

from tests.scenarios.overload.kit import (
    CAPACITY,
    COST_S,
    Tab,
    Till,
    bulk,
    cluster,
    hurried,
    play,
)
from tests.scenarios.overload.loops import open_loop

pytestmark = [pytest.mark.slow, pytest.mark.core]

NEIGHBOURS = {
    "open loop": lambda tabs: open_loop(lambda n: tabs[str(n)].add(), (12, 250), drain_s=1),
    "gather": lambda tabs: bulk(lambda n: tabs[str(n)].add(), 600),
    "gather to few": lambda tabs: bulk(lambda n: tabs[str(n % 30)].add(), 600),
    "job": lambda tabs: tabs["importer"].begin(600),
    "hung entity": lambda tabs: open_loop(lambda n: tabs["0"].fetch(30), (12, 250), drain_s=1),
}


@pytest.mark.parametrize("neighbour", NEIGHBOURS)
def test_a_light_client_is_served_beside(neighbour):
    with cluster() as world:
        greedy, light = (world.client(name).entities(Tab) for name in ("greedy", "light"))
        own = hurried(open_loop(lambda n: light[f"own{n % 50}"].add(), (12, 8)))
        found, _ = play(world, light=own, greedy=NEIGHBOURS[neighbour](greedy))
    assert found.errors() == []
    assert found.p99_s() <= 2


def test_a_light_client_gets_its_turn_at_a_flooded_singleton():
    with cluster() as world:
        greedy, light = (world.client(name).singleton(Till) for name in ("greedy", "light"))
        own = open_loop(lambda n: light.add(), (10, 3))
        found, _ = play(world, light=own, greedy=bulk(lambda n: greedy.add(), 600))
    assert found.p99_s() <= 2


def test_greedy_clients_share_the_capacity():
    with cluster() as world:
        first, second = (world.client(name).entities(Tab) for name in ("first", "second"))
        found = play(
            world,
            first=hurried(open_loop(lambda n: first[f"a{n}"].add(), (12, 5 * CAPACITY))),
            second=open_loop(lambda n: second[f"b{n}"].add(), (12, CAPACITY), drain_s=1),
        )
    assert min(each.goodput(4, 12) for each in found) > CAPACITY / 4


@pytest.mark.parametrize(("wait_s", "cost_s"), [(30, 0.0), (0, COST_S)], ids=["hung", "hot"])
def test_one_entity_does_not_delay_the_other_calls_of_its_caller(wait_s, cost_s):
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        flood = (lambda n: tabs["0"].fetch(wait_s)) if wait_s else (lambda n: tabs["0"].add(cost_s))

        async def both():
            return await asyncio.gather(
                open_loop(lambda n: tabs[f"own{n % 50}"].add(), (12, 5)),
                open_loop(lambda n: tabs["0"].total(), (12, 2)),
                open_loop(flood, (12, 200), drain_s=1),
            )

        ((others, queries, _),) = play(world, web=both())
        assert world.system().runtime.cell_at("/sharding/overload-tab/0", 0).waiting_count < 100
        assert len(world.system().runtime.admission.queues.stored.calls) < 32
    assert others.errors() == queries.errors() == []
    assert max(others.p99_s(), queries.p99_s()) <= 2


def test_a_client_that_fills_the_gateway_waits_and_leaves_room_for_others(monkeypatch):
    monkeypatch.setattr("node.client.budget.ASKS_MAX", 300)
    with cluster() as world:
        greedy, light = (world.client(name).entities(Tab) for name in ("greedy", "light"))
        own = open_loop(lambda n: light["own"].add(), (8, 5))
        found, took_s = play(world, light=own, greedy=bulk(lambda n: greedy[str(n)].fetch(5), 500))
    assert found.p99_s() < 0.5
    assert 10 < took_s < 14
