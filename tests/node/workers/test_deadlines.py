"""The deadlines that a leased singleton gives its calls."""

import asyncio

import pytest

from node import Settings, Singleton
from node.actors.gating.hook import running_guard
from node.testkit import World
from node.workers.deadlines import Caller

SEEN = []


class Probe(Singleton[None], name="workers.probe"):
    async def pre_start(self):
        caller = Caller(running_guard(asyncio.get_running_loop()))
        authority = self.context.authority
        SEEN.append(
            (authority.valid_until, *caller.deadlines(self.context.now()), authority.grace_s)
        )


@pytest.mark.parametrize("preset", ["lan", "fast"])
def test_the_interruption_and_the_kill_lie_within_the_grace_period(preset):
    SEEN.clear()
    settings = Settings(protection="downing+lease", lease="sqlite:leases.db", preset=preset)
    with World(seed=1, nodes="a b c", setup=[Probe], settings=settings) as world:
        world.until_all_up()
        world.run_until(lambda: SEEN)
    valid_until, interrupt_at, kill_at, grace_s = SEEN[0]
    assert valid_until < interrupt_at < kill_at
    assert kill_at + (kill_at - interrupt_at) / 2 < valid_until + grace_s  # the kernel's timer
