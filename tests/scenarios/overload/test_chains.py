"""Calls whose handlers call other entities, on three members."""

import asyncio
import contextlib
import random

import pytest

from node import Entity, command
from node.network.remote.codec import LATE_CALL
from node.testkit import World
from tests.scenarios.overload.kit import SEEN, bulk, burn, hurried, play
from tests.scenarios.overload.loops import open_loop

pytestmark = pytest.mark.slow

COST_S = 0.05


class Hop(Entity[int], name="hop", shard_count=30):
    @command
    async def go(self, route: list[list[str]], wait_s: float, cost_s: float) -> None:
        """Call all of the route's first stage. The last ones compute, and then wait."""
        if route:
            SEEN["unfinished"] += 1
            hops = self.context.entities(Hop)
            await asyncio.gather(*(hops[name].go(route[1:], wait_s, cost_s) for name in route[0]))
            SEEN["unfinished"] -= 1
        else:
            burn(cost_s)
            await asyncio.sleep(wait_s)


@contextlib.contextmanager
def cluster(seed=1):
    SEEN.clear()
    with World(seed=seed, nodes=3, setup=lambda system: system.host(Hop)) as world:
        hops = world.until_all_up().client("web").entities(Hop)
        world.run(bulk(lambda n: hops[str(n)].go([], 0.0, 0.0), 100), node="web")
        world.run_for(s=25)  # until the shards are balanced

        def call(number, *arguments, timeout_s=5):
            return hops[f"outer{number}"].go.options(timeout_s=timeout_s)(*arguments)

        yield world, call


def refused(world):
    members = [each.system for each in world.running if each.opened]
    return sum(each.counters().get("calls refused: inner calls", 0) for each in members)


def ten(number):
    return [[str(each) for each in random.Random(number).sample(range(200), 10)]]


@pytest.mark.parametrize(
    ("route", "capacity", "for_s"),
    [
        # At six calls per second, the result of a short window depends on the seed.
        pytest.param(ten, 3 / COST_S / 10, 70, marks=pytest.mark.core),
        (lambda _: [["hot"]], 1 / COST_S, 24),
        (lambda number: [[f"middle{number}"], ["hot"]], 1 / COST_S, 24),
    ],
    ids=["ten entities", "one popular entity", "through another entity"],
)
def test_goodput_at_twice_the_capacity(route, capacity, for_s):
    """Covers I-1003."""
    with cluster(seed=3 if route is ten else 1) as (world, call):
        load = open_loop(lambda n: call(n, route(n), 0.0, COST_S), (for_s, 2 * capacity))
        (found,) = play(world, web=hurried(load))
        world.run_until(lambda: not SEEN["unfinished"], within_s=10)
        assert found.goodput(10, for_s) >= 0.8 * capacity
        assert refused(world) > 0
        world.run_for(s=25)  # the limit lapses with its cause
        took_s = world.run(bulk(lambda n: call(n, [[f"free{n}"]], 2.0, 0.0), 30), node="web")
        assert took_s < 2.5


@pytest.mark.parametrize(
    ("arguments", "rate"),
    [
        pytest.param(lambda n: ([[f"inner{n}"]], 10.0, 0.02), 15, marks=pytest.mark.core),
        (lambda n: ([["hot"]], 0.0, COST_S), 0.75 / COST_S),
        (lambda n: (ten(n), 0.0, COST_S), 0.7 * 3 / COST_S / 10),
        (lambda n: ([[f"own{n}"] * 20], 0.2, 0.0), 4),
    ],
    ids=["an outside service", "a popular entity", "ten entities", "its own earlier calls"],
)
def test_nothing_is_refused_unless_inner_calls_queue(arguments, rate):
    """Covers I-1003."""
    with cluster() as (world, call):
        load = open_loop(lambda n: call(n, *arguments(n), timeout_s=30), (15, rate))
        (found,) = play(world, web=hurried(load))
        assert (found.errors(), refused(world)) == ([], 0)


@pytest.mark.core
def test_a_malformed_notice_is_ignored():
    with cluster() as (world, call):
        sender, receiver = (world.system(name).runtime for name in "ab")
        world.run(bulk(lambda n: call(n, ten(n), 0.0, 0.0), 5), node="web")
        before = dict(receiver.counters)
        for fields in ((1.0, False), (1.0, True, [], "late"), (1.0, True, 2**40, 1.0)):
            world["a"].call(sender.remote._links.notify, receiver.here, (LATE_CALL, *fields))
        world.run_for(s=1)
        assert not [name for name in receiver.counters.keys() - before if "refused" in name]
        assert world.run(bulk(lambda n: call(n, ten(n), 0.0, 0.0), 5), node="web") < 1
