"""The examples of docs/singletons.md run on a simulated cluster, and its options exist."""

from __future__ import annotations

import inspect
import re

import pytest

from node import Ask, Settings, message, on
from node.testkit import World
from tests.docs.pages import load, markers, section

PAGE = "docs/singletons.md"


@message("singletons-page.next")
class Next(Ask[int]):
    pass


@pytest.fixture(scope="module")
def page():
    return load(PAGE)


def test_every_example_is_covered():
    assert markers(PAGE, "python") == ["counter", "tally", "leased"]


def test_all_members_reach_the_same_counter(page):
    ask = page.invoice_number
    with World(1, "a b", setup=page.setup) as world:
        world.until_all_up()
        assert [world.run(ask(world.system(n)), node=n) for n in "aba"] == [1, 2, 3]


def test_tally_keeps_its_total_when_its_host_leaves(page):
    class Tally(page.Tally):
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


def test_leased_counter_holds_the_documented_record(page):
    settings = Settings(lease="sqlite:leases.db")
    with World(1, "a b", settings=settings, setup=page.setup_with_lease) as world:
        world.until_all_up()
        world.run_for(s=1)
        rival = world.system("b").lease("tenure/singleton/invoices")
        assert not world.run(rival.acquire(), node="b")


def test_option_table_lists_the_arguments_of_start():
    table = section(PAGE, "Starting a plain actor")
    with World(1, "a b") as world:
        world.until_all_up()
        arguments = inspect.signature(world.system("a").cluster.singleton.start).parameters
    own = re.findall(r"(?m)^\| `(\w+)`", table)
    assert own == list(arguments)[: len(own)]
    shared = section("docs/methods.md", "Where options go")
    assert [name for name in arguments if name not in own and f"`{name}`" not in shared] == []
