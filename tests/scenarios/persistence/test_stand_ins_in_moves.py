"""A move that waits for a lost member does not delay the callers of a type with stand-ins."""

import asyncio

import pytest

from node import Entity, Settings, Singleton, command
from node.testkit import World

CALLS = 30


class Tally(Entity[int], name="moves-tally", shard_count=8):
    stand_in = True

    @command
    def add(self) -> int:
        self.state += 1
        return self.state


class Total(Singleton[int], name="moves-total"):
    stand_in = True

    @command
    async def add(self, after_s: float = 0.0) -> int:
        await asyncio.sleep(after_s)
        self.state += 1
        return self.state


def call_throughout(world):
    """Each caller has an actor of its own, and so knows every reply."""
    client, waits = world.client("web"), []

    async def call(proxy):
        for count in range(1, CALLS + 1):
            began_at = world.now
            assert await proxy.add() == count
            waits.append(world.now - began_at)
            await asyncio.sleep(0.4)

    async def call_all():
        tallies = [client.entities(Tally)[str(number)] for number in range(8)]
        await asyncio.gather(*map(call, [*tallies, client.singleton(Total)]))

    world.run(call_all(), node="web")
    assert max(waits) < 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("level", "leaver", "lost", "after_s"),
    [
        ("downing", "a", "b", -0.1),  # the successor of the coordinator and of the singleton
        ("downing", "b", "a", 0.002),  # the coordinator
        ("none", "b", "c", 0),
    ],
)
def test_loss_during_a_deploy(level, leaver, lost, after_s):
    with World(1, "a b c d", settings=Settings(protection=level), setup=[Tally, Total]) as world:
        world.until_all_up().run_for(s=25)
        world.after(1, world.leave, leaver)
        world.after(1 + after_s, lambda: world.crash(lost, silent=True))
        call_throughout(world)


@pytest.mark.slow
def test_rebalance_towards_a_lost_member():
    def setup(system):
        system.host(Total)
        if system.settings.name != "c":
            system.host(Tally)

    with World(1, "a b c", settings=Settings(protection="downing"), setup=setup) as world:
        world.until_all_up().run_for(s=5)
        world["c"].call(world["c"].system.host, Tally)
        world.after(0.1, lambda: world.crash("c", silent=True))
        call_throughout(world)


def test_a_successor_ends_a_busy_stand_in_without_an_error(caplog):
    with World(1, "a b", settings=Settings(protection="none"), setup=Total) as world:
        world.until_all_up().run_for(s=1)
        total = world.system("b").singleton(Total)
        world.crash("a", silent=True)
        assert world.run(total.add(20.0), node="b") == 1
        assert world.system("b").counters()["stand-ins: started"] == 1
    assert "was abandoned" not in caplog.text
