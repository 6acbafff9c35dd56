"""The examples of docs/projections.md run, and its limits are those of the code."""

import pytest

from node.projections import api, runner
from node.testkit import World
from tests.docs.pages import block, load, markers, output_of, page, type_check

PAGE = "docs/projections.md"
MARKERS = ("balances", "erasures", "world")


@pytest.fixture(scope="module")
def program():
    return load(PAGE, *MARKERS)


def test_every_example_is_covered():
    assert tuple(markers(PAGE, "python")) == MARKERS


@pytest.mark.slow
def test_the_second_run_continues_the_read_model(tmp_path):
    assert [output_of(block(PAGE, "balances"), tmp_path) for _ in range(2)] == [
        "[('bob', 250), ('alice', 100)]\n",
        "[('bob', 500), ('alice', 200)]\n",
    ]


def test_an_erased_account_leaves_the_read_model(program):
    options = {"handler": program.update_or_erase, "reset": program.create, "store": "sqlite:v.db"}

    async def erase(system):
        cluster, counts = system.cluster, []
        accounts = cluster.sharding.start(type_name="account", actor=program.Account, shard_count=1)
        balances = cluster.projections.start(name="balances", source=accounts, **options)
        for step in (accounts["a"].ask(program.Deposit(1)), system.journal.erase("account", "a")):
            await step
            await balances.caught_up()
            counts += world.database("sqlite:v.db").execute("SELECT count(*) FROM balances")
        return counts

    with World(1, "a").until_all_up() as world:
        assert world.run(erase(world.system())) == [(1,), (0,)]


def test_the_test_passes(program, expect_warning):
    expect_warning("downed")
    program.test_the_balances_survive_a_crash()


def test_the_stated_limits_are_those_of_the_code():
    text = " ".join(page(PAGE).split())
    assert f"after {runner.RETRY_S:g} s at first and {runner.RETRY_MAX_S:g} s at most" in text
    assert f"`page_size` entries ({api.PAGE_SIZE_MAX:,}, which" in text


@pytest.mark.slow
def test_the_examples_pass_a_strict_type_check(tmp_path):
    type_check(tmp_path, "\n".join(block(PAGE, name) for name in MARKERS))
