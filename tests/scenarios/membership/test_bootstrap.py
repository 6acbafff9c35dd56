"""Exactly one cluster, when members restart, change their addresses, or are found through DNS."""

import asyncio
import dataclasses
import logging
import random

import pytest

from gossip.events import BootstrapBlocked, ClusterFounded
from gossip.lineage import Lineage
from node import BootstrapRefusedError, Settings
from node.testkit import World
from node.testkit.checkers import view_differences
from tests.support.marks import slow_after_first

SERVICE = "members.test"


class Pods(World):
    """Records each bootstrap, and fails the test if one happens beside a running member."""

    def __init__(self, seed=1, nodes="a b c", *, service=None, protection="downing", **options):
        options.setdefault("seeds_by_name", not options.get("one_host"))
        settings = Settings(protection=protection)
        super().__init__(seed, nodes, settings=settings, setup=self._watch, **options)
        self.founders, self.second_clusters, self.blocked = [], [], []
        self.seeds_of = {}
        if service is not None:
            self.dns.publish(SERVICE, service)
            self.seeds_of = {node.name: (f"{SERVICE}:{node.port}",) for node in self}

    def settings_of(self, where):
        settings = super().settings_of(where)
        return dataclasses.replace(settings, seeds=self.seeds_of.get(settings.name, settings.seeds))

    def _watch(self, system):
        name = system.settings.name

        def founded(_):
            self.founders.append(name)
            rivals = [n.name for n in self.running if n.name != name and is_member(n)]
            if rivals:
                self.second_clusters.append((self.now, name, rivals))

        system.events.subscribe(ClusterFounded, founded)
        system.events.subscribe(BootstrapBlocked, lambda fact: self.blocked.append((name, fact)))

    def close(self):
        super().close()
        assert self.second_clusters == []

    def replace(self, names):
        """Start stopped nodes again at new addresses."""
        self.change_address(names)
        self.start(names)

    def supervise(self):
        """Restart each member that exits by itself."""

        def restart():
            for node in self:
                if not node.running and not node.is_due and node.ended and node.ended.exit_code:
                    self.start(node)

        self.every(1.0, restart)

    def is_whole(self):
        return bool(self.running) and not view_differences(self.views())

    def settle(self, within_s=30):
        self.run_until(lambda: not any(node.is_due for node in self))
        self.run_until(self.is_whole, within_s=within_s)
        self.run_for(s=1)

    def explain(self, name):
        return self.system(name).cluster.state()["explain"]


def is_member(node):
    return node.view is not None and not node.system.ready()[1].startswith(("ending", "leaving"))


# A seed returns


@pytest.mark.parametrize("how", slow_after_first(["leave", "crash", "power"]))
@pytest.mark.parametrize("seed", slow_after_first(range(2)))
def test_only_seed_rejoins_from_a_new_address(how, seed):
    with Pods(seed, seeds="a") as world:
        world.settle()
        if how == "leave":
            world.leave("a")
        else:
            world.crash("a", silent=how == "power")
        world.replace("a")
        world.settle()
        assert world.founders == ["a"]


@pytest.mark.parametrize("seed", range(3))
def test_members_follow_the_seed_name_and_invite_a_seed_without_state(seed):
    with Pods(seed, seeds="a") as world:
        world.settle()
        world.leave("a")
        world["a"].state.save(())
        world.replace("a")
        world.settle()
        assert world.founders == ["a"]


@pytest.mark.slow
def test_seed_rejoins_after_all_others_have_moved():
    with Pods(seeds="a") as world:
        world.settle()
        for name in "bc":
            world.leave(name)
            world.replace(name)
            world.settle()
        world.crash("a")
        world.run_for(s=700)
        world.replace("a")
        world.settle()
        assert world.founders == ["a"]


def test_moved_seed_behind_a_partition_does_not_bootstrap():
    with Pods(seeds="a") as world:
        world.settle()
        world.crash("a")
        world.cut("a")
        world.replace("a")
        world.run_for(s=60)
        assert world["a"].view is None
        assert world.system("a").ready()[0] is False
        world.heal_all()
        world.settle()


def test_dropping_running_members_from_dns_does_not_allow_a_bootstrap():
    with Pods(service="a b c") as world:
        world.settle()
        world.cut("a")
        world.dns.publish(SERVICE, "a")
        world.restart("a")
        world.run_for(s=60)
        assert world["a"].view is None


def test_invitation_during_setup_is_followed_after_the_setup():
    """The member must neither join before its application is set up, nor bootstrap afterwards."""
    with Pods(seeds="a", seeds_by_name=False) as world:
        world.settle()
        world.leave("a")
        world["a"].state.save(())
        views = []

        async def slow_setup(system):
            world._watch(system)
            await asyncio.sleep(6)
            views.append(system.cluster.view)

        world.setup = slow_setup
        world.start("a")
        world.settle()
        assert (views, world.founders) == ([None], ["a"])


@pytest.mark.parametrize("protection", slow_after_first(["none", "downing"]))
def test_closed_ports_do_not_prove_that_a_replaced_cluster_has_stopped(protection):
    options = {"one_host": True, "seeds": "a", "absent": "d e", "protection": protection}
    with Pods(1, "a b c d e", **options) as world:
        world.settle()
        world.crash("a")
        world.seeds_of = dict.fromkeys("de", (world["b"].address, world["c"].address))
        world.start("d e")
        world.settle()
        world.leave("b")
        world.leave("c")
        world.start("a")
        world.run_for(s=60)
        assert world["a"].view is None
        assert world["b"].address in world.explain("a")
        world.start("b")
        world.settle()
        assert world.founders == ["a"]


# The whole cluster restarts


@pytest.mark.parametrize("seeds", slow_after_first(["a", "c", "a b c", "service"]))
@pytest.mark.parametrize("how", slow_after_first(["leave", "power"]))
def test_cold_start_at_new_addresses(seeds, how):
    options = {"service": "a b c"} if seeds == "service" else {"seeds": seeds}
    with Pods(3, **options) as world:
        for starts in range(1, 4):
            world.settle()
            assert len(world.founders) == starts
            if how == "leave":
                for name in "abc":
                    world.leave(name)
            else:
                world.crash("a b c", silent=True)
            world.replace("a b c")


def test_cold_start_on_one_host():
    with Pods(one_host=True, seeds="a") as world:
        world.settle()
        world.restart("a b c")
        world.settle(within_s=5)
        assert len(world.founders) == 2


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_majority_is_lost_and_returns_at_new_addresses(seed):
    with Pods(seed) as world:
        world.settle()
        world.supervise()
        world.crash("a b", silent=True)
        world.replace("a b")
        world.settle(within_s=60)
        assert len(world.founders) == 2


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
def test_paused_member_learns_quickly_that_all_others_have_moved(seed):
    with Pods(seed, "a b c d e f g", seeds="a") as world:
        world.settle()
        world.supervise()
        world.pause("g", s=20)
        world.crash("a b c d e f", silent=True)
        world.replace("a b c d e f")
        world.run_for(s=20)
        world.run_until(lambda: world["g"].starts == 2, within_s=12)
        world.settle()


def test_last_member_restarts_alone_after_a_scale_down():
    with Pods(service="a b c") as world:
        world.settle()
        for name, rest in (("b", "a c"), ("c", "a"), ("a", "a")):
            world.leave(name)
            world.dns.publish(SERVICE, rest)
        world.start("a")
        world.settle(within_s=5)


def test_later_list_expires_a_member_that_an_older_list_still_names():
    with Pods(seeds="a b") as world:
        world.settle()
        for name in "acb":
            world.leave(name)
        assert world["c"].address in world["a"].state.load()
        world.start("a b")
        world.settle(within_s=10)


def test_copied_state_does_not_prove_that_a_running_member_has_stopped():
    with Pods(1, "a b", seeds="a", absent="b", protection="none") as world:
        world.settle()
        world["b"].state.save(*world["a"].state.recall())
        world.seeds_of["b"] = (world["b"].address,)
        world.start("b")
        world.settle()
        world.cut("b")
        world.restart("b")
        world.run_for(s=30)
        assert world["b"].view is None


# The seed name changes during a first start


@pytest.mark.parametrize("gap_s", [0.1, 5.0])
@pytest.mark.parametrize("seed", range(4))
def test_growing_name_bootstraps_once(seed, gap_s):
    with Pods(seed, service="b c", seeds="a", absent="a b c") as world:
        world.start("b")
        world.run_for(s=gap_s)
        world.dns.publish(SERVICE, "a b c")
        world.start("a")
        world.run_for(s=gap_s)
        world.start("c")
        world.settle()
        assert len(world.founders) == 1


@pytest.mark.parametrize("seeds_of", [("abc", "bc", "bc"), ("ac", "bc", "c"), ("ac", "bc", "abc")])
@pytest.mark.parametrize("seed", range(6))
def test_overlapping_seed_lists_bootstrap_once(seeds_of, seed):
    """Each member may have cached a different answer for the same name."""
    with Pods(seed, start_spread_s=0.3, seeds_by_name=False) as world:
        for node, names in zip(world, seeds_of, strict=True):
            world.seeds_of[node.name] = tuple(world[name].address for name in names)
        world.settle()
        assert len(world.founders) == 1


def test_stale_dns_record_blocks_only_until_it_is_removed():
    with Pods(1, "a b c d", service="a b c d", absent="a") as world:
        world.cut("a")
        world.run_for(s=20)
        assert world.founders == []
        world.dns.publish(SERVICE, "b c d")
        world.settle(within_s=10)


def test_failing_name_service_blocks_a_bootstrap():
    with Pods(1, "a", service="a") as world:
        world.run_for(s=1)
        world.dns.failing.add("a")
        world.run_for(s=30)
        assert world.founders == []
        assert SERVICE in world.explain("a")
        world.dns.failing.clear()
        world.settle(within_s=5)


def test_name_that_appears_late_is_retried():
    with Pods(service="") as world:
        world.run_for(s=30)
        assert "publishNotReadyAddresses" in world.explain("a")
        world.dns.publish(SERVICE, "a b c")
        world.settle(within_s=6)
        assert world.founders == ["a"]


def test_min_contacts_keeps_members_that_find_only_themselves_from_bootstrapping():
    with Pods(service="", absent="c") as world:
        world.settings = dataclasses.replace(world.settings, min_contacts=2)
        for node in world:
            world.seeds_of[node.name] = (f"seen-by-{node.name}.test",)
            world.dns.publish(f"seen-by-{node.name}.test", node)
        world.run_for(s=30)
        assert world.founders == []
        assert "1 of the 2" in world.explain("a")
        world.dns.publish("seen-by-b.test", "a b")
        world.settle(within_s=8)
        assert world.founders == ["a"]


# A blocked bootstrap


def test_unreadable_state_allows_a_join_but_no_bootstrap():
    with Pods(seeds="a") as world:
        world.settle()
        world.crash("a")
        world["a"].state.save((), Lineage(is_incomplete=True))
        world.cut("a")
        world.start("a")
        world.run_for(s=30)
        assert "unreadable" in world.explain("a")
        world.heal_all()
        world.settle()
        assert world.founders == ["a"]


def test_blocked_bootstrap_warns_periodically_until_an_operator_unblocks_it(caplog):
    with Pods() as world:
        world.settle()
        world.crash("a b c", silent=True)
        world.start("b c")
        with caplog.at_level(logging.WARNING):
            world.run_for(s=40)
        facts = [fact for name, fact in world.blocked if name == "c"]
        assert len(facts) == 3
        assert all(world["a"].address in fact.explain for fact in facts)
        fixes = [r.fix for r in caplog.records if r.message == "bootstrap is blocked"]
        assert len(fixes) == 6
        assert all("tenure bootstrap" in fix for fix in fixes)
        assert sum(f"reach this one at {world['c'].address};" in fix for fix in fixes) == 3
        world["c"].call(world.system("c").cluster.bootstrap)
        world.settle(within_s=3)
        with pytest.raises(BootstrapRefusedError, match="already belongs"):
            world["b"].call(world.system("b").cluster.bootstrap)
        world.start("a")
        world.settle()
        assert world.founders == ["a", "c"]


def test_forced_bootstrap_is_refused_while_a_running_cluster_replies():
    with Pods() as world:
        world.settle()
        world.restart("c")  # the members make it wait until its predecessor is downed
        world.run_for(s=2)
        assert world["c"].view is None
        with pytest.raises(BootstrapRefusedError, match="running cluster"):
            world["c"].call(world.system("c").cluster.bootstrap)


# Random schedules


def play(seed):
    rng = random.Random(seed)
    names = list("abcde"[: rng.randint(2, 5)])
    one_host = rng.random() < 0.3
    seeds = " ".join(rng.sample(names, rng.randint(1, len(names))))
    service = " ".join(names) if not one_host and rng.random() < 0.3 else None
    options = {"seeds": seeds, "service": service, "one_host": one_host, "into_cut": "lost"}
    with Pods(seed, " ".join(names), **options) as world:
        world.settle()
        world.supervise()
        for _ in range(8):
            group = rng.sample(names, rng.randint(1, len(names)))
            running = [name for name in group if world[name].running]
            stopped = [name for name in group if not world[name].running]
            match rng.choice(["crash", "leave", "start", "start", "cut", "heal"]):
                case "crash":
                    world.crash(running, silent=not one_host and rng.random() < 0.5)
                case "leave":
                    for node in (world[name] for name in running if world[name].opened):
                        node.loop.create_task(node.system.leave())
                case "start":
                    if not one_host:
                        world.change_address(rng.sample(stopped, rng.randint(0, len(stopped))))
                    world.start(stopped)
                case "cut" if not one_host:
                    world.cut(group, from_=[name for name in names if name not in group])
                case _:
                    world.heal_all()
            world.run_for(s=rng.choice([0.05, 1, 4, 12]))
        world.heal_all()
        world.run_for(s=22)  # a leave that has begun is over by then
        world.start([node for node in world if not node.running])
        world.run_until(lambda: len(world.running) == len(names) and world.is_whole(), within_s=90)


@pytest.mark.slow
def test_random_restarts_and_moves_end_in_one_cluster(how_many):
    for seed in range(how_many(short=8, long=1000)):
        play(seed)
