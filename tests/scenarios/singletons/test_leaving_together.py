"""The oldest members leave together, and none that is still stopping delays the next host.

All times are virtual.
"""

import asyncio
import itertools

import pytest

from node import Actor, Ask, Settings, message, on
from node.placement.routing.table import RETRY_S
from node.testkit import World

STORE = "sqlite:leases.db"
LEVELS = {
    "witness": {"protection": "downing+lease", "downing": "witness-majority", "store": STORE},
    "store": {"protection": "downing+lease", "downing": "store", "store": STORE},
    "majority": {"protection": "downing"},
    "none": {"protection": "none"},
}
GAP_MAX_S = 0.5
CALL_EVERY_S = 0.2
CALLS_MAX = 500


@message("together.visit")
class Visit(Ask[None]):
    pass


class Uploader(Actor):
    """A local actor, which keeps its member up after the singletons have stopped."""

    def __init__(self, flush_s):
        self.flush_s = flush_s

    async def post_stop(self, reason):
        await asyncio.sleep(self.flush_s)


class Cart(Actor):
    def __init__(self, entity_id):
        pass

    @on(Visit)
    def visit(self, _):
        pass


class Chief(Actor):
    def __init__(self, service):
        self.service = service

    def pre_start(self):
        self.service.note("started")

    @on(Visit)
    def visit(self, _):
        pass

    def post_stop(self, reason):
        self.service.note("stopped")


class Service:
    """The application and its callers. Only the member `a` starts by itself."""

    def __init__(self, seed, names, level, *, flush_s=4.0, **changes):
        self.world = World(
            seed,
            " ".join(names),
            absent=" ".join(names[1:]),
            settings=Settings(**LEVELS[level] | changes),
            setup=self.setup,
        )
        self.flush_s = flush_s
        self.history = []
        self.chiefs = {}
        self.calls = []

    def setup(self, system):
        chief = system.cluster.singleton.start(type_name="chief", actor=Chief, args=(self,))
        self.chiefs[system.settings.name] = chief
        system.cluster.sharding.start(type_name="cart", actor=Cart, shard_count=256)
        system.spawn(Uploader, self.flush_s)

    def note(self, what):
        self.history.append((what, self.world.now))

    def grow(self, names):
        self.world.until_all_up()
        for name in names:
            self.world.start(name)
            self.world.until_all_up()

    async def visit(self, ref):
        began_at = self.world.now
        await ref.ask(Visit(), timeout_s=60)
        return self.world.now - began_at

    async def keep_calling(self, name, carts):
        """Most calls go to a shard without a home, so they need the coordinator."""
        for number in range(CALLS_MAX):
            self.calls.append(asyncio.ensure_future(self.visit(self.chiefs[name])))
            if carts is not None:
                self.calls.append(asyncio.ensure_future(self.visit(carts[str(number)])))
            await asyncio.sleep(CALL_EVERY_S)

    def call_from(self, name, *, with_carts=True):
        node = self.world[name]
        carts = node.call(node.system.cluster.sharding.get, "cart") if with_carts else None
        self.caller = node.call(asyncio.ensure_future, self.keep_calling(name, carts))
        self.world.run_for(s=1)

    def terminate(self, names, apart_s=0.0):
        for name in names:
            node = self.world[name]
            node.call(asyncio.ensure_future, node.system.leave())
            self.world.run_for(s=apart_s)

    def check(self, leavers, pause_s=0.0):
        world = self.world
        world.run_until(lambda: not any(world[name].running for name in leavers))
        calls = list(self.calls)
        world.run_until(lambda: all(call.done() for call in reversed(calls)))
        assert {world[name].ended.exit_code for name in leavers} == {0}
        events, times = zip(*self.history, strict=True)
        assert events == ("started", "stopped") * (len(events) // 2) + ("started",)
        moves = zip(times[1::2], times[2::2], strict=True)
        assert max(started_at - stopped_at for stopped_at, started_at in moves) < GAP_MAX_S
        assert max(call.result() for call in calls) < GAP_MAX_S + pause_s


def deploy(seed, level, leavers, stayers, apart_s, pause_s=0.0):
    names = sorted(leavers + stayers)
    service = Service(seed, names, level)
    with service.world:
        service.grow(names[1:])
        service.call_from(stayers[-1])
        service.terminate(leavers, apart_s)
        service.check(leavers, pause_s)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("level", "leavers", "stayers", "apart_s"),
    [
        ("witness", "cba", "def", 0.02),
        ("store", "abc", "def", 0.0),
        ("majority", "dbeca", "f", 0.02),
        ("none", "ba", "cde", 0.02),
    ],
)
def test_singleton_and_coordinator_move_at_once(level, leavers, stayers, apart_s):
    deploy(1, level, leavers, stayers, apart_s)


@pytest.mark.slow
@pytest.mark.parametrize("level", LEVELS)
def test_any_order_and_spacing_of_the_signals(level):
    cases = itertools.product(itertools.permutations("abc"), (0.0, 0.002, 0.3))
    for seed, (order, apart_s) in enumerate(cases):
        # A message that meets each leaver in turn reaches the hop limit, and pauses once.
        pause_s = RETRY_S if order == ("a", "b", "c") else 0.0
        deploy(seed, level, "".join(order), "def", apart_s, pause_s)


@pytest.mark.slow
def test_host_leaves_long_after_standbys_that_are_still_stopping():
    """A member forgets a notice of withdrawal after 15 s."""
    service = Service(1, "abcd", "majority", flush_s=0, stop_timeout_s=40, shutdown_timeout_s=200)
    with service.world as world:
        service.grow("bcd")
        for name in "bc":
            world.spawn(Uploader, 30, node=name)
        service.terminate("cb")
        world.run_for(s=24)
        service.call_from("d")
        service.terminate("a")
        service.check("abc")


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["paused", "lost"])
@pytest.mark.parametrize("seed", [1, 2])
def test_last_leaver_that_waits_for_a_silent_joiner_delays_no_singleton(seed, fault):
    service = Service(seed, "abcdef", "witness", flush_s=0)
    with service.world as world:
        service.grow("bc")
        world.start("d")
        world.run_until(lambda: any(len(world[name].view.members) > 3 for name in "abc"))
        if fault == "paused":
            world.pause("d", s=60)
        else:
            world.crash("d", silent=True)
        world.start("e f")
        for name in "ef":
            world.run(world.system(name).cluster.up(5), node=name, within_s=10)
        # A new coordinator places no shard until the joiner has replied or is downed.
        service.call_from("f", with_carts=False)
        service.terminate("cba")
        service.check("abc")
