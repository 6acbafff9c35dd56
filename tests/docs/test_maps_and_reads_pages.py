"""Maps and reads from memory work as documented."""

import pytest

from node.persistence.instance.memory_reads import CHECK_EVERY_S
from node.testkit import World
from tests.docs.pages import load, markers, section

MAPS, READS = "docs/state.md", "docs/state.md"


def test_every_example_is_covered():
    assert markers(MAPS, "python") == ["board", "ranges"]


def test_the_board_keeps_its_lines_and_likes():
    async def use():
        for text in "abc":
            await board.say(text)
        await board.like(2)
        return await board.latest(2)

    page = load(MAPS)
    with World(1, "a b", setup=page.Board) as world:
        board = world.until_all_up().client().entities(page.Board)["news"]
        assert world.run(use(), node="client") == [(3, page.Line("c")), (2, page.Line("b", 1))]
        with pytest.raises(AttributeError, match="lines"):
            _ = board.lines


def test_a_prefix_selects_one_thread_in_order():
    page = load(MAPS)
    with World(1, "a", setup=page.Forum) as world:
        forum = world.until_all_up().system().entities(page.Forum)["x"]
        for post in ("tea", 10, "last"), ("teapots", 1, "other"), ("tea", 2, "first"):
            world.run(forum.post(*post))
        assert world.run(forum.read("tea")) == ["first", "last"]


def test_the_period_is_that_of_the_code():
    assert f"period of {CHECK_EVERY_S:g} s" in section(READS, "Reads from memory")
