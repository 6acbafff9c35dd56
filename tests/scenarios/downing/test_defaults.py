"""What a cluster does without a flag, and what a member that cannot go on tells its operator."""

import asyncio
import re
from dataclasses import replace

import pytest

from node import Actor, Settings
from node.testkit import World

STORE = {"store": "sqlite:leases.db"}


class Pollers(World):
    """Members with a singleton, or a daemon entity, that records where it works."""

    def __init__(self, nodes="a b c", *, is_entity=False, odd=None, **settings):
        self.working = working = set()
        self.odd = odd or {}  # the settings of node c
        here = self.here

        class Poller(Actor):
            def __init__(self, *identity):
                pass

            def pre_start(self):
                self.context.create_task(self.work())

            async def work(self):
                while True:
                    working.add(here().name)
                    await asyncio.sleep(0.25)

        def setup(system):
            if is_entity:
                system.cluster.sharding.start_daemons(type_name="poller", actor=Poller, count=1)
            else:
                system.cluster.singleton.start(type_name="poller", actor=Poller)

        absent = "c" if odd is not None else ""
        super().__init__(1, nodes, settings=Settings(**settings), setup=setup, absent=absent)

    def settings_of(self, where):
        settings = super().settings_of(where)
        if self[where].name != "c" or not self.odd:
            return settings
        place = {key: getattr(settings, key) for key in ("name", "host", "port", "seeds")}
        return Settings(**place, insecure=True, **self.odd)

    def workers(self):
        """Return the nodes on which an instance works in the next half second."""
        self.working.clear()
        self.run_for(s=0.5)
        return set(self.working)

    def host(self):
        self.until_all_up().run_for(s=10)
        (host,) = self.workers()
        return host

    def start_c(self):
        """Return how node c has ended, or None once it works."""
        self.start("c")
        self.run_until(lambda: self["c"].running)
        self.working.clear()
        self.run_until(lambda: "c" in self.working or not self["c"].running, within_s=60)
        return None if self["c"].running else self["c"].ended

    def isolate_host(self):
        """Return the old host, and the working nodes of each half second from then on."""
        host = self.host()
        self.partition(f"{host} | " + " ".join(node.name for node in self if node.name != host))
        return host, [self.workers() for _ in range(80)]


@pytest.mark.parametrize("is_entity", [False, True])
@pytest.mark.parametrize("settings", [{}, STORE])
def test_by_default_one_instance_works_through_a_partition(settings, is_entity):
    with Pollers(is_entity=is_entity, **settings) as world:
        host, working = world.isolate_host()
    assert max(map(len, working)) == 1
    assert working[-1] not in (set(), {host})


def test_level_none_runs_an_instance_on_each_side_if_it_is_asked_for():
    with Pollers(protection="none") as world:
        assert len(world.isolate_host()[1][-1]) == 2


@pytest.mark.parametrize("lost", ["a", "b"])
def test_with_a_store_either_of_two_members_survives_the_other(lost):
    with Pollers("a b", **STORE) as world:
        world.host()
        world.crash(lost)
        world.run_for(s=30)
        assert world.workers() == {"a", "b"} - {lost}


@pytest.mark.parametrize(
    ("nodes", "settings", "suggests_store"),
    [("a b", {}, True), ("a b c", {}, False), ("a b c", STORE, False)],
)
def test_an_exit_for_lack_of_a_majority_names_its_remedy(nodes, settings, suggests_store):
    *others, last = nodes.split()
    with Pollers(nodes, **settings) as world:
        world.host()
        world.partition(f"{' '.join(others)} | {last}")
        world.run_until(lambda: world[last].ended is not None, within_s=60)
        ended = world[last].ended
    assert ended.exit_code == 10
    assert "run more members" in ended.reason
    assert ("--store" in ended.reason) is suggests_store


LEASE = {"lease": "sqlite:leases.db"}


@pytest.mark.parametrize(
    ("theirs", "ours", "flags"),
    [
        ({"protection": "none"}, {"protection": "downing"}, "--protection none"),
        ({**LEASE, "protection": "none"}, LEASE, "--protection none"),
        ({}, {"protection": "none"}, "--protection downing --downing keep-majority"),
        (
            {**LEASE, "protection": "downing"},
            LEASE,
            "--protection downing --downing witness-majority",
        ),
        (
            {**LEASE, "downing": "keep-majority"},
            LEASE,
            "--protection downing+lease --downing keep-majority",
        ),
        (
            {"downing": "static-quorum:quorum_size=2,role=core", "roles": ["core"]},
            {"protection": "downing"},
            "--protection downing --downing static-quorum:quorum_size=2,role=core",
        ),
    ],
)
def test_a_refused_member_joins_with_the_flags_that_its_error_names(theirs, ours, flags):
    with Pollers(odd=ours, **theirs) as world:
        world.until_all_up()
        ended = world.start_c()
        assert ended.exit_code == 3
        assert f"pass {flags}. To change" in ended.reason
        assert "downing=lease-majority" not in ended.reason
        world.odd = ours | dict(re.findall(r"--(\w+) (\S+)", flags))
        world.start("c")
        world.run_until(lambda: world["c"].view is not None)


def test_a_refused_member_without_the_store_is_told_to_add_it():
    with Pollers(odd={"protection": "downing"}, **LEASE) as world:
        world.until_all_up()
        assert "the same --store or --lease" in world.start_c().reason


class Renaming(Pollers):
    """Members a and b form the cluster `tenure` on a server. Node c has another name."""

    def __init__(self, first_name="tenure", store="etcd://store:2379"):
        odd = {"store": store, "cluster_name": "shop"}
        super().__init__(odd=odd, store=store, cluster_name=first_name)

    def settings_of(self, where):
        return replace(super().settings_of(where), seeds=())


@pytest.mark.parametrize("is_stopped", [False, True])
def test_a_new_name_beside_the_default_name_needs_one_confirmation(is_stopped):
    with Renaming() as world:
        world.host()
        for name in "ab" if is_stopped else "":
            world.leave(name)
        for _ in range(2):  # a refused start leaves no record that would admit the next
            ended = world.start_c()
            assert ended.exit_code == 2
            assert "--cluster-name tenure" in ended.reason
            assert "--new-application" in ended.reason
        world.odd["new_application"] = True
        assert world.start_c() is None
        world.leave("c")
        del world.odd["new_application"]
        assert world.start_c() is None


def test_an_outage_of_the_store_confirms_no_name():
    with Renaming() as world:
        world.host()
        world.lease_store.cut_off.add("c")
        world.start("c")
        world.run_for(s=20)
        world.lease_store.heal()
        world.run_until(lambda: not world["c"].running, within_s=60)
        assert world["c"].ended.exit_code == 2


@pytest.mark.parametrize("options", [{"first_name": "blog"}, {"store": "sqlite:leases.db"}])
def test_a_new_name_needs_no_confirmation_beside_other_names_or_on_sqlite(options):
    with Renaming(**options) as world:
        world.host()
        assert world.start_c() is None


def test_a_running_application_outlives_the_loss_of_its_record():
    with Renaming() as world:
        world.host()
        world.odd["new_application"] = True
        assert world.start_c() is None
        world.leave("c")
        del world.odd["new_application"]
        assert world.start_c() is None
        world.lease_store.store.delete("shop/discovery")
        world.run_for(s=60)
        assert "c" in world.workers()
