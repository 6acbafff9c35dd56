"""The processes of `bench.failover.resume`: members run `setup`, and the client runs this module.

Each kind of stored work repeats on an entity of its own, which no caller wakes up.
"""

from __future__ import annotations

import asyncio
import json
import sys
from dataclasses import dataclass

import uvloop

from bench.failover.callers_app import COVERED, PLAIN, SHARDS, SINGLETON, TIMEOUT_S, Caller, Json
from bench.harness.facts import boottime_s
from node import (
    ActorSystem,
    Client,
    Entity,
    Feed,
    JobEnded,
    Run,
    Singleton,
    command,
    job,
    on,
    query,
)

WORK = OUTBOX, REMINDER, JOB, SUBSCRIBER = "outbox", "reminder", "job", "subscriber"
BEAT_S = 0.2


@dataclass
class Beats:
    """The longest gap between events. All emulated hosts share the clock."""

    last_s: float = 0.0
    gap_s: float = 0.0

    def longest_s(self) -> float:
        return max(self.gap_s, boottime_s() - self.last_s) if self.last_s else 0.0

    def add(self) -> None:
        self.gap_s = self.longest_s()
        self.last_s = boottime_s()


class Counting:
    state: int

    def __init__(self, _entity_id: str, member: str) -> None:
        self.state = 0
        self._member = member

    @command
    def add(self) -> str:
        """Return the name of the member that stored it."""
        self.state += 1
        return self._member


class PlainTotal(Counting, Singleton[int], name="bench-plain-total"):
    pass


class CoveredTotal(Counting, Singleton[int], name="bench-covered-total"):
    stand_in = True


class PlainTally(Counting, Entity[int], name="bench-plain-tally", shard_count=SHARDS):
    pass


class CoveredTally(Counting, Entity[int], name="bench-covered-tally", shard_count=SHARDS):
    stand_in = True


class Worker(Entity[Beats], name="bench-worker", shard_count=SHARDS):
    stand_in = True
    beats = Feed[int](keep=1000)

    def __init__(self, entity_id: str, member: str) -> None:
        self.state = Beats()
        self._id = entity_id
        self._member = member

    @query
    def member(self) -> str:
        return self._member

    @query
    def longest_s(self) -> float:
        return self.state.longest_s()

    @command
    def begin(self, work: str, partner: str) -> None:
        self.state.add()
        if work == OUTBOX:
            self._post(partner)
        elif work == JOB:
            self.pause.start("job")
        else:
            self.reminders.every("beat", BEAT_S, self.beat.message())

    @command
    def beat(self) -> None:
        self.state.add()
        self.beats.publish(0)

    @command
    async def bounce(self, sender: str) -> None:
        await asyncio.sleep(BEAT_S / 2)
        self.state.add()
        self._post(sender)

    def _post(self, entity_id: str) -> None:
        other = self.context.entities(Worker)[entity_id]
        self.outbox.send(other, other.bounce.message(self._id))

    @job(attempts=None, stand_in=True)
    async def pause(self, _run: Run) -> None:
        await asyncio.sleep(BEAT_S)

    @on(JobEnded)
    def paused(self, _ended: JobEnded) -> None:
        self.state.add()
        self.pause.start("job")


def setup(system: ActorSystem) -> None:
    name = system.settings.name
    for singleton in (PlainTotal, CoveredTotal):
        system.host(singleton, "", name)
    for entity in (PlainTally, CoveredTally, Worker):
        system.host(entity, name)


class MethodCaller(Caller):
    """Makes method calls, and follows the stored work."""

    def __init__(self, client: Client) -> None:
        super().__init__(
            {PLAIN: client.singleton(PlainTotal), COVERED: client.singleton(CoveredTotal)},
            {PLAIN: client.entities(PlainTally), COVERED: client.entities(CoveredTally)},
        )
        self._workers = client.entities(Worker)
        self._ids: dict[str, str] = {}  # by the kind of work
        self._items = Beats()
        self._following: asyncio.Task[None] | None = None

    async def _ask(self, kind: str, number: int) -> str:
        actor = self._singletons[kind] if number == SINGLETON else self._entities[kind][str(number)]
        return str(await actor.add())

    async def locate_workers(self, count: int) -> Json:
        return {"members": [await self._workers[str(n)].member() for n in range(count)]}

    async def start_work(self, numbers: list[int], partner: int) -> Json:
        """Start each kind of `WORK` on one of these entities. `partner` returns outbox messages."""
        self._ids = dict(zip(WORK, map(str, numbers), strict=True))
        for work, entity_id in self._ids.items():
            await self._workers[entity_id].begin(work, str(partner))
        self._items.add()
        self._following = asyncio.create_task(self._follow(self._ids.pop(SUBSCRIBER)))
        return {}

    async def _follow(self, entity_id: str) -> None:
        async with self._workers[entity_id].subscribe(Worker.beats) as items:
            async for _ in items:
                self._items.add()

    async def gaps(self) -> Json:
        """Return the longest gap of each kind of work. One that has not resumed still counts."""
        found = {SUBSCRIBER: self._items.longest_s()}
        return found | {work: await self._workers[n].longest_s() for work, n in self._ids.items()}


async def run_client(settings: Json) -> None:
    async with Client(**settings, connect_timeout_s=TIMEOUT_S) as client:
        await MethodCaller(client).serve()


if __name__ == "__main__":
    uvloop.run(run_client(json.loads(sys.argv[1])))
