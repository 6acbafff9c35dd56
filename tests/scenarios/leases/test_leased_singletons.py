"""Leased singletons: failover, and mutual exclusion according to the instances' own step logs."""

from __future__ import annotations

import dataclasses

import pytest

from tests.scenarios.leases.leased import RETRY_S, TTL_S, Leased
from tests.scenarios.subject import SUBJECT, Entry
from tests.support.marks import slow_after_first

MARGIN_S = TTL_S / 6
CONTACT_S, DECIDED_S = 2.5, 9.5


def grows(tokens: list[int]) -> bool:
    return tokens == sorted(set(tokens))


def test_graceful_leave_hands_the_lease_over() -> None:
    """The lease is released after the instance has terminated."""
    with Leased() as world:
        host = world.ready()
        begun = world.now
        world.leave(host)
        other = world.until_hosted(but=host)
        assert world.now - begun < 1.0, "the successor waited for the TTL"
        assert other != host
        world.run_for(s=3 * TTL_S)
        assert len(world.log.instances) == 2
        assert world.log.overlaps() == []
        assert grows(world.tokens)


@pytest.mark.slow
def test_only_the_lease_holder_runs_in_a_partition() -> None:
    """At level none; both sides reach the store."""
    with Leased(4) as world:
        host = world.ready()
        sides = ["a b", "c d"]
        theirs = sides[1] if host in sides[0] else sides[0]
        world.partition(" | ".join(sides))
        world.run_for(s=30.0)
        assert world.acting == [host]
        reasons = {
            row["explain"]
            for name in theirs.split()
            for row in world[name].system.cluster.singletons_state()
        }
        assert any("waiting for the lease: it is held by" in each for each in reasons), reasons
        assert not world.warned, "the lease proves uniqueness"
        world.heal_all()
        world.run_for(s=20.0)
        assert world.acting == [host]
        assert len(world.log.instances) == 1


@pytest.mark.parametrize("strategy", ["none", "keep-majority"])
def test_successor_waits_for_the_remaining_ttl_after_a_silent_crash(strategy: str) -> None:
    with Leased(3, strategy) as world:
        host = world.ready()
        world.run_for(s=4.0)
        world.crash(host, silent=True)
        crashed_at = world.now
        world.until_hosted(but=host, within_s=60.0)
        assert world.now - crashed_at > TTL_S / 2
        world.run_for(s=2.0)
        assert world.log.overlaps() == []
        assert grows(world.tokens)


def test_a_proven_crash_waits_for_the_ttl_too() -> None:
    """The kernel's report of the crash does not release the lease."""
    with Leased() as world:
        host = world.ready()
        world.run_for(s=4.0)
        world.crash(host)
        crashed_at = world.now
        world.until_hosted(but=host)
        assert TTL_S * 2 / 3 - 0.1 <= world.now - crashed_at <= TTL_S + 0.3


def test_store_outage_stops_the_singleton_until_the_store_returns() -> None:
    """The instance stops before its lease deadline."""
    with Leased() as world:
        host = world.ready()
        world.run_for(s=3.0)
        world.store.down = True
        down_at = world.now
        world.run_for(s=4 * TTL_S)
        last = max(step.at_s for step in world.log.steps if step.kind != "stop")
        assert last <= down_at + TTL_S - MARGIN_S
        assert world.hosts == []
        is_ready, why = world[host].system.ready()
        assert is_ready
        assert "a lease store does not answer" in why
        world.store.down = False
        back_at = world.now
        assert world.until_hosted() == host
        assert world.now - back_at <= RETRY_S + 0.5
        world.run_for(s=TTL_S)
        assert world[host].system.ready() == (True, "up")
        assert world.log.overlaps() == []
        assert grows(world.tokens)


def test_short_store_outage_causes_no_restart() -> None:
    with Leased() as world:
        world.ready()
        world.run_for(s=3.0)
        world.store.down = True
        world.run_for(s=TTL_S / 3)
        world.store.down = False
        world.run_for(s=3 * TTL_S)
        assert len(world.log.instances) == 1


@pytest.mark.parametrize("strategy", slow_after_first(["none", "keep-majority"]))
def test_host_paused_beyond_its_ttl_runs_no_further_step(strategy: str) -> None:
    with Leased(3, strategy) as world:
        host = world.ready()
        world.run_for(s=3.0)
        (before,) = world.log.instances
        asleep_at = world.now
        world.pause(host, s=8 * TTL_S)
        world.run_for(s=10 * TTL_S)
        after = [s for s in world.log.steps if s.instance == before.number and s.at_s > asleep_at]
        assert {step.kind for step in after} <= {"stop"}
        assert len(world.log.instances) > 1
        assert world.log.overlaps() == []
        assert grows(world.tokens)


def test_lease_freed_by_an_operator_restarts_the_singleton() -> None:
    """The instance stops at its next renewal."""
    with Leased() as world:
        world.ready()
        world.run_for(s=1.0)

        async def take() -> None:
            record = await world.store.store.read("ledger")
            assert record is not None
            free = dataclasses.replace(record, holder="", write_id="operator")
            await world.store.store.write(free, if_version=record.version)

        world.run(take())
        world.run_for(s=TTL_S)
        assert len(world.log.instances) == 2
        assert world.log.overlaps() == []
        assert grows(world.tokens)


def test_messages_are_buffered_until_the_successor_holds_the_lease() -> None:
    with Leased() as world:
        host = world.ready()
        world.run_for(s=2.0)
        world.crash(host, silent=True)
        other = next(node.name for node in world.running)
        assert world.run(world.refs[other].ask(Entry(1), timeout_s=60.0), node=other) == 1


def test_leased_world_is_deterministic() -> None:
    def trace() -> str:
        with Leased(seed=5) as world:
            host = world.ready()
            world.crash(host)
            world.until_hosted(but=host)
            return world.trace_hash()

    assert trace() == trace()


@pytest.mark.slow
def test_isolated_host_stops_renewing_its_lease() -> None:
    """It still reaches the store, but the lease expires one TTL after it lost contact."""
    with Leased(5, "keep-majority") as world:
        host = world.ready()
        world.run_for(s=3.0)
        world.cut(host)
        cut_at = world.now
        world.run_until(
            lambda: any(i.node != host for i in world.log.running(SUBJECT)), within_s=30.0
        )
        assert world.now - cut_at <= max(CONTACT_S + TTL_S, DECIDED_S) + 0.5
        assert world[host].running, "the isolated host downs itself later"
        world.run_for(s=60.0)
        assert world.log.overlaps() == []
        assert grows(world.tokens)
