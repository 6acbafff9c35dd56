"""The examples of docs/actors.md run."""

import asyncio

import pytest

from node import ActorSystem
from node.testkit import World
from tests.docs.pages import block, load, markers, output_of, type_check

PAGE = "docs/actors.md"
ONE_PROGRAM = ("account", "sending", "refusal", "cluster", "thread")


@pytest.fixture(scope="module")
def page():
    return load(PAGE, *ONE_PROGRAM)


def test_every_example_is_covered():
    assert sorted(markers(PAGE, "python")) == sorted(ONE_PROGRAM)


@pytest.mark.slow
def test_the_balance_survives_a_restart_and_a_repeated_key_deposits_once(tmp_path):
    program = block(PAGE, "account")
    assert [output_of(program, tmp_path) for _ in range(3)] == ["0\n", "100\n", "100\n"]


async def test_all_three_sends_arrive_in_order_also_from_a_thread(page):
    async with ActorSystem(journal="memory:") as system:
        first = system.spawn(page.Account, persistence_id="account/first")
        second = system.spawn(page.Account, persistence_id="account/second")
        assert await page.deposit_three_times(first) == 6
        assert await asyncio.to_thread(page.from_a_thread, second, asyncio.get_running_loop()) == 10


def test_a_refusal_arrives_with_its_fields(page):
    with World(seed=1) as world:
        cashier = world.spawn(page.Cashier)
        with pytest.raises(page.TooMuchError) as refusal:
            world.run(cashier.ask(page.Deposit(501, "a")))
        assert refusal.value.limit == 500
        assert world.run(cashier.ask(page.Deposit(500, "b"))) == 500


def test_singleton_and_entity_survive_the_crash_of_any_member(page, expect_warning):
    expect_warning("unreachable")
    with World(1, "a b c", setup=page.setup) as world:
        client = world.until_all_up().client("web")
        for count, name in enumerate("abc", 1):
            world.crash(name)
            assert world.run(page.pay_in(client, f"order-{count}"), node="web") == 100 * count
            world.restart(name)
            world.until_all_up()
        assert world.run(client.singleton("treasury").ask(page.GetBalance()), node="web") == 3


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path):
    type_check(tmp_path, "\n".join(block(PAGE, name) for name in ONE_PROGRAM))
