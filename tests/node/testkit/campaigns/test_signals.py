"""The campaigns notice each signal that would let the thread of an ended instance go on."""

import asyncio

import pytest

from node import Run, Settings, Singleton, job
from node.actors.gating.own_authority import OwnAuthority
from node.testkit import World
from node.testkit.campaigns.partition import run_partition
from node.testkit.campaigns.signals import Signals

SETTINGS = Settings(protection="downing+lease", lease="sqlite:leases.db")
NEVER_ENDS = OwnAuthority, "_is_over", False
WAITS_FOR_TURN = Run, "is_cancelled", property(lambda run: not run._execution.is_current)


class Exporter(Singleton[None], name="sampled.exporter"):
    def pre_start(self):
        self.export.start("all")

    @job
    async def export(self, run: Run) -> None:
        await asyncio.sleep(1000)


def regain_lease(world):
    world.lease_store.down = True
    world.after(14, world.lease_store.heal)


def isolate_host(world):
    world.partition("a | b c")


def violations_after(event, settings):
    def setup(system):
        signals.follow(system)
        system.host(Exporter)

    world = World(1, "a b c", settings=settings, setup=setup)
    signals = Signals(world, is_exclusive=True)
    with world:
        world.until_all_up().run_for(s=3)
        event(world)
        world.run_for(s=30)
    return signals.violations


@pytest.mark.parametrize(
    ("bug", "event", "settings", "named"),
    [
        (NEVER_ENDS, regain_lease, SETTINGS, "held, check(), remaining_s(), token"),
        (WAITS_FOR_TURN, isolate_host, Settings(protection="downing"), "to is_cancelled"),
    ],
)
def test_stale_signal_is_reported(bug, event, settings, named, monkeypatch):
    assert violations_after(event, settings) == []
    monkeypatch.setattr(*bug)
    (violation,) = violations_after(event, settings)
    assert violation.endswith(named)


@pytest.mark.slow
@pytest.mark.core
def test_campaign_reports_a_stale_signal(monkeypatch):
    monkeypatch.setattr(*NEVER_ENDS)
    run = run_partition(14, Settings(downing="keep-majority"), 3)
    assert run.kind == "move"
    assert any("a thread of the ended" in each for each in run.violations)
