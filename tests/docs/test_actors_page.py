"""The examples of docs/actors.md run and type-check."""

from __future__ import annotations

import re
from pathlib import Path
from unittest import mock

import pytest

from node import ActorFailedError, UnhandledMessageError
from node.testkit import World
from tests.docs.pages import blocks, load, page, type_check

PAGE = "docs/actors.md"
BLOCKS = blocks(PAGE, "python")


@pytest.fixture(scope="module")
def examples():
    return load(PAGE)


def test_closed_shop_rejects_orders(examples, expect_warning) -> None:
    expect_warning("dead letter")
    with World(seed=1) as world:
        shop = world.spawn(examples.Shop, 10)
        assert world.run(shop.ask(examples.Order("tea", 3))) == 7
        shop.tell(examples.Close())
        with pytest.raises(UnhandledMessageError):
            world.run(shop.ask(examples.Order("tea", 3)))


async def test_the_first_example_prints_the_stock(examples, capsys) -> None:
    await examples.main()
    assert capsys.readouterr().out == "7\n"


def test_a_resumed_shop_remembers_its_orders(examples, expect_warning) -> None:
    expect_warning("TypeError")
    with World(seed=1) as world:
        shop = world[0].call(examples.open_shop, world.system())
        assert world.run(shop.ask(examples.Order("tea", 3))) == 7
        with (
            mock.patch.object(examples.Shop, "__setattr__", side_effect=TypeError),
            pytest.raises(ActorFailedError),
        ):
            world.run(shop.ask(examples.Order("tea", 1)))
        assert world.run(shop.ask(examples.Order("tea", 3))) == 4


def test_the_market_closes_its_shop_after_an_hour(examples, capsys) -> None:
    with World(seed=1) as world:
        world.spawn(examples.Market)
        world.skip(s=3590)
        assert capsys.readouterr().out == ""
        world.run_for(s=60)
        assert capsys.readouterr().out == "the shop has stopped\n"


def test_piped_price_arrives_as_a_message(examples) -> None:
    with World(seed=1) as world:
        probe = world.probe()
        prices = world.spawn(examples.Prices, probe.ref)
        assert world.run(prices.ask(examples.Order("tea", 1))) == 0
        world.run_for(s=1.0)
        assert probe.messages == [examples.Price("tea", 2.5)]


def test_one_routee_gets_all_orders_of_an_item(examples) -> None:
    with World(seed=1) as world:
        ref = world[0].call(examples.shops_by_item, world.system())
        assert [world.run(ref.ask(examples.Order("tea", 1))) for _ in range(4)] == [9, 8, 7, 6]


def test_named_classes_are_exported() -> None:
    """Names of errors, directives and events in the text are importable from `node`."""
    import node

    words = set(re.findall(r"`([A-Z][A-Za-z]+)(?:\(|`)", page(PAGE))) - {"Shop", "None"}
    assert words >= {"AllForOne", "LoopBlocked", "RandomChoice"}
    assert words <= set(node.__all__)


@pytest.mark.slow
def test_examples_type_check(tmp_path: Path) -> None:
    type_check(tmp_path, "\n".join(BLOCKS))
