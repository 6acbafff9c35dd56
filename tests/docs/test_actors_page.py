"""The examples of docs/actors.md run and type-check."""

import re

import pytest

import node
from node.testkit import World
from tests.docs.pages import block, blocks, load, markers, output_of, page, type_check

PAGE = "docs/actors.md"


@pytest.fixture(scope="module")
def examples():
    return load(PAGE)


def test_every_example_is_covered():
    assert markers(PAGE, "python") == ["shop", "cluster", "market"]


@pytest.mark.slow
def test_the_first_example_prints_the_stock(tmp_path):
    assert output_of(block(PAGE, "shop"), tmp_path) == "7\n"


def test_a_refusal_arrives_with_its_fields_and_causes_no_restart(examples):
    with World(seed=1) as world:
        shop = world.spawn(examples.Shop, 10)
        assert world.run(shop.ask(examples.Order(3))) == 7
        with pytest.raises(examples.SoldOutError) as refusal:
            world.run(shop.ask(examples.Order(8)))
        assert refusal.value.left == 7
        assert world.run(shop.ask(examples.Order(7))) == 0


def test_the_quoted_router_spreads_orders_over_four_shops(examples):
    (spawn,) = re.findall(r"`(system\.spawn\(Router.*?)`", page(PAGE))
    with World(seed=1) as world:
        names = {name: getattr(node, name) for name in node.__all__}
        names |= {"Shop": examples.Shop, "system": world.system()}
        shops = world[0].call(eval, spawn, names)
        assert [world.run(shops.ask(examples.Order(1))) for _ in range(5)] == [9, 9, 9, 9, 8]


def test_the_market_closes_its_shop_after_an_hour(examples, capsys) -> None:
    with World(seed=1) as world:
        world.spawn(examples.Market)
        world.skip(s=3590)
        assert capsys.readouterr().out == ""
        world.run_for(s=60)
        assert capsys.readouterr().out == "the shop has stopped\n"


def test_a_declared_entity_survives_the_crash_of_any_member(examples, expect_warning):
    expect_warning("unreachable")
    with World(1, "a b c", setup=examples.setup) as world:
        client = world.until_all_up().client("web")
        for count, name in enumerate("abc", 1):
            world.crash(name)
            for _repeat in range(2):
                paying = examples.pay_in(client, f"order-{count}")
                assert world.run(paying, node="web") == 100 * count
            world.restart(name)
            world.until_all_up()


def test_named_classes_are_exported():
    """Names of errors, directives and events in the text are importable from `node`."""
    words = set(re.findall(r"`([A-Z][A-Za-z]+)(?:\(|`)", page(PAGE))) - {"None"}
    assert words >= {"AllForOne", "LoopBlocked", "RandomChoice", "WrongThreadError"}
    assert words <= set(node.__all__)


@pytest.mark.slow
def test_examples_type_check(tmp_path):
    type_check(tmp_path, "\n".join(blocks(PAGE, "python")))
