"""A member that alone cannot commit leaves its persistent actors to the others."""

import copy
import logging

import pytest

from node.entity_stores.store import MemoryEntityStore
from node.journal.store import REQUEST_TIMEOUT_S, Name
from node.management.metrics import _own
from tests.node.persistence.accounts import Deposit
from tests.scenarios.persistence.old_accounts import Old
from tests.scenarios.persistence.tallies import (
    IDS,
    LEVELS,
    CoveredTally,
    CoveredTotal,
    Tallies,
    Tally,
    Total,
)

pytestmark = pytest.mark.slow

WAIT_MAX_S = 15
HEALTHY = {"unavailable": False, "delay_s": 0.0, "full": False, "lost_requests": 0}
FAULTS = {
    "refused": {"unavailable": True},
    "black hole": {"unavailable": True, "delay_s": REQUEST_TIMEOUT_S},
    "read-only": {"full": True},
    "no appends": {"only": "append", "lost_requests": 10**9},
    "no claims": {"only": "claim", "lost_requests": 10**9},
}


def cut(world, names, fault="refused", *, leases=True):
    for name in names:
        for field, value in FAULTS[fault].items():
            setattr(world.journal_faults(name), field, value)
        if leases:
            world.lease_store.cut_off.add(name)


def heal(world, names):
    for name in names:
        for field, value in HEALTHY.items():
            setattr(world.journal_faults(name), field, value)
        world.lease_store.cut_off.discard(name)


def times_unfit(caplog):
    return caplog.text.count("cannot commit, but others can")


@pytest.mark.parametrize(
    ("level", "names", "fault", "leases", "has_stand_ins"),
    [
        pytest.param("lease", "a", "black hole", True, False, marks=pytest.mark.core),
        ("lease", "c", "refused", True, True),
        ("lease", "a", "read-only", False, True),
        ("lease", "ab", "refused", True, False),
        ("downing", "a", "no appends", False, False),
        ("downing", "bc", "black hole", True, True),
        ("none", "a", "refused", True, True),
        ("none", "b", "black hole", False, False),
    ],
)
def test_actors_move_to_members_that_can_commit_and_return(
    level, names, fault, leases, has_stand_ins
):
    setup = (CoveredTally, CoveredTotal) if has_stand_ins else (Tally, Total)
    with Tallies(level, setup) as world:
        cut(world, names, fault, leases=leases)
        world.run_for(s=25)
        assert set(world.ready()) == set("abc") - set(names)
        assert not any(world.shards(name) for name in names)
        heal(world, names)
        world.run_for(s=5)
        assert not any(world.shards(name) for name in names)
        world.run_until(lambda: all(world.shards(name) for name in names), within_s=25)
        assert world.ready() == "abc"
        assert world.longest_wait_s() < WAIT_MAX_S


def test_an_idle_member_among_idle_peers_gives_up_and_reports_it(caplog):
    caplog.set_level(logging.INFO, "node.persistence")

    def gauge():
        found = world["c"].call(list, _own(world.system("c")))
        return next(m.samples[0].value for m in found if m.name == "tenure_journal_unfit")

    with Tallies() as world:
        world.longest_wait_s()
        heads = world.run(world.journal.streams("tenure", ""), node="a")
        assert not any(head.name.entity_id.startswith(b"test/") for head in heads)
        cut(world, "c")
        world.run_for(s=10)
        assert (world.shards("c"), gauge(), times_unfit(caplog)) == ([], 1, 1)
        is_ready, why = world.system("c").ready()
        assert not is_ready
        assert "leaves its persistent actors" in why
        assert "injected fault" in why
        assert "CPU" in why
        heal(world, "c")
        world.run_for(s=2)
        assert "can commit again" in world.system("c").ready()[1]
        world.run_for(s=10)
        assert (world.ready(), gauge()) == ("abc", 0)
        assert "hosts persistent actors again" in caplog.text


def test_a_member_that_cannot_commit_does_not_blame_the_user():
    with Tallies() as world:
        cut(world, "c", leases=False)
        world.run_for(s=10)
        rows = world["c"].call(world.system("c").cluster.singletons_state)
        assert len(rows) == 2  # the singleton and the coordinator
        for row in rows:
            assert row["explain"].startswith("not hosted here for now: this member leaves the")


@pytest.mark.parametrize("fault", ["refused", "black hole", "read-only", "no appends"])
def test_nothing_moves_in_an_outage_with_a_ragged_start_and_end(fault, caplog):
    with Tallies() as world:
        before = [world.shards(name) for name in "abc"]
        for name in "abc":
            cut(world, name, fault)
            world.run_for(s=2)
        world.run_for(s=8)
        assert world.ready() == "abc"
        for name in "cba":
            heal(world, name)
            world.run_for(s=0.5 if fault == "black hole" else 4)
        world.run_for(s=15)
        assert [world.shards(name) for name in "abc"] == before
        assert not times_unfit(caplog)
        world.longest_wait_s()


def test_a_member_that_an_outage_leaves_behind_gives_up():
    with Tallies() as world:
        cut(world, "abc")
        world.run_for(s=8)
        heal(world, "ab")
        since = world.now
        world.run_for(s=20)
        assert world.ready() == "ab"
        assert world.longest_wait_s(since) < WAIT_MAX_S


def test_a_slow_database_and_a_locked_stream_move_nothing(caplog):
    with Tallies() as world:
        for name in "abc":
            world.journal_faults(name).delay_s = 4.0
        world.run_for(s=20)
        heal(world, "abc")
        world.journal_faults("b").delay_s = 1.5
        locked = world.journal_faults("c").busy
        locked.update(Name("tenure", "placed-tally", each.encode()) for each in IDS)
        world.run_for(s=20)
        assert not times_unfit(caplog)


def test_a_flapping_member_stays_out_and_waits_longer_after_a_relapse(caplog):
    with Tallies() as world:
        for _ in range(3):
            cut(world, "c")
            world.run_for(s=9)
            heal(world, "c")
            world.run_for(s=7)
            assert not world.shards("c")
        world.run_until(lambda: world.shards("c"), within_s=10)
        cut(world, "c")
        world.run_for(s=9)
        heal(world, "c")
        world.run_for(s=18)
        assert (world.ready(), times_unfit(caplog)) == ("ab", 2)
        world.run_until(lambda: world.shards("c"), within_s=10)
        assert world.longest_wait_s() < WAIT_MAX_S


def test_moments_of_access_do_not_keep_the_actors_on_a_member():
    with Tallies() as world:
        for _ in range(3):
            cut(world, "a")
            world.run_for(s=4)
            heal(world, "a")
            world.run_for(s=0.4)
        assert world.ready() == "bc"
        assert world.longest_wait_s() < WAIT_MAX_S


def test_a_recovering_member_takes_over_when_the_others_fail():
    with Tallies() as world:
        cut(world, "c")
        world.run_for(s=12)
        heal(world, "c")
        cut(world, "ab", leases=False)
        world.run_for(s=4)
        assert world.ready() == "abc"
        world.run_for(s=12)
        assert world.ready() == "c"
        assert world.longest_wait_s() < WAIT_MAX_S


@pytest.mark.parametrize("fault", ["refused", "no claims"])
def test_a_newcomer_that_never_could_commit_keeps_no_shards(fault):
    with Tallies(spare="d") as world:
        cut(world, "d", fault, leases=False)
        world.start("d")
        world.run_for(s=25)
        assert (world.ready(), world.shards("d")) == ("abc", [])
        assert world.longest_wait_s() < WAIT_MAX_S


@pytest.mark.parametrize(("unfit", "replaced"), ["ab", "ba", "aa"])
def test_a_deploy_at_the_same_time(unfit, replaced):
    with Tallies(spare="d") as world:
        cut(world, unfit, "black hole")
        world.run_for(s=2)
        world.start("d")
        world.leave(replaced, within_s=40)
        world.run_for(s=15)
        assert world.longest_wait_s() < WAIT_MAX_S


def same(count: int) -> int:
    return count


def replace_by_newer(world, name):
    class Migrated(Tally, upgrades=[same]):
        pass

    world.setup = Migrated, Total
    world.leave(name)
    world.start(name)
    world.until_all_up().run_for(s=2)


def waits_for_older(world, name):
    return "placed-tally" in world.system(name).journal_state()["waiting"]


@pytest.mark.parametrize(
    ("newer", "older"), [pytest.param("c", "ab", marks=pytest.mark.core), ("bc", "a")]
)
def test_a_member_that_cannot_commit_leaves_no_type_to_a_newer_version(newer, older):
    """Covers I-980."""
    with Tallies("downing") as world:
        for name in newer:
            replace_by_newer(world, name)
        cut(world, older, leases=False)
        world.run_for(s=12)
        assert sum(len(world.shards(name)) for name in older) > 0
        heal(world, older)
        world.run_for(s=3)
        assert waits_for_older(world, "c")
        assert world.longest_wait_s() < 2 * WAIT_MAX_S


def test_the_deploy_goes_on_when_the_last_old_host_is_stopped_in_its_outage():
    with Tallies("downing") as world:
        for name in "bc":
            replace_by_newer(world, name)
        cut(world, "a", leases=False)
        world.run_for(s=10)
        world.leave("a", within_s=60)
        world.run_until(lambda: not waits_for_older(world, "c"))
        assert world.longest_wait_s() < 4 * WAIT_MAX_S


@pytest.mark.core
def test_a_newer_version_waits_for_a_member_that_has_left_the_type_to_its_peer():
    """Covers I-980. The newer member joins after that, so it has never seen the other host."""
    with Tallies("downing") as world:
        cut(world, "a", leases=False)
        world.run_until(lambda: not world.shards("a") and "a" not in world.ready())
        for name in "cb":
            replace_by_newer(world, name)
        assert all(waits_for_older(world, name) and not world.shards(name) for name in "bc")
        heal(world, "a")
        world.run_until(lambda: world.shards("a"))
        assert world.longest_wait_s() < 4 * WAIT_MAX_S


def test_a_newer_version_waits_for_a_failing_member_that_has_lost_the_lease_store_too():
    """Its coordinator withdraws for that reason, so its record shows no label for the type."""
    with Tallies("lease") as world:
        replace_by_newer(world, "c")
        world.longest_wait_s()
        cut(world, "a")
        cut(world, "b", leases=False)
        world.run_for(s=60)
        world.leave("b", within_s=60)
        world.run_for(s=5)
        assert waits_for_older(world, "c")
        heal(world, "a")
        world.run_until(lambda: world.shards("a"))
        assert waits_for_older(world, "c")


def test_a_type_that_no_peer_hosts_stays():
    def setup(system):
        system.host(Total)
        if system.settings.name == "c":
            system.host(Tally)
        else:
            system.entities(Tally)

    with Tallies("downing", setup) as world:
        before = world.shards("c")
        cut(world, "c")
        world.run_for(s=15)
        assert (world.ready(), world.shards("c")) == ("ab", before)


def test_remembered_entities_and_projections_move_too():
    shared, stores, accounts, seen = MemoryEntityStore(), {}, {}, []

    def setup(system):
        name = system.settings.name
        system.host(Tally)
        system.host(Total)
        stores[name] = copy.copy(shared)
        accounts[name] = system.cluster.sharding.start(
            type_name="account", actor=Old, shard_count=6, remember=stores[name]
        )
        system.cluster.projections.start(name="seen", source="account", handler=seen.extend)

    with Tallies(setup=setup) as world:
        cut(world, "a")
        stores["a"].is_down = True
        for each in IDS:
            world["b"].call(accounts["b"][each].tell, Deposit(1))
        world.run_until(lambda: len(seen) == len(IDS), within_s=WAIT_MAX_S)


@pytest.mark.parametrize("level", LEVELS)
def test_a_short_loss_moves_nothing(level, caplog):
    with Tallies(level) as world:
        cut(world, "a")
        world.run_for(s=4)
        heal(world, "a")
        world.run_for(s=8)
        assert not times_unfit(caplog)


def test_peers_release_a_lease_only_for_its_holder_and_token(monkeypatch):
    monkeypatch.setitem(LEVELS["lease"], "lease_ttl_s", 60.0)
    with Tallies() as world:
        member = world.system("a")._node
        lease = member.singleton_leases.leases["placed-total"]
        for ended in (f"{lease.token - 1} {lease.holder}", f"{lease.token} {lease.holder}0"):
            world["a"].call(member.advertise, f"released:placed-total {ended}", "a late label")
            world.run_for(s=1)
            assert world.lease_store.covers(lease.settings.name, lease.token)
        cut(world, "a")
        world.run_for(s=12)
        assert world.longest_wait_s() < WAIT_MAX_S
