"""A rolling update applies the production page's options for a faster failover, and undoes them."""

from __future__ import annotations

import asyncio
import dataclasses
import itertools

import pytest

from node import Entity, Settings, command
from node.testkit import World

pytestmark = [pytest.mark.slow, pytest.mark.core]

NAMES = ("a", "b", "c")
IDS = 6


class Meter(Entity[int], name="faster-meter", shard_count=IDS):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


class MeterWithStandIns(Meter):
    stand_in = True


class Deployment(World):
    """The page's cluster under load. A member starts with the `option` that is set at that time."""

    def __init__(self, seed: int) -> None:
        settings = Settings(store="sqlite:leases.db")
        self.option = None
        self.replies: list[list[tuple[float, int]]] = [[] for _ in range(IDS)]
        super().__init__(seed, " ".join(NAMES), settings=settings, setup=self.offer)

    def settings_of(self, where):
        changes = {"lease_ttl_s": 8.0} if self.option == "ttl" else {}
        return dataclasses.replace(super().settings_of(where), **changes)

    def offer(self, system) -> None:
        options = {"lease": False} if self.option == "no-lease" else {}
        system.host(MeterWithStandIns if self.option == "stand-in" else Meter, **options)

    def start_callers(self) -> None:
        meters = self.until_all_up().client("web").entities(Meter)

        async def call(number: int) -> None:
            for _ in range(10_000):
                total = await meters[str(number)].add.options(timeout_s=30)()
                self.replies[number].append((self.now, total))
                await asyncio.sleep(0.25)

        self.callers = [self["web"].loop.create_task(call(number)) for number in range(IDS)]
        self.run_for(s=3)

    def roll(self, option: str | None, order: str) -> None:
        self.option = option
        for name in order:
            self.leave(name)
            self.start(name)
            self.until_all_up().run_for(s=3)

    def longest_gap_s(self) -> float:
        """Check that each call has counted once, and return the longest time between replies."""
        gaps = []
        for caller, replies in zip(self.callers, self.replies, strict=True):
            assert not caller.done(), caller.exception()
            times, totals = zip(*replies, strict=True)
            assert totals == tuple(range(1, len(totals) + 1))
            gaps += [b - a for a, b in itertools.pairwise([*times, self.now])]
        return max(gaps)


@pytest.mark.parametrize(("option", "gap_s"), [("stand-in", 1.5), ("no-lease", 9), ("ttl", 9)])
def test_a_rolling_update_changes_an_option(option: str, gap_s: float) -> None:
    with Deployment(seed=1) as world:
        world.start_callers()
        # The last two updates restart the coordinator's member last and first.
        for each, order in ((option, "abc"), (None, "cba"), (option, "cba")):
            world.roll(each, order)
            assert world.longest_gap_s() < 1.5
        (state,) = world["a"].call(world.system("a").cluster.sharding.state)
        assert state["coordinator"] == world["c"].address
        world.crash("c", silent=True)
        world.run_for(s=20)
        assert world.longest_gap_s() < gap_s
