"""The store is unavailable, loses data, or is shared with a second cluster."""

import asyncio
from dataclasses import replace

import pytest

from node import Entity, Run, Settings, SettingsError, command, job, query
from node.testkit import World
from tests.scenarios.downing.store.stored import DISCOVERED, FOUNDER, STORE, Stored

slow = pytest.mark.slow


def test_brief_outage_suspends_nothing():
    with Stored(1, "a b") as world:
        began = world.begin()
        world.cut_store("a b")
        world.after(1.4, world.lease_store.heal)
        world.run_for(s=4)
        assert world.longest_gap_s(began) < 0.3


@slow
@pytest.mark.parametrize("settings", [STORE, DISCOVERED])
@pytest.mark.parametrize("first", ["a b c", "c"])
def test_outage_suspends_and_ends_no_member(settings, first):
    with Stored(1, "a b c", settings) as world:
        began = world.begin()
        world.cut_store("a b c")
        world.run_for(s=45)
        assert world.log.steps[-1].at_s <= began + 2.5
        assert all(world.ready(name)[0] for name in "abc")
        world.lease_store.cut_off -= set(first.split())
        world.run_until(lambda: world.acting, within_s=2)
        resumed = world.now
        world.run_for(s=20)
        world.assert_whole(3)
        assert world.longest_gap_s(resumed) < 0.3
        assert len(world.log.instances) == 1


@slow
@pytest.mark.parametrize("settings", [STORE, DISCOVERED])
def test_members_leave_crash_and_join_during_an_outage(settings):
    with Stored(1, "a b c d e", settings, absent="e") as world:
        world.seeds_of = {"e": "c"} if settings is STORE else {}
        world.settle()
        world.lease_store.down = True
        world.run_for(s=5)
        world.leave("a")
        world.crash("b", silent=True)
        world.start("e")
        world.run_for(s=30)
        assert world["a"].ended.exit_code == 0
        assert world.system("c").cluster._core.downing.counters["unsettled"] == 1
        world.lease_store.heal()
        world.run_until(lambda: world.acting, within_s=9)
        world.settle()
        world.assert_whole(3)


class Export(Entity[int], name="store-strategy-export"):
    @command
    def begin(self) -> None:
        self.work.start("only")

    @job(attempts=1, timeout_s=15)
    async def work(self, run: Run) -> None:
        for number in range(5):
            await run.step(f"part {number}", asyncio.sleep, 2)
        await run.step("finish", run.commit, self.finish.message(run.attempt))

    @command
    def finish(self, attempt: int) -> None:
        self.state += attempt

    @query
    def attempts(self) -> int:
        return self.state


@slow
@pytest.mark.parametrize("outage_s", [3, 8, 90])
@pytest.mark.parametrize("with_journal", [True, False])
def test_outage_costs_a_job_no_attempt(outage_s, with_journal):
    with World(1, "a b", settings=Settings(**STORE), setup=[Export]) as world:
        world.until_all_up()
        exports = [world.client("web").entities(Export)[str(number)] for number in range(4)]
        for export in exports:
            world.run(export.begin(), node="web")
            world.run_for(s=0.6)
        for is_down, for_s in [(True, outage_s), (False, 1.5)] * 2:
            world.lease_store.down = is_down
            for name in "ab":
                world.journal_faults(name).unavailable = is_down and with_journal
            world.run_for(s=for_s)
        world.run_for(s=20)
        assert [world.run(export.attempts(), node="web") for export in exports] == [1] * 4


@slow
@pytest.mark.parametrize("side", ["a", "a b"])
def test_side_without_peers_and_store_is_not_ready_and_exits_later(side):
    with Stored(1, "a b c d e") as world:
        world.settle()
        world.cut(side)
        world.cut_store(side)
        world.until_takeover(within_s=9)
        world.run_until(lambda: not any(world.ready(name)[0] for name in side.split()))
        assert "neither the lease store nor" in world.ready("a")[1]
        world.lease_store.heal()
        world.run_for(s=3)
        assert sorted(world.downed) == side.split()


@slow
def test_minority_with_the_store_outlives_a_majority_without():
    with Stored(1, "a b c") as world:
        world.settle()
        world.cut("a b")
        world.cut_store("a b")
        world.until_takeover(within_s=9)
        assert world.acting == ["c"]


@slow
@pytest.mark.parametrize("has_backup", [True, False])
def test_members_write_a_lost_record_back(has_backup):
    with Stored(1, "a b c", absent="c") as world:
        began = world.begin()
        backup = dict(world.lease_store.store._records) if has_backup else {}
        world.start("c")
        world.settle()
        world.lease_store.store._records = backup
        world.run_for(s=8)
        world.assert_whole(3)
        assert world.longest_gap_s(began) < 0.3
        world.crash("a", silent=True)
        world.until_takeover(within_s=9)


@slow
def test_mark_that_is_written_back_must_stand_again():
    with Stored(1, "a b") as world:
        world.settle()
        backup = dict(world.lease_store.store._records)
        world.cut("a")
        world.cut_store("a")
        world.run_until(lambda: world.record.marks)
        world.run_for(s=3.3)
        world.lease_store.store._records = backup
        world.lease_store.cut_off = {"b"}
        world.run_until(lambda: world.acting == ["a"])
        world.lease_store.cut_off = {"a"}
        world.until_takeover(within_s=15)


@slow
def test_damaged_record_suspends_until_it_is_deleted():
    with Stored(1, "a b") as world:
        world.settle()
        records, name = world.lease_store.store._records, world.record_name
        records[name] = replace(records[name], holder="[1]")
        world.run_for(s=10)
        assert world.acting == []
        world.lease_store.delete(name)
        world.run_for(s=2)
        world.assert_whole(2)


@slow
@pytest.mark.parametrize("has_backup", [True, False])
def test_evicted_member_that_returns_after_a_restore_exits(has_backup):
    with Stored(1, "a b x y", DISCOVERED, absent="x y") as world:
        world.settle()
        backup = dict(world.lease_store.store._records) if has_backup else {}
        (spare,) = {"a", "b"}.difference(world.acting)
        for _ in range(5):  # its record becomes newer than any of the next cluster
            world.leave(spare)
            world.start(spare)
            world.settle()
        world.cut("a b")
        world.cut_store("a b")
        world.run_for(s=5)
        world.lease_store.store._records = backup
        world.start("x y")
        world.until_takeover(within_s=40)
        began = world.now
        world.lease_store.heal()
        world.run_for(s=10)
        assert world.names == ["x", "y"]
        assert world.longest_gap_s(began) < 0.3


class SeparateFiles(Stored):
    def _open_store(self, node, url):
        identity = super()._open_store(node, url).identity
        return self.lease_store_at(f"sqlite:{node.name}.db").door(node.name, identity)


@slow
@pytest.mark.parametrize("partition_at_s", [1, 20])
def test_joiners_with_another_file_of_the_same_path_exit(partition_at_s):
    with SeparateFiles(1, "a b c") as world:
        world.after(partition_at_s, world.partition, "a | b c")
        world.run_for(s=30)
        assert world.names == world.acting == ["a"]
        assert all("same store" in world.downed[name] for name in "bc")


@slow
@pytest.mark.parametrize("old", ["a", "a b c"])
@pytest.mark.parametrize("is_reachable", [True, False])
def test_second_cluster_exits(old, is_reachable):
    with Stored(1, f"{old} z", own_settings={"z": FOUNDER}, absent="z") as world:
        began = world.begin()
        if not is_reachable:
            world.cut("z")
        world.start("z")
        world.run_for(s=12)
        assert list(world.downed) == ["z"]
        assert world.longest_gap_s(began) < 0.3


@slow
@pytest.mark.parametrize("seed", range(3))
def test_second_cluster_does_not_keep_a_partition_undecided(seed):
    with Stored(seed, "a b c z", own_settings={"z": FOUNDER}, absent="z") as world:
        world.settle()
        world.partition("a | b c | z")
        world.after(0.8 + 0.4 * seed, world.start, "z")
        world.until_takeover(within_s=10)
        world.run_for(s=10)
        assert world.names == ["b", "c"]


@slow
@pytest.mark.parametrize("timings", [{}, {"contact_s": 12.0, "down_after_s": 15.0}])
def test_second_cluster_replaces_a_larger_one_that_has_lost_the_store(timings):
    own = {"z": FOUNDER, **dict.fromkeys("abc", timings)}
    with Stored(1, "a b c z", own_settings=own, absent="z") as world:
        world.settle()
        world.cut("z")
        world.cut_store("a b c")
        world.start("z")
        world.until_takeover(within_s=20)
        world.heal_all()
        gossip = world.system("z").cluster._core.gossip
        gossip._admission.ask_who(world["a"].view.self_id)  # as for one of its seeds
        world.run_for(s=10)
        world.lease_store.heal()
        world.run_for(s=5)
        assert world.names == world.acting == ["z"]


@slow
def test_skipped_time_evicts_no_member():
    with World(1, "a b", settings=Settings(**STORE), setup=[Export]) as world:
        world.until_all_up().skip(30 * 86_400)
        assert [node.call(node.system.ready) for node in world.running] == [(True, "up")] * 2


@pytest.mark.parametrize(
    ("change", "named"),
    [
        ({"lease": None}, "--store"),
        ({"run_without_store_s": 30}, "run_without_store_s"),
        ({"down_all_when_unstable_s": 20}, "down_all_when_unstable_s"),
        ({"downing": "store:role=core"}, "role"),
    ],
)
def test_settings_that_cannot_work_are_refused(change, named):
    with pytest.raises(SettingsError, match=named):
        Settings(**STORE | change)


def test_sole_member_stays_ready_during_an_outage():
    with Stored(1, "a", DISCOVERED) as world:
        world.settle()
        world.cut_store("a")
        world.run_for(s=20)
        is_ready, why = world.ready("a")
        assert is_ready
        assert "suspended" in why
        assert not world.acting


def test_replaced_sole_member_stays_ready_until_it_reaches_the_store():
    with Stored(1, "a b", DISCOVERED, absent="b") as world:
        world.settle()
        world.cut("a")
        world.cut_store("a")
        world.start("b")
        world.run_for(s=60)
        assert set(world.acting) == {"b"}
        assert world.ready("a")[0]
        world.lease_store.cut_off.clear()
        world.run_until(lambda: not world["a"].running)


@pytest.mark.parametrize(("names", "ttl_s"), [("a b", 15), ("a b c", 5)])
def test_restart_of_all_has_one_founder_although_the_eviction_outlasts_the_ttl(names, ttl_s):
    timings = {"contact_s": 12, "down_after_s": 15, "lease_ttl_s": ttl_s}
    with Stored(1, names, DISCOVERED | timings) as world:
        world.settle()
        world.crash(names, silent=True)
        world.start(names)
        clusters = set()
        world.every(0.5, lambda: clusters.update(v.cluster_id for v in world.views().values() if v))
        world.until_takeover(within_s=60)
        assert len(clusters) == 1
        world.settle()
        world.assert_whole(len(names.split()))


def test_claim_of_a_founder_that_crashes_while_it_evicts_expires_after_one_ttl():
    with Stored(1, "a b", DISCOVERED | {"contact_s": 12, "down_after_s": 15}) as world:
        world.settle()
        world.crash("a b", silent=True)
        world.start("a b")
        world.run_until(lambda: any(world.views().values()))
        world.run_for(s=10)
        world.crash([node for node in world.running if node.view], silent=True)
        world.run_until(lambda: any(world.views().values()), within_s=17)
