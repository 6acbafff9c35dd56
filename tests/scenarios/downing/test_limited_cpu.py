"""Members with little processor time: traffic stays bounded, and slow members are replaced."""

from __future__ import annotations

import asyncio
import contextlib
import random

import pytest

from gossip.membership import Status
from node import Actor, Ask, AuthorityTooShortError, Settings, TenureError, message, on
from node.testkit import World

SHARE, LOAD = 0.25, 0.2


@message("tests.limited_cpu.Visit")
class Visit(Ask[bool]):
    needs_s: float = 0.0


class Resident(Actor):
    def __init__(self, name, world):
        world.residents.append((name, world.here().loop, self.context.authority))
        self.entry, self.world = world.residents[-1], world

    @on(Visit)
    async def visit(self, msg: Visit) -> bool:
        with contextlib.suppress(AuthorityTooShortError):
            async with self.context.authority.at_least(msg.needs_s):
                return True
        return False

    def post_stop(self, reason):
        self.world.residents.remove(self.entry)


class Town(World):
    """Every member hosts entities. `suspended` has the members on which one lacked authority."""

    def __init__(self, count, seed=1):
        self.residents, self.entities, self.suspended = [], {}, set()
        self.ids = [str(number) for number in range(3 * count)]
        settings = Settings(protection="downing")
        super().__init__(seed, count, settings=settings, setup=self._host, start_spread_s=0.5)
        self.names = [node.name for node in self.nodes]
        self.until(self._is_formed, within_s=60)
        assert all(self.visit(self.names[-1], timeout_s=20))
        self.every(0.1, self._check)

    def _host(self, system):
        self.entities[system.settings.name] = system.cluster.sharding.start(
            type_name="resident", actor=Resident, args=(self,), shard_count=len(self.ids)
        )

    def _is_formed(self):
        statuses = [Status.UP] * len(self.nodes)
        return all(n.view and [m.status for m in n.view.members] == statuses for n in self.nodes)

    def _check(self):
        alive = [each for each in self.residents if self[each[1].name].running]
        held = [name for name, _, authority in alive if authority.held]
        assert len(held) == len(set(held))
        self.suspended.update(loop.name for _, loop, authority in alive if not authority.held)

    def until(self, condition, *, within_s):
        end = self.now + within_s
        while not condition():
            assert self.now < end
            self.run_for(s=0.5)

    def visit(self, caller, *, needs_s=0.0, timeout_s=2.0):
        async def ask(name):
            await asyncio.sleep(self.rng.random() / 2)
            with contextlib.suppress(TenureError):
                return await self.entities[caller][name].ask(Visit(needs_s), timeout_s=timeout_s)

        async def ask_all():
            return await asyncio.gather(*map(ask, self.ids))

        return self.run(ask_all(), node=caller)

    def frames_per_s(self, s=2.0):
        """The control frames that the average member sends and reads."""
        processors = [node.transport.processor for node in self.running]
        before = sum(each.frames for each in processors)
        self.run_for(s=s)
        return (sum(each.frames for each in processors) - before) / len(processors) / s

    @property
    def gone(self):
        return {node.name for node in self.nodes if not node.running}


def stall_hubs(town):
    town.pause(town.names[:2], s=2)
    return 2


def squeeze(town):
    town.limit_cpu(share=SHARE / 10, load=LOAD)
    town.after(10, lambda: town.limit_cpu(share=SHARE, load=LOAD))
    return 10


def lose_frames(town):
    town.shape(loss=0.2)
    town.after(10, lambda: town.shape(loss=0.0))
    return 10


def cut_two_zones(town):
    third = len(town.names) // 3
    town.cut(town.names[:third], from_=town.names[third : 2 * third])
    town.after(10, town.heal_all)
    return 10


@pytest.mark.slow
@pytest.mark.parametrize("disturb", [stall_hubs, squeeze, lose_frames, cut_two_zones])
def test_traffic_stays_bounded_and_returns_to_idle(disturb, how_many):
    with Town(how_many(short=12, long=100)) as town:
        town.limit_cpu(share=SHARE, load=LOAD)
        town.run_for(s=4)
        idle = town.frames_per_s()
        rates = [town.frames_per_s() for _ in range((disturb(town) + 10) // 2)]
        town.suspended.clear()
        rates.append(town.frames_per_s())
        assert max(rates) <= 4 * idle
        assert rates[-1] <= 1.5 * idle
        assert town.suspended == town.gone == set()


@pytest.mark.slow
def test_stall_of_both_hubs_suspends_no_other_member(how_many):
    with Town(how_many(short=15, long=60)) as town:
        town.run_for(s=2)
        town.pause(town.names[:2], s=3)
        town.run_for(s=5)
        assert town.suspended <= set(town.names[:2])


@pytest.mark.slow
def test_only_one_of_two_zones_that_lose_each_other_is_downed(how_many):
    third = how_many(short=5, long=10)
    with Town(3 * third) as town:
        zones = [set(town.names[first::3]) for first in range(3)]
        town.cut(sorted(zones[0]), from_=sorted(zones[1]))
        town.until(lambda: len(town.gone) >= third, within_s=90)
        town.run_for(s=how_many(short=3, long=40))
        assert town.gone in zones[:2]
        assert all(town.visit(town.names[2], timeout_s=10))


@pytest.mark.parametrize("paused", ["a", "c"], ids=["sender", "host"])
def test_short_pause_loses_no_message(paused):
    with Town(3) as town:
        town.after(0.25, lambda: town.pause(paused, s=3))
        assert all(town.visit("a", timeout_s=10))
        assert town.dead_letters == []


@pytest.mark.slow
@pytest.mark.parametrize("count", [7, 12])
def test_starved_members_are_replaced(count):
    with Town(count) as town:
        slow = random.Random(count).sample(town.names, 3)
        caller = next(name for name in town.names if name not in slow)
        town.limit_cpu(slow, share=SHARE / 100, load=LOAD)
        town.until(lambda: len(town[caller].view.members) == count - 3, within_s=25)
        assert all(town.visit(caller))
        assert town.suspended | town.gone <= set(slow)


@pytest.mark.slow
def test_member_whose_replies_are_always_late_is_replaced():
    with Town(5) as town:
        town.shape("c", delay_s=(1.4, 1.5))
        town.until(lambda: len(town["a"].view.members) == 4, within_s=20)
        assert all(town.visit("a"))


@pytest.mark.slow
def test_cluster_that_is_slow_as_a_whole_loses_no_member():
    with Town(5) as town:
        town.shape(delay_s=(1.4, 1.5))
        town.run_for(s=30)
        assert town.suspended == set(town.names)
        town.shape(delay_s=(0.001, 0.002))
        town.run_for(s=15)
        assert all(town.visit("a"))
        assert town.gone == set()


@pytest.mark.slow
def test_two_seconds_of_authority_are_available_with_hubs(how_many):
    with Town(how_many(short=12, long=40)) as town:
        town.run_for(s=2)
        for _ in range(how_many(short=4, long=20)):
            assert all(town.visit(town.names[0], needs_s=2.0))
