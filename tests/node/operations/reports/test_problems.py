"""The lasting problems that `tenure status` and `tenure check --http` report, on any member."""

from dataclasses import replace

import pytest

from node import Actor, Entity, Settings, command
from node.management.metrics import exposition
from node.operations.reports.problems import find_problems
from node.testkit import World
from tests.support.member_routes import get, readiness, reports

pytestmark = [pytest.mark.slow, pytest.mark.core]

LEASED = Settings(protection="downing+lease", lease="sqlite:leases.db")


class Cart(Actor):
    def __init__(self, entity_id):
        pass


class Till(Entity[int], name="problems.till"):
    @command
    def add(self) -> None:
        self.state += 1


def carts(system, **options):
    system.cluster.sharding.start(type_name="cart", actor=Cart, shard_count=3, **options)


def problems(world, node="c"):
    return {row["kind"]: row["names"] for row in get(world, node, "/problems")["problems"]}


def host(world):
    for node in world.running:
        if any(each.running_attempt for each in machines(node.system)):
            return node.name
    return None


def machines(system):
    return system.reporter.sources.core.singletons.values()


def stays_quiet(world, s):
    for _ in range(s):
        world.run_for(s=1)
        assert find_problems(reports(world), is_complete=True) == []


def test_a_coordinator_that_stays_absent_is_reported_until_it_runs():
    with World(1, "a b c", settings=LEASED, setup=carts) as world:
        world.until_all_up().run_until(lambda: host(world))
        world.lease_store.down = True
        stays_quiet(world, 30)
        world.run_for(s=30)
        for node in "abc":
            assert world.system(node).ready()[0]
            assert problems(world, node) == {"coordinator": ["cart"]}
        assert readiness(world).startswith("failed the coordinator of cart has been absent")
        world.lease_store.heal()
        world.run_until(lambda: host(world))
        world.run_for(s=1)
        assert problems(world) == {}


def test_an_absence_quotes_the_lease_stores_error_of_any_member(caplog):
    def setup(system):
        carts(system)
        system.cluster.singleton.start(type_name="poller", actor=Actor)

    with World(1, "a b c", settings=LEASED, setup=setup) as world:
        world.until_all_up().run_until(lambda: host(world))
        world.lease_store.down = True
        world.run_for(s=60)
        given = reports(world)
        error = given["a"].lease_store_problem
        [logged] = [each.error for each in caplog.records if "is unavailable" in each.msg][:1]
        assert error.startswith("no answer from ")
        assert error.endswith(f": {logged}")
        rows = get(world, "c", "/problems")["problems"]
        assert [row["kind"] for row in rows] == ["coordinator", "singleton"]
        assert all(row["explain"].endswith(f" reports: {error}") for row in rows)

    # The candidate may have stopped asking the store, so another member's error must serve.
    given = {where: replace(each, lease_store_problem="") for where, each in given.items()}
    texts = [each.explain for each in find_problems(given, is_complete=True)]
    given["c"] = replace(given["c"], lease_store_problem="the disk is full")
    quoting = [each.explain for each in find_problems(given, is_complete=True)]
    assert quoting == [f"{text}; c reports: the disk is full" for text in texts] != []


def test_an_absence_adds_up_while_candidates_take_turns():
    with World(1, "a b c", settings=LEASED, setup=carts) as world:
        world.until_all_up().run_until(lambda: host(world))
        world.lease_store.down = True
        world.run_for(s=40)
        for name in "ab":
            sharding = world.system(name).cluster.sharding
            world[name].call(lambda it=sharding: it.stop(type_name="cart"))
            world.run_for(s=10)
        assert problems(world) == {"coordinator": ["cart"]}


@pytest.mark.parametrize("ttl_s", [15, 45])
def test_a_leave_and_a_failover_are_no_problem(ttl_s):
    with World(1, "a b c d", settings=replace(LEASED, lease_ttl_s=ttl_s), setup=carts) as world:
        world.until_all_up().run_for(s=2 * ttl_s + 5)
        world.leave(host(world))
        stays_quiet(world, 35)
        world.crash(host(world), silent=True)
        for _ in range(ttl_s + 30):
            assert problems(world, "d") == {}
            world.run_for(s=1)
        assert host(world)


def test_a_type_that_no_member_is_meant_to_host_is_no_problem():
    with World(1, "a b c", settings=LEASED, setup=lambda it: carts(it, role="shop")) as world:
        stays_quiet(world.until_all_up(), 45)
        assert readiness(world).startswith("ok")


def test_an_absence_counts_only_from_when_the_type_is_started_again():
    with World(1, "a", settings=LEASED, setup=carts) as world:
        world.until_all_up().run_until(lambda: host(world))
        node = world["a"]
        node.call(lambda: node.system.cluster.sharding.stop(type_name="cart"))
        stays_quiet(world, 45)
        world.lease_store.down = True
        node.call(carts, node.system)
        stays_quiet(world, 25)
        world.run_for(s=10)
        assert problems(world, "a") == {"coordinator": ["cart"]}


def test_a_member_that_keeps_stalling_is_reported_but_one_burst_is_not():
    def stall(count, s, every_s):
        for _ in range(count):
            world.pause("b", s=s)
            world.run_for(s=every_s)

    with World(1, "a b c", settings=Settings(probe_interval_s=0.3, ack_timeout_s=0.2)) as world:
        system = world.until_all_up().system("b")
        assert b"tenure_pauses_total 0.0" in world["b"].call(exposition, system)
        stall(6, 0.7, 0.8)
        assert system.counters()["pauses"] == 6
        stays_quiet(world, 65)
        stall(8, 1, 4)
        world.pause("b", s=1)  # Its report is late too.
        assert problems(world) == {"stalls": [system.cluster.self_id.address]}
        assert system.ready()[0]
        assert readiness(world).startswith(f"warning {system.cluster.self_id.address} (9 pauses)")
        world.run_for(s=60)
        assert readiness(world).startswith("ok")


def test_a_projection_that_keeps_failing_is_reported_on_every_member():
    attempts, is_broken = [], True

    async def handler(page):
        attempts.append(page)
        if is_broken:
            raise KeyError("a customer's name")

    def setup(system):
        system.host(Till)
        system.cluster.projections.start(name="sales", source=Till, handler=handler)

    with World(1, "a b c", setup=setup) as world:
        world.run(world.until_all_up().system().entities(Till)["one"].add())
        stays_quiet(world, 3)
        world.run_for(s=20)
        for node in "abc":
            assert problems(world, node) == {"projection": ["sales"]}
        found = readiness(world)
        assert found.startswith("failed the projection sales")
        assert "(KeyError)" in found
        assert "customer" not in found
        count = len(attempts)
        world.run_until(lambda: len(attempts) > count)
        is_broken = False  # The whole backoff is still ahead, as after a database failover.
        assert readiness(world).startswith("ok")


def test_a_refused_row_is_only_a_warning():
    with World(1, "a b c", setup=lambda system: system.host(Till, table="tills")) as world:
        tills = world.until_all_up().system().entities(Till)
        world.run_for(s=5)
        world.database().execute("CREATE UNIQUE INDEX once ON tills (state)")
        for name in ("one", "two"):
            world.run(tills[name].add())
        world.run_for(s=20)
        assert problems(world) == {"table-rows": ["table.tills"]}
        assert readiness(world).startswith("warning the projection table.tills")
