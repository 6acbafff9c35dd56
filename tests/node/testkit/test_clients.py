"""An unchanged `Client` runs in a world, and meets the same faults as the members."""

from __future__ import annotations

import asyncio

import pytest

from node import AskTimeoutError, Client, ConnectError, Settings
from node.testkit import World, WorldError
from tests.node.client.app import Add, KeyedWhere, Note, Notes, setup
from tests.support.marks import slow_after_first


def cluster(seed=1, **settings):
    return World(seed, "a b c", setup=setup, settings=Settings(**settings))


def sessions(world):
    return sum(len(node.system._node.gateway._sessions) for node in world.running)


def test_tells_and_asks_keep_their_order():
    with cluster() as world:
        till = world.until_all_up().client().entities("till")["1"]

        async def call():
            for number in range(200):
                till.tell(Note(number))
            return await till.ask(Notes())

        assert world.run(call(), node="client") == list(range(200))


@pytest.mark.parametrize(
    "fault",
    slow_after_first(
        [
            lambda world, host: world.crash(host),
            lambda world, host: world.crash(host, silent=True),
            lambda world, host: world.pause(host, s=600),
            lambda world, host: world.cut(host),
            lambda world, host: world.leave(host),
        ]
    ),
)
def test_a_keyed_ask_follows_a_failover(fault):
    with cluster(protection="downing") as world:
        counter = world.until_all_up().client().singleton("counter")
        first = world.run(counter.ask(KeyedWhere("1")), node="client")
        world.run_for(s=1)
        fault(world, next(node for node in world if node.address == first))
        assert world.run(counter.ask(KeyedWhere("2"), 60), node="client") != first


def test_a_cut_client_times_out_and_recovers_after_the_heal():
    with cluster() as world:
        till = world.until_all_up().client("web").entities("till")["1"]
        assert world.run(till.ask(Add(1)), node="web") == 1
        world.cut("web")
        world.run_for(s=30)
        with pytest.raises(AskTimeoutError):
            world.run(till.ask(Add(1)), node="web")
        world.heal_all()
        assert world.run(till.ask(Add(1), 30), node="web") == 2


def test_members_forget_a_killed_client():
    with cluster() as world:
        world.until_all_up().client()
        assert sessions(world) > 0
        world.crash("client")
        world.run_until(lambda: sessions(world) == 0)


def test_an_application_opens_its_own_client_through_the_store():
    async def web_server():
        async with Client(store="sqlite:leases.db") as client:
            tills = client.entities("till")
            return await asyncio.gather(*(tills[str(n)].ask(Add(n), 30) for n in range(5)))

    def run(seed):
        settings = Settings(lease="sqlite:leases.db", discovery="lease")
        with World(seed, "a b c", setup=setup, settings=settings, seeds="") as world:
            world.until_all_up().add_process("web")
            assert world.run(web_server(), node="web") == list(range(5))
            return world.trace_hash(), world.now

    assert run(3) == run(3)


def test_mistakes_are_explained():
    with cluster() as world:
        with pytest.raises(ConnectError, match="set cluster_name='tenure'"):
            world.until_all_up().client(cluster_name="other")
        with pytest.raises(ValueError, match="one word that no node has"):
            world.add_process("a")
    with World() as world, pytest.raises(WorldError, match="needs a cluster"):
        world.client()
