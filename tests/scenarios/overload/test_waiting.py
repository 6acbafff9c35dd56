"""A call that is not admitted waits at its caller, or ends as not handled."""

import asyncio
import contextlib
import random
from collections import Counter

import pytest

from node import AskTimeoutError, DeadActorError, LinkFullError, OverloadedError, Settings
from tests.scenarios.overload.kit import (
    CAPACITY,
    COST_S,
    HANDLED,
    SEEN,
    Book,
    PassOn,
    Tab,
    Till,
    bulk,
    burn,
    cluster,
    hurried,
    not_admitted,
    outage,
    play,
)
from tests.scenarios.overload.loops import open_loop

pytestmark = [pytest.mark.slow, pytest.mark.core]


@pytest.mark.parametrize("entities", [1, 7, 400])
@pytest.mark.parametrize(("where", "nodes"), [("web", 1), ("a", 1), ("b", 2)])
def test_a_gather_runs_at_full_speed_in_order_and_within_the_retry_budget(where, nodes, entities):
    count, cost_s = 1600, 0.004
    with cluster(nodes) as world:
        tabs = (world.client("web") if where == "web" else world.system(where)).entities(Tab)
        load = bulk(lambda n: tabs[str(n % entities)].note(n, cost_s), count)
        (took_s,) = play(world, **{where: load})
        assert not_admitted(world) < 1.5 * count
    assert took_s < 1.15 * count * cost_s
    assert {str(n): list(range(n, count, entities)) for n in range(entities)} == HANDLED


@pytest.mark.parametrize("fails_fast", [False, True])
def test_an_outage_fails_no_call_and_multiplies_none(fails_fast):
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        outage(world, 1, 20)
        load = open_loop(lambda n: tabs[str(n % 200)].add(0.0), (22, 100))
        (found,) = play(world, web=hurried(load) if fails_fast else load)
        assert not_admitted(world) < (1.2 if fails_fast else 0.2) * len(found)
    assert found.errors() == []
    assert SEEN["added"] == len(found)
    assert max(each.end_s for each in found) < 24


@pytest.mark.parametrize("event", ["cancellation", "leave"])
@pytest.mark.parametrize("entities", [6, 200])
def test_a_gather_keeps_its_order_through(event, entities):
    with cluster(3) as world:
        tabs = world.system("c").entities(Tab)

        async def cancel_others():
            await asyncio.sleep(1)
            for each in "0123":
                with contextlib.suppress(TimeoutError):
                    await asyncio.wait_for(tabs[each].add(), 0.05)

        if event == "leave":
            world.after(1.5, FAULTS["leave"], world)
        else:
            world["c"].call(asyncio.ensure_future, cancel_others())
        play(world, c=bulk(lambda n: tabs[str(n % entities)].note(n, 0.01), 1200))
    assert {str(n): list(range(n, 1200, entities)) for n in range(entities)} == HANDLED


@pytest.mark.parametrize(("entities", "leaves_after_s"), [(1, 0.3), (3, 0.6)])
def test_refusals_that_arrive_during_a_hand_off_keep_the_order(entities, leaves_after_s):
    """The slow link lets later calls reach the caller's buffer before an earlier one returns."""
    with cluster(3) as world:
        tabs = world.system("c").entities(Tab)
        world.run(tabs["0"].add(0.0), node="c")
        assert world.system("a").journal_state()["actors"] == 2  # the till and this tab
        world.shape("a", to="c", delay_s=(0.1, 0.1))
        world.after(leaves_after_s, FAULTS["leave"], world)
        play(world, c=bulk(lambda n: tabs[str(n % entities)].note(n, 0.01), 300))
    assert {str(n): list(range(n, 300, entities)) for n in range(entities)} == HANDLED


def test_the_backlog_of_a_short_outage_fails_no_hurried_call():
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        outage(world, 1, 3)
        (found,) = play(world, web=hurried(open_loop(lambda n: tabs[str(n)].add(0.005), (8, 50))))
    assert found.errors() == []


@pytest.mark.parametrize(("for_s", "wait_s"), [(12, 0.002), (12, 0.015), (2.4, 0.025)])
def test_neither_does_the_backlog_at_one_recipient(for_s, wait_s):
    with cluster() as world:
        tab = world.client("web").entities(Tab)["hot"]
        outage(world, 3, for_s)
        (found,) = play(world, web=hurried(open_loop(lambda n: tab.fetch(wait_s), (25, 25))))
    assert found.errors() == []


@pytest.mark.parametrize(("role", "is_silent"), [("shard", True), ("shard", False), ("till", True)])
@pytest.mark.parametrize("lease", [None, "sqlite:lease.db"])
def test_neither_does_the_backlog_of_a_failover(lease, role, is_silent):
    settings = Settings(protection="downing+lease" if lease else "downing", lease=lease)
    with cluster(3, settings=settings) as world:
        client = world.client("web")
        tabs, till = client.entities(Tab), client.singleton(Till)
        world.after(3, lambda: world.crash("a", silent=is_silent))
        if role == "till":
            load = open_loop(lambda n: till.add(0.01), (35, 15))
        else:
            load = open_loop(lambda n: tabs[str(n % 4)].fetch(0.02), (35, 40))
        (found,) = play(world, web=hurried(load))
    assert found.errors() == []
    assert found.p99_s() > 3


def test_a_gather_may_use_nearly_all_of_its_timeout():
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        (took_s,) = play(world, web=bulk(lambda n: tabs[str(n)].add.options(timeout_s=5)(), 235))
    assert 4.7 < took_s < 5


def test_calls_that_need_no_journal_go_on_during_an_outage():
    with cluster() as world:
        client = world.client("web")
        tabs, relay = client.entities(Tab), client.entities("relay")["last"]
        world.run(tabs["warm"].add(), node="web")
        outage(world, 0, 4)

        async def others():
            writes = asyncio.ensure_future(bulk(lambda n: tabs[str(n)].add(0.0), 300))
            await asyncio.sleep(1)
            assert await tabs["warm"].last_total.options(timeout_s=0.2)() == 1
            await relay.ask(PassOn("key"), 0.2)
            await writes

        play(world, web=others())


def test_a_call_that_was_never_admitted_says_so_and_never_runs():
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        outage(world, 0, 5)

        async def call_all():
            calls = [tabs[str(n)].add.options(timeout_s=60 if n < 64 else 2)() for n in range(100)]
            return await asyncio.gather(*calls, return_exceptions=True)

        (outcomes,) = play(world, web=call_all())
        world.run_for(s=10)
    assert outcomes[:64] == [None] * 64
    assert {type(each) for each in outcomes[64:]} == {OverloadedError}
    assert "the journal is failing" in str(outcomes[64])
    assert SEEN["added"] == 64
    assert isinstance(outcomes[64], AskTimeoutError)
    assert isinstance(outcomes[64], LinkFullError)


def test_only_the_admitted_commands_of_a_cancelled_caller_run():
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        outage(world, 0, 3)
        task = world["web"].call(asyncio.ensure_future, bulk(lambda n: tabs[str(n)].add(), 100))
        world.run_for(s=2)
        world["web"].call(task.cancel)
        world.run_for(s=10)
    assert SEEN["added"] == 64


def test_closing_a_client_ends_its_waiting_calls():
    with cluster() as world:
        client = world.client("web")
        outage(world, 0, 100)

        async def close_early():
            calls = [asyncio.ensure_future(client.entities(Tab)[str(n)].add()) for n in range(200)]
            await asyncio.sleep(1)
            # These wait without ever being sent.
            calls += [asyncio.ensure_future(client.entities(Tab)[str(n)].add()) for n in range(200)]
            await asyncio.sleep(0.01)
            await client.close()
            return await asyncio.wait_for(asyncio.gather(*calls, return_exceptions=True), 1)

        (errors,) = play(world, web=close_early())
    assert {type(each) for each in errors} == {DeadActorError}


def test_a_leaving_member_waits_for_its_calls_that_are_not_admitted_yet():
    with cluster(2) as world:
        till = world.system("b").singleton(Till)
        task = world["b"].call(asyncio.ensure_future, bulk(lambda n: till.add(), 150))
        world.run_for(s=0.1)
        world.leave("b")
        assert task.result() > 2.9


def test_a_loop_that_repeats_refused_calls_does_not_block_its_member():
    with cluster() as world:
        tabs = world.system().entities(Tab)

        async def insist(number):
            for _ in range(10_000):
                with contextlib.suppress(OverloadedError):
                    return await tabs["hot"].note(number, COST_S)
                burn(0.0002)
            raise AssertionError("never admitted")

        play(world, a=hurried(bulk(insist, 100)))
    assert sorted(HANDLED["hot"]) == list(range(100))


@pytest.mark.parametrize("where", ["web", "a", "b"])
def test_a_forwarded_call_is_never_reported_as_not_handled(where):
    with cluster(2) as world:
        if where == "web":
            relays = world.client("web").entities("relay")
        else:
            relays = world.system(where).cluster.sharding.get("relay")
        load = open_loop(lambda n: relays[str(n % 40)].ask(PassOn(str(n)), 3), (4, 4 * CAPACITY))
        (found,) = play(world, **{where: hurried(load)})
    refused = {str(each.number) for each in found if each.error == "OverloadedError"}
    assert len(HANDLED["relays"]) > 4 * CAPACITY
    assert refused.isdisjoint(HANDLED["relays"])


FAULTS = {
    "crash": lambda world: world.crash("a"),
    "lost machine": lambda world: world.crash("a", silent=True),
    "pause": lambda world: world.pause("a", s=2),
    "leave": lambda world: world["a"].loop.call_soon(asyncio.ensure_future, world.system().leave()),
    "lost replies": lambda world: (world.cut("a", from_="web"), world.after(4, world.heal_all)),
    "outage": lambda world: outage(world, 0, 3),
}


@pytest.mark.parametrize("fault", FAULTS)
def test_no_call_that_ended_as_not_handled_took_effect(fault, how_many):
    for seed in range(1, 1 + how_many(short=1, long=15)):
        check_outcomes(fault, seed)


def check_outcomes(fault, seed):
    rng = random.Random(seed)
    with cluster(3, seed) as world:
        remote, local = world.client("web").entities(Book), world.system("c").entities(Book)

        def load(books, parity):
            def call(n):
                enter = books[str(n % 97)].enter.options(timeout_s=rng.choice([0.5, 2, 6]))
                return hurried(enter(2 * n + parity)) if n % 3 == 0 else enter(2 * n + parity)

            return open_loop(call, (8, 3 * CAPACITY))

        async def read():
            return Counter([n for each in range(97) for n in await remote[str(each)].entries()])

        world.after(rng.uniform(2, 4), FAULTS[fault], world)
        loads = play(world, web=load(remote, 0), c=load(local, 1))
        world.run_for(s=20)
        (stored,) = play(world, web=read())
    errors = {2 * each.number + at: each.error for at, found in enumerate(loads) for each in found}
    counts = Counter((error, stored[number]) for number, error in errors.items())
    assert counts["", 1] > 8 * CAPACITY
    assert counts["OverloadedError", 0] > 4 * CAPACITY
    assert counts["", 0] == counts["OverloadedError", 1] == 0
    assert max(stored.values()) == 1
