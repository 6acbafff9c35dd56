"""`close` waits while its tells are being confirmed, and no longer."""

import asyncio

import pytest

from bench.harness.ports import free_port
from node import BlockingClient, Entity, command, query, ref_of
from node.client import api, worker
from node.client.dispatcher import Dispatcher
from node.testkit import World


class Counter(Entity[int], name="closing.counter"):
    @command
    def add(self, text: str) -> None:
        self.state += 1

    @query
    def count(self) -> int:
        return self.state


@pytest.fixture
def world():
    with World(1, "a", setup=[Counter]) as world:
        world.web = world.until_all_up().client("web")
        world.counter = world.web.entities(Counter)["a"]
        world.run(world.counter.count(), node="web")
        yield world


def tell(world, count, text=""):
    for _ in range(count):
        ref_of(world.counter).tell(world.counter.add.message(text))


def closing_s(world, count, text=""):
    async def load():
        tell(world, count, text)
        await world.web.close()

    began = world.now
    world.run(load(), node="web")
    return world.now - began


def test_a_bulk_of_tells_arrives_over_a_slow_link(world):
    world.shape("web", delay_s=(0.3, 0.3))
    assert closing_s(world, 800, 10_000 * "x") > 2 * api.FLUSH_TIMEOUT_S
    world.run_for(s=5)
    assert world.run(world.system("a").entities(Counter)["a"].count(), node="a") == 800


def test_an_isolated_client_gives_up(world, caplog):
    world.partition("a | web")
    assert closing_s(world, 100) == pytest.approx(api.FLUSH_TIMEOUT_S, abs=0.5)
    assert "the client was closed" in str([vars(each) for each in caplog.records])


@pytest.mark.slow
@pytest.mark.core
def test_a_blocking_client_waits_for_a_flush_that_outlasts_its_own_limit(monkeypatch):
    """The simulator has no threads, so a scripted flush stands for the slow link."""
    steps = []

    async def flush(_dispatcher, _timeout_s, on_progress):
        for step in range(400):
            on_progress()
            await asyncio.sleep(0.005)
            steps.append(step)

    monkeypatch.setattr(Dispatcher, "flush", flush)
    client = BlockingClient(seeds=[f"127.0.0.1:{free_port()}"])
    assert not client.ready()[0]
    monkeypatch.setattr(api, "FLUSH_TIMEOUT_S", 0.0)
    monkeypatch.setattr(worker, "GRACE_S", 1.0)
    client.close()
    assert len(steps) == 400
