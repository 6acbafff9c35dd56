"""A blocking subscription ends when the generator that has opened it is dropped."""

from __future__ import annotations

import asyncio
import gc
import time
from types import SimpleNamespace

import pytest

from node import ActorSystem, BlockingClient
from node.client import abandoned
from node.client.blocking_feeds import BlockingSubscription
from node.testkit import World
from tests.node.services.feeds.rooms import Room, Say, Who


def with_block(room):
    with room.subscribe("lines", name="ann") as lines:
        yield from lines


def with_close(room):
    lines = room.subscribe("lines", name="ann").__enter__()
    try:
        yield from iter(lines.get, None)
    finally:
        lines.close()


@pytest.mark.slow
async def test_a_generator_in_a_cycle_is_closed_without_an_error(monkeypatch) -> None:
    monkeypatch.setattr(abandoned, "UNREAD_S", 0.05)
    monkeypatch.setattr(abandoned, "TIME_SHARE_MAX", 1.0)
    monkeypatch.setattr("sys.unraisablehook", (errors := []).append)

    def run(seed: str) -> None:
        with BlockingClient(seeds=[seed], connect_timeout_s=60) as client:
            room = client.entities("room")["r"]
            room.ask(Say(["a"]), 60)
            for generate in (with_block, with_close):
                cycle = [generate(room)]
                cycle.append(cycle)
                next(cycle[0])
                gc.collect()  # it stays, and only a full collection can find it from now on
                assert room.ask(Who(), 60) == ["ann"]
                del cycle
                until = time.monotonic() + 60
                while room.ask(Who(), 60):
                    assert time.monotonic() < until
                    time.sleep(0.05)

    async with ActorSystem(port=0, found=True, journal="memory:") as system:
        system.cluster.sharding.start(type_name="room", actor=Room, args=([],))
        await system.cluster.up()
        await asyncio.to_thread(run, system.cluster.self_id.address)
    assert errors == []


def test_a_subscription_that_stays_unread_causes_ever_fewer_collections(monkeypatch) -> None:
    collections = []
    subscription = BlockingSubscription(None, None, "lines", None, "ann", 30)
    with World(seed=1) as world:
        collector = SimpleNamespace(collect=lambda: collections.append(world.now))
        monkeypatch.setattr(abandoned, "COLLECTOR", collector)
        world.system()
        world[0].call(subscription._watch_later)
        world.run_for(s=3600)
    assert [round(at) for at in collections[:4]] == [5, 10, 20, 40]
    assert len(collections) == 10
