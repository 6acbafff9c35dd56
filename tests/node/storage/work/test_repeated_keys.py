"""A key expires 24 hours after its command has run, however often it is used meanwhile."""

import pytest

from node import Entity, command, query
from node.testkit import World

HOUR_S = 3600


class Device(Entity[int], name="repeated-keys.device", shard_count=1):
    @command
    def begin(self) -> None:
        self.reminders.every("bonus", 5 * HOUR_S, self.add.message("bonus"))

    @command(key="name")
    def add(self, name: str) -> None:
        self.state += 1

    @command
    def forget(self) -> None:
        self.erase()

    @query
    def count(self) -> int:
        return self.state


@pytest.mark.core
def test_a_key_that_is_used_again_and_again_still_expires():
    with World(1, "a", setup=[Device]) as world:
        devices = world.until_all_up().system().entities(Device)
        reminded, erased = devices["reminded"], devices["erased"]
        world.run(reminded.begin())
        world.run(erased.add("register"))
        world.run(erased.forget())
        counts = []
        for _ in range(7):
            world.skip(s=5 * HOUR_S + 1)
            world.run(erased.add("register"))
            counts.append([world.run(each.count()) for each in (reminded, erased)])
    assert (counts[3], counts[6]) == ([1, 0], [2, 1])
