"""docs/actors.md and docs/authority.md: the examples run and type-check."""

from __future__ import annotations

import contextlib
import re
import types
from pathlib import Path

import pytest

from node import Settings, UnhandledMessageError
from node.testkit import World
from tests.docs.pages import blocks, load, page, type_check

PAGE = "docs/actors.md"
AUTHORITY = "docs/authority.md"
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


def test_piped_price_arrives_as_a_message(examples) -> None:
    with World(seed=1) as world:
        probe = world.probe()
        prices = world.spawn(examples.Prices, probe.ref)
        assert world.run(prices.ask(examples.Order("tea", 1))) == 0
        world.run_for(s=1.0)
        assert probe.messages == [examples.Price("tea", 2.5)]


def test_shipper_uses_its_carrier_and_closes_it(examples) -> None:
    log = []

    async def collect(parcel):
        log.append(parcel)

    @contextlib.asynccontextmanager
    async def connect():
        yield types.SimpleNamespace(collect=collect)
        log.append("closed")

    with World(seed=1) as world:
        world.run(world.spawn(examples.Shipper, connect).ask(examples.Ship(["tea", "milk"])))
        world.run(world.system().leave())
    assert log == ["tea", "milk", "closed"]


def test_exporter_passes_its_fencing_token() -> None:
    example, tokens = load(AUTHORITY), {}

    async def upload(name, token):
        tokens[name] = token

    def setup(system):
        system.cluster.singleton.start(type_name="export", actor=example.Exporter, args=(upload,))

    settings = Settings(protection="downing+lease", lease="sqlite:leases.db")
    with World(1, "a b c", settings=settings, setup=setup) as world:
        exporter = world.until_all_up().client("web").singleton("export")
        world.run(exporter.ask(example.Export("first"), 30), node="web")
        world.leave("a")
        world.run_for(s=5)
        world.run(exporter.ask(example.Export("second"), 30), node="web")
    assert tokens["first"] < tokens["second"]


@pytest.mark.parametrize("name", ["shops", "shops_by_item"])
def test_routees_reply(examples, name: str) -> None:
    with World(seed=1) as world:
        system = world.system()
        ref = world[0].call(getattr(examples, name), system)
        answers = [world.run(ref.ask(examples.Order("tea", 1))) for _ in range(4)]
        assert answers == ([9, 9, 9, 9] if name == "shops" else [9, 8, 7, 6])


def test_named_classes_are_exported() -> None:
    """Names of errors, directives and events in the text are importable from `node`."""
    import node

    words = set(re.findall(r"`([A-Z][A-Za-z]+)(?:\(|`)", page(PAGE))) - {"Shop", "None"}
    assert words >= {"AllForOne", "LoopBlocked", "RandomChoice"}
    assert words <= set(node.__all__)


@pytest.mark.slow
def test_examples_type_check(tmp_path: Path) -> None:
    type_check(tmp_path, "\n".join(BLOCKS), *blocks(AUTHORITY, "python"))
