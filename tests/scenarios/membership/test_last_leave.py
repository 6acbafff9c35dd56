"""The last full members leave while their replacements are still joining."""

import dataclasses

import pytest

from node import Settings, Singleton, command
from node.testkit import World
from tests.support.marks import slow_after_first

STRATEGIES = slow_after_first(["witness-majority", "keep-majority", "store", "none"])
ORDERS = [("a", "b"), ("b", "a"), ("b", "ac"), ("bc", "a")]


class Counter(Singleton[int], name="last-leave-counter"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


class Service(World):
    """Each letter of `old` and `new` names a replica."""

    def __init__(self, strategy, old, new, seed=1):
        level = {} if strategy == "none" else {"protection": "downing+lease", "downing": strategy}
        settings = Settings(store="sqlite:leases.db", **{"protection": "none"} | level)
        names = " ".join(sorted(old + new))
        super().__init__(seed, names, absent=" ".join(new), settings=settings, setup=Counter)

    def settings_of(self, where):
        return dataclasses.replace(super().settings_of(where), seeds=())

    def add(self, name, within_s=5):
        return self.run(self.system(name).singleton(Counter).add(), node=name, within_s=within_s)

    def admit_busy(self, names):
        """Count to 1, start the replicas, and pause each briefly at its admission."""
        old, waiting = self.until_all_up().running, set(names)
        assert self.add(old[0]) == 1

        def admitted():
            return waiting & {member.name for node in old for member in node.view.members}

        self.start(list(names))
        for _ in names:
            self.run_until(admitted)
            name = min(admitted())
            waiting.remove(name)
            self.pause(name, s=0.3)

    def stop_all(self, names, within_s):
        for name in names:
            self[name].loop.create_task(self.system(name).leave())
        self.run_until(lambda: not any(self[name].running for name in names), within_s=within_s)
        assert {self[name].ended.exit_code for name in names} == {0}

    def assert_serve(self, names):
        self.run_for(s=2)
        assert [node.name for node in self.running] == list(names)
        assert all(self.system(name).ready()[0] for name in names)
        assert self.add(names[0]) == 2


@pytest.mark.parametrize("strategy", STRATEGIES)
@pytest.mark.parametrize(("old", "new"), ORDERS)
def test_the_joiners_take_over(strategy, old, new):
    with Service(strategy, old, new) as world:
        world.admit_busy(new)
        world.stop_all(old, within_s=2)
        world.assert_serve(new)


@pytest.mark.parametrize("strategy", STRATEGIES)
@pytest.mark.parametrize(("old", "new"), ORDERS[:3])
def test_a_stop_of_all_is_prompt_and_so_is_the_next_start(strategy, old, new):
    with Service(strategy, old, new) as world:
        world.admit_busy(new)
        world.stop_all(old + new, within_s=2)
        world.restart("a")
        world.assert_serve("a")


@pytest.mark.parametrize("strategy", STRATEGIES[:3])
@pytest.mark.parametrize("silent", [False, True])
def test_a_joiner_takes_over_although_another_has_crashed(strategy, silent):
    with Service(strategy, "b", "ac") as world:
        world.admit_busy("ac")
        world.crash("a", silent=silent)
        world.stop_all("b", within_s=18)
        world.assert_serve("c")


def test_a_leave_ends_although_the_only_joiner_is_lost():
    with Service("witness-majority", "a", "b") as world:
        world.admit_busy("b")
        world.crash("b", silent=True)
        world.stop_all("a", within_s=10)


def test_a_leave_beside_a_full_member_waits_for_no_joiner():
    with Service("witness-majority", "ab", "c") as world:
        world.admit_busy("c")
        world.crash("c", silent=True)
        world.stop_all("b", within_s=2)


@pytest.mark.parametrize("lost", "ab")
def test_at_level_none_a_replacement_names_the_member_to_remove(lost):
    with Service("none", "ab", "c") as world:
        world.until_all_up()
        world.crash(lost, silent=True)
        world.start("c")
        world.run_for(s=25)
        is_ready, why = world["c"].call(world.system("c").ready)
        assert not is_ready
        assert f"`tenure down {world[lost].address}`" in why
        world.run(world.system("c").cluster.down(world[lost].address), node="c")
        world.run_until(lambda: world.system("c").ready()[0], within_s=5)


def test_at_level_none_a_joiner_that_missed_the_last_leave_names_the_leaver():
    with Service("none", "a", "b") as world:
        world.admit_busy("b")
        world.pause("b", s=7)
        world.stop_all("a", within_s=10)
        world.run_for(s=60)
        assert f"`tenure down {world['a'].address}`" in world["b"].call(world.system("b").ready)[1]
        world.run(world.system("b").cluster.down(world["a"].address), node="b")
        assert world.add("b", within_s=30) == 2


def test_a_joiner_that_never_reaches_the_store_delays_no_rolling_restart():
    with Service("store", "ab", "c") as world:
        world.admit_busy("c")
        world.lease_store.cut_off.add("c")
        world.run_for(s=10)
        for name in "aba":
            world.stop_all(name, within_s=2)
            world.restart(name)
            world.run(world.system(name).cluster.up(), node=name)
            world.run_for(s=1)
        assert not world["c"].call(world.system("c").ready)[0]
        world.lease_store.heal()
        world.until_all_up().assert_serve("abc")
