"""Actors whose calls take virtual CPU time, and a world that runs loads against them."""

import asyncio
import contextlib
from collections import Counter, defaultdict

from node import Actor, Ask, Entity, Run, Singleton, command, fail_fast, job, message, on, query
from node.testkit import World

COST_S = 0.02
CAPACITY = 1 / COST_S
SEEN = Counter()
HANDLED = defaultdict(list)


def burn(cost_s):
    if cost_s:
        asyncio.get_running_loop()._compute(cost_s)


@message("overload.pass-on", idempotency_key="key")
class PassOn(Ask[None]):
    key: str


class Tab(Entity[int], name="overload-tab", shard_count=12):
    def pre_start(self):
        SEEN["starts"] += 1

    @command
    def add(self, cost_s: float = COST_S) -> None:
        burn(cost_s)
        SEEN["added"] += 1
        self.state += 1

    @command
    def note(self, number: int, cost_s: float) -> None:
        burn(cost_s)
        HANDLED[self.context.entity_id].append(number)

    @command
    async def fetch(self, wait_s: float, cost_s: float = 0.0) -> None:
        await asyncio.sleep(wait_s)
        burn(cost_s)

    @command
    async def add_to(self, other: str) -> None:
        await self.context.entities(Tab)[other].add()

    @command
    async def add_to_shelf(self, shelf: str) -> None:
        await self.context.entities(Shelf)[shelf].add()

    @command
    def begin(self, count: int) -> None:
        self.fan_out.start("all", count)

    @job
    async def fan_out(self, run: Run, count: int) -> None:
        tabs = self.context.entities(Tab)
        await asyncio.gather(*(tabs[f"bulk{number}"].add() for number in range(count)))

    @query
    def total(self) -> int:
        return self.state

    @query(from_memory=True)
    def last_total(self) -> int:
        return self.state


class Shelf(Tab, name="overload-shelf", shard_count=1):
    pass


class Till(Singleton[int], name="overload-till"):
    @command
    def add(self, cost_s: float = COST_S) -> None:
        burn(cost_s)
        self.state += 1


class Book(Entity[list[int]], name="overload-book", shard_count=12):
    stand_in = True

    @command
    def enter(self, number: int) -> None:
        burn(COST_S)
        self.state.append(number)

    @query
    def entries(self) -> list[int]:
        return self.state


class Relay(Actor):
    """An entity without a journal. All but `last` forward to that one."""

    def __init__(self, entity_id, system):
        self.last = None if entity_id == "last" else system.cluster.sharding.get("relay")["last"]

    @on(PassOn)
    def pass_on(self, request):
        if self.last is None:
            burn(COST_S)
        else:
            HANDLED["relays"].append(request.key)
            self.context.forward(self.last)


def setup(system):
    for cls in (Tab, Shelf, Till, Book):
        system.host(cls)
    system.cluster.sharding.start(type_name="relay", actor=Relay, args=(system,), shard_count=12)


@contextlib.contextmanager
def cluster(nodes=1, seed=1, **options):
    SEEN.clear()
    HANDLED.clear()
    with World(seed=seed, nodes=nodes, setup=setup, **options) as world:
        world.until_all_up().run_for(s=3)
        for node in range(nodes):
            world.journal_faults(node).delay_s = 0.002
        yield world


def play(world, **loads):
    """Run each coroutine in the process that has its name, and return their results."""
    tasks = [world[name].call(asyncio.ensure_future, load) for name, load in loads.items()]
    for _ in range(600):
        world.run_for(s=0.5)
        if all(task.done() for task in tasks):
            break
    return [task.result() for task in tasks]


async def hurried(load):
    with fail_fast():
        return await load


async def bulk(call, count):
    """Return the seconds that a `gather` takes."""
    clock = asyncio.get_running_loop().time
    began_at = clock()
    await asyncio.gather(*map(call, range(count)))
    return clock() - began_at


def outage(world, after_s, for_s):
    faults = world.journal_faults(0)
    world.after(after_s, setattr, faults, "unavailable", True)
    world.after(after_s + for_s, setattr, faults, "unavailable", False)


def not_admitted(world):
    counters = world.system().counters()
    return sum(
        n for name, n in counters.items() if name.startswith(("calls refused", "calls defer"))
    )
