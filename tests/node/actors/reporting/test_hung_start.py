"""A singleton's `pre_start` that hangs is logged once, on a member that no one asks."""

import asyncio

import pytest

from node import Actor, Restart, Singleton, command
from node.actors.reporting.hung_start import HUNG
from node.testkit import World
from tests.support import leaders


class Stored(Singleton[int], name="hung_start.stored"):
    async def pre_start(self):
        await asyncio.Event().wait()

    @command
    def add(self) -> None:
        self.state += 1


class Slow(Actor):
    """Its handler is still running 30 s after its `pre_start` began."""

    async def pre_start(self):
        await asyncio.sleep(28)
        self.context.self.tell(leaders.Request())

    async def receive(self, message):
        await asyncio.sleep(60)


class TimesOut(Actor):
    async def pre_start(self):
        await asyncio.wait_for(asyncio.Event().wait(), 20)


def warned(caplog):
    return [(each.levelname, each.path) for each in caplog.records if each.msg == HUNG]


def test_a_first_start_a_restart_and_a_persistent_start_warn_once_after_30_s(caplog):
    def setup(system):
        leaders.start(system, "first", leaders.Hanging)
        leaders.start(system, "again", leaders.Reconnecting, True, [], supervision=Restart())
        system.host(Stored)

    with World(1, "a", setup=setup) as world:
        world.until_all_up().run_for(s=28)
        assert warned(caplog) == []
        world.run_for(s=100)
    names = ("again", "first", "hung_start.stored")
    assert sorted(warned(caplog)) == [("WARNING", f"/singleton/{name}") for name in names]


@pytest.mark.parametrize("actor", [Slow, TimesOut, leaders.Misconfigured])
def test_a_start_that_ends_in_time_does_not_warn(actor, caplog):
    with World(1, "a", setup=lambda system: leaders.start(system, "leader", actor)) as world:
        world.until_all_up().run_for(s=70)
    assert warned(caplog) == []


def test_a_stopped_singleton_and_a_plain_actor_do_not_warn(caplog):
    with World(1, "a", setup=lambda system: leaders.start(system, "one", leaders.Hanging)) as world:
        singleton = world.until_all_up().system("a").cluster.singleton
        world["a"].call(world.system("a").spawn, leaders.Hanging)
        world.run_for(s=5)
        world["a"].call(lambda: singleton.stop(type_name="one"))
        world.run_for(s=60)
    assert warned(caplog) == []
