"""Exactly one cluster when the members find each other through the lease store."""

import logging
import random
from dataclasses import replace

import pytest

from gossip.membership import Status
from node.control.discovery.lookup import recorded_members
from tests.scenarios.membership.replicas import RECORD, TTL_S, WAIT_S, Replicas
from tests.support.marks import slow, slow_after_first

TWO = {"protection": "downing+lease", "downing": "lease-majority"}


# Starting


@pytest.mark.parametrize(("seed", "nodes"), [(1, 1), (2, 2), (3, 5), slow(4, 5)])
def test_simultaneous_start(seed, nodes, caplog):
    with Replicas(seed, nodes, settings=TWO) as world:
        assert world.settle() < 6
        world.assert_undisturbed()
        listed = world.run(recorded_members(world.lease_store.door("client"), "tenure"))
        assert sorted(listed) == sorted(node.address for node in world)
    assert [r.message for r in caplog.records if r.levelno >= logging.WARNING] == []


def test_ordered_start_does_not_wait_for_seeds_that_do_not_exist_yet():
    with Replicas(absent="b c", seeds="a b c", seeds_by_name=True) as world:
        world.dns.publish("b.test", "")
        world.settle()
        for name in "bc":
            world.start(name)
            assert world.settle() < 2
        world.assert_undisturbed()


def test_rolling_update_to_new_addresses_logs_no_warning(caplog):
    with Replicas(settings=TWO, hosts=True) as world:
        world.settle()
        for name in "abc":
            world.leave(name)
            world.move(name)
            assert world.settle() < 2
        world.assert_undisturbed()
    assert [r.message for r in caplog.records if r.levelno >= logging.WARNING] == []


@pytest.mark.parametrize("seed", slow_after_first(range(3)))
@pytest.mark.parametrize("groups", [["a", "b", "c"], ["a b c"]])
def test_start_after_a_graceful_stop_does_not_wait(groups, seed):
    with Replicas(seed, hosts=True) as world:
        world.settle()
        for names in groups:
            assert not world.record.is_stopped
            world.stop_together(names)
        world.move("b c")
        assert world.settle() < 2
        world.assert_undisturbed(founders=2)


@pytest.mark.slow
@pytest.mark.parametrize("returning", ["b c", slow("c"), slow("a b c")])
def test_power_loss_after_which_some_hosts_return(returning, caplog):
    with Replicas() as world:
        world.settle()
        world.crash("a b c", silent=True)
        world.move(returning)
        assert WAIT_S <= world.settle() < WAIT_S + 3
        world.assert_undisturbed(founders=2)
    assert "bootstrap is blocked" not in caplog.messages


def test_unrelated_cluster_at_a_recorded_address_does_not_prevent_a_start():
    with Replicas(nodes="a b") as world:
        world.settle()
        world.crash("a b", silent=True)
        world["a"].state.save(())
        world.overrides["a"] = {"cluster_name": "other"}
        world.start("a b")
        world.run_until(lambda: len(world.members) == 2, within_s=WAIT_S + 3)
        assert world.exits == []


def test_member_with_other_settings_is_refused():
    with Replicas(nodes="a b", absent="b") as world:
        world.settle()
        world.overrides["b"] = {"downing": "keep-oldest"}
        world.start("b")
        world.run_for(s=2)
        assert world.exits == [("b", 3)]


def test_cluster_switches_from_seeds_with_a_rolling_restart():
    with Replicas(settings={"discovery": "seeds"}, seeds="a b c") as world:
        world.settle()
        for name in "abc":
            world.leave(name)
            world.overrides[name] = {"discovery": "lease"}
            world.start(name)
            world.settle()
        world.assert_undisturbed()


# A running cluster is not disturbed


def test_store_outage_keeps_the_cluster_and_blocks_a_bootstrap():
    with Replicas(absent="c") as world:
        world.settle()
        world.cut("c")
        world.start("c")
        world.run_for(s=5)
        world.lease_store.down = True
        world.run_for(s=3 * TTL_S)
        assert "lease store does not reply" in world.explain("c")
        world.lease_store.heal()
        world.run_for(s=2 * TTL_S)
        assert "records a running cluster" in world.explain("c")
        world.heal_all()
        world.settle()
        world.assert_undisturbed()


def test_one_member_that_reaches_the_store_keeps_the_record():
    with Replicas(nodes="a b c d", absent="d") as world:
        world.settle()
        renewer = next(n.name for n in world if n.address == world.record.members[-1])
        world.lease_store.cut_off = set("abc") - {renewer}
        world.cut("d")
        world.start("d")
        world.run_for(s=3 * TTL_S)
        world.assert_undisturbed()


def test_cluster_that_is_cut_off_from_the_store_admits_a_joiner():
    with Replicas(absent="c") as world:
        world.settle()
        world.lease_store.cut_off = {"a", "b"}
        world.run_for(s=2 * TTL_S)
        world.start("c")
        world.settle()
        world.assert_undisturbed()


@pytest.mark.parametrize("damage", ["deleted", "older cluster", slow("released"), slow("garbage")])
def test_cluster_restores_its_record_before_a_starting_process_claims_it(damage):
    with Replicas(absent="c") as world:
        world.settle()
        old = world.lease_store.store.peek(RECORD)
        world.crash("a b", silent=True)
        world.move("a b")
        world.settle()
        if damage == "deleted":
            world.lease_store.delete(RECORD)
        else:
            world.put(replace(old, holder={"released": "", "garbage": "{"}.get(damage, old.holder)))
        world.start("c")
        world.settle()
        world.assert_undisturbed(founders=2)


def test_cluster_outranks_one_that_started_while_its_record_was_missing():
    with Replicas(nodes="a b c", absent="b c") as world:
        world.run_for(s=2 * TTL_S)
        world.pause("a", s=8)
        world.lease_store.delete(RECORD)
        world.start("b c")
        world.run_for(s=15)
        assert sorted(world.exits) == [("b", 12), ("c", 12)]
        assert world.record.cluster_id == world["a"].view.cluster_id


def test_clock_jumps_and_pauses_of_a_waiting_process_do_not_shorten_its_wait():
    with Replicas(nodes="a b", absent="b") as world:
        world.settle()
        world.cut("b")
        world.start("b")
        world.lease_store.cut_off = {"a"}
        world.run_for(s=2)
        world.jump_clock("b", s=3600)
        world.jump_wall_clock("b", s=86_400)
        world.run_for(s=1)
        world.pause("a b", s=60)
        world.run_for(s=60)
        world.lease_store.heal()
        world.run_for(s=2 * TTL_S)
        world.assert_undisturbed()


def test_claim_of_a_process_that_dies_does_not_stop_the_cluster():
    with Replicas(nodes="a b", absent="b") as world:
        world.settle()
        world.cut("b")
        world.lease_store.cut_off = {"a"}
        world.lease_store.loses_next["b"] = lambda: world.after(0, world.crash, "b")
        world.start("b")
        world.run_until(lambda: not world["b"].running)
        world.lease_store.heal()
        world.run_for(s=2 * TTL_S)
        world.assert_undisturbed()


def test_forced_bootstrap_replaces_the_record_of_a_dead_cluster():
    with Replicas(nodes="a b", absent="b") as world:
        world.settle()
        world.cut("b")
        world.start("b")
        world.run_for(s=7)
        world.crash("a", silent=True)
        world["b"].call(world.system("b").cluster.bootstrap)
        world.run_for(s=TTL_S)
        world.assert_undisturbed(founders=2)


# A replaced cluster stops


@pytest.mark.parametrize("regains", ["store", "network", slow("both"), "one member's store"])
def test_replaced_cluster_stops_although_it_is_larger(regains):
    with Replicas(nodes="a b c d", absent="d") as world:
        world.settle()
        leader = next(n.name for n in world if n.address == world["a"].view.leader.address)
        world.cut("d")
        world.lease_store.cut_off = set("abc")
        world.start("d")
        world.run_until(lambda: world["d"].view is not None)
        world.run_for(s=1)
        if regains == "one member's store":
            world.lease_store.cut_off.remove(leader)
        elif regains != "network":
            world.lease_store.heal()
        if regains in ("network", "both"):
            world.heal_all()
        world.run_for(s=12)
        assert sorted(world.exits) == [("a", 12), ("b", 12), ("c", 12)]
        assert world.record.cluster_id == world["d"].view.cluster_id


def test_replaced_member_stops_when_it_resumes():
    with Replicas(nodes="a b", absent="b") as world:
        world.settle()
        world.pause("a", s=40)
        world.start("b")
        world.run_for(s=40.2)
        assert world.exits == [("a", 12)]
        assert not world.record.is_stopped


def test_member_that_leaves_during_a_partition_does_not_mark_the_cluster_as_stopped():
    with Replicas(nodes="a b", settings={"protection": "none"}) as world:
        world.settle()
        world.cut("a")
        world.lease_store.cut_off = {"b"}
        world.run_for(s=8)
        world.leave("a")
        assert not world.record.is_stopped


# Two replicas


@pytest.mark.parametrize("then", ["stays away", slow("restarts"), slow("is replaced")])
@pytest.mark.parametrize("is_host_lost", [True, slow(False)])
@pytest.mark.parametrize("victim", "ab")
def test_two_replicas_survive_the_loss_of_either(victim, is_host_lost, then):
    with Replicas(nodes="a b", settings=TWO, hosts=True) as world:
        world.settle()
        world.crash(victim, silent=is_host_lost)
        if then != "stays away":
            (world.start if then == "restarts" else world.move)(victim)
        world.settle()
        world.run_until(lambda: len(world.hosts) == 1, within_s=TTL_S + 5)
        world.assert_undisturbed()


@pytest.mark.slow
@pytest.mark.parametrize("gap_s", [0.0, slow(3.0), slow(45.0)])
@pytest.mark.parametrize("seed", [0, slow(1), slow(2)])
def test_two_replicas_survive_alternating_losses(seed, gap_s):
    with Replicas(seed, "a b", settings=TWO, hosts=True) as world:
        world.settle()
        for victim in "abab":
            world.run_for(s=gap_s)
            world.crash(victim, silent=True)
            world.move(victim)
            world.settle()
        world.run_until(lambda: len(world.hosts) == 1, within_s=TTL_S + 5)
        world.assert_undisturbed()


@pytest.mark.parametrize("downing", ["lease-majority", slow("keep-majority")])
@pytest.mark.parametrize("status", [Status.JOINING, Status.UP])
def test_replica_whose_peer_is_lost_during_its_join_ends_in_a_working_cluster(status, downing):
    with Replicas(
        nodes="a b", absent="b", settings=TWO | {"downing": downing}, hosts=True
    ) as world:
        world.settle()
        world.supervise()
        world.start("b")
        world.run_until(
            lambda: (view := world["b"].view) and view.by_id[view.self_id].status is status
        )
        world.cut("a", severed=True)
        world.crash("a", silent=True)
        world.run_until(lambda: world.hosts == ["b"], within_s=4 * TTL_S)


@pytest.mark.parametrize("isolated", slow_after_first("ab"))
def test_of_two_partitioned_replicas_the_one_that_reaches_the_store_survives(isolated):
    with Replicas(nodes="a b", settings=TWO, hosts=True) as world:
        world.settle()
        world.cut(isolated)
        world.lease_store.cut_off = {isolated}
        world.run_for(s=2 * TTL_S)
        assert world.hosts == [next(iter(set("ab") - {isolated}))]
        world.lease_store.heal()
        world.run_for(s=TTL_S)
        assert world.exits == [(isolated, 10)]


# Random schedules


def play(seed, *, may_isolate):
    """Without `may_isolate`, no cluster is silent for a TTL, so no second one may ever start."""
    rng = random.Random(seed)
    names = list("abcd"[: rng.randint(1, 4)])
    settings = rng.choice([TWO, {}])
    with Replicas(seed, " ".join(names), settings=settings, into_cut="lost") as world:
        store = world.lease_store
        world.supervise()
        for _ in range(10):
            group = rng.sample(names, rng.randint(1, len(names)))
            running = [name for name in group if world[name].running and not world[name].paused]
            stopped = [n for n in group if not world[n].running and not world[n].is_due]
            faults = ["crash", "leave", "start", "start", "cut", "heal", "outage", "pause", "skew"]
            match rng.choice([*faults, *(["slow", "delete", "isolate"] * may_isolate)]):
                case "crash":
                    world.crash(running, silent=rng.random() < 0.5)
                case "leave":
                    for node in (world[name] for name in running if world[name].opened):
                        node.loop.create_task(node.system.leave())
                case "start":
                    world.change_address(rng.sample(stopped, rng.randint(0, len(stopped))))
                    world.start(stopped)
                case "cut":
                    world.cut(group, from_=[name for name in names if name not in group])
                case "outage":
                    store.down = True
                    world.run_for(s=rng.choice([2, 20]))
                    store.down = False
                    world.run_for(s=6)
                case "pause":
                    world.pause(running, s=rng.choice([1, 25 if may_isolate else 2]))
                case "skew":
                    world.jump_wall_clock(group, s=rng.uniform(-1e5, 1e5))
                    world.drift_clock(group, rate=rng.uniform(0.99, 1.01))
                case "slow":
                    store.is_late, store.loses = 0.3, 0.3
                case "delete":
                    store.delete(RECORD)
                case "isolate":
                    store.cut_off = set(group)
                case _:
                    world.heal_all()
                    store.heal()
            world.run_for(s=rng.choice([0.05, 1, 4, 20]))
        world.heal_all()
        store.heal()
        world.run_for(s=26)  # pauses, late writes and leaves are over by then
        world.start([node for node in world if not node.running and not node.is_due])
        world.run_until(lambda: len(world.running) == len(names) and world.is_whole(), within_s=90)
        exits = len(world.exits)
        world.run_for(s=TTL_S)
        assert len(world.exits) == exits
        assert world.record.cluster_id == world[0].view.cluster_id
        assert may_isolate or world.rivals == []


@pytest.mark.slow
@pytest.mark.parametrize("may_isolate", [False, True])
@pytest.mark.parametrize("first", [0, slow(1000), slow(2000), slow(3000), slow(4000)])
def test_random_faults_end_in_one_cluster(first, may_isolate, how_many):
    for seed in range(first, first + how_many(short=2, long=200)):
        play(seed, may_isolate=may_isolate)
