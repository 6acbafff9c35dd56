"""The examples of docs/persistence.md run, and its limits are those of the code."""

from __future__ import annotations

import re

import pytest

from node import PersistentActor
from node.persistence.state import policies as state_copies
from node.persistence.state import snapshots
from node.testkit import World
from tests.docs.pages import block, load, markers, output_of, section, type_check

PAGE = "docs/persistence.md"
ONE_PROGRAM = ("account", "retention", "read")


@pytest.fixture(scope="module")
def page():
    return load(PAGE, *ONE_PROGRAM)


def test_every_example_is_covered():
    assert sorted(markers(PAGE, "python")) == sorted([*ONE_PROGRAM, "evolved"])


@pytest.mark.slow
def test_the_balance_survives_a_restart_and_a_renamed_field(tmp_path):
    program = block(PAGE, "account")
    assert [output_of(program, tmp_path) for _ in range(2)] == ["100\n", "200\n"]
    reader = """
import asyncio, node
async def main():
    async with node.ActorSystem() as system:
        print((await system.journal.read("account")).entries[0].event)
asyncio.run(main())
"""
    shown = output_of(block(PAGE, "evolved") + reader, tmp_path)
    assert shown == "Deposited(amount_cents=100, currency='EUR')\n"


def test_a_reader_sums_the_events(page):
    with World(1) as world:
        world.run(world.spawn(page.Account, persistence_id="account/a").ask(page.Deposit(7)))
        assert world.run(page.total_deposits(world.system())) == 7


def test_retention_keeps_the_stated_events(page):
    class Busy(page.Meter):
        def pre_start(self):
            self.persist(*[page.Deposited(1)] * 6000)

    with World(1) as world:
        world.spawn(Busy, persistence_id="meter")
        world.run_for(s=100)
        found = world.run(world.system().journal.read("meter", skip_deleted=True))
        assert found.entries[0].seq == 1001


def test_the_limits_are_those_of_the_code():
    assert f"exceeds {snapshots.SNAPSHOT_BYTES_MAX >> 20} MiB" in section(PAGE, "Snapshots")
    assert f"up to {state_copies.WATCHED_BYTES_MAX >> 10} KiB" in section(PAGE, "Example")


def test_every_public_member_is_listed():
    listed = set(re.findall(r"(?m)^\| `(\w+)", section(PAGE, "Reference")))
    assert {name for name in vars(PersistentActor) if name[0] != "_"} <= listed


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path):
    program = "\n".join(block(PAGE, name) for name in ONE_PROGRAM)
    type_check(tmp_path, program, block(PAGE, "evolved"))
