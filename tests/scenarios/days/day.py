"""Run the application through one event, check that no work is lost, and return the cost."""

import asyncio
import contextlib
import itertools
from typing import NamedTuple

from node import FeedTimeoutError, TenureError
from sharding.settings import shard_of
from tests.scenarios.days.app import SHARDS, Clock, Desk
from tests.scenarios.days.fleet import Fleet

DESKS = sorted({shard_of(str(each), SHARDS): str(each) for each in range(100)}.values())
"""One id in each shard, so each member hosts two."""
JOBS = ("long", "limited", "waiting")
CALL_EVERY_S = 1.0
CALLS_MAX = 1000


class Cost(NamedTuple):
    wait_s: float
    entity_wait_s: float
    failed_calls: int
    repeated_steps: int
    used_attempts: int
    exits: int


class Caller:
    """Repeats a failed call with the same key. Its wait lasts until the call succeeds."""

    def __init__(self, world, actor):
        self._world = world
        self._actor = actor
        self.replies = []
        self.failures = 0
        self.wait_s = 0.0
        self.served_at = 0.0

    async def run(self):
        began_at = self._world.now
        for _ in range(CALLS_MAX):
            try:
                self.replies.append(await self._actor.add.options(key=str(len(self.replies)))())
            except TenureError:
                self.failures += 1
            else:
                self.served_at = self._world.now
                self.wait_s = max(self.wait_s, self.served_at - began_at)
                began_at = self.served_at + CALL_EVERY_S
            await asyncio.sleep(CALL_EVERY_S)


class Subscriber:
    """Continues from its cursor after a timeout."""

    def __init__(self, clock):
        self._clock = clock
        self.offsets = []
        self.due_times = []

    async def run(self):
        position = {}
        for _ in range(CALLS_MAX):
            with contextlib.suppress(FeedTimeoutError):
                async with self._clock.subscribe(Clock.runs, **position) as runs:
                    async for offset, due_at in runs:
                        self.offsets.append(offset)
                        self.due_times.append(due_at)
                        position = {"after": runs.cursor}


class Day:
    def __init__(self, fleet):
        self._fleet = fleet
        client = fleet.connect()
        self._clock = client.singleton(Clock)
        self._desks = [client.entities(Desk)[each] for each in DESKS]
        self._callers = [Caller(fleet, each) for each in (self._clock, *self._desks)]
        self._subscriber = Subscriber(self._clock)
        self._tasks = []

    async def begin(self):
        await self._clock.begin()
        for desk, kind in itertools.product(self._desks, JOBS):
            await desk.begin(kind)
        for each in (*self._callers, self._subscriber):
            self._tasks.append(asyncio.create_task(each.run()))

    def until_served(self):
        since, wall_since = self._fleet.now, self._fleet.wall_time.timestamp()

        def callers_are_served():
            return all(caller.served_at > since + CALL_EVERY_S for caller in self._callers)

        def schedule_is_published():
            return max(self._subscriber.due_times, default=0) > wall_since

        self._fleet.poll(callers_are_served, 120)
        self._fleet.poll(schedule_is_published, 10)

    async def finish_jobs(self):
        self._fleet.outside.may_finish = True
        for desk in self._desks:
            await desk.approve()
        for name, desk in zip(DESKS, self._desks, strict=True):
            for kind in JOBS:
                await getattr(desk, kind).result(f"{kind} {name}")

    async def check(self):
        assert not [task for task in self._tasks if task.done()]
        for desk in self._desks:
            assert (await desk.counts())["done"] == len(JOBS)
        for caller in self._callers:
            assert caller.replies == list(range(1, len(caller.replies) + 1))
        assert all(b == a + 1 for a, b in itertools.pairwise(self._subscriber.offsets))
        assert all(a < b for a, b in itertools.pairwise(self._subscriber.due_times))
        spans = self._fleet.outside.spans
        limited = [span for name in DESKS for span in spans[f"limited {name}"]]
        for exclusive in (*spans.values(), sorted(limited, key=lambda span: span.began_at)):
            assert all(a.last_at <= b.began_at for a, b in itertools.pairwise(exclusive))
        assert not any(self._fleet.outside.used_attempts[f"waiting {name}"] for name in DESKS)

    def cost(self):
        return Cost(
            wait_s=max(caller.wait_s for caller in self._callers),
            entity_wait_s=max(caller.wait_s for caller in self._callers[1:]),
            failed_calls=sum(caller.failures for caller in self._callers),
            repeated_steps=self._fleet.outside.repeated_steps,
            used_attempts=max(self._fleet.outside.used_attempts.values()),
            exits=len(self._fleet.exits),
        )


def cost_of(event, strategy, seed):
    with Fleet(seed, downing=strategy) as fleet:
        day = Day(fleet)
        fleet.run(day.begin(), node="web")
        fleet.run_for(s=fleet.rng.uniform(1, 6))  # any phase of the leases' renewals
        hosts = [span.host for name in DESKS for span in fleet.outside.spans[f"long {name}"]]
        assert sorted(hosts) == list("aabbcc"), "a rebalance would add to the cost"
        event(fleet)
        day.until_served()
        fleet.run(day.finish_jobs(), node="web", within_s=45)
        fleet.until_ready()
        fleet.run(day.check(), node="web")
        return day.cost()
