"""A cluster whose counters a client calls at a fixed rate, however long earlier calls take."""

import asyncio
from collections import Counter

from node import Entity, Settings, Singleton, command, query
from tests.support.sim_cluster import SimCluster

STORE = "postgresql://app@127.0.0.1/app"
LEVELS = {
    "lease": {"store": STORE, "protection": "downing+lease", "downing": "witness-majority"},
    "downing": {"store": STORE, "protection": "downing", "downing": "keep-majority"},
    "none": {"store": STORE, "protection": "none"},
}
IDS = [str(number) for number in range(12)]


class Counting:
    @command
    def add(self) -> None:
        self.state += 1

    @query
    def count(self) -> int:
        return self.state


class Tally(Counting, Entity[int], name="placed-tally", shard_count=24):
    pass


class Total(Counting, Singleton[int], name="placed-total"):
    pass


class CoveredTally(Tally):
    stand_in = True


class CoveredTotal(Total):
    stand_in = True


class Tallies(SimCluster):
    """`a` is the oldest member, and hosts the singleton and the coordinator."""

    def __init__(
        self, level="lease", setup=(Tally, Total), spare="", seed=1, common=None, **options
    ):
        settings, absent = Settings(**LEVELS[level]), f"b c {spare}"
        options["common"] = {"seeds": ()} | (common or {})
        super().__init__(
            seed, f"a {absent}", absent=absent, settings=settings, setup=setup, **options
        )
        self.calls, self.waits, self.counts = [], [], Counter()
        self.is_calling = True

    def __enter__(self):
        super().__enter__()
        self.until_all_up().run_for(s=2)
        self.start(["b", "c"])
        self.until_all_up().run_for(s=6 + 5 * self.rng.random())
        client = self.client("web", seeds=self.addresses[:3])
        self.actors = [client.singleton(Total), *(client.entities(Tally)[each] for each in IDS)]
        for actor in self.actors:
            self.run(actor.count(), node="web")
        self.every(0.2, lambda: self["web"].call(self._call_next))
        self.run_for(s=1)
        return self

    def _call_next(self):
        async def call(index, began):
            await self.actors[index].add()
            self.counts[index] += 1
            self.waits.append((began, self.now - began))

        if self.is_calling:
            index = len(self.calls) % len(self.actors)
            self.calls.append(asyncio.ensure_future(call(index, self.now)))

    def longest_wait_s(self, since=0.0):
        """End the calls, and check that each has counted once."""
        self.is_calling = False
        self.run_until(lambda: all(call.done() for call in self.calls), within_s=70)
        for call in self.calls:
            call.result()
        stored = [self.run(actor.count(), node="web") for actor in self.actors]
        assert Counter(dict(enumerate(stored))) == self.counts
        return max(wait_s for began, wait_s in self.waits if began >= since)

    def shards(self, name):
        region = self.system(name).cluster.sharding._core.regions["placed-tally"]
        return sorted(region.owned())

    def ready(self):
        return "".join(node.name for node in self.running if node.call(node.system.ready)[0])
