"""The examples of docs/state.md run, and its limits are those of the code."""

from __future__ import annotations

import re

import pytest

from node import Reminders, Settings
from node.actors import outcomes
from node.persistence import service
from node.persistence.actor import StoredActor
from node.persistence.commits import queue as commits
from node.persistence.commits import transaction
from node.persistence.receipts import keys as receipts
from node.persistence.receipts import known_keys
from node.persistence.work import reminders
from node.testkit import World
from tests.docs.pages import block, load, markers, output_of, section, type_check

PAGE = "docs/state.md"
ONE_PROGRAM = ("account", "cluster", "keys", "reminders", "world")
DAY_S = 86_400


@pytest.fixture(scope="module")
def page():
    return load(PAGE, *ONE_PROGRAM)


def test_every_example_is_covered():
    assert sorted(markers(PAGE, "python")) == sorted(ONE_PROGRAM)


def test_the_balance_survives_a_restart(tmp_path):
    program = block(PAGE, "account")
    assert [output_of(program, tmp_path) for _ in range(2)] == ["100\n", "200\n"]


def test_singleton_and_entity_survive_the_crash_of_any_member(page, expect_warning):
    expect_warning("unreachable")
    with World(1, "a b", settings=Settings(hand_over_timeout_s=1)) as world:
        world.until_all_up()
        for count, name in enumerate("aba", 1):
            assert world.run(page.pay_in(world.system(name)), node=name) == (count, 100 * count)
            world.crash(name)
            world.run_for(s=5)
            world.restart(name)
            world.until_all_up()


def test_a_repeated_key_deposits_once(page):
    with World(1) as world:
        assert world.run(page.deposit_twice(world.system())) == [100, 100]


def test_interest_is_paid_once_after_days_of_downtime(page):
    with World(1) as world:
        savings = world.spawn(page.Savings, persistence_id="savings")
        world.run(savings.ask(page.Deposit(1000)))
        world.crash(0)
        world.run_for(s=3 * DAY_S)
        world.restart(0)
        world.run_for(s=1)
        savings = world.spawn(page.Savings, persistence_id="savings")
        world.run_for(s=5)
        assert world.run(savings.ask(page.Deposit(0))) == 1010


def test_the_test_example_passes(page, expect_warning):
    expect_warning("a journal request failed")
    page.test_a_deposit_survives_a_lost_reply_and_a_crash()


def test_the_limits_are_those_of_the_code():
    tables = section(PAGE, "Limits") + section(
        "docs/internals/persistence.md", "Limits of a member"
    )
    assert re.findall(r"(?m)^\| [^|]+ \| (\d[^|]*) \|", tables) == [
        f"{transaction.COMMIT_BYTES_MAX >> 20} MiB",
        f"{reminders.REMINDERS_MAX:,}",
        *{f"{n} characters" for n in (receipts.KEY_MAX, reminders.KEY_MAX, service.ID_MAX)},
        f"{commits.STREAM_CHANGES_MAX:,} messages or {commits.STREAM_BYTES_MAX >> 20} MiB",
        f"{commits.PENDING_BYTES_MAX >> 20} MiB",
        f"{outcomes.BYTES_MAX >> 20} MiB",
        f"{known_keys.LOADED_MAX:,} and {known_keys.KEYS_MAX:,}",
        f"{service.RECOVERIES_MAX}",
    ]


@pytest.mark.parametrize(("cls", "heading"), [(StoredActor, "Reference"), (Reminders, "Reminders")])
def test_every_public_member_is_listed(cls, heading):
    listed = set(re.findall(r"(?m)^\| `(\w+)", section(PAGE, heading)))
    assert {name for name in vars(cls) if name[0] != "_"} <= listed


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path):
    type_check(tmp_path, "\n".join(block(PAGE, name) for name in ONE_PROGRAM))
