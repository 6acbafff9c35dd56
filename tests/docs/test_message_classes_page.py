"""The examples of docs/message-classes.md run."""

import pytest

from node import Settings
from node.testkit import World
from tests.docs.pages import block, load, markers, output_of, type_check

PAGE = "docs/message-classes.md"
ONE_PROGRAM = ("account", "cluster", "keys", "reminders", "progress", "world")
DAY_S = 86_400


@pytest.fixture(scope="module")
def page():
    return load(PAGE, *ONE_PROGRAM)


def test_every_example_is_covered():
    assert sorted(markers(PAGE, "python")) == sorted(ONE_PROGRAM)


@pytest.mark.slow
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


def test_a_report_goes_on_from_its_last_page(page):
    def setup(system):
        refs.append(system.cluster.singleton.start(type_name="report", actor=page.Report))

    async def stored():
        return (await world["a"].system.journal.read("report")).entries[-1].event.state

    refs = []
    with World(1, "a", setup=setup) as world:
        world.until_all_up()
        world.run(refs[0].ask(page.Build(4)))
        world.run_for(s=2.5)
        world.restart("a")
        world.run_for(s=10.0)
        assert world.run(stored()) == [f"page {number}" for number in range(4)]


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path):
    type_check(tmp_path, "\n".join(block(PAGE, name) for name in ONE_PROGRAM))
