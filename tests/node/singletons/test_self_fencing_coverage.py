"""Self-fencing is never silently off. Its timers are only recorded here, so none ends pytest."""

import logging
import resource
import sys
import time

import pytest

from lease import Lease, LeaseSettings
from lease.memory import MemoryStore
from node import Actor, ActorSystem, Entity, Settings, SettingsError, Singleton, command, embed
from node.singletons import exit_timer
from node.testkit import World
from tests.support.waiting import until

pytestmark = pytest.mark.linux("self-fencing needs its timers")

LEASED = {"protection": "downing+lease", "downing": "witness-majority", "self_fencing": True}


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
    return Settings(port=0, found=True, lease_ttl_s=600, **stores, **LEASED)


class TestRefusals:
    @pytest.mark.parametrize(
        ("changes", "remedy"),
        [
            ({"protection": "none", "downing": "none"}, r"add --protection downing\+lease"),
            ({"protection": "downing"}, r"add --protection downing\+lease"),
            ({"downing": "lease-majority"}, "use --downing witness-majority"),
        ],
    )
    def test_settings_under_which_it_cannot_work(self, changes, remedy):
        with pytest.raises(SettingsError, match=remedy):
            Settings(store="sqlite:leases.db", **LEASED | changes)

    async def refused(self, settings, remedy):
        with pytest.raises(SettingsError, match=f"{remedy}.*or remove --self-fencing"):
            await ActorSystem(settings).open()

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


class TestWarnings:
    @pytest.mark.parametrize(
        ("options", "remedy"),
        [
            (lambda: {"lease": False}, "remove lease=False"),
            (lambda: {"lease": Backend()}, "a plain Lease"),
            (lambda: {"lease": lease_of(Audited)}, "a plain Lease"),
            (lambda: {"lease": lease_of(Lease, clock=time.time)}, "remove its argument clock="),
            (lambda: {"on_lease_lost": "drain"}, 'remove on_lease_lost="drain"'),
        ],
        ids=["no lease", "backend", "subclass", "clock", "drain"],
    )
    async def test_an_uncovered_singleton_runs_without_timers(
        self, settings, caplog, times, options, remedy
    ):
        async with ActorSystem(settings) as system:
            start(system, **options())
            await until(lambda: runs(system))
            ((subject, text),) = system.runtime.diagnostics.warnings
        assert (subject, times) == ("singleton 'leader'", [])
        assert warnings(caplog) == [f"{subject} {text}"]
        assert text.endswith(remedy)

    async def test_stand_ins_are_not_covered(self, settings, caplog, times):
        async with ActorSystem(settings) as system:
            system.host(Covering)
            await until(lambda: runs(system, "fencing.covering"))
        assert times == []
        assert "remove stand_in = True" in warnings(caplog)[0]

    async def test_a_later_start_with_other_arguments_counts(self, settings, caplog, times):
        async with ActorSystem(settings) as system:
            start(system)
            await until(lambda: runs(system))
            system.cluster.singleton.stop(type_name="leader")
            await until(lambda: not runs(system))
            times.clear()
            start(system, on_lease_lost="drain")
            await until(lambda: runs(system))
        assert (len(warnings(caplog)), times) == (1, [])

    async def test_a_setup_without_a_singleton(self, settings, caplog, times):
        async with embed(settings, setup=Tally) as system:
            await system.entities(Tally)["a"].add()
            async with system.lease("bare"):
                pass
        (warning,) = warnings(caplog)
        assert "covers nothing" in warning
        assert times == []

    async def test_a_projection_gets_neither_timers_nor_a_warning(self, settings, caplog, times):
        async with ActorSystem(settings) as system:
            system.host(Tally)
            system.cluster.projections.start(
                name="copy", source=Tally, handler=lambda _change: None
            )
            await until(lambda: any("copy" in path for path in system.runtime.not_ended()))
        assert (warnings(caplog), times) == ([], [])

    def test_a_simulation_gets_neither_timers_nor_a_warning(self, caplog, times):
        settings = Settings(store="sqlite:leases.db", **LEASED)
        with World(seed=1, nodes="a b", setup=start, settings=settings) as world:
            world.until_all_up().run_for(s=5)
            assert any(runs(world.system(name)) for name in "ab")
        assert (warnings(caplog), times) == ([], [])


@pytest.mark.parametrize(("setup", "name"), [(start, "leader"), (Stored, "fencing.stored")])
async def test_the_timers_fire_between_the_loss_and_the_takeover(
    settings, caplog, times, setup, name
):
    async with embed(settings, setup=setup) as system:
        await until(lambda: runs(system, name))
        lost_at = system._node.singleton_leases.leases[name].valid_until
        exit_at, kill_at = times[-1]
    grace_s = 600 / 6 - 600 * 0.02
    assert (exit_at - lost_at, kill_at - lost_at) == pytest.approx((0.8 * grace_s, 0.9 * grace_s))
    assert warnings(caplog) == []
