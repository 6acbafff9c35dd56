"""Bursts of actor code block neither the event loop nor callers, and still get done."""

import asyncio

import pytest

from node import Actor
from tests.scenarios.overload.bursts import (
    BODIES,
    COST_S,
    COUNT,
    DUE_S,
    ORDER,
    Night,
    arrange,
    cluster,
    set_due,
)
from tests.scenarios.overload.kit import SEEN, Tab, bulk, play
from tests.scenarios.overload.loops import open_loop

BURST_S = COUNT * COST_S
GAP_MAX_S = 7 * COST_S  # a sleep spans three iterations, which each have a step and a turn


class Plain(Actor):
    async def receive(self, what):
        await BODIES[what]()


async def longest_gap_s(count=COUNT, within_s=DUE_S + 2 * BURST_S):
    """Return for how long the loop was blocked until that much work was done."""
    clock, longest_s = asyncio.get_running_loop().time, 0.0
    until = clock() + within_s
    while SEEN["work"] < count and (before := clock()) < until:
        await asyncio.sleep(0.01)
        longest_s = max(longest_s, clock() - before)
    assert SEEN["work"] >= count
    return longest_s


def watch(world, cost_s=0.0, rate=5):
    """Return the longest gap of the loop, and the outcomes of unrelated calls."""
    tabs = world.web.entities(Tab)
    calls = open_loop(lambda n: tabs[str(n % 9)].add(cost_s), (DUE_S + BURST_S, rate))
    return play(world, a=longest_gap_s(within_s=DUE_S + BURST_S / 0.85), web=calls)


@pytest.mark.parametrize("what", ["plain", "awaits", "calls", "posts", "starts_job", *BODIES][:-1])
@pytest.mark.slow
@pytest.mark.core
def test_due_work_yields_to_callers_and_keeps_its_speed(what):
    """Covers I-1000 and I-1001."""
    with cluster() as world:
        arrange(world, what, 1 if what in ("gathers", "has a task group") else COUNT)
        gap_s, calls = watch(world)
        assert gap_s <= GAP_MAX_S
        assert calls.errors() == []
        assert calls.p99_s() <= 1
        assert "jobs: failed" not in world.system().counters()


@pytest.mark.slow
@pytest.mark.core
def test_costly_starts_for_due_work_yield_to_callers():
    with cluster(idle_s=0.5) as world:
        arrange(world, "nothing")
        SEEN["start_s"] = COST_S
        tabs = world.web.entities(Tab)
        calls = open_loop(lambda n: tabs[str(n % 9)].add(0.0), (DUE_S + BURST_S, 5))
        gap_s, calls = play(world, a=longest_gap_s(), web=calls)
    assert gap_s <= GAP_MAX_S
    assert calls.p99_s() <= 2


@pytest.mark.parametrize("what", list(BODIES)[:-1])
@pytest.mark.slow
@pytest.mark.core
def test_handlers_that_resume_together_do_not_block_the_loop(what):
    """Covers I-1000."""
    with cluster() as world:
        nights = world.system().entities(Night)
        set_due(world)
        count = 1 if what in ("gathers", "has a task group") else COUNT
        world[0].call(
            asyncio.ensure_future, bulk(lambda n: nights[str(n)].handle_body(what), count)
        )
        assert world.run(longest_gap_s()) <= GAP_MAX_S


@pytest.mark.parametrize("what", ["resumes", "times out", "never ends"])
@pytest.mark.slow
@pytest.mark.core
def test_spawned_actors_do_not_block_the_loop(what):
    with cluster() as world:
        set_due(world)
        system = world.system()
        for _ in range(COUNT):
            world[0].call(lambda: system.spawn(Plain).tell(what))
        assert (
            world.run(longest_gap_s(2 * COUNT if what == "never ends" else COUNT, 30)) <= GAP_MAX_S
        )
        world.crash("a")


@pytest.mark.parametrize("what", ["plain", "resumes", "starts_job"])
@pytest.mark.slow
@pytest.mark.core
def test_overloading_callers_and_due_work_each_get_their_share(what):
    """Covers I-1001."""
    with cluster() as world:
        arrange(world, what)
        tabs = world.web.entities(Tab)
        load = open_loop(lambda n: tabs[str(n)].add(COST_S), (DUE_S + 10, 2 / COST_S), drain_s=0)
        (calls,) = play(world, web=load)
    assert 0.15 * 10 <= SEEN["work"] * COST_S <= 0.35 * 10
    assert calls.goodput(DUE_S + 1, DUE_S + 10) >= 0.65 / COST_S


def test_a_burst_of_one_job_delays_no_other_and_no_caller_of_its_entities():
    with cluster() as world:
        arrange(world, "resumes")
        nights = world.web.entities(Night)
        world.run_for(s=DUE_S + 0.2)

        async def other_job(_):
            await nights["late"].starts_job()
            await nights["late"].call_other.result("job")

        assert world.run(bulk(other_job, 1), node="web") <= 2
        assert SEEN["work"] < COUNT / 2


@pytest.mark.parametrize("what", ["calls", "starts_job"])
@pytest.mark.slow
@pytest.mark.core
def test_a_caller_does_not_wait_behind_the_background_work_of_its_entity(what):
    """Covers I-1001."""
    with cluster() as world:
        arrange(world, what)
        nights = world.web.entities(Night)
        world.run_for(s=DUE_S + 1.5)
        last = [nights[f"other-{COUNT - n}"] for n in range(1, COUNT, 20)]
        assert world.run(bulk(lambda n: last[n].note(n), len(last)), node="web") <= 1.5
        assert SEEN["work"] < 0.6 * COUNT


@pytest.mark.slow
@pytest.mark.core
def test_calls_of_due_work_stay_in_the_background_on_other_members():
    with cluster(3) as world:
        # A rebalance would wait for the burst's steps, and leave most of them on one member.
        sharding = world.system("a").cluster.sharding
        world.run_until(lambda: all(len(each["here"]) == 4 for each in sharding.state()))
        nights, tabs = (world.web.entities(each) for each in (Night, Tab))
        world.run(bulk(lambda n: tabs[str(n)].total(), 50), node="web")
        world.run(bulk(lambda n: nights[str(n)].total(), 50), node="web")
        world.run(bulk(lambda n: nights[str(n)].starts_job(), 3 * COUNT), node="web")
        calls = open_loop(lambda n: tabs[str(n % 9)].add(0.0), (BURST_S, 5))
        assert world.run(calls, node="web").p99_s() <= 1
        world.run_until(lambda: SEEN["work"] == 3 * COUNT, within_s=BURST_S)
        assert not any("authority: losses" in each.system.counters() for each in world.running)


@pytest.mark.slow
@pytest.mark.core
def test_a_leave_does_not_wait_for_queued_jobs():
    with cluster(2) as world:
        system = world.system("a")
        arrange(world, "resumes", 6 * COUNT)
        world.run_for(s=DUE_S + 1)
        world["a"].loop.create_task(system.leave())
        world.run_until(lambda: len(world.running) == 1, within_s=BURST_S)
        assert SEEN["work"] < 4 * COUNT


@pytest.mark.parametrize("how", ["handler", "job", "steps"])
@pytest.mark.slow
@pytest.mark.core
def test_the_commands_of_a_gather_keep_their_order(how):
    """Covers I-1002."""
    with cluster() as world:
        nights = world.system().entities(Night)
        world.run(bulk(lambda n: nights[str(n)].write(how), 3))
        world.run_until(lambda: sum(map(len, ORDER.values())) == 3 * COUNT)
    assert list(ORDER.values()) == 3 * [list(range(COUNT))]
