"""Singleton failover at level none (I-26, I-36, I-37, I-48, I-53)."""

from __future__ import annotations

import asyncio

import pytest

from gossip.membership import Cause
from node.testkit import acting_max
from singleton.events import UniquenessNotProven
from tests.scenarios.subject import Entry, Grind, LedgerWorld
from tests.support.marks import slow_after_first

HAND_OVER_TIMEOUT_S = 10.0


def test_five_join_and_one_of_them_hosts() -> None:
    with LedgerWorld() as world:
        host = world.ready()
        world.run_for(s=5)
        assert world.hosts == [host]
        assert world.now < 10
        assert acting_max(world.log.steps) == 1


def test_killed_host_on_the_same_machine_is_replaced_at_once() -> None:
    """The kernel proves the crash."""
    with LedgerWorld(one_host=True) as world:
        host = world.ready()
        killed_at = world.now
        world.crash(host)
        world.until_hosted(within_s=1, but=host)
        assert world.now - killed_at < 0.1
        assert world.log.overlaps() == []


def test_killed_remote_host_is_replaced_after_the_timeout_with_a_warning() -> None:
    """I-37: nothing proves the crash, so the successor waits for the hand-over timeout."""
    with LedgerWorld() as world:
        host = world.ready()
        warnings: list[UniquenessNotProven] = []
        for node in world.running:
            node.system.events.subscribe(UniquenessNotProven, warnings.append)
        victim = world[host].address
        killed_at = world.now
        world.crash(host)
        world.until_hosted(within_s=60, but=host)
        assert world.now - killed_at >= HAND_OVER_TIMEOUT_S
        assert world.now - killed_at < HAND_OVER_TIMEOUT_S + 2
        assert [[peer.address for peer in w.silent_peers] for w in warnings] == [[victim]]
        # The warning stays in the state while the former host's fate is unknown.
        (row,) = world[world.hosts[0]].system.cluster.singletons_state()
        assert row["unproven"] == [victim]
        assert f"may run at {victim} too" in row["explain"]


def test_host_paused_for_three_seconds_keeps_the_singleton() -> None:
    with LedgerWorld() as world:
        host = world.ready()
        world.pause(host, s=3)
        world.run_for(s=20)
        assert world.hosts == [host]
        assert len(world.log.instances) == 1
        world.until_all_up(within_s=20)


@pytest.mark.slow
def test_partition_yields_two_hosts_and_the_younger_stops_after_the_heal() -> None:
    with LedgerWorld() as world:
        host = world.ready()
        others = world.younger(host)
        world.cut(host)
        world.run_until(lambda: len(world.hosts) == 2, within_s=60)
        world.run_for(s=5)
        world.heal_all()
        healed_at = world.now
        world.until_hosted(within_s=5)
        assert world.now - healed_at <= 3.0
        assert world.hosts == [host]
        assert others
        world.until_all_up(within_s=10)


@pytest.mark.slow
def test_running_handler_does_not_prolong_a_split_brain() -> None:
    """The younger instance cancels its handler and returns its queued messages."""
    with LedgerWorld() as world:
        host = world.ready()
        world.cut(host)
        world.run_until(lambda: len(world.hosts) == 2, within_s=60)
        younger = next(name for name in world.hosts if name != host)
        for number in range(3):
            world[younger].call(world.refs[younger].tell, Grind(300 + number))
        world[younger].call(world.refs[younger].tell, Entry(77))
        world.run_for(s=2)
        world.heal_all()
        healed_at = world.now
        world.until_hosted(within_s=5)
        assert world.now - healed_at <= 3.0
        assert world.hosts == [host]
        world.run_until(lambda: 77 in world.taken, within_s=100)


@pytest.mark.slow
def test_two_hosts_without_a_direct_link_both_keep_running() -> None:
    """A limit of level none: both are reachable through other members, but cannot talk.

    The younger stops within 3 s after their link is restored.
    """
    with LedgerWorld() as world:
        host = world.ready()
        world.cut(host)
        world.run_until(lambda: len(world.hosts) == 2, within_s=60)
        (other,) = (name for name in world.hosts if name != host)
        for node in world:
            if node.name not in (host, other):
                world.heal(host, to=node.name)
                world.heal(node.name, to=host)
        world.run_until(
            lambda: not any(view.unreachable for view in world.views().values() if view),
            within_s=60,
        )
        world.run_for(s=10)
        assert sorted(world.hosts) == sorted([host, other])
        world.heal_all()
        world.until_hosted(within_s=3)
        assert world.hosts == [host]


def test_messages_wait_while_there_is_no_host_and_keep_their_order() -> None:
    """I-53, I-56: they are buffered for the whole hand-over timeout."""
    with LedgerWorld() as world:
        host = world.ready()
        other = world.younger(host)[1]
        world.crash(host)
        world.run_for(s=3)
        assert world.hosts == []
        ref = world.refs[other]

        async def send() -> list[int]:
            return await asyncio.gather(*(ref.ask(Entry(n), timeout_s=30) for n in range(200)))

        assert world.run(send(), node=other) == list(range(1, 201))


def test_several_oldest_leave_at_once() -> None:
    """The next instance starts only after the old one has stopped."""
    with LedgerWorld(nodes=5) as world:
        host = world.ready()
        leavers = [host, *world.younger(host)[:2]]
        for name in leavers:
            world[name].call(
                lambda name=name: world[name].loop.create_task(world[name].system.leave())
            )
        world.run_until(lambda: all(not world[name].running for name in leavers), within_s=30)
        survivor = world.until_hosted(within_s=5)
        assert survivor not in leavers
        assert world.log.overlaps() == []
        world.until_all_up(within_s=10)


def test_graceful_leave_moves_the_singleton_in_milliseconds() -> None:
    with LedgerWorld() as world:
        host = world.ready()
        next_oldest = world.younger(host)[0]
        ended = world.leave(host)
        assert ended.exit_code == 0
        successor = world.until_hosted(within_s=1)
        stops = [step.at_s for step in world.log.steps if step.kind == "stop"]
        starts = [step.at_s for step in world.log.steps if step.kind == "start"]
        assert 0 < starts[-1] - stops[0] < 0.05
        assert successor == next_oldest
        assert world.log.overlaps() == []


def test_asks_in_flight_during_a_planned_move_are_answered_in_order() -> None:
    with LedgerWorld() as world:
        host = world.ready()
        other = world.younger(host)[2]
        ref = world.refs[other]

        async def send() -> list[int]:
            tasks = []
            for number in range(60):
                tasks.append(asyncio.ensure_future(ref.ask(Entry(number))))
                await asyncio.sleep(0.002)
            return await asyncio.gather(*tasks)

        world.after(0.05, lambda: world[host].call(_leave_later, world, host))
        answers = world.run(send(), node=other)
        # Each of the two instances counts from 1 without a gap.
        moved = next(i for i in range(1, 60) if answers[i] <= answers[i - 1])
        assert answers == [*range(1, moved + 1), *range(1, 60 - moved + 1)]
        assert world.log.overlaps() == []


def _leave_later(world: LedgerWorld, name: str) -> None:
    world[name].loop.create_task(world[name].system.leave())


def test_host_restarts_before_its_failure_is_detected() -> None:
    """Its address comes back under a new uid while the old record is still up."""
    with LedgerWorld(one_host=True) as world:
        host = world.ready()
        world.restart(host)
        world.until_hosted(within_s=2)
        world.until_all_up(within_s=10)
        assert world.log.overlaps() == []


def test_a_silent_restart_elsewhere_supersedes_without_proof() -> None:
    """The old process may still run on another machine, so the successor waits for the timeout."""
    with LedgerWorld() as world:
        host = world.ready()
        old = world[host].view
        assert old is not None
        world.crash(host, silent=True)
        began_at = world.now
        world.restart(host)
        world.until_all_up(within_s=10)
        world.until_hosted(within_s=30)
        assert world.now - began_at >= HAND_OVER_TIMEOUT_S
        view = world[host].view
        assert view is not None
        assert view.gone[old.self_id] is Cause.SUPERSEDED


@pytest.mark.parametrize("seed", slow_after_first(range(5)))
def test_killing_every_host_in_turn(seed: int) -> None:
    with LedgerWorld(seed, nodes=5, one_host=True) as world:
        world.ready()
        for _ in range(4):
            world.crash(world.until_hosted(within_s=15))
            world.run_for(s=1)
        world.until_hosted(within_s=15)
        assert world.log.overlaps() == []


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_split_brain_ends_soon_after_a_heal_even_during_quarantine(seed: int) -> None:
    """A flapping member is quarantined for up to 20 s, but its own hosting claim is still
    accepted."""
    with LedgerWorld(seed, 3, watch=False) as world:
        host = world.ready()
        world.run_for(s=3.0)
        for _ in range(4):
            world.cut(host)
            world.run_for(s=18.0)
            assert len(world.hosts) == 2, "level none: both halves host"
            world.heal_all()
            world.run_until(lambda: len(world.hosts) == 1, within_s=3.0)
            world.run_for(s=25.0)
