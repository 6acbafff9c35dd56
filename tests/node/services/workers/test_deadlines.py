"""The deadlines that actors give their calls, in simulated clusters."""

import asyncio
from types import SimpleNamespace

import pytest

from node import Settings, Singleton
from node.actors.gating.authority import Authority, Gate
from node.actors.gating.fenced import FencedAuthority, Reprieve
from node.actors.gating.hook import running_guard
from node.services.workers.deadlines import Caller
from node.testkit import World

SEEN = []


class Probe(Singleton[None], name="workers.probe"):
    async def pre_start(self):
        caller = Caller(running_guard(asyncio.get_running_loop()))
        authority = self.context.authority
        SEEN.append(
            (authority.valid_until, *caller.deadlines(self.context.now()), authority.grace_s)
        )


class Patient(Singleton[None], name="workers.patient"):
    def pre_start(self):
        self.context.create_task(self.follow())

    async def follow(self):
        """Note how much time a call had left whenever its keeper would get new deadlines."""
        caller, now = Caller(running_guard(asyncio.get_running_loop())), self.context.now
        sent = [caller.deadlines(now())]

        def moved():
            SEEN.append(sent[-1].interrupt_at - now())
            sent.append(caller.deadlines(now()))

        with caller.watched(moved):
            await asyncio.Future()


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


@pytest.mark.parametrize(("nodes", "is_killed"), [("a b", True), ("a b c", False)])
def test_a_pause_of_another_member_kills_a_call_only_among_two(nodes, is_killed):
    SEEN.clear()
    settings = Settings(protection="downing", downing="witness-majority", lease="sqlite:leases.db")
    with World(seed=1, nodes=nodes, setup=[Patient], settings=settings) as world:
        world.until_all_up().run_for(s=5)
        world.pause("b", s=4.5)  # the oldest member, a, hosts the singleton
        world.run_for(s=10)
    assert (min(SEEN) < 0) is is_killed


def test_a_call_does_not_displace_the_watchdog_of_a_type_with_stand_ins():
    gate = Gate(lambda: 0.0, lambda _: None, lambda _: None)
    authority = FencedAuthority(Authority(gate), Reprieve(gate, lambda _: None), "kind")
    heard = []
    authority.watch(lambda: heard.append("watchdog"))
    guard = SimpleNamespace(scope=SimpleNamespace(authority=authority))
    with Caller(guard).watched(lambda: heard.append("call")):
        gate.extend(1.0)
    assert heard == ["watchdog", "call"]
    authority.bind(lambda: None)
    gate.extend(2.0)  # the call has ended
    assert heard[2:] == ["watchdog", "watchdog"]
