"""The singletons of docs/leader.md behave as described, and their options exist."""

from __future__ import annotations

import dataclasses
import inspect
import re

import pytest

from node import Actor, Ask, Settings, Singleton, message, on
from node.testkit import World
from tests.docs.pages import load, section

PAGE = "docs/leader.md"


@message("singletons-page.next")
class Next(Ask[int]):
    pass


class Plain(Actor):
    def __init__(self, starts):
        starts.append(self)


class Stateless(Singleton[None], name="singletons-page.stateless"):
    def __init__(self, starts):
        starts.append(self)


@pytest.fixture(scope="module")
def page():
    return load(PAGE, "counter")


def test_all_members_reach_the_same_counter(page):
    ask = page.invoice_number
    with World(1, "a b", setup=page.setup) as world:
        world.until_all_up()
        assert [world.run(ask(world.system(n)), node=n) for n in "aba"] == [1, 2, 3]


def test_tally_keeps_its_total_when_its_host_leaves():
    class Tally(Actor):
        total = 0

        def serialize_for_hand_over(self):
            return str(self.total).encode()

        def restore_from_hand_over(self, state):
            self.total = int(state)

        @on(Next)
        def next(self, msg):
            self.total += 1
            return self.total

    refs = []

    def setup(system):
        refs.append(system.cluster.singleton.start(type_name="tally", actor=Tally))

    with World(1, "a b", setup=setup, absent="b") as world:
        world.until_all_up()
        assert world.run(refs[0].ask(Next()), node="a") == 1
        world.start("b")
        world.until_all_up()
        world.leave("a")
        assert world.run(refs[1].ask(Next()), node="b") == 2


def test_the_counter_holds_the_documented_lease_by_default(page):
    settings = Settings(lease="sqlite:leases.db")
    with World(1, "a b", settings=settings, setup=page.setup) as world:
        world.until_all_up()
        world.run_for(s=1)
        rival = world.system("b").lease("tenure/singleton/invoices")
        assert not world.run(rival.acquire(), node="b")


@pytest.mark.parametrize("is_plain", [True, False])
def test_only_a_plain_actor_fails_over_without_a_shared_journal(is_plain, expect_warning):
    class SeparateJournals(World):
        def settings_of(self, where):
            return dataclasses.replace(super().settings_of(where), journal="memory:")

    def setup(system):
        if is_plain:
            system.cluster.singleton.start(type_name="plain", actor=Plain, args=(starts,))
        else:
            system.host(Stateless, starts)

    expect_warning("unreachable" if is_plain else "the cluster uses the journal")
    starts = []
    settings = Settings(
        protection="downing+lease", downing="witness-majority", lease="sqlite:leases.db"
    )
    with SeparateJournals(1, "a b", settings=settings, setup=setup, absent="b") as world:
        world.run_until(lambda: bool(starts))
        world.start("b")
        world.until_all_up().run_for(s=2)
        assert world.system("b").ready()[0] == is_plain
        world.crash("a")
        world.run_for(s=30)
        assert len(starts) == (2 if is_plain else 1)


def test_the_page_lists_the_arguments_of_start():
    listed = section(PAGE, "Starting a plain actor")
    with World(1, "a b") as world:
        world.until_all_up()
        arguments = inspect.signature(world.system("a").cluster.singleton.start).parameters
    own = re.findall(r"(?m)^- `(\w+)`", listed)
    assert own == list(arguments)[: len(own)]
    shared = section("docs/methods.md", "Where options go")
    assert [name for name in arguments if name not in own and f"`{name}`" not in shared] == []


@pytest.mark.parametrize("deploys", [["new"], [None, "new"]], ids=["one deploy", "two deploys"])
def test_a_renamed_singleton_runs_twice_unless_it_takes_two_deploys(deploys):
    class Leader(Actor):
        def pre_start(self):
            running.add(self)
            counts.append(len(running))

        def post_stop(self, reason):
            running.remove(self)

    def version(name):
        def setup(system):
            if name is not None:
                system.cluster.singleton.start(type_name=name, actor=Leader)

        return setup

    running, counts = set(), []
    settings = Settings(
        store="sqlite:leases.db", protection="downing+lease", downing="witness-majority"
    )
    with World(1, "a b c", settings=settings, setup=version("old")) as world:
        world.until_all_up()
        for name in deploys:
            world.deploy(version(name), rolling=True)
        world.run_for(s=1)
        assert len(running) == 1
        assert world.lease_store.holder("tenure/singleton/new")
    assert max(counts) == (2 if len(deploys) == 1 else 1)
