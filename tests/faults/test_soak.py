"""Random traffic on a simulated cluster leaks no objects or memory.

`make test-all` simulates 10 minutes and `make test-long` six hours.
"""

from __future__ import annotations

import asyncio
import gc
import logging
import random
import sys
from collections import Counter
from collections.abc import Iterator
from typing import Any

import pytest

from node import (
    Actor,
    ActorRef,
    Ask,
    Restart,
    Settings,
    Stop,
    TenureError,
    Terminated,
    message,
    on,
)
from node.network.transport import wire
from node.serialization.schema import schema_of
from node.testkit import World
from tests.conftest import HowMany

NODES = "a b c"
WORKERS = ("w1", "w2")
SETTLE_S = 90.0  # longer than every timeout and window in the traffic
MORE_OBJECTS_MAX = 40  # per class
MORE_EVENTS_MAX = 400  # the flight recorders hold a different mix of events each time
MORE_BLOCKS_MAX = 3_000


@pytest.fixture(autouse=True)
def _quiet() -> Iterator[None]:
    """Dead letters and failures are part of the traffic."""
    logging.disable(logging.CRITICAL)
    yield
    logging.disable(logging.NOTSET)


@message("tests.faults.work")
class Work(Ask[int]):
    number: int
    pause_s: float = 0.0
    filler: bytes = b""


@message("tests.faults.fail")
class Fail(Ask[int]):
    pass


@message("tests.faults.watch")
class Watch:
    ref: ActorRef[Any]


@message("tests.faults.guest")
class Guest:
    stop: bool = False


class Worker(Actor):
    """Works, fails, watches others, has children, timers and pipes."""

    def __init__(self) -> None:
        self.guests: list[ActorRef[Any]] = []

    @on(Work)
    async def work(self, msg: Work) -> int:
        if msg.pause_s:
            await asyncio.sleep(msg.pause_s)
        return msg.number

    @on(Fail)
    def fail(self, msg: Fail) -> int:
        raise ValueError("asked to")

    @on(Watch)
    def watch(self, msg: Watch) -> None:
        self.context.watch(msg.ref)
        self.context.timers.once("forget", 5.0, Guest(stop=True))

    @on(Terminated)
    def ended(self, msg: Terminated) -> None:
        self.context.pipe_to_self(asyncio.sleep(0.5, None))

    @on(Guest)
    def guest(self, msg: Guest) -> None:
        if not msg.stop:
            self.guests.append(self.context.spawn(Worker, supervision=Stop()))
        while self.guests and (msg.stop or len(self.guests) > 3):
            self.context.stop(self.guests.pop())


class Traffic:
    """Seeded random user activity on a cluster."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.rng = random.Random(world.seed)
        self.is_over = False
        self.outcomes: Counter[str] = Counter()

    def worker(self, node: str) -> ActorRef[Any]:
        """Return a ref on `node` to a random worker, which may not exist."""
        where = self.rng.choice(NODES.split())
        path = f"/user/{self.rng.choice([*WORKERS, 'nobody'])}"
        return self.world[node].system.resolve(f"{self.world[where].address}{path}")

    async def user(self, node: str) -> None:
        """Perform random operations one after another."""
        rng = self.rng
        while not self.is_over:
            await asyncio.sleep(rng.expovariate(4.0))
            ref = self.worker(node)
            choice = rng.random()
            try:
                if choice < 0.35:
                    await ref.ask(Work(1, rng.choice((0.0, 0.0, 0.1, 3.0))), timeout_s=1.0)
                elif choice < 0.45:
                    await ref.ask(Work(2, 0.0, bytes(rng.choice((10, 40_000)))), timeout_s=1.0)
                elif choice < 0.5:
                    await ref.ask(Fail(), timeout_s=1.0)
                elif choice < 0.7:
                    ref.tell(Work(3))
                elif choice < 0.8:
                    ref.tell(Watch(self.worker(node)))
                elif choice < 0.9:
                    ref.tell(Guest(stop=rng.random() < 0.5))
                else:
                    await self.short_life(node)
                self.outcomes["done"] += 1
            except TenureError as error:
                self.outcomes[type(error).__name__] += 1

    async def short_life(self, node: str) -> None:
        """Spawn an actor, have a worker watch it, and stop it."""
        system = self.world[node].system
        brief = system.spawn(Worker)
        self.worker(node).tell(Watch(brief))
        brief.tell(Work(4))
        await asyncio.sleep(0.2)
        system.stop(brief)

    def inject_fault(self) -> None:
        """Cut a link for a while, or pause a node."""
        if self.is_over:
            return
        a, b = self.rng.sample(NODES.split(), 2)
        if self.rng.random() < 0.5:
            self.world.cut(a, from_=b)
            self.world.after(self.rng.uniform(0.5, 8.0), self.world.heal_all)
        else:
            self.world.pause(a, s=self.rng.uniform(0.1, 3.0))


def census() -> Counter[str]:
    """Count the live objects by class."""
    gc.collect()
    names = (f"{type(each).__module__}.{type(each).__qualname__}" for each in gc.get_objects())
    # Otherwise a second census would itself add a block for each class that other tests have used.
    return Counter(map(sys.intern, names))


def settled(world: World, traffic: Traffic) -> tuple[Counter[str], int]:
    """Stop the traffic, let all timeouts expire, and return the object and block counts."""
    traffic.is_over = True
    world.heal_all()
    world.run_for(s=SETTLE_S)
    world.until_all_up()
    for node in world:
        for name in WORKERS:
            node.system.resolve(f"/user/{name}").tell(Guest(stop=True))
    _forget_names(world)
    world.run_for(s=10.0)
    world.dead_letters.clear()
    world.failures.clear()
    return census(), sys.getallocatedblocks()


def _forget_names(world: World) -> None:
    """Close all links, which frees the names interned on them."""
    ids = [node.system.cluster.self_id for node in world]
    for node in world:
        assert node.transport is not None
        for peer in ids:
            node.transport.close_links(peer)


def _bound(class_name: str) -> int:
    is_event = class_name == "builtins.tuple" or class_name.startswith("gossip.")
    return MORE_EVENTS_MAX if is_event else MORE_OBJECTS_MAX


def run_traffic(world: World, *, s: float) -> Traffic:
    """Run six users and occasional faults for `s` virtual seconds."""
    traffic = Traffic(world)
    for node in NODES.split():
        for _ in range(2):
            task = world[node].loop.create_task(traffic.user(node))
            world[node].loop.call_later(s + SETTLE_S, task.cancel)
    for at_s in range(20, int(s), 40):
        world.after(at_s, traffic.inject_fault)
    world.run_for(s=s)
    return traffic


@pytest.mark.slow
def test_random_traffic_leaks_nothing(how_many: HowMany) -> None:
    """After two warm-up rounds, a round of any length retains nothing more."""
    s = float(how_many(short=600, long=6 * 3600))
    for message_type in wire.TAGS.values():
        schema_of(message_type)  # otherwise compiled on first use, which may be hours later
    settings = Settings(stop_timeout_s=1.0)
    with World(5, NODES, settings=settings, into_cut="lost", trace_lines=10) as world:
        world.until_all_up()
        for node in NODES.split():
            for name in WORKERS:
                # Over hours, a worker sometimes exceeds the default restart limit.
                often = Restart(retries=1_000)
                world.spawn(Worker, name=name, node=node, supervision=often)
        settled(world, run_traffic(world, s=300.0))
        before, blocks_before = settled(world, run_traffic(world, s=300.0))
        traffic = run_traffic(world, s=s)
        after, blocks_after = settled(world, traffic)

        assert traffic.outcomes["done"] > 5 * s
        for error in ("AskTimeoutError", "ActorFailedError", "DeadActorError"):
            assert traffic.outcomes[error] > s / 100, traffic.outcomes
        assert [each.system.runtime.actor_count for each in world] == [len(WORKERS)] * 3
        more = after - before
        assert {name: n for name, n in more.items() if n > _bound(name)} == {}
        assert blocks_after - blocks_before < MORE_BLOCKS_MAX
        for each in world:
            assert len(each.system.counters()) < 150
