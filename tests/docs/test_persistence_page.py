"""The examples of docs/persistence.md run, and its limits are those of the code."""

from __future__ import annotations

import re

import pytest

from node import PersistentActor
from node.storage.state import policies, snapshots
from node.testkit import World
from tests.docs import pages
from tests.docs.pages import block, load, markers, section, type_check

PAGE = "docs/persistence.md"
ONE_PROGRAM = ("account", "snapshots", "read")


@pytest.fixture(scope="module")
def page():
    return load(PAGE, *ONE_PROGRAM)


def test_every_example_is_covered():
    assert tuple(markers(PAGE, "python")) == ONE_PROGRAM


def test_the_balance_survives_a_restart_and_a_reader_sums_the_events(page):
    with World(1, "a", setup=page) as world:
        assert world.run(world.until_all_up().system().entities(page.Account)["a"].deposit(7)) == 7
        world.restart("a")
        assert world.run(world.until_all_up().system().entities(page.Account)["a"].deposit(1)) == 8
        assert world.run(page.total_deposits(world.system())) == 8


def test_retention_keeps_the_stated_events(page):
    class Meter(page.BusyAccount, name="meter"):
        def pre_start(self):
            self.persist(*[page.Deposited(1)] * 6000)

    with World(1, "a", setup=[Meter]) as world:
        world.run(world.until_all_up().system().entities(Meter)["a"].deposit(1))
        world.run_for(s=100)
        found = world.run(world.system().journal.read("meter", skip_deleted=True))
        assert found.entries[0].seq == 1001


def test_the_limits_are_those_of_the_code():
    assert f"exceeds {snapshots.SNAPSHOT_BYTES_MAX >> 20} MiB" in section(PAGE, "Snapshots")
    real, simulated = policies.WATCH_BYTES_MAX >> 10, policies.SIMULATED_WATCH_BYTES_MAX >> 10
    assert f"about {real} KiB,** or {simulated} KiB" in pages.page(PAGE)


def test_every_public_member_is_listed():
    listed = set(re.findall(r"`(\w+)", pages.page(PAGE)))
    assert {name for name in vars(PersistentActor) if name[0] != "_"} <= listed


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path):
    program = "\n".join(block(PAGE, name) for name in ONE_PROGRAM)
    type_check(tmp_path, program)
