"""Which singletons get timers, and need Linux. Timers are only recorded, so none ends pytest."""

import logging
import resource
import sys
import time
from dataclasses import replace

import pytest

from lease import Lease, LeaseSettings
from lease.host_clock import boot_time_s
from lease.memory import MemoryStore
from node import Actor, ActorSystem, Entity, Settings, SettingsError, Singleton, command, embed
from node.placement.singletons import exit_timer
from node.testkit import World
from tests.support.waiting import until

pytestmark = pytest.mark.linux("self-fencing needs its timers")


class Leader(Actor):
    pass


class Covering(Singleton[int], name="fencing.covering"):
    stand_in = True


class Stored(Singleton[int], name="fencing.stored"):
    pass


class Tally(Entity[int], name="fencing.tally"):
    @command
    def add(self) -> None:
        self.state += 1


class Backend:
    def acquire(self):
        return True

    def release(self):
        return True

    def check_alive(self):
        return True

    def on_lost(self, handler):
        return lambda: None


class Audited(Lease):
    async def acquire(self):
        return await super().acquire()


def lease_of(cls, **options):
    return cls(MemoryStore(), LeaseSettings(name="leader", owner="me", ttl_s=600), **options)


def start(system, **options):
    system.cluster.singleton.start(type_name="leader", actor=Leader, **options)


def runs(system, name="leader"):
    return system.runtime.cell_at(f"/singleton/{name}", 0) is not None


def warnings(caplog):
    found = (each.getMessage() for each in caplog.records if each.levelno >= logging.WARNING)
    return [text for text in found if "fencing " in text or "fencing:" in text]


@pytest.fixture(autouse=True)
def times(monkeypatch):
    times = []
    monkeypatch.setattr(exit_timer.ExitTimer, "set", lambda _self, *pair: times.append(pair))
    return times


@pytest.fixture
def settings(tmp_path):
    stores = {"lease": f"sqlite://{tmp_path}/leases.db", "journal": f"sqlite://{tmp_path}/j.db"}
    return Settings(port=0, found=True, lease_ttl_s=600, self_fencing=True, **stores)


class TestRefusals:
    async def refused(self, settings, remedy):
        async with ActorSystem(settings) as system:
            with pytest.raises(SettingsError, match=f"'leader'.*{remedy}.*--no-self-fencing"):
                start(system)
            assert "leader" not in system._node.core.singletons

    async def test_another_platform(self, settings, monkeypatch):
        monkeypatch.setattr(sys, "platform", "darwin")
        await self.refused(settings, "needs the timers of Linux")

    async def test_a_python_without_ctypes(self, settings, monkeypatch):
        monkeypatch.setitem(sys.modules, "ctypes", None)
        await self.refused(settings, "a dynamically linked Python with ctypes")

    async def test_a_kernel_that_refuses_timers(self, settings):
        limits = resource.getrlimit(resource.RLIMIT_SIGPENDING)
        resource.setrlimit(resource.RLIMIT_SIGPENDING, (0, limits[1]))
        try:
            await self.refused(settings, "ulimit -i")
        finally:
            resource.setrlimit(resource.RLIMIT_SIGPENDING, limits)

    async def test_a_faked_boot_clock(self, settings, monkeypatch):
        monkeypatch.setattr(exit_timer, "boot_time_s", time.time)
        await self.refused(settings, "without libfaketime")


class TestWithoutTimers:
    """None of these needs Linux."""

    @pytest.fixture(autouse=True)
    def _no_timer_can_be_created(self, monkeypatch):
        monkeypatch.setitem(sys.modules, "ctypes", None)

    @pytest.mark.parametrize(
        "options",
        [
            lambda: {"lease": False},
            lambda: {"lease": Backend()},
            lambda: {"lease": lease_of(Audited)},
            lambda: {"lease": lease_of(Lease, clock=time.time)},
            lambda: {"on_lease_lost": "drain"},
        ],
        ids=["no lease", "backend", "subclass", "clock", "drain"],
    )
    async def test_an_uncovered_singleton_runs(self, settings, caplog, options):
        async with ActorSystem(settings) as system:
            start(system, **options())
            await until(lambda: runs(system))
        assert warnings(caplog) == []

    async def test_a_singleton_runs_if_self_fencing_is_off(self, settings):
        async with ActorSystem(replace(settings, self_fencing=False)) as system:
            start(system)
            await until(lambda: runs(system))

    async def test_a_singleton_with_stand_ins_runs(self, settings):
        async with ActorSystem(settings) as system:
            system.host(Covering)
            await until(lambda: runs(system, "fencing.covering"))

    async def test_a_member_without_the_role_starts_a_singleton(self, settings):
        async with ActorSystem(settings) as system:
            start(system, role="worker")
            await system.cluster.up()
            assert "leader" in system._node.core.singletons

    async def test_entities_and_bare_leases_work(self, settings):
        async with embed(settings, setup=Tally) as system:
            await system.entities(Tally)["a"].add()
            async with system.lease("bare") as lease:
                assert lease.check_alive()

    async def test_a_projection_runs(self, settings):
        async with ActorSystem(settings) as system:
            system.host(Tally)
            system.cluster.projections.start(
                name="copy", source=Tally, handler=lambda _change: None
            )
            await until(lambda: any("copy" in path for path in system.runtime.not_ended()))

    def test_a_simulated_singleton_runs(self):
        settings = Settings(store="sqlite:leases.db", self_fencing=True)
        with World(seed=1, nodes="a b", setup=start, settings=settings) as world:
            world.until_all_up().run_for(s=5)
            assert any(runs(world.system(name)) for name in "ab")


class TestWithTimers:
    async def test_a_lease_counts_at_any_level(self, settings, times):
        async with ActorSystem(replace(settings, protection="none")) as system:
            start(system, lease=True)
            await until(lambda: runs(system))
        assert times

    async def test_a_later_start_with_other_arguments_counts(self, settings, times):
        async with ActorSystem(settings) as system:
            start(system)
            await until(lambda: runs(system))
            system.cluster.singleton.stop(type_name="leader")
            await until(lambda: not runs(system))
            times.clear()
            start(system, on_lease_lost="drain")
            await until(lambda: runs(system))
        assert times == []


@pytest.mark.parametrize(("setup", "name"), [(start, "leader"), (Stored, "fencing.stored")])
async def test_the_timers_fire_between_the_loss_and_the_takeover(
    settings, caplog, times, setup, name
):
    async with embed(settings, setup=setup) as system:
        await until(lambda: runs(system, name))
        fence_at = system._node.singleton_leases.fences[name].left_s + boot_time_s()
        lost_at = system._node.singleton_leases.leases[name].valid_until
        exit_at, kill_at = times[-1]
    grace_s = 600 / 6 - 600 * 0.02
    shares = [(each - lost_at) / grace_s for each in (fence_at, exit_at, kill_at)]
    assert shares[0] == pytest.approx(0.8, abs=0.05)  # a stall can come between its two readings
    assert shares[1:] == pytest.approx([0.9, 0.95])
    assert warnings(caplog) == []
