"""A member that fails releases its singletons' leases, but none that its application may use."""

import asyncio

import pytest

from lease import MemoryStore
from node import Actor, Settings
from node.testkit import World, WorldError

TTL_S, ACTION_S = 15, 2  # An action is shorter than the lease's margin.
SETTINGS = Settings(store="sqlite:store.db", lease_ttl_s=TTL_S)


def down(world, name):
    """Down a member, but keep its process, as a service that embeds it does."""
    world.exit = lambda _node: None
    world.run(world.system(name).cluster.down(world[name].address), node=name)
    world.run_until(lambda: world[name].ended is not None)
    assert world[name].ended.exit_code


async def report(system, name, steps):
    lease = system.lease("report")
    while not await lease.acquire():
        await lease.wait_for_change(5)
    while lease.check_alive():
        for _ in range(10 * ACTION_S):
            steps.append(name)
            await asyncio.sleep(0.1)


def start_reports(world):
    steps = []
    for name in "ab":
        world[name].call(asyncio.ensure_future, report(world.system(name), name, steps))
        world.run_for(s=1)
    assert set(steps) == {"a"}
    return steps


@pytest.mark.parametrize("after_s", [0.1, 0.8, 1.5])
def test_a_downed_member_releases_no_bare_lease(after_s):
    with World(1, "a b c", settings=SETTINGS) as world:
        steps = start_reports(world.until_all_up())
        world.run_for(s=after_s)
        down(world, "a")
        world.run_for(s=1)
        assert "b" not in steps
        world.run_until(lambda: "b" in steps, within_s=TTL_S + 5)
        world.run_for(s=2 * ACTION_S)
        assert steps == sorted(steps)


def test_a_leave_releases_a_bare_lease():
    with World(1, "a b c", settings=SETTINGS) as world:
        steps = start_reports(world.until_all_up())
        world.leave("a")
        world.run_until(lambda: "b" in steps, within_s=TTL_S / 3)


def test_a_setup_that_fails_after_its_yield_releases_no_bare_lease():
    def setup(system):
        yield
        if system.settings.name == "a":
            raise RuntimeError("the report has not stopped")

    with World(1, "a b c", settings=SETTINGS, setup=setup) as world:
        steps = start_reports(world.until_all_up())
        with pytest.raises(WorldError, match="the report has not stopped"):
            world.leave("a")
        world.run_for(s=TTL_S / 3)
        assert "b" not in steps
        world.run_until(lambda: "b" in steps, within_s=TTL_S + 5)


class SlowStore(MemoryStore):
    async def write(self, record, *, if_version):
        await asyncio.sleep(0.5)
        return await super().write(record, if_version=if_version)


def break_a_state_machine(world, name):
    """No machine is then left to release the lease."""
    system = world.system(name)
    system.reporter.sources.core.handle = None
    with pytest.raises(WorldError, match="a bug: TypeError"):
        world.run_for(s=10)


@pytest.mark.parametrize("end", [down, break_a_state_machine])
def test_a_failed_member_releases_its_singletons_lease_after_the_stop(end):
    store, events = SlowStore(), []

    class Leader(Actor):
        def pre_start(self):
            events.append("started")

        async def post_stop(self, reason):
            await asyncio.sleep(1)
            events.append("stopped too late" if (await store.read("leader")).free else "stopped")

    def setup(system):
        lease = system.lease("leader", store=store)
        system.cluster.singleton.start(type_name="leader", actor=Leader, lease=lease)

    with World(1, "a", settings=SETTINGS, setup=setup) as world:
        world.run_until(lambda: events)
        end(world, "a")
        assert events == ["started", "stopped"]
        assert world.run(store.read("leader"), node="a").free
