"""A leaving member serves all its shards until its drain ends, however long that takes."""

import asyncio
from collections import Counter

import pytest

from node import Actor, Entity, Run, Settings, command, job
from node.testkit import World

pytestmark = [pytest.mark.slow, pytest.mark.core]
DRAIN_S = 15
SETTINGS = Settings(downing="none", shutdown_timeout_s=2 * DRAIN_S + 20)
IDS = "4051"  # one in each shard


class Service:
    def __init__(self):
        self.world = World(1, "a b", settings=SETTINGS, setup=lambda on: on.host(Desk, self))
        self.calls = Counter()
        self.hosts = {}
        self.ended = set()

    async def call(self, name, takes_s):
        self.calls[name] += 1
        self.hosts[name] = self.world.here().name
        await asyncio.sleep(takes_s)
        self.ended.add(name)


class Assistant(Actor):
    def __init__(self, service):
        self.service = service

    async def receive(self, name):
        await self.service.call(name, 12)


class Desk(Entity[None], name="long-leaves.desk", shard_count=len(IDS)):
    def __init__(self, name: str, service) -> None:
        self.name = name
        self.service = service

    @command
    def begin_export(self, key: str, parts: int, part_s: float) -> None:
        self.export.start(key, key, parts, part_s)

    @job(drain_s=DRAIN_S)
    async def export(self, run: Run, key: str, parts: int, part_s: float) -> None:
        for part in range(parts):
            await run.step(str(part), self.service.call, f"{key}/{part}", part_s)

    @command
    def begin_mail(self, key: str) -> None:
        self.mail.start(key, key)

    @job(running_max=1)
    async def mail(self, run: Run, key: str) -> None:
        await run.step("send", self.service.call, key, 1)

    @command
    async def consult(self) -> None:
        await self.service.call(self.name, 12)

    @command
    def delegate(self) -> None:
        self.context.spawn(Assistant, self.service).tell(self.name)

    @command
    def begin_nap(self) -> None:
        self.nap.start("nap")

    @job(drain_s=DRAIN_S)
    async def nap(self, run: Run) -> None:
        await self.service.call(self.name, 0)  # A replay would repeat this.
        await run.sleep("pause", 4)


@pytest.fixture
def service():
    """Each member has two shards, and the first desk has an export that outlasts a drain."""
    service = Service()
    with service.world as world:
        desks = world.until_all_up().client("web").entities(Desk)
        service.desks = [desks[each] for each in IDS]
        world.run_for(s=12)  # for the first rebalance
        world.run(service.desks[0].begin_export("long", 3, DRAIN_S - 1), node="web")
        world.run_until(lambda: service.calls)
        service.leaver = service.hosts["long/0"]
        yield service


def begin_leave(service):
    world, name = service.world, service.leaver
    return world[name].call(asyncio.ensure_future, world.system(name).leave())


def test_a_leaver_keeps_its_slots_for_jobs_with_a_short_drain(service):
    world = service.world
    begin_leave(service)
    world.run_for(s=5)
    for name, desk in zip(IDS[1:], service.desks[1:], strict=True):
        world.run(desk.begin_mail(name), node="web")
    world.run_for(s=2.5)  # One member would need 3 s.
    assert service.ended >= set(IDS[1:])


@pytest.mark.parametrize("method", ["consult", "delegate", "begin_nap"])
def test_a_drain_interrupts_no_work_in_shards_without_a_running_job(service, method):
    async def begin_all():
        await asyncio.gather(*(getattr(desk, method)() for desk in service.desks[1:]))

    world = service.world
    begun = world["web"].call(asyncio.ensure_future, begin_all())
    world.run_for(s=0.5)
    assert service.leaver in {service.hosts[each] for each in IDS[1:]}
    begin_leave(service)
    world.run_for(s=13)
    begun.result()
    assert service.ended >= set(IDS[1:])
    assert set(service.calls.values()) == {1}


def test_a_quick_job_of_a_long_method_waits_for_at_most_twice_drain_s(service):
    world = service.world
    begin_leave(service)
    world.run_for(s=1)
    for name, desk in zip(IDS, service.desks, strict=True):
        world.run(desk.begin_export(name, 1, 0.1), node="web")
    calls = {f"{each}/0" for each in IDS}
    world.run_until(lambda: service.ended >= calls, within_s=2 * DRAIN_S)
    assert service.leaver not in {service.hosts[each] for each in calls}
    assert set(service.calls.values()) == {1}


def test_a_caller_that_allows_for_the_drain_gets_its_result_without_a_repeat(service):
    world, desk, takes_s = service.world, service.desks[0], DRAIN_S - 1
    begin_leave(service)
    world.run_for(s=DRAIN_S + 5)
    world.run(desk.begin_export("awaited", 1, takes_s), node="web")
    timeout_s = 2 * DRAIN_S + takes_s
    world.run(desk.export.result("awaited", timeout_s=timeout_s), node="web", within_s=timeout_s)
    assert set(service.calls.values()) == {1}
