"""A cluster without its store stops before another one can start."""

import math

import pytest

from node import Settings, SettingsError
from node.control.discovery.crashed_cluster import record_crash
from node.control.discovery.record import decode
from node.settings.loader import load_settings
from tests.scenarios.membership.replicas import (
    OUTAGE_S,
    RECORD,
    TTL_S,
    WAIT_S,
    Replicas,
    acting,
)
from tests.support.marks import slow

SHORT = {"run_without_store_s": 6.0, "lease_ttl_s": 4.0}
FOREVER = {"run_without_store_s": math.inf, "lease_ttl_s": 4.0}


def isolate(world, names):
    """Cut these members off from the others and from the store."""
    world.cut(names, from_=[node for node in world if node.name not in names.split()])
    world.lease_store.cut_off = set(names.split())


@pytest.mark.parametrize("alone", [slow("a"), slow("c")])
def test_downed_member_that_has_the_store_starts_only_after_the_majority_has_stopped(alone):
    """Covers I-262."""
    with Replicas(settings=SHORT, hosts=True) as world:
        world.settle()
        world.supervise()
        isolate(world, " ".join(sorted(set("abc") - {alone})))
        world.run_until(lambda: len(world.founders) == 2)
        assert acting(world) == [alone]
        world.heal_all()
        world.lease_store.heal()
        world.settle()
        assert len(acting(world)) == 1
        assert world.log.overlaps("subject") == []


@pytest.mark.parametrize(("old_s", "new_s"), [(12.0, 5.0), slow(5.0, 12.0), slow(30.0, 30.0)])
def test_second_set_of_members_waits_out_the_first_whatever_its_own_setting(old_s, new_s):
    """Covers I-262."""
    settings = {"run_without_store_s": old_s, "lease_ttl_s": 4.0}
    with Replicas(nodes="a b", absent="b", settings=settings, hosts=True) as world:
        world.drift_clock("a", rate=0.99)
        world.drift_clock("b", rate=1.01)
        world.settle()
        isolate(world, "a")
        world.overrides["b"] = {"run_without_store_s": new_s}
        world.start("b")
        world.run_until(lambda: "b" in world.hosts)
        stopped_at = max(step.at_s for step in world.log.steps if step.node == "a")
        assert world.now - stopped_at > world.settings.downing_settings().grace_s


def test_actors_are_suspended_after_the_period_and_resume_with_the_store():
    with Replicas(nodes="a b", hosts=True) as world:
        world.settle()
        world.lease_store.down = True
        world.run_for(s=OUTAGE_S - 5)
        (host,) = acting(world)
        world.run_for(s=3.5)
        assert acting(world) == []
        assert "run_without_store_s=30" in world.system(host).ready()[1]
        world.lease_store.heal()
        world.run_for(s=6)
        assert acting(world) == [host]
        assert len(world.log.instances) == 1
        world.assert_undisturbed()


def test_host_runs_while_any_member_reaches_the_store():
    with Replicas(nodes="a b", settings=SHORT, hosts=True) as world:
        world.settle()
        (host,) = world.hosts
        lost = world.system(host).counters()["downing: contact-lost"]
        world.lease_store.cut_off = {host}
        world.run_for(s=15)
        assert acting(world) == [host]
        assert world.system(host).counters()["downing: contact-lost"] == lost


@pytest.mark.parametrize("settings", [FOREVER, slow(SHORT)])
def test_member_that_never_reaches_the_store_gets_its_time_from_a_peer(settings):
    with Replicas(nodes="a b", absent="b", seeds="a", settings=settings, hosts=True) as world:
        world.settle()
        world.lease_store.cut_off = {"b"}
        world.start("b")
        world.settle()
        world.leave("a")
        assert acting(world) == ["b"]
        world.run_for(s=6)
        assert acting(world) == (["b"] if settings is FOREVER else [])


def test_with_an_infinite_period_the_cluster_runs_and_a_replacement_needs_an_operator(caplog):
    with Replicas(nodes="a b", absent="b", settings=FOREVER, hosts=True) as world:
        world.settle()
        isolate(world, "a")
        world.overrides["b"] = SHORT
        world.start("b")
        world.run_for(s=WAIT_S + 5)
        assert acting(world) == ["a"]
        assert "tenure bootstrap" in world.explain("b")
        assert "bootstrap is blocked" in caplog.messages
        world.crash("a", silent=True)
        world["b"].call(world.system("b").cluster.bootstrap)
        assert acting(world) == ["b"]


def test_member_with_a_shorter_period_keeps_the_time_that_others_were_given():
    with Replicas(nodes="a b c d", absent="c d", settings=SHORT, hosts=True) as world:
        world.overrides = {name: {"run_without_store_s": 25.0} for name in "ab"}
        world.settle()
        world.start("c")
        world.settle()
        isolate(world, "a b")
        world.run_until(lambda: not world["c"].running)
        world.start("d")
        world.run_until(lambda: "d" in world.hosts)
        world.run_for(s=2)
        assert world.log.overlaps("subject") == []


def test_replaced_cluster_does_not_outrank_a_later_one_that_started_without_a_wait():
    with Replicas(nodes="a b", absent="b", settings=SHORT, hosts=True) as world:
        world.settle()
        world.run_for(s=4)
        isolate(world, "a")
        world.start("b")
        world.run_until(lambda: "b" in world.hosts)
        world.leave("b")
        world.start("b")
        world.run_until(lambda: "b" in world.hosts)
        world.lease_store.heal()
        world.run_for(s=5)
        assert world.exits == [("a", 12)]
        assert world.log.overlaps("subject") == []


def test_level_none_runs_without_the_store_and_is_replaced_after_the_ttl():
    with Replicas(nodes="a b", absent="b", settings={"protection": "none"}, hosts=True) as world:
        world.settle()
        isolate(world, "a")
        world.start("b")
        world.run_until(lambda: "b" in world.hosts, within_s=TTL_S + 2)
        world.run_for(s=OUTAGE_S - TTL_S)
        assert acting(world) == ["a", "b"]


def test_renewals_leave_the_holder_unchanged():
    with Replicas(nodes="a b", settings=SHORT) as world:
        world.settle()
        world.run_for(s=5)
        before = world.lease_store.store.peek(RECORD)
        world.run_for(s=5)
        after = world.lease_store.store.peek(RECORD)
        assert after.holder == before.holder
        assert after.version != before.version


@pytest.mark.parametrize(("nodes", "is_stopped"), [("a", True), ("a b", False)])
def test_crash_report_stops_the_record_only_if_it_names_no_other_member(nodes, is_stopped):
    with Replicas(nodes=nodes) as world:
        world.settle()
        view, store = world["a"].view, world.lease_store.store
        world.run(record_crash(store, "tenure", view.cluster_id + 1, [view.self_id]))
        assert not decode(store.peek(RECORD)).is_stopped
        predecessor = view.self_id._replace(uid=view.self_id.uid ^ 1)
        world.run(record_crash(store, "tenure", view.cluster_id, [predecessor]))
        assert not decode(store.peek(RECORD)).is_stopped
        for name in nodes.split():  # one of them has written the record last
            world.run(record_crash(store, "tenure", view.cluster_id, [world[name].view.self_id]))
        assert decode(store.peek(RECORD)).is_stopped is is_stopped


def test_period_is_validated_and_its_default_follows_longer_timings():
    def period_s(**values):
        settings = Settings(**{"store": "sqlite:x.db", "protection": "downing", **values})
        return settings.downing_settings().run_without_store_s

    assert (period_s(), period_s(lease_ttl_s=120), period_s(protection="none")) == (30, 120, None)
    assert period_s(contact_s=20, down_after_s=30) == 40
    assert load_settings({"run_without_store_s": "inf"}, {}).run_without_store_s == math.inf
    for value in (0, 4.9, math.nan, -math.inf):
        with pytest.raises(SettingsError, match="run_without_store_s="):
            period_s(run_without_store_s=value)
