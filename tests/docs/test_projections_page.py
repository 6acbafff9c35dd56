"""The examples of docs/projections.md run, and its limits are those of the code."""

import pytest

from node.projections import api, runner
from node.testkit import World
from tests.docs.pages import block, load, markers, page, type_check

PAGE = "docs/projections.md"
MARKERS = ("balances", "world")


@pytest.fixture(scope="module")
def program():
    return load(PAGE, *MARKERS)


def test_every_example_is_covered():
    assert tuple(markers(PAGE, "python")) == MARKERS


def test_the_read_model_continues_after_a_restart_and_follows_an_erasure(program):
    def rows():
        world.run(world.system().cluster.projections.get("balances").caught_up())
        return world.database("sqlite:view.db").execute("SELECT * FROM balances").fetchall()

    with World(1, "a", setup=program) as world:
        for total in (100, 200):
            world.run(world.until_all_up().system().entities(program.Account)["ann"].deposit(100))
            assert rows() == [("ann", total)]
            world.restart("a")
        world.run(world.until_all_up().system().journal.erase("account", "ann"))
        assert rows() == []


def test_the_test_passes(program):
    program.test_a_deposit_reaches_the_read_model()


def test_the_stated_limits_are_those_of_the_code():
    text = " ".join(page(PAGE).split())
    assert f"after {runner.RETRY_S:g} s at first and {runner.RETRY_MAX_S:g} s at most" in text
    assert f"`page_size` entries ({api.PAGE_SIZE_MAX:,}, which" in text


@pytest.mark.slow
def test_the_examples_pass_a_strict_type_check(tmp_path):
    type_check(tmp_path, "\n".join(block(PAGE, name) for name in MARKERS))
