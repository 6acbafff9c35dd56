"""A member keeps its speed beyond its capacity, and refuses nothing below it."""

import asyncio
from collections import Counter

import pytest

from node.actors.calls.ask import LocalAsk
from node.actors.mailbox import Delivery
from node.journal.memory import MemoryJournal
from node.management.metrics import families
from node.serialization.schema import ANSWERS
from tests.node.operations.reports.viewers import Viewer
from tests.scenarios.overload.kit import (
    CAPACITY,
    COST_S,
    SEEN,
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
from tests.scenarios.overload.loops import closed_loop, impatient, open_loop

pytestmark = pytest.mark.slow

CALLS = {
    "cold entities": lambda tabs, till, n: tabs[str(n)].add.options(timeout_s=5)(),
    "short timeout": lambda tabs, till, n: tabs[str(n)].add.options(timeout_s=0.5)(),
    "five entities": lambda tabs, till, n: tabs[str(n % 5)].add.options(timeout_s=5)(),
    "singleton": lambda tabs, till, n: till.add.options(timeout_s=5)(),
    "inner call": lambda tabs, till, n: tabs[str(n)].add_to.options(timeout_s=5)(f"inner{n}"),
    "work after a wait": lambda tabs, till, n: tabs[str(n)].fetch.options(timeout_s=5)(
        0.005, COST_S
    ),
}


@pytest.mark.parametrize("kind", CALLS)
@pytest.mark.parametrize(("where", "fails_fast"), [("web", True), ("web", False), ("a", False)])
def test_goodput_at_three_times_the_capacity(kind, where, fails_fast):
    with cluster() as world:
        caller = world.client("web") if where == "web" else world.system()
        tabs, till = caller.entities(Tab), caller.singleton(Till)
        load = open_loop(lambda n: CALLS[kind](tabs, till, n), (12, 3 * CAPACITY))
        (found,) = play(world, **{where: hurried(load) if fails_fast else load})
    assert found.goodput(4, 12) >= 0.85 * CAPACITY
    if fails_fast:
        assert found.p99_s(from_s=4) <= 1.5
        assert {each.error for each in found if each.due_s > 4} == {"", "OverloadedError"}


@pytest.mark.parametrize("wait_s", [0.3, 1.0])
def test_handlers_that_compute_after_a_long_wait_do_not_collapse(wait_s):
    with cluster() as world:
        tabs = world.system().entities(Tab)

        def call(number):
            return tabs[str(number % 700)].fetch.options(timeout_s=5)(wait_s, COST_S)

        (found,) = play(world, a=open_loop(call, (30, 3 * CAPACITY)))
    assert found.goodput(4, 30) >= CAPACITY / 2


def test_outer_calls_are_refused_while_the_host_of_their_inner_calls_is_behind():
    with cluster(3) as world:
        tabs = world.client("web").entities(Tab)
        play(world, web=bulk(lambda n: tabs[str(n)].total(), 100))
        world.run_for(s=20)  # until the shards are balanced
        load = open_loop(lambda n: tabs[str(n % 999)].add_to_shelf(str(n)), (30, 3 * CAPACITY))
        (found,) = play(world, web=hurried(load))
    assert found.goodput(10, 30) >= 0.85 * CAPACITY
    assert found.p99_s(from_s=15) < 8


def test_a_burst_of_quick_calls_is_no_overload():
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        play(world, web=hurried(bulk(lambda n: tabs[str(n)].add(0.0007), 1000)))
    assert SEEN["added"] == 1000


def test_no_entity_starts_for_a_call_that_has_expired():
    with cluster() as world:
        runtime, tabs = world.system().runtime, world.system().entities(Tab)
        play(world, a=bulk(lambda n: tabs[str(n)].total(), 50))  # all shards have a host

        def deliver():
            call = tabs["late"].add.message()
            ask = LocalAsk(runtime.loop.create_future(), ANSWERS[type(call)], life_s=1.0)
            ask.late_at = runtime.clock() - 1.0
            runtime.deliver(Delivery(call, None, ask, "/sharding/overload-tab/late"))

        world[0].call(deliver)
        world.run_for(s=1)
        assert runtime.counters["dead letters: expired"] == 1
    assert SEEN["starts"] == 50


def saturation(world):
    found = world[0].call(families, world.system())
    (metric,) = (each for each in found if each.name == "tenure_saturation")
    return {sample.labels["cause"]: sample.value for sample in metric.samples}


@pytest.mark.parametrize("cause", ["cpu", "database", "recipient"])
@pytest.mark.core
def test_the_cause_is_reported(cause, monkeypatch):
    append = MemoryJournal.append

    async def throttled(self, commits):
        await asyncio.sleep(COST_S * len(commits))
        return await append(self, commits)

    if cause == "database":
        monkeypatch.setattr(MemoryJournal, "append", throttled)
    with cluster() as world:
        tabs, seen = world.client("web").entities(Tab), []
        calls = {
            "cpu": lambda n: tabs[str(n)].add(),
            "database": lambda n: tabs[str(n)].add(0.0),
            "recipient": lambda n: tabs["hot"].fetch(COST_S - 0.002),
        }
        world.after(8, lambda: seen.append(world.system().runtime.admission.saturation()))
        (found,) = play(world, web=hurried(open_loop(calls[cause], (10, 2 * CAPACITY))))
        assert [name for name, part in seen[0].items() if part == 1] == [cause]
        assert world.system().counters()[f"calls refused: {cause}"] > 0.9 * len(found.errors())
        assert found.goodput(3, 10) >= 0.85 * CAPACITY
        assert found.p99_s(from_s=3) <= 1.5
        world.run_for(s=3)
        assert set(saturation(world).values()) == {0}


@pytest.mark.parametrize(
    ("cause", "cost_s", "timeout_s"),
    [
        ("cpu", 0.2, 5),
        ("cpu", 0.1, 2),
        ("recipient", 0.2, 5),
        ("recipient", 0.2, 1.5),
        ("recipient", 1, 5),
    ],
)
@pytest.mark.parametrize("where", ["web", "a"])
@pytest.mark.core
def test_an_overload_is_noticed_although_expiry_keeps_its_queue_short(
    where, cause, cost_s, timeout_s
):
    with cluster() as world:
        tabs = (world.client("web") if where == "web" else world.system()).entities(Tab)
        calls = {
            "cpu": lambda n: tabs[str(n)].add.options(timeout_s=timeout_s)(cost_s),
            "recipient": lambda n: tabs["hot"].fetch.options(timeout_s=timeout_s)(cost_s),
        }
        (found,) = play(world, **{where: hurried(open_loop(calls[cause], (70, 2 / cost_s)))})
        assert world.system().counters()[f"calls refused: {cause}"] > len(found.errors()) / 3
        world.run_for(s=10)
        assert set(saturation(world).values()) == {0}
    errors = Counter(each.error for each in found if each.due_s > 15)
    assert errors["AskTimeoutError"] < errors["OverloadedError"] / 100
    assert found.goodput(15, 70) >= 0.85 / cost_s


@pytest.mark.core
def test_many_light_callers_cannot_keep_a_slow_recipient_overloaded():
    def load(tabs, number):
        async def run():
            await asyncio.sleep(number / 10)
            return await open_loop(lambda n: tabs["hot"].fetch.options(timeout_s=5)(0.2), (50, 1))

        return hurried(run())

    with cluster() as world:
        loads = {f"web{n}": load(world.client(f"web{n}").entities(Tab), n) for n in range(10)}
        found = [each for outcomes in play(world, **loads) for each in outcomes]
    assert {each.error for each in found if each.due_s > 25} == {"", "OverloadedError"}


@pytest.mark.core
def test_calls_that_expire_for_reasons_of_their_own_get_no_others_refused():
    with cluster() as world:
        tabs, odd = (world.client(name).entities(Tab) for name in ("web", "odd"))

        async def expire():
            await asyncio.sleep(1)
            hung = [odd["hung"].fetch.options(timeout_s=3 + n)(30) for n in range(3)]
            hasty = odd["hot"].fetch.options(timeout_s=0.3)(0)
            await asyncio.gather(*hung, hasty, return_exceptions=True)

        loop = closed_loop(lambda n: tabs["hot"].fetch.options(timeout_s=5)(0.06), 60, 15)
        play(world, web=hurried(loop), odd=expire())
        assert not_admitted(world) == 0


def test_the_dashboard_shows_an_overloaded_member():
    with cluster(2) as world:
        till, viewer = world.client("web").singleton(Till), Viewer(world, "b")
        load = hurried(open_loop(lambda n: till.add(), (6, 3 * CAPACITY)))
        world["web"].call(asyncio.ensure_future, load)
        viewer.read(after_s=3)
        host, other = viewer.read(after_s=2)["members"]
    assert (host["saturation"], other["saturation"]) == (1, 0)
    assert host["saturated_by"] == "recipient"
    assert host["rates"]["refused"] == pytest.approx(2 * CAPACITY, rel=0.3)


@pytest.mark.core
def test_nothing_is_refused_below_the_capacity_even_after_an_overload():
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        many, one = (lambda n: tabs[str(n % 300)].add()), (lambda n: tabs["hot"].add())
        play(world, web=hurried(open_loop(many, (3, 3 * CAPACITY))))
        world.run_for(s=1)
        before = not_admitted(world)
        play(world, web=closed_loop(many, 64, 5))
        play(world, web=closed_loop(one, 64, 5))
        play(world, web=open_loop(many, (10, 0.8 * CAPACITY)))
        assert not_admitted(world) == before > 0


def test_calls_that_only_sleep_are_no_load():
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        play(world, web=bulk(lambda n: tabs[str(n)].add(), 200))  # even after an overload
        world.run_for(s=1)
        (found,) = play(world, web=hurried(open_loop(lambda n: tabs[str(n)].fetch(10), (4, 300))))
        (took_s,) = play(world, web=bulk(lambda n: tabs[str(n)].fetch(10), 1000))
    assert found.errors() == []
    assert found.p99_s() < 10.1
    assert took_s < 13


def test_a_distant_database_is_not_taken_for_a_full_one():
    with cluster() as world:
        world.journal_faults(0).delay_s = 0.4
        tabs = world.client("web").entities(Tab)
        (found,) = play(world, web=open_loop(lambda n: tabs[str(n % 500)].add(0.0), (25, 150)))
    assert found.errors() == []
    assert found.p99_s(from_s=20) < 2


@pytest.mark.parametrize("entities", [1, 10_000])
@pytest.mark.parametrize("where", ["web", "a"])
@pytest.mark.core
def test_an_overload_ends_with_the_outage_although_callers_cancel_and_repeat(where, entities):
    with cluster() as world:
        tabs = (world.client("web") if where == "web" else world.system()).entities(Tab)
        outage(world, 2, 20)
        request = impatient(lambda n: tabs[str(n % entities)].add(0.05))
        (found,) = play(world, **{where: open_loop(request, (70, 12))})
    assert found.errors()
    assert found.recovery_s(22, slow_s=1) <= 30


@pytest.mark.core
def test_no_entity_starts_for_a_call_that_is_refused():
    with cluster() as world:
        tabs = world.client("web").entities(Tab)
        (found,) = play(world, web=hurried(open_loop(lambda n: tabs[str(n)].add(), (3, 250))))
    assert SEEN["starts"] == SEEN["added"] == len(found) - len(found.errors()) < 250


@pytest.mark.core
def test_frames_that_arrive_during_a_backlog_do_not_starve_the_event_loop():
    with cluster() as world:
        runtime, handled = world.system().runtime, []

        def turn():
            burn(COST_S)
            runtime.looked_at = runtime.clock()
            handled[-1] += 1

        async def read_frames():
            for _ in range(500):
                runtime.ready(turn)
            for _ in range(20):
                handled.append(0)
                runtime.pump()  # as the transport does
                await asyncio.sleep(0)
            return max(handled)

        assert play(world, a=read_frames()) <= [3]
