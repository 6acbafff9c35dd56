"""A singleton that does no work is a problem on every member, and a healthy one never is."""

import asyncio
import math
from dataclasses import replace

import pytest

from node import Actor, Restart, Settings, Stop
from node.operations.reports import collector
from node.operations.reports.overview import Overview
from node.operations.reports.problems import find_problems
from node.testkit import World
from tests.support import leaders
from tests.support.leaders import Hanging, Misconfigured, Poller, Reconnecting
from tests.support.member_routes import get, readiness, reports

pytestmark = [pytest.mark.slow, pytest.mark.core]

LEASED = Settings(protection="downing+lease", lease="sqlite:leases.db", downing="witness-majority")


class Once(Actor):
    def pre_start(self):
        self.context.stop(self.context.self)


class Cart(Actor):
    def __init__(self, entity_id):
        pass


class SlowToStop(Actor):
    async def post_stop(self, reason):
        await asyncio.sleep(50)


class SlowToStartAndStop(SlowToStop):
    async def pre_start(self):
        await asyncio.sleep(5)


def hosting(actor, *args, **options):
    def setup(system):
        fresh = tuple([] if each == [] else each for each in args)  # each member counts by itself
        system.cluster.singleton.start(type_name="poller", actor=actor, args=fresh, **options)

    return setup


def found(world, **options):
    return find_problems(reports(world), **{"is_complete": True} | options)


def named(world):
    return {name for each in found(world) for name in each.names}


def stays(world, names, s):
    for _ in range(s):
        world.run_for(s=1)
        assert named(world) == names


def host(world):
    rows = {name: report.singletons[0] for name, report in reports(world).items()}
    return next((name for name, row in rows.items() if row.state in ("starting", "running")), None)


def address(world, node):
    return world.system(node).cluster.self_id.address


@pytest.mark.parametrize(
    ("setup", "words"),
    [
        (hosting(Misconfigured), ["has not run for", "fails (last error: KeyError)", "inspect"]),
        (hosting(Hanging), ["has not run for", "has not finished (no error)", "timeout"]),
        (
            hosting(Reconnecting, True, []),
            ["has not finished (last error: ConnectionError in task Poller.poll)", "timeout"],
        ),
        (
            hosting(Reconnecting, False, [], supervision=Restart()),
            ["has not run for", "fails (last error: ConnectionError)"],
        ),
        (
            hosting(Poller, 0.0, math.inf, [], supervision=Restart()),
            ["keeps failing", "task Poller.poll has raised", "(last error: ConnectionError)"],
        ),
        (hosting(Poller, 15.0, math.inf, []), ["keeps failing", "tenure inspect poller"]),
    ],
    ids=["raises", "hangs", "restart-hangs", "restart-raises", "task", "slow-task"],
)
def test_every_member_names_the_singleton_its_host_the_error_and_the_next_step(setup, words):
    with World(1, "a b c", settings=LEASED, setup=setup) as world:
        world.until_all_up().run_until(lambda: host(world))
        stays(world, set(), 20)
        world.run_for(s=30)
        for node in "abc":
            assert world.system(node).ready()[0]
            [row] = get(world, node, "/problems")["problems"]
            assert (row["kind"], row["names"]) == ("singleton", ["poller"])
            for word in ("the singleton poller", address(world, host(world)), *words):
                assert word in row["explain"]
            assert "API_TOKEN" not in row["explain"]
            assert "source is down" not in row["explain"]
        assert readiness(world).startswith("warning the singleton poller")
        # The manager replaces an actor that has used up its restarts, which hides nothing.
        stays(world, {"poller"}, 70)


def test_a_singleton_that_waits_for_its_lease_is_a_problem_until_it_runs():
    with World(1, "a b", settings=replace(LEASED, downing="keep-majority")) as world:
        world.until_all_up().lease_store.down = True
        for node in world.running:
            node.call(hosting(Actor), node.system)
        stays(world, set(), 25)
        world.run_for(s=20)
        [problem] = found(world)
        assert "is in the state acquiring on a (waiting for the lease" in problem.explain
        world.lease_store.heal()
        world.run_until(lambda: host(world))
        stays(world, set(), 2)


def test_a_member_that_is_silent_or_gone_hides_no_hanging_start():
    with World(1, "a b c d", settings=LEASED, setup=hosting(Hanging)) as world:
        world.until_all_up().run_for(s=40)
        world.leave("d")
        world.run_for(s=5)
        assert named(world) == {"poller"}
        assert found(world, is_complete=False)
        assert all(report.coordinators == () for report in reports(world).values())


def test_a_silent_host_is_not_taken_for_absent():
    with World(1, "a b", settings=LEASED, setup=hosting(Actor)) as world:
        world.until_all_up().run_for(s=60)
        assert not find_problems({"b": reports(world)["b"]}, is_complete=False)


def test_a_failing_task_stops_being_a_problem_after_a_quiet_minute():
    with World(1, "a", settings=LEASED, setup=hosting(Poller, 10.0, 5, [])) as world:
        world.until_all_up().run_for(s=60)
        stays(world, {"poller"}, 40)
        world.run_for(s=20)
        stays(world, set(), 5)


def test_a_move_to_a_member_where_the_task_works_ends_the_problem():
    def setup(system):
        times = math.inf if system.settings.name == "a" else 0
        hosting(Poller, 1.0, times, [], supervision=Stop())(system)

    with World(1, "a b", settings=LEASED, setup=setup) as world:
        world.until_all_up().run_for(s=70)
        assert named(world) == {"poller"}
        singleton, to = world.system("b").cluster.singleton, address(world, "b")
        world.run(singleton.move(type_name="poller", to=to), node="b")
        stays(world, set(), 5)


def test_idle_and_healthy_singletons_are_no_problem_through_a_deploy_and_a_failover():
    def setup(system):
        leaders.healthy(system)
        start = system.cluster.singleton.start
        start(type_name="once", actor=Once, restart_on_termination=False)
        start(type_name="nightly", actor=Actor, role="batch")

    with World(1, "a b c d", settings=LEASED, setup=setup) as world:
        stays(world.until_all_up(), set(), 100)
        assert readiness(world).startswith("ok")
        world.leave("a")
        stays(world, set(), 40)
        world.crash("b", silent=True)
        for _ in range(45):
            assert get(world, "d", "/problems")["problems"] == []
            world.run_for(s=1)
        assert host(world) == "c"


def test_a_slow_stop_is_no_absence():
    settings = replace(LEASED, stop_timeout_s=60.0, shutdown_timeout_s=120.0)
    with World(1, "a b", settings=settings, setup=hosting(SlowToStop)) as world:
        world.until_all_up().run_for(s=40)
        singleton = world.system("a").cluster.singleton
        world["a"].call(lambda: singleton.stop(type_name="poller"))
        began = world.now
        while host(world) != "b":
            assert world.now < began + 60
            assert not find_problems(reports(world), is_complete=True)
            world.run_for(s=0.3)
        assert world.now > began + 45


def test_many_absent_singletons_make_a_short_list_that_names_them_all():
    names = [f"poller-{number}" for number in range(8)]

    def setup(system):
        for name in names:
            leaders.start(system, name, Hanging)

    with World(1, "a", settings=LEASED, setup=setup) as world:
        world.until_all_up().run_for(s=40)
        assert [each.names for each in found(world)] == [*([n] for n in names[:5]), names[5:]]


def test_reports_from_just_before_the_host_left_make_no_problem():
    def setup(system):
        hosting(Actor)(system)
        system.cluster.sharding.start(type_name="cart", actor=Cart, shard_count=2)

    with World(1, "a b c", settings=LEASED, setup=setup) as world:
        world.until_all_up().run_for(s=40)
        cluster, overview = world.system("c").cluster, Overview(world.system("c").reporter)
        began = world.now
        world.run(overview.read(), node="c")
        world.leave("a")
        world.run_until(lambda: len(cluster.view.members) == 2)
        assert world.now - began < collector.INTERVAL_S  # so the reports are not read again
        assert world.run(overview.read(), node="c")["problems"] == []


def test_a_task_whose_failures_are_minutes_apart_is_no_problem():
    failures = []

    def setup(system):
        leaders.start(system, "poller", Poller, 120.0, math.inf, failures, supervision=Restart())

    with World(1, "a", settings=LEASED, setup=setup) as world:
        world.until_all_up().run_for(s=370)
        assert len(failures) == 3
        stays(world, set(), 2)


def test_the_wait_for_a_lease_with_a_long_ttl_is_no_problem():
    settings = replace(LEASED, lease_ttl_s=60.0)
    with World(1, "a b c", settings=settings, setup=hosting(Actor)) as world:
        world.until_all_up().run_for(s=5)
        assert host(world) == "a"
        world.crash("a", silent=True)
        stays(world, set(), 50)
        assert host(world) is None
        stays(world, set(), 30)
        assert host(world) in ("b", "c")


def test_a_slow_stop_does_not_count_towards_the_start_of_the_successor():
    settings = replace(LEASED, stop_timeout_s=60.0, shutdown_timeout_s=120.0)
    with World(1, "a b", settings=settings, setup=hosting(SlowToStartAndStop)) as world:
        world.until_all_up().run_for(s=40)
        singleton = world.system("a").cluster.singleton
        world["a"].call(lambda: singleton.stop(type_name="poller"))
        stays(world, set(), 60)
        assert host(world) == "b"


def test_two_failures_of_a_task_are_no_problem_but_three_are():
    """Two failures that are 45 s apart span more than `STREAK_S`."""
    failures = []

    def setup(system):
        leaders.start(system, "poller", Poller, 45.0, math.inf, failures, supervision=Restart())

    with World(1, "a", settings=LEASED, setup=setup) as world:
        world.until_all_up().run_for(s=100)
        assert len(failures) == 2
        stays(world, set(), 2)
        world.run_for(s=45)
        assert len(failures) == 3
        assert named(world) == {"poller"}
