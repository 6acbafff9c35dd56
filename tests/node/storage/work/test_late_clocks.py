"""`cron` and `at` never call before their time on their host's clock."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from node import Entity, Singleton, command
from node.testkit import World

pytestmark = pytest.mark.core

MIDNIGHT = datetime(2030, 1, 2, tzinfo=UTC)


class Account(Entity[None], name="late-clocks.account", shard_count=1):
    def __init__(self, _id, log):
        self.state, self.log = None, log

    @command
    def debit(self) -> None:
        self.log.append("debit")


class Closing(Singleton[None], name="late-clocks.closing"):
    def __init__(self, log):
        self.state, self.log = None, log

    @command
    def plan(self, how: str) -> None:
        note = self.note.message(how)
        if how == "cron":
            self.reminders.cron(how, "0 0 * * *", note)
        elif how == "at":
            self.reminders.at(how, MIDNIGHT, note)
        elif how == "once":
            self.reminders.once(how, MIDNIGHT - self.context.wall_time(), note)
        else:
            self.reminders.cron(how, "0 0 * * *", self.close.message())

    @command
    def note(self, text: str) -> None:
        self.log.append(f"{text} {self.context.wall_time():%d %H:%M}")

    @command(internal=True)
    async def close(self) -> None:
        await self.context.entities(Account)["ann"].debit()
        await asyncio.sleep(20)
        self.log.append("closed")


def planned(nodes, log, *plans):
    def setup(system):
        system.host(Account, log)
        system.host(Closing, log)

    world = World(1, nodes, setup=setup, wall_time=MIDNIGHT - timedelta(seconds=30))
    for how in plans:
        world.run(world.until_all_up().system("a").singleton(Closing).plan(how))
    return world


@pytest.mark.parametrize("behind_s", [0.05, 25])
def test_a_run_waits_for_the_clock_of_its_new_host(behind_s):
    log = []
    with planned("a b", log, "cron", "at") as world:
        world.jump_wall_clock("b", s=-behind_s)
        world.leave("a")
        assert log == []
        world.skip(s=90)
    assert sorted(log) == ["at 02 00:00", "cron 02 00:00"]


def test_a_corrected_clock_ends_the_wait():
    log = []
    with planned("a", log, "cron", "at", "once") as world:
        world.jump_wall_clock("a", s=-6 * 3600)
        world.skip(s=90)
        assert log == ["once 01 18:00"]
        world.jump_wall_clock("a", s=6 * 3600)
        world.run_for(s=11)
    assert sorted(log[1:]) == ["at 02 00:01", "cron 02 00:01"]


def test_a_begun_run_ends_on_a_late_clock_before_any_other_command():
    log = []
    with planned("a b", log, "close") as world:
        world.jump_wall_clock("b", s=-300)
        world.run_until(lambda: bool(log), within_s=60)
        world.leave("a")
        world.run(world.system("b").singleton(Closing).note("other"), node="b", within_s=100)
        world.skip(s=600)
    assert log == ["debit", "closed", "other 01 23:55"]
