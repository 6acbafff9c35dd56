"""A shutdown belongs to the member, whichever code has started it, and always ends."""

import asyncio
import contextvars
import signal

import pytest

from node import DurableMap, Entity, Feed, command
from node.base import exit_codes
from node.cli.signals import Signals
from node.testkit import World, WorldError

SHARED = {}


class Pool:
    """A client that all actors share. Its first user starts its task."""

    def connect(self):
        self.task = asyncio.create_task(self._keep_alive())

    async def _keep_alive(self):
        await asyncio.sleep(3600)


class Janitor(Entity[int], name="leave-janitor"):
    rooms = DurableMap[int, str]()
    news = Feed[int]()

    @command
    def quit(self, keeps_task: bool) -> None:
        self.rooms[1] = "locked"
        task = asyncio.create_task(SHARED["system"].leave())
        if keeps_task:
            self.task = task

    @command
    def use_pool(self) -> None:
        self.rooms[1] = "open"
        self.news.publish(1)
        self.kept = [self.jobs, self.reminders, self.outbox]
        SHARED["pool"].connect()
        self.context.passivate()

    async def post_stop(self, reason):
        await asyncio.sleep(0.1)


@pytest.fixture
def world():
    with World(seed=1, nodes=1, setup=Janitor) as world:
        SHARED.update(system=world.until_all_up().system(), pool=Pool())
        yield world
    SHARED.clear()


def end_of(world):
    terminated = world[0].call(lambda: SHARED["system"].terminated)
    world.run_until(terminated.done, within_s=60)
    return terminated.result()


@pytest.mark.parametrize("keeps_task", [False, True])
def test_a_leave_outlives_the_actor_that_started_it(world, keeps_task):
    world[0].call(asyncio.ensure_future, world.system().entities(Janitor)["a"].quit(keeps_task))
    assert end_of(world).exit_code == exit_codes.OK


def test_the_runtimes_objects_in_an_actor_do_not_make_shared_tasks_its_own(world):
    world.run(world.system().entities(Janitor)["a"].use_pool())
    world.run_for(s=10)
    assert world.system().counters()["sharding: passivations"] == 1
    assert not SHARED["pool"].task.done()


def test_a_shutdown_that_fails_ends_the_member(world, monkeypatch, caplog):
    monkeypatch.setattr("node.system.shutdown._is_alone", lambda node: 1 / 0)
    world[0].call(asyncio.ensure_future, world.system().leave())
    with pytest.raises(WorldError, match="the graceful shutdown failed"):
        end_of(world)
    assert "ZeroDivisionError" in caplog.text


async def test_a_signal_does_not_take_the_context_of_the_code_that_it_interrupts():
    variable = contextvars.ContextVar("owner", default="member")
    loop = asyncio.get_running_loop()
    seen = loop.create_future()
    with Signals() as signals:
        signals.then(loop, lambda: seen.set_result(variable.get()))
        variable.set("actor")
        signal.raise_signal(signal.SIGTERM)
        assert await seen == "member"
