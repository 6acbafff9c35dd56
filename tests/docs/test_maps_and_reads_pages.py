"""Maps and reads from memory work as documented."""

import pytest

from node import Entity, command, query
from node.persistence.instance.memory_reads import CHECK_EVERY_S
from node.testkit import World
from tests.docs.pages import load, markers, section

MAPS, READS = "docs/maps.md", "docs/state-reference.md"


def test_every_example_is_covered():
    assert (markers(MAPS, "python"), markers(READS, "python")) == (["board"], [])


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


def test_the_stock_is_read_during_an_outage(expect_warning):
    expect_warning("a journal request failed")

    class Stock(Entity[int], name="stock"):
        @command
        def add(self, count: int) -> None:
            self.state += count

        @query(from_memory=True)
        def available(self) -> int:
            return self.state

    with World(1, "a b", setup=Stock) as world:
        stock = world.until_all_up().client().entities(Stock)["tea"]
        world.run(stock.add(3), node="client")
        for name in "ab":
            world.journal_faults(name).unavailable = True
        with pytest.raises(TimeoutError):
            world.run(stock.add.options(timeout_s=1)(4), node="client")
        assert world.run(stock.available(), node="client") == 3


def test_the_period_is_that_of_the_code():
    assert f"period of {CHECK_EVERY_S:g} s" in section(READS, "Reads from memory")
