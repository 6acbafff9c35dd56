"""A member's memory does not grow with the days, the finished entities or its peers' restarts."""

import gc
import logging
import types
from collections import Counter, deque
from datetime import timedelta

import pytest

from node import Entity, Feed, JobEnded, Limit, Run, Settings, command, job, on
from node.testkit import World

DAYS = 2
ORDERS_PER_DAY = 40


class Till(Entity[int], name="member-age.till", shard_count=2, history=timedelta(days=1)):
    changes = Feed[int](keep=3)

    def pre_start(self) -> None:
        self.reminders.cron("night", "0 2 * * *", self.add.message(0))

    @command
    def add(self, cents: int) -> int:
        self.state += cents
        self.changes.publish(cents)
        return self.state


class Order(Entity[int], name="member-age.order", shard_count=2):
    def __init__(self, entity_id: str, limit: Limit) -> None:
        self.limit = limit

    @command
    def pay(self) -> None:
        self.collect.start("payment")

    @job
    async def collect(self, run: Run) -> None:
        await run.sleep("grace", 3600)
        limited = run.limited(self.limit, tenant=self.context.entity_id)
        await limited.step("add", self.context.entities(Till)["1"].add, 1)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        if int(self.context.entity_id) % 2:
            self.erase()


def census(system):
    """Count the instances that a member holds, and the entries of their containers, by class.

    The walk stops at the simulator, which keeps every ended process and the whole journal.
    """
    outside = ("node.testkit", "node.journal.memory")
    counts = Counter()
    seen = set()
    pending = [(system, "")]
    while pending:
        each, owner = pending.pop()
        kind = type(each)
        if id(each) in seen or str(kind.__module__).startswith(outside):
            continue
        if issubclass(kind, (type, types.ModuleType, types.FunctionType, logging.Logger)):
            continue
        seen.add(id(each))
        if issubclass(kind, (dict, set, list, deque)):
            counts[f"entries in {owner}"] += len(each)
        elif kind.__module__ != "builtins":
            owner = kind.__qualname__
            counts[owner] += 1
        pending += [(held, owner) for held in gc.get_referents(each)]
    return counts


@pytest.mark.slow
@pytest.mark.extended
def test_a_member_keeps_nothing_of_finished_work():
    limit = Limit("member-age", running=2)

    def setup(system):
        system.host(Till)
        system.host(Order, limit)

    settings = Settings(protection="downing+lease", lease="sqlite:leases.db")
    with World(seed=1, nodes="a b c", settings=settings, setup=setup) as world:
        client = world.until_all_up().client("web")
        paid = 0
        censuses = []
        for _ in range(4):
            world.leave("c")
            world.run_for(s=10)
            world.restart("c")
            world.until_all_up()
            for _ in range(DAYS):
                for _ in range(ORDERS_PER_DAY):
                    paid += 1
                    world.run(client.entities(Order)[str(paid)].pay(), node="web")
                world.skip(s=timedelta(days=1))
            censuses.append(census(world.system("a")) + census(world.system("b")))
        assert world.run(client.entities(Till)["1"].add(0), node="web") == paid
    grown = censuses[-1] - censuses[1]
    # One object for every second order of the last two periods would reach the bound.
    assert max(grown.values()) < DAYS * ORDERS_PER_DAY, grown.most_common(10)


class Ticket(Entity[int], name="member-age.ticket", shard_count=2):
    @command
    def sell(self) -> None:
        self.deliver.start("delivery")

    @job
    async def deliver(self, run: Run) -> None:
        await run.sleep("printing", 1)


@pytest.mark.slow
@pytest.mark.core
def test_a_member_keeps_nothing_of_a_stopped_entity():
    with World(seed=1, nodes="a", setup=[Ticket]) as world:
        system = world.until_all_up().system()
        censuses = []
        for period in range(2):
            for number in range(ORDERS_PER_DAY):
                world.run(system.entities(Ticket)[f"{period}-{number}"].sell())
            world.skip(s=timedelta(hours=1))
            assert system.journal_state()["actors"] == 0
            censuses.append(census(system))
    grown = censuses[1] - censuses[0]
    assert max(grown.values(), default=0) < ORDERS_PER_DAY / 2, grown.most_common(10)
