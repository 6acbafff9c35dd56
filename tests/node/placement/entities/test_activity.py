"""Which messages keep an entity from being passivated."""

import pytest

from node import Actor, SettingsError
from tests.node.placement.entities.carts import Carts, Put, start


class Feed(Actor):
    def pre_start(self):
        self.context.timers.every("feed", 3.0, "tick")

    def receive(self, msg):
        self.context.parent.tell("from the child")


class Busy(Actor):
    def __init__(self, source, world):
        self.source, self.world = source, world
        if source == "child":
            self.context.spawn(Feed)
        elif source == "timer":
            self.context.timers.every("poll", 3.0, "tick")
        elif source == "once":
            self.context.timers.once("poll", 3.0, "tick")
        world.alive.append(source)

    def receive(self, msg):
        pass

    def post_stop(self, reason):
        self.world.alive.remove(self.source)


@pytest.mark.parametrize(
    ("options", "early", "late"),
    [({}, [], []), ({"activity": "any"}, ["child", "once", "timer"], ["child", "timer"])],
)
def test_timer_and_child_messages_count_only_on_request(options, early, late):
    with Carts("a") as world:
        world.until_all_up()
        entities = start(world, "a", type_name="busy", actor=Busy, idle_s=4.0, **options)
        world.run_for(s=1)
        for source in ("child", "timer", "once", "idle"):
            world["a"].call(entities[source].tell, Put(source))
        world.run_for(s=6)
        assert sorted(world.alive) == early
        world.run_for(s=30)
        assert sorted(world.alive) == late


def test_unknown_activity_is_refused():
    with Carts("a") as world:
        world.until_all_up()
        with pytest.raises(SettingsError, match="activity='timers'"):
            start(world, "a", type_name="busy", activity="timers")
