"""The dashboard's document and the failover metrics, in simulated clusters."""

import pytest

from node import Actor, Settings
from node.management.metrics import families
from node.operations.reports import losses, monitor, texts
from node.testkit import World
from tests.node.operations.reports.viewers import LEASED, Block, Ping, Viewer, Worker, by_name


class Broken(Actor):
    def pre_start(self):
        raise ValueError("no database \ud800" + "x" * 5000)


def setup(system):
    system.cluster.singleton.start(type_name="jobs", actor=Worker)
    system.cluster.sharding.start(type_name="cart", actor=Worker, shard_count=6)


def ping_carts(world, node, count=60):
    carts = world.system(node).cluster.sharding.get("cart")
    for number in range(count):
        world.run(carts[str(number)].ask(Ping(), timeout_s=60), node=node)


def failovers(world, kind, cause):
    """Return the count and the total duration over all running members."""
    totals = {"count": 0, "sum": 0.0}
    for node in world.running:
        for family in node.call(families, node.system):
            for sample in family.samples:
                part = sample.name.removeprefix("tenure_failover_duration_seconds_")
                if part in totals and sample.labels == {"kind": kind, "cause": cause}:
                    totals[part] += sample.value
    return totals["count"], totals["sum"]


def test_one_member_shows_the_whole_cluster():
    with World(seed=1, nodes="a b c", settings=LEASED, setup=setup) as world:
        viewer = Viewer(world.until_all_up(), "c")
        viewer.read(after_s=5)
        began = world.now
        ping_carts(world, "b")
        stuck = world.spawn(Worker, name="stuck", node="b")
        for _ in range(8):
            world["b"].call(stuck.tell, Block())
        for _ in range(3):
            world["a"].call(world.system("a").resolve("/user/missing").tell, Ping())
        state = viewer.read()
        a, b = world["a"].address, world["b"].address
        assert state["protection"] == "downing+lease"
        members = by_name(state["members"])
        assert {row["report"] for row in members.values()} == {"fresh"}
        assert members["b"]["rates"]["asks"] == pytest.approx(60 / (world.now - began), rel=0.05)
        assert members["a"]["rates"]["asks"] == 0 < members["a"]["rates"]["messages"]
        jobs = by_name(state["singletons"])["jobs"]
        held = by_name(world.system("a").leases.state())["tenure/singleton/jobs"]
        assert (jobs["state"], jobs["host"]) == ("running", a)
        assert (jobs["lease"]["holder"], jobs["lease"]["token"]) == (a, held["token"])
        (cart,) = state["sharded"]
        assert [part["shards"] for part in cart["members"]] == [2, 2, 2]
        assert sum(part["entities"] for part in cart["members"]) == 60
        assert state["mailboxes"] == [{"path": "/user/stuck", "depth": 7, "member": b}]
        (lost,) = state["dead_letters"]
        assert (lost["message"], lost["why"], lost["repeats"]) == ("Ping", "no_actor", 3)
        assert state["failovers"] == []


def test_lost_host_goes_stale_and_its_failover_is_timed_once():
    with World(seed=2, nodes="a b c", settings=LEASED, setup=setup) as world:
        members = world.until_all_up()["a"].view.members
        _, heir, youngest = (m.name for m in sorted(members, key=lambda m: m.up_number))
        viewer = Viewer(world, youngest)
        ping_carts(world, heir)
        token = int(viewer.singleton()["lease"]["token"])
        a, b, crashed_at = world["a"].address, world[heir].address, world.now
        world.crash("a", silent=True)
        state = viewer.read(after_s=3.1)
        assert by_name(state["members"])["a"]["report"] == "stale"
        assert by_name(state["members"])["a"]["rates"] is None
        assert by_name(state["singletons"])["jobs"]["state"] == "unknown"
        assert {"member": a, "shards": 2, "entities": None} in state["sharded"][0]["members"]
        cluster = world.system(heir).cluster
        world.run_until(lambda: cluster.explain_singleton("jobs")[0] == "running", within_s=90)
        outage_s = world.now - crashed_at
        state = viewer.read(after_s=20)
        jobs, failover = by_name(state["singletons"])["jobs"], by_name(state["failovers"])["jobs"]
        assert (jobs["host"], int(jobs["lease"]["token"]) > token) == (b, True)
        assert (failover["former"], failover["member"], failover["cause"]) == (a, b, "downed")
        assert outage_s - 3 < failover["took_s"] <= outage_s
        assert failovers(world, "singleton", "failure")[0] == 2  # and the shard coordinator
        assert failovers(world, "singleton", "hand_over")[0] == 0
        assert world.dead_letters == []


def test_shards_of_a_lost_member_are_a_failover():
    with World(seed=3, nodes="a b c", settings=LEASED, setup=setup) as world:
        viewer = Viewer(world.until_all_up(), "b")
        ping_carts(world, "b")
        crashed_at = world.now
        world.crash("c", silent=True)
        world.run_until(lambda: len(world["b"].view.members) == 2, within_s=60)
        ping_carts(world, "b")
        outage_s = world.now - crashed_at
        (row,) = viewer.read()["failovers"]
        assert (row["name"], row["shards"], row["former"]) == ("cart", 2, world["c"].address)
        count, took_s = failovers(world, "shards", "failure")
        assert count == 1
        assert outage_s - 3 < took_s <= outage_s


def test_hand_overs_stay_in_the_timeline_after_their_reporter_left():
    with World(seed=4, nodes="a b c", setup=setup) as world:
        by_age = sorted(world.until_all_up()["a"].view.members, key=lambda each: each.age_key)
        viewer = Viewer(world, by_age[2].name)
        viewer.read()
        for name in (by_age[0].name, by_age[1].name):
            world.leave(name)
            rows = [row for row in viewer.read(after_s=3)["failovers"] if row["name"] == "jobs"]
        a, b, c = (member.id.address for member in by_age)
        assert [(row["former"], row["member"]) for row in rows] == [(b, c), (a, b)]
        assert {row["cause"] for row in rows} == {"handed over"}
        assert failovers(world, "singleton", "failure") == (0, 0)


def test_singleton_that_does_not_run_is_explained_by_the_member_that_knows():
    def start(system):
        if system.settings.name != "c":
            singleton = system.cluster.singleton
            singleton.start(type_name="homeless", actor=Worker, role="gpu", lease=False)
            singleton.start(type_name="broken", actor=Broken, lease=False)
            singleton.start(type_name="jobs", actor=Worker)

    with World(seed=5, nodes="a b c", settings=LEASED, setup=start) as world:
        world.lease_store.down = True
        rows = by_name(Viewer(world.until_all_up(), "c").read(after_s=8)["singletons"])
        assert [row["instances"] for row in rows.values()] == [0, 0, 0]
        assert rows["homeless"]["state"] == "not running"
        assert "role 'gpu'" in rows["homeless"]["explain"]
        assert rows["broken"]["explain"].endswith("last: ValueError")
        assert len(rows["broken"]["explain"]) <= texts.TEXT_MAX
        assert "lease" in rows["jobs"]["explain"]


def test_requests_are_limited_however_often_browsers_poll():
    with World(seed=6, nodes="a b") as world:
        viewer = Viewer(world.until_all_up(), "a")
        received = []
        world.system("a").reporter.receivers.append(lambda node, _: received.append(node))
        world.run_for(s=10)
        assert received == []
        for _ in range(200):
            viewer.read(after_s=0.01)
        assert len(received) == 3


def test_long_mailbox_is_found_among_more_actors_than_are_scanned(monkeypatch):
    monkeypatch.setattr(monitor, "SCANNED_MAX", 5)
    with World(seed=7, nodes="a", setup=setup) as world:
        viewer = Viewer(world.until_all_up(), "a")
        ping_carts(world, "a")
        last = world.system("a").cluster.sharding.get("cart")["59"]
        for _ in range(151):
            world["a"].call(last.tell, Block())
        (row,) = viewer.read()["mailboxes"]
        assert (row["path"], row["depth"]) == ("/sharding/cart/59", 150)


def test_report_is_truncated_to_fit_the_smallest_frames():
    def start(system):
        for number in range(12):
            system.cluster.singleton.start(type_name=f"{number:0128}", actor=Broken)

    with World(seed=8, nodes="a b", settings=Settings(frame_bytes_max=65536), setup=start) as world:
        state = Viewer(world.until_all_up(), "b").read()
        assert {row["report"] for row in state["members"]} == {"fresh"}
        assert (state["truncated"], len(state["singletons"])) == (True, 8)


def test_member_without_a_cluster_says_what_it_waits_for():
    with World(seed=9, nodes="a b", seeds="a", absent="a", setup=setup) as world:
        state = Viewer(world, "b").read()
        assert (state["members"], state["converged"]) == ([], False)
        assert world["a"].address in state["explain"]


def test_a_lost_host_its_lease_and_the_absence_are_shown_until_the_successor_runs():
    settings = Settings(protection="downing+lease", lease="sqlite:leases.db", lease_ttl_s=40)
    with World(seed=1, nodes="a b c", settings=settings, setup=setup) as world:
        viewer = Viewer(world.until_all_up(), "c")
        first = world.system("a").cluster.self_id.address
        before = viewer.singleton(after_s=5)
        assert (before["host"], before["absent_s"], before["lease_wait_s"]) == (first, None, None)
        world.crash("a", silent=True)
        world.run_until(lambda: len(world.system("c").cluster.view.members) == 2)
        viewer.read()
        state = viewer.read(after_s=3)
        [lost] = state["lost"]
        assert (lost["address"], lost["name"], lost["cause"]) == (first, "a", "downed")
        row = by_name(state["singletons"])["jobs"]
        assert (row["state"], row["lease"]["holder"]) == ("acquiring", first)
        assert 3 < row["absent_s"] <= lost["ago_s"]
        assert by_name(state["singletons"])["sharding.cart"]["state"] == "running"
        wait_s = by_name(state["singletons"])["jobs"]["lease_wait_s"]
        assert viewer.singleton(after_s=wait_s - 1)["state"] == "acquiring"
        after = viewer.singleton(after_s=2)
        assert (after["state"], after["absent_s"], after["lease_wait_s"]) == ("running", None, None)


def test_a_restarted_member_shows_the_loss_of_its_predecessor_once():
    with World(seed=1, nodes="a b c") as world:
        world.until_all_up().crash("c")
        world.run_for(s=20)
        world.restart("c")
        viewer = Viewer(world.until_all_up(), "c")
        [lost] = viewer.read()["lost"]
        assert (lost["name"], lost["address"]) == ("c", world["c"].address)
        assert lost["ago_s"] > 15


@pytest.mark.parametrize(
    ("http", "shown"),
    [(None, ""), ("0.0.0.0:0", ""), ("0.0.0.0:8550", "{}:8550"), ("[::1]:80", "[::1]:80")],
)
def test_each_member_has_the_address_of_its_dashboard(http, shown):
    with World(seed=1, nodes="a b", settings=Settings(http=http)) as world:
        for row in Viewer(world.until_all_up(), "a").read()["members"]:
            assert row["http"] == shown.format(row["address"].rpartition(":")[0])


def test_a_member_that_leaves_is_not_lost_and_a_loss_is_forgotten(monkeypatch):
    monkeypatch.setattr(losses, "KEPT_S", 20.0)
    with World(seed=1, nodes="a b c d", settings=LEASED) as world:
        viewer = Viewer(world.until_all_up(), "d")
        world.leave("a")
        assert viewer.read(after_s=5)["lost"] == []
        world.crash("b")
        assert [row["name"] for row in viewer.read(after_s=15)["lost"]] == ["b"]
        assert viewer.read(after_s=20)["lost"] == []
