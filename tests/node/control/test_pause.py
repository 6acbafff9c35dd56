"""After a pause, frames queued in the sockets are read before any state machine timer fires."""

from __future__ import annotations

import asyncio
import json
import logging
import os
import signal
import sys

import pytest

from gossip.effects import Paused
from gossip.events import PeerFrame
from lease.host_clock import boot_time_s
from node import ActorSystem, Settings
from node.control.driver import DRAIN_S
from node.testkit import World
from tests.conftest import HowMany, loop_name
from tests.node.control.environment.children import state_of
from tests.support.marks import slow_after_first
from tests.support.waiting import PATIENCE_S, until

PAUSE_LOG = "this process was paused"

SLEEPER = """
import asyncio, json, os, signal, sys
from gossip.effects import Paused
from node import ActorSystem
from node.control import driver
from tests.conftest import LOOPS

driver.DRAIN_S = float(sys.argv[3])

async def main(seed):
    async with ActorSystem(port=0, seeds=(seed,)) as system:
        record = system._node.core.record
        while not system.ready()[0]:
            await asyncio.sleep(0.01)
        driver = system._node.driver
        stopped_at = driver._clock()
        print(max(stopped_at, driver._due) + driver._pause_s, flush=True)
        os.kill(os.getpid(), signal.SIGSTOP)
        # A busy machine adds pauses of its own, before and after ours.
        steps = []
        while sum(name == "NoneType" for _, name in steps) < 3:  # time to report it again
            await asyncio.sleep(0.01)
            later = [(at, event) for at, event, _ in record if at > stopped_at]
            steps = [
                (at, type(event).__name__)
                for at, event in later
                if not (isinstance(event, Paused) and at - event.gap_s > later[0][0])
            ]
        print(json.dumps(steps), flush=True)

with asyncio.Runner(loop_factory=LOOPS[sys.argv[2]]) as runner:
    runner.run(main(sys.argv[1]))
"""


def check(steps: list[tuple[float, str]], drain_s: float = DRAIN_S) -> None:
    """Check the order of `steps`, which begin with the pause."""
    woken_at, first = steps[0]
    names = [name for _, name in steps]
    assert first == "Paused"
    assert names.count("Paused") == 1
    tick = names.index("NoneType")  # a tick is a step without an event
    assert PeerFrame.__name__ in names[:tick], "nothing was read before the timers acted"
    assert steps[tick][0] >= woken_at + drain_s - 0.001


@pytest.mark.parametrize("pause_s", slow_after_first([1.0, 5.0, 60.0]))
def test_simulated_pause_reads_frames_before_timers(
    pause_s: float, caplog: pytest.LogCaptureFixture
) -> None:
    settings = Settings(protection="none")  # so that a long pause downs no member
    with World(seed=5, nodes=4, settings=settings) as world, caplog.at_level(logging.WARNING):
        world.until_all_up()
        world.run_for(s=10.0)  # a new member probes more slowly
        caplog.clear()
        world.pause("c", s=pause_s)
        world.run_for(s=pause_s + 2.0)
        core, driver = world.system("c")._node.core, world.system("c")._node.driver
        assert core is not None
        assert driver is not None
        record = list(core.record)
        started = next(i for i, (_, event, _) in enumerate(record) if isinstance(event, Paused))
        check([(at, type(event).__name__) for at, event, _ in record[started:]])
        assert [entry.message for entry in caplog.records].count(PAUSE_LOG) == 1
        assert driver.counters["pauses"] == 1


def test_a_pause_that_begins_within_a_step_is_noticed(monkeypatch: pytest.MonkeyPatch) -> None:
    with World(seed=5, nodes=2) as world:
        world.until_all_up()
        core, driver = world.system("a")._node.core, world.system("a")._node.driver
        clock, tick = driver._clock, core.tick

        def interrupted_tick(now: float) -> list[object]:
            monkeypatch.setattr(core, "tick", tick)
            monkeypatch.setattr(driver, "_clock", lambda: clock() + 2.0)
            return tick(now)

        monkeypatch.setattr(core, "tick", interrupted_tick)
        world.run_for(s=2.0)
        assert driver.counters["pauses"] == 1


@pytest.mark.slow
async def test_sigstop_pause_reads_frames_before_timers(how_many: HowMany) -> None:
    """The kernel keeps receiving frames while libzmq's threads are stopped."""
    longer_s = how_many(short=0, long=4)
    drain_s = 0.8  # a busy machine delays libzmq's threads by more than the default
    async with ActorSystem(port=0, found=True) as seed, asyncio.timeout(2 * PATIENCE_S):
        me = seed.cluster.self_id
        child = await asyncio.create_subprocess_exec(
            sys.executable,
            *("-c", SLEEPER, me.address, loop_name(), str(drain_s)),
            stdout=asyncio.subprocess.PIPE,
        )
        assert child.stdout is not None
        try:
            is_pause_at = float(await child.stdout.readline())
            await until(lambda: state_of(child) == b"T")
            sent = seed.counters()["control_frames_sent"]
            await until(lambda: boot_time_s() > is_pause_at + longer_s)
            await until(lambda: seed.counters()["control_frames_sent"] > sent)
            os.kill(child.pid, signal.SIGCONT)
            line = await child.stdout.readline()
            check([(at, name) for at, name in json.loads(line)], drain_s)
            await child.wait()
        finally:
            if child.returncode is None:
                child.kill()
                await child.wait()
